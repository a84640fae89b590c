#!/usr/bin/env bash
# End-to-end tests: the operator as a pod, installed by its chart, on real kubelets with real volumes. Arguments go to
# ginkgo, e.g. hack/test-e2e.sh --label-filter=quick. Specs run four at a time, as they wait more than they compute; those that
# are Serial come last, one by one. Those that let nodes fail have nodes of their own. A failed spec runs once more,
# unless it has violated a guarantee. See hack/with-cluster.sh for the cluster.
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
# shellcheck source=hack/sets.sh
source "$root/hack/sets.sh"

cd "$root"
require_go
use_batch_scheduling
choose_seed
hack/build.sh tools/test cert-manager
# Patroni and a Python client run on this machine, beside the local cluster. strace slows a disk down. Without these packages their specs are skipped.
if [[ ${PROVIDER:-local} == local ]] && ((EUID == 0)) && command -v apt-get >/dev/null; then
  # urllib3 only recommends python3-idna, but needs it for TLS.
  hack/local/install-packages.sh e2fsprogs jq strace patroni python3-etcd python3-etcd3 python3-idna postgresql
fi
# The specs with Helm 3 are among the slow variants, and those with Argo CD are not in the gate.
[[ ${SWEEP:-} != full && $* != *helm* ]] || install_from_conda_forge helm3 kubernetes-helm=3
[[ ${TEST_SET:-} == gate || $* == --label-filter=quick ]] || install_from_conda_forge argocd argocd-cli=3.4 redis-server kubernetes-helm=3
# Slow variants run only with SWEEP=full, or if a --label-filter argument replaces this one.
filter='!sweep'
[[ ${SWEEP:-} != full ]] || filter=
mapfile -t selected < <(set_flag e2e)
progress=build/test/e2e-progress.txt
mkdir -p build/test
: >"$progress"
# Kubernetes collects garbage a quarter as often as it would: tests have more memory than processors.
export GOGC=${GOGC:-400}
# Volumes are file systems of their PVC's size where there are loop devices. SIZED_VOLUMES=0 makes them directories.
if losetup --find >/dev/null 2>&1; then export SIZED_VOLUMES=${SIZED_VOLUMES:-1}; fi
# A line for each spec that has ended. The process $$ goes on as with-cluster.sh, and tail ends with it.
tail -f --pid=$$ "$progress" &
# The quick specs need neither more nodes nor more images.
[[ $* == --label-filter=quick ]] || export FAULT_NODES=3 CONTROL_PLANE=1 STANDIN=1 ETCD_MINORS="${SWEEP:+3.5 }3.6 3.7"
OBJECT_STORE=1 exec hack/with-cluster.sh ginkgo --tags e2e --vet off --procs 4 --randomize-all --seed "$TEST_SEED" --flake-attempts 2 \
  --timeout 90m --poll-progress-after 10m --poll-progress-interval 5m --succinct --no-color --silence-skips --fail-on-empty \
  --output-dir build/results --junit-report e2e-junit.xml --label-filter "$filter" "${selected[@]}" "$@" ./test/e2e
