#!/usr/bin/env bash
# Fails unless `latest` in the etcd advisories has the newest published patch of each minor version. Releases run it, because the default
# version, the advice and the intermediate versions of upgrades follow from that list.
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

advisories=internal/advisory/advisories.yaml

require_go
published=$(cd / && go list -m -versions go.etcd.io/etcd/server/v3) || die "cannot list the published versions of etcd; the message is above"
read -r -a latest < <(sed -nE 's/^latest: \[(.*)\]$/\1/p' "$root/$advisories" | tr -d ,) || die "$advisories has no line 'latest: [...]'"
outdated=()
for version in "${latest[@]}"; do
  newest=$(tr ' ' '\n' <<<"$published" | sed -nE "s/^v(${version%.*}\.[0-9]+)$/\1/p" | sort -V | tail -n 1)
  [[ $newest == "$version" ]] || outdated+=("$version (published: ${newest:-none})")
done
[[ ${#outdated[@]} == 0 ]] || die "latest in $advisories has ${outdated[*]}; see \"Update etcd\" in docs/development/releases.md"
echo "etcd ${latest[*]} are the newest patches"
