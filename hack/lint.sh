#!/usr/bin/env bash
# Lints the Go code that is new since LINT_BASE, tests included, and all shell scripts and the chart. Older Go code is not linted.
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
require_bash

base=${LINT_BASE:-3669cea}

cd "$root"
require_go
require_commands "shellcheck=install the package shellcheck"
git cat-file -e "$base^{commit}" 2>/dev/null || die "commit $base is not in this clone; run: git fetch --unshallow. If the history was rewritten, see docs/development/releases.md"
hack/build.sh tools/lint

# Only changed packages are loaded: one of the helper modules imports all of Kubernetes.
declare -A packages=()
while read -r directory; do
  module=$directory
  until [[ -f $module/go.mod ]]; do module=$(dirname "$module"); done
  packages[$module]+=" $root/$directory"
done < <({ git diff --name-only --diff-filter=d "$base" -- '*.go'; git ls-files --others --exclude-standard -- '*.go'; } | xargs -r dirname | sort -u)

failed=0
say "length of new Go lines"
hack/line-length.sh || failed=1

for module in "${!packages[@]}"; do
  say "golangci-lint in $module"
  read -r -a directories <<<"${packages[$module]}"
  (cd "$module" && GOGC=300 golangci-lint run --timeout 0 --new-from-rev "$base" "${directories[@]}") || failed=1
done

say "shellcheck and helm lint"
find hack .ci \( -name '*.sh' -o -path .ci/run \) -print0 | xargs -0 shellcheck --external-sources
# Under pipefail, a reader that exits early makes its pipeline fail at random.
if grep -rnE --include='*.sh' --include=run '[^|]\| *(grep( -[a-zA-Z]+)* (-[a-zA-Z]*[qm]|--quiet)|head( -n ?[0-9]| -[0-9]|$))' hack .ci; then
  die "these pipelines can fail with SIGPIPE: read the output into a variable first"
fi

hack/build.sh local:helm
helm lint --strict charts/etcd-operator
helm lint --strict charts/etcd-cluster --set requireOperator=false
exit $failed
