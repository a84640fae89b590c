#!/usr/bin/env bash
# Checks that the oldest Kubernetes that the chart is for, and the newest, accept what the chart installs: the definitions with
# their rules, the admission policies, and every field of the other objects. No cluster is needed: hack/definitions is built with
# the libraries of each version, those in its go.mod and in each 1.N.mod. The programs are cached where hack/build.sh has its own.
#
#   hack/check-definitions.sh              all of these versions
#   hack/check-definitions.sh 1.31...      some
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
require_bash

code=$root/hack/definitions
chart=$root/charts/etcd-operator

# checker MINOR: the path of the program for this version. It is built first if the cache does not have it.
checker() {
  local file=${files[$1]} key program flags=()
  key=$({ go version; cat "$code"/*.go "$file" "${file%.mod}.sum"; } | sha256sum | cut -c1-16)
  program=$cache/definitions-$1-$key
  if [[ ! -x $program ]]; then
    echo "==> building the check for Kubernetes $1" >&2
    mkdir -p "$cache"
    # Nothing else uses an older version's libraries, and optimizing them takes far longer than the check.
    [[ $file == */go.mod ]] || flags=(-gcflags="k8s.io/...=-dwarf=false -N -l")
    (cd "$code" && GOGC=off GOMEMLIMIT=800MiB go build "${flags[@]}" -modfile="$file" -ldflags "-s -w" -o "$program.$$" .) || return 1
    mv "$program.$$" "$program"
  fi
  echo "$program"
}

# rendered MINOR: what the chart installs there. Helm refuses if the chart's kubeVersion does not allow it.
rendered() {
  helm template etcd-operator "$chart" --namespace etcd-operator-system --values "$chart/ci/everything-values.yaml" --kube-version "$1"
}

require_go
"$root/hack/build.sh" local:helm

declare -A files
for file in "$code"/*.mod; do
  files[$(sed -nE 's#^.*k8s.io/apiextensions-apiserver v0\.([0-9]+)\..*#1.\1#p' "$file")]=$file
done
mapfile -t minors < <(printf '%s\n' "${!files[@]}" | sort -V)
oldest=${minors[0]} newest=${minors[-1]}
[[ $# == 0 ]] || minors=("$@")

if rendered "1.$((${oldest#1.} - 1))" &>/dev/null; then
  die "kubeVersion in Chart.yaml allows versions before Kubernetes $oldest, which is the oldest that hack/definitions checks"
fi

refused=()
for minor in "${minors[@]}"; do
  [[ -n ${files[$minor]:-} ]] || die "hack/definitions has no libraries of Kubernetes $minor, only of ${!files[*]}"
  program=$(checker "$minor") || die "building hack/definitions for Kubernetes $minor failed; the message is above"
  rendered "$minor" | "$program" || refused+=("$minor")
  # Does the check find anything? The rule in this file is one that only newer versions know.
  status=0
  "$program" <"$code/testdata/newer-rule.yaml" >/dev/null || status=$?
  case $minor/$status in
    "$oldest/1" | "$newest/0") ;;
    "$oldest"/* | "$newest"/*) die "Kubernetes $oldest should refuse hack/definitions/testdata/newer-rule.yaml and $newest accept it; the check for $minor ended with status $status" ;;
  esac
done
[[ ${#refused[@]} == 0 ]] || die "the chart cannot be installed on Kubernetes ${refused[*]}; the reasons are above"
