#!/usr/bin/env bash
# Runs kinds of tests one after the other, then says what they took and how many tests passed:
#
#   hack/test.sh [unit] [skipped] [sim] [integration] [validation] [e2e] [definitions] [coverage]
#
# "skipped" runs the unit tests that the last make test has skipped, in whole or in part.
# "validation" repeats the validation tests, which are part of "integration", with the API servers of older versions.
# "coverage" checks the merged coverage of the last unit and integration tests that collected it: those of the same run, or of one
# with COVERAGE=1. One kind failing does not keep the others from running. GOTESTFLAGS are added to every `go test`, e.g. GOTESTFLAGS=-race;
# TEST_TIMEOUT is how long each may take, 60m if left out. TEST_SET selects a set of tests; see sets.sh.
set -euo pipefail

# shellcheck source=hack/cluster.sh
source "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"
# shellcheck source=hack/sets.sh
source "$root/hack/sets.sh"
require_bash

read -r -a flags <<<"${GOTESTFLAGS:-}"
# The race detector needs cgo. Third-party binaries are still built without it.
cgo=$CGO_ENABLED
[[ " ${flags[*]} " != *" -race "* ]] || cgo=1
# With the operator's build tag, the tests reuse the packages that were compiled for it.
tag=grpcnotrace
skipped=build/skipped.txt
measured=./api/...,./internal/...,./cmd/...

# go_test KIND PACKAGES ARGUMENT...: plain `go test` output on the screen, events for the summary in build/test. A failed test runs
# once more with the same seed, if there are few. The summary lists it as flaky, or fails the run if it had violated a guarantee.
# go vet is left to the linter and to make vet, because it would analyze every dependency first.
# A kind that runs several times sets $variant, which keeps their events apart.
go_test() {
  local kind=$1 packages=$2 selected hidden=none
  shift 2
  mapfile -t selected < <(set_flag "$kind")
  if [[ ${TEST_SET:-} == short ]]; then
    selected+=(-short)
    local -x GOGC=400
    hidden=skipped # There are hundreds.
  fi
  CGO_ENABLED=$cgo gotestsum --format standard-quiet --hide-summary "$hidden" --jsonfile "build/test/$kind${variant:+-$variant}.jsonl" \
    --rerun-fails=1 --rerun-fails-max-failures=5 --packages "$packages" -- \
    -vet=off -tags "$tag" -toolexec "env GOGC=off GOMEMLIMIT=800MiB" -timeout "${TEST_TIMEOUT:-60m}" "${selected[@]}" "${flags[@]}" "$@"
}

# covered KIND PACKAGES ARGUMENT...: the same; leaves coverage data in build/coverage/KIND if "coverage" was asked for.
covered() {
  local kind=$1 data=$root/build/coverage/$1
  if [[ $coverage == no ]]; then
    go_test "$@"
  else
    rm -rf "$data"
    mkdir -p "$data"
    # What was executed is enough to know; to count how often costs the integration tests a good part of the processors.
    go_test "$@" -cover -covermode set -coverpkg "$measured" -args -test.gocoverdir="$data"
  fi
}

# build_azurite installs the Azure emulator where there is npm. Its tests are skipped elsewhere.
build_azurite() {
  if command -v npm >/dev/null; then
    hack/build.sh azurite
  else
    say "npm is not installed: skipping the tests of Azure Blob Storage"
  fi
}

# test_other_modules runs the tests of the nested Go modules. Some of them create network namespaces. Packages without tests are left out,
# because go test would compile them, and one imports all of Kubernetes.
test_other_modules() {
  local module packages failed=0
  while read -r module; do
    [[ -n $(find "$module" -name '*_test.go') ]] || continue
    packages=$(packages_with_tests "$module") && xargs go test -C "$module" -vet=off -count=1 <<<"$packages" || failed=1
  done < <(find hack test -name go.mod -printf '%h\n' | sort)
  return $failed
}

