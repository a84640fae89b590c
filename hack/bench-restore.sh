#!/usr/bin/env bash
# Times restores with the operator of the commit BASELINE, and then with this one. It runs inside hack/with-cluster.sh:
#
#   hack/with-cluster.sh hack/bench-restore.sh [SUBTEST]      e.g. empty
set -euo pipefail

export PROVIDER=local
# shellcheck source=hack/cluster.sh
source "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"

baseline=${BASELINE:-95b82d93}
work=$(mktemp -d)
at_exit "rm -rf '$work'"
bench() { go test -C "$root" -tags bench ./test/bench -run "TestBenchRestore/${1:-}" -v -count 1 -timeout 60m; }

git -C "$root" archive "$baseline" | tar --extract --directory "$work"
SOURCE=$work VERSION=$baseline ARCHIVE=$work/image.tar "$root/hack/push-image.sh" "${operator_image%:*}:$baseline"
as_root "$bin/local-cluster" load "$work/image.tar"
chart=$work/charts/etcd-operator install_operator --set-string "image.tag=$baseline"
IS_BASELINE=1 bench "$@"
install_operator
bench "$@"
