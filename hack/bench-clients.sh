#!/usr/bin/env bash
# Installs the etcd clients of other projects, and measures what operations cost them:
#
#   hack/bench-clients.sh [SUBTEST]      e.g. planned/replacement or logins
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

cd "$root"
benchmark=(go test -tags bench ./test/bench -run "TestBenchClients/${1:-}" -v -count 1 -timeout 60m)
# This subtest needs only etcd's Go client.
[[ ${1:-} != logins && ${1:-} != logins/* ]] || exec hack/with-cluster.sh "${benchmark[@]}"

require_commands "micromamba=install it (https://mamba.readthedocs.io)"
hack/local/install-packages.sh strace patroni python3-etcd python3-idna postgresql python3-etcd3 python3-etcd3gw nodejs npm
[[ -x build/clients/bin/vault && -x build/clients/bin/traefik ]] ||
  micromamba create --yes --quiet --prefix "$root/build/clients" --override-channels --channel conda-forge vault=2.0 traefik=3.7
hack/build.sh etcd3-node
go build -o "$bin/" ./test/internal/clients/probes
OBJECT_STORE=1 CONTROL_PLANE=1 ETCD_MINORS="3.6 3.7" exec hack/with-cluster.sh "${benchmark[@]}"