# test_older_api_servers runs the validation tests on the oldest supported Kubernetes and on the quickstart's.
test_older_api_servers() {
  local oldest quickstart variant failed=0
  oldest=$(sed -nE 's/^kubeVersion: ">=([0-9]+\.[0-9]+).*/\1/p' charts/etcd-operator/Chart.yaml)
  quickstart=$(sed -n 's/^kubernetes=//p' hack/conda-kubernetes.sh)
  for variant in "${oldest:?}" "${quickstart:?}"; do
    say "validation on Kubernetes $variant"
    install_from_conda_forge "kubernetes-$variant" "kubernetes-server=$variant" &&
      go_test validation ./test/integration/validation -tags integration -args -kubernetes="$variant" || failed=1
  done
  return $failed
}

# unit_packages prints the packages of the unit tests. The first six take longest: at the end, one of them would run alone.
unit_packages() {
  printf './internal/%s\n' operator/etcd operator/cluster/observe agent/mirror agent/archive agent/snapshot agent
  packages_with_tests . | grep -Ev '^\./test/sim(/|$)'
}

# Many unit tests wait for a real etcd most of the time, so more of them run at once than there are CPUs.
unit_flags=(-p 5 -parallel 3)

# test_unit runs the unit tests. In the short set, it records each test that test/fixture/skip leaves out, with its package.
test_unit() {
  rm -rf "$skipped" build/coverage/skipped
  covered unit "$(unit_packages)" "${unit_flags[@]}" || return 1
  [[ ${TEST_SET:-} == short ]] || return 0
  sed -nE 's#.*"Package":"([^"]+)","Test":"([^"/]+).*skipped with -short.*#\1 \2#p' build/test/unit.jsonl | sort -u >"$skipped"
}

test_skipped() {
  covered skipped "$(cut -d' ' -f1 "$skipped" | uniq)" "${unit_flags[@]}" -run "^($(cut -d' ' -f2 "$skipped" | paste -sd'|'))$"
}

# build_short builds what the short set needs beyond the quickstart, and compiles its tests.
build_short() {
  [[ -e $bin/helm && -e $bin/kubectl ]] || quiet_downloads hack/build.sh local:helm,kubectl || return 1
  quiet_downloads hack/build.sh etcd/3.6 versitygw || return 1
  [[ $coverage == no && ${#flags[@]} == 0 ]] || return 0 # With other flags, go test would compile them again.
  echo "==> compiling the tests"
  packages_with_tests . |
    quiet_downloads env GOMAXPROCS=1 GOGC=off GOMEMLIMIT=800MiB xargs go list -p $(($(nproc) + 1)) -tags "$tag" -export -test >/dev/null
}

# build KIND: builds and installs the tools of a kind. The scripts of the other kinds do that themselves.
build() {
  case $1 in
    unit | skipped)
      [[ ${TEST_SET:-} != short ]] || {
        build_short
        return
      }
      install_from_conda_forge stores minio-server seaweedfs rclone && build_azurite &&
        hack/build.sh local:helm,kubectl etcd/3.5 etcd/3.6 etcd/3.7 versitygw fake-gcs-server validator
      ;;
    integration)
      install_from_conda_forge helm3 kubernetes-helm=3 &&
        hack/build.sh local etcd/3.5 etcd/3.6 etcd/3.7 cert-manager flux mixin versitygw operator
      ;;
    validation)
      install_from_conda_forge helm3 kubernetes-helm=3 && hack/build.sh local etcd/3.5 etcd/3.6 etcd/3.7 cert-manager flux
      ;;
  esac
}

