#!/usr/bin/env bash
# Runs every fuzz test of the main module for SECONDS. One that fails does not keep the others from running.
#
#   hack/fuzz.sh SECONDS
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

[[ ${1:-} =~ ^[1-9][0-9]*$ ]] || die "FUZZ_SECONDS is '${1:-}'; set it to a number of seconds, such as 60"
cd "$root"
require_go

packages=$(packages_with_tests .)
failed=()
for package in $packages; do
  while read -r _ name; do
    say "$name in $package"
    # By default, Go spends up to a minute on minimizing each input that reaches new code, which leaves little time for fuzzing.
    go test -vet=off "$package" -run '^$' -fuzz "^$name\$" -fuzztime "$1s" -fuzzminimizetime 100x </dev/null || failed+=("$name")
  done < <(grep -Eho '^func Fuzz[[:alnum:]_]*' "$package"/*_test.go)
done
[[ ${#failed[@]} == 0 ]] || die "these fuzz tests failed: ${failed[*]}"
