#!/usr/bin/env bash
# Fails if a change in api/ breaks Go programs that were written for the last release, unless test/releases/breaks.txt announces it.
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

cd "$root"
require_go
hack/build.sh tools/codegen
work=$(mktemp -d)
at_exit "rm -rf $work"

# Only the last release has this file.
release=$(basename "$(dirname test/releases/*/interface.txt)")
git cat-file -e "$release^{commit}" 2>/dev/null || die "release $release is not in this clone; run: git fetch --unshallow --tags"
# Today's dependencies are used for both sides, so that only changes of this project are reported.
git archive "$release" api | tar -x -C "$work"
cp go.mod go.sum "$work"
(cd "$work" && apidiff -w api.export ./api/v1alpha1)
apidiff -incompatible "$work/api.export" ./api/v1alpha1 | sed 's/^- //' >"$work/changes"
sed -nE 's/^api (.*)/^(\1)/p' test/releases/breaks.txt >"$work/announced"

while read -r pattern; do
  grep --quiet --extended-regexp "$pattern" "$work/changes" || die "no difference matches $pattern, so remove it from test/releases/breaks.txt"
done <"$work/announced"
! grep --invert-match --extended-regexp --file "$work/announced" "$work/changes" ||
  die "the changes above break Go programs; add a new name next to the old one, or announce them in test/releases/breaks.txt"
echo "api/v1alpha1 has no unannounced break since $release"
