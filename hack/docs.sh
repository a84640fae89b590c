#!/usr/bin/env bash
# Builds the documentation site from docs/ into build/site, and fails on a broken link or anchor. Other arguments are passed to mkdocs:
#
#   hack/docs.sh [serve | gh-deploy --force]
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

cd "$root"
PATH=$root/build/mkdocs/bin:$PATH
if ! command -v mkdocs >/dev/null && command -v micromamba >/dev/null; then
  micromamba create --yes --quiet --prefix "$root/build/mkdocs" --channel conda-forge "$(cat hack/docs/requirements.txt)" >/dev/null
fi
require_commands "mkdocs=run: pip install --requirement hack/docs/requirements.txt"
PYTHONDONTWRITEBYTECODE=1 mkdocs "${@:-build}" --strict --config-file hack/docs/mkdocs.yaml
