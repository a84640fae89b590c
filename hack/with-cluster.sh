#!/usr/bin/env bash
# Runs a command against a Kubernetes cluster with the operator installed:
#
#   hack/with-cluster.sh COMMAND...
#
# KUBECONFIG, PROVIDER, FAULT_NODES and the names of the images, such as ETCD_IMAGE, are set for the command. A cluster that was up
# before stays up; one that was started here is removed at the end unless KEEP=1. When the command fails, what could
# explain it is left in build/results/diagnostics.txt. The command runs with transparent huge pages unless HUGE_PAGES=unchanged.
set -euo pipefail

# shellcheck source=hack/cluster.sh
source "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"

[[ $# -gt 0 ]] || die "no command given; use: hack/with-cluster.sh COMMAND..."

was_up=yes

finish() {
  if [[ $status != 0 ]]; then
    mkdir -p "$results"
    diagnose >"$results/diagnostics.txt" 2>&1
    echo "error: failed with $status; the state of the cluster is in $results/diagnostics.txt" >&2
  fi
  if [[ $was_up == no && ${KEEP:-0} != 1 ]]; then
    timed "removing the cluster (KEEP=1 keeps it)" cluster_down || true
  fi
}

[[ $PROVIDER != local || $EUID == 0 ]] || die "tests on the local cluster enter its network namespaces; run them as root"
cluster_require
[[ ${HUGE_PAGES:-} == unchanged ]] || use_huge_pages
cluster_build
[[ $PROVIDER != local ]] || "$root/hack/build.sh" validator
cluster_is_up || was_up=no
# A cluster that is up has the nodes that it has, and kind those of its configuration.
[[ $was_up == no && $PROVIDER == local ]] || unset FAULT_NODES
at_exit finish
cluster_up
load_images
timed "operator, by its Helm chart, in namespace $NAMESPACE" install_operator

export PROVIDER ETCD_IMAGE=$etcd_image OPERATOR_IMAGE=$operator_image OBJECT_STORE_IMAGE=$object_store_image \
  KUBE_APISERVER_IMAGE=$kube_apiserver_image STANDIN_IMAGE=$standin_image
say "$*"
cd "$root"
"$@"