run() {
  case $1 in
    unit) test_unit ;;
    skipped) test_skipped ;;
    sim) go_test sim ./test/sim/... ;;
    integration)
      test_other_modules && covered integration "./test/integration/... ./test/internal/environment/..." -tags integration
      ;;
    validation)
      if command -v micromamba >/dev/null; then
        test_older_api_servers
      elif [[ ${CI:-} == true ]]; then
        require_commands "micromamba=CI=true requires it for the older Kubernetes versions"
      else
        say "micromamba is not installed: skipping the validation tests on older Kubernetes versions"
      fi
      ;;
    e2e) hack/test-e2e.sh "${flags[@]}" ;;
    definitions) hack/check-definitions.sh ;;
    coverage) hack/coverage.sh ;;
  esac
}

cd "$root"
require_go
[[ $# -gt 0 ]] || die "no kind given; use: hack/test.sh [unit] [skipped] [sim] [integration] [validation] [e2e] [definitions] [coverage]"
coverage=no
[[ -z ${COVERAGE:-} ]] || coverage=yes
for kind in "$@"; do
  case $kind in
    unit | sim | definitions) ;;
    skipped) [[ -s $skipped ]] || die "there is no list of skipped tests; run make test first" ;;
    integration | validation)
      [[ $EUID == 0 ]] || die "the $kind tests create network namespaces and need root; run as root, or run: make test"
      ;;
    e2e) cluster_require ;;
    coverage) coverage=yes ;;
    *) die "there is no kind of tests '$kind'; there are unit, skipped, sim, integration, validation, e2e, definitions and coverage" ;;
  esac
done

use_huge_pages
use_batch_scheduling
choose_seed
rm -rf build/test
mkdir -p build/test

say "building"
quiet_downloads hack/build.sh tools/test:gotestsum
for kind in "$@"; do
  build "$kind" || die "building for the $kind tests failed; the message is above"
done
built=$SECONDS

# took KIND SECONDS OUTCOME takes down how a kind ended.
took() {
  summary+=("$(printf '%-12s %-7s %5d s' "$1" "$3" "$2")")
  figures+=("$(result "$1.duration" "$2" s)")
  [[ $3 == ok ]] || failed=1
}

# The simulator only computes, and other tests often wait: it takes what they leave of the processors. Asked for last, it keeps none of them waiting.
simulate_beside() {
  local started=$SECONDS outcome=ok
  chrt --idle --pid 0 "$BASHPID" # It gives way at once: some tests measure.
  (run sim && check_rest sim) >build/test/sim.txt 2>&1 || outcome=FAILED
  echo "$((SECONDS - started)) $outcome" >build/test/sim.outcome
}

summary=() figures=() failed=0 beside=
if [[ $# -gt 1 && ${*: -1} == sim ]]; then
  set -m # In a process group of its own it can be ended with all that it has started.
  simulate_beside &
  set +m
  beside=$!
  at_exit "[[ -e build/test/sim.outcome ]] || kill -- -$beside 2>/dev/null || true"
fi
for kind in "$@"; do
  say "$kind"
  if [[ $kind == sim && $beside ]]; then
    wait "$beside"
    cat build/test/sim.txt
    read -r seconds outcome <build/test/sim.outcome
    took sim "$seconds" "$outcome"
    continue
  fi
  started=$SECONDS outcome=ok
  run "$kind" && check_rest "$kind" || outcome=FAILED
  took "$kind" $((SECONDS - started)) "$outcome"
done

say "Summary"
summarized=$(go run ./test/internal/summary build/test) || failed=1
printf '%s\n' "$summarized" | head -n -1
read -r passed _ failures _ < <(tail -n 1 <<<"$summarized")
# What failed to build or to start has no test to count, but it is a failure.
[[ $failed == 0 || $failures != 0 ]] || failures=1
figures+=("$(result building.duration "$built" s)" "$(result testing.duration $((SECONDS - built)) s)")
figures+=("$(result tests.passed "$passed" count)" "$(result tests.failed "$failures" count)")
printf '%s\n' "${figures[@]}" | write_results test
printf '%s\n' "${summary[@]}"
echo "building took $built s, and testing $((SECONDS - built)) s"
echo "TEST_SEED=$TEST_SEED"
echo "$passed passed, $failures failed"
exit $failed
