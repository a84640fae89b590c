#!/usr/bin/env bash
# Runs the simulator with more states, the integration tests with every fault at every write, and all slow variants:
#
#   hack/sweeps.sh [SHARD...]     runs these shards, or all of them one after the other
#   hack/sweeps.sh --list         prints the shards as a JSON array
#
# A failed shard does not keep the others from running.
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
require_bash

integration_shards=6
mapfile -t all < <(echo sim && seq -f 'integration-%g' "$integration_shards" && echo e2e)

if [[ ${1:-} == --list ]]; then
  printf '"%s"\n' "${all[@]}" | paste -sd, | sed 's/.*/[&]/'
  exit
fi
[[ $# -gt 0 ]] || set -- "${all[@]}"
for shard in "$@"; do
  [[ " ${all[*]} " == *" $shard "* ]] || die "there is no shard '$shard'; there are: ${all[*]}"
done

# tests_of N: a pattern for the integration tests of shard N. They are dealt out in the order of their names.
tests_of() {
  grep -rhoP '^func \KTest\w+(?=\(t \*testing\.T\))' test/integration test/internal/environment | LC_ALL=C sort -u |
    sed -n "$1~${integration_shards}p" | paste -sd'|' | sed 's/.*/^(&)$/'
}

cd "$root"
export SWEEP=full
unset TEST_SET
choose_seed
export SIM_STATES=500000 CRASH_SWEEP_EVERY=1 TEST_TIMEOUT=12h SIM_SEED=$TEST_SEED WALK_SEED=$TEST_SEED
failed=()
for shard in "$@"; do
  say "shard $shard"
  case $shard in
    integration-*) GOTESTFLAGS="${GOTESTFLAGS:-} -run=$(tests_of "${shard#*-}")" hack/test.sh integration ;;
    *) hack/test.sh "$shard" ;;
  esac || failed+=("$shard")
done
[[ ${#failed[@]} == 0 ]] || die "these shards failed: ${failed[*]}; repeat one with: TEST_SEED=$TEST_SEED make test-sweeps SHARD=${failed[0]}"
