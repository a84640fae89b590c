#!/usr/bin/env bash
# Installs Kubernetes and Helm from conda-forge into the cache, unless they are there, and prints the directory of their binaries.
# The quickstart uses them, because compiling Kubernetes takes longer than everything else together.
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

kubernetes=1.34
helm=4
prefix=$cache/conda-forge-kubernetes-$kubernetes-helm-$helm

if [[ ! -e $prefix/complete ]]; then
  require_commands "micromamba=install it (https://mamba.readthedocs.io)"
  say "Installing Kubernetes $kubernetes and Helm $helm from conda-forge" >&2
  # An environment cannot be moved, so it is created in place, and a marker shows that the installation was not interrupted.
  rm -rf "$prefix"
  mkdir -p "$cache"
  micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge \
    {kubernetes-server,kubernetes-node,kubernetes-client}="$kubernetes" kubernetes-helm="$helm" >&2
  for name in kube-apiserver kube-controller-manager kube-scheduler kube-proxy kubelet kubectl helm; do
    "$prefix/bin/$name" --help >/dev/null || die "$name from conda-forge does not run on this machine"
  done
  touch "$prefix/complete"
fi
echo "$prefix/bin"
