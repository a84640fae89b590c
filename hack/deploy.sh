#!/usr/bin/env bash
# Builds and pushes the operator's image, and installs or upgrades the chart in the cluster of the current kubeconfig:
#
#   hack/deploy.sh REGISTRY/NAME[:TAG] [HELM FLAG...]
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

image=${1:-}
[[ $image =~ ^([a-zA-Z0-9.-]+(:[0-9]+)?/[a-z0-9._/-]+)(:([a-zA-Z0-9_][a-zA-Z0-9._-]*))?$ ]] ||
  die "IMAGE is '$image'; name an image that you can push and your nodes can pull, such as: make deploy IMAGE=registry.example.com/etcd-operator:dev"
repository=${BASH_REMATCH[1]} tag=${BASH_REMATCH[4]:-dev}
shift

require_go
command -v helm >/dev/null || "$root/hack/build.sh" local:helm
helm list --namespace etcd-operator-system >/dev/null || die "cannot reach the cluster of the current kubeconfig; set KUBECONFIG, or select another context"
digest=$("$root/hack/push-image.sh" "$repository:$tag")

# The digest makes the nodes pull a new build that has the same tag.
say "installing $repository:$tag@$digest"
helm upgrade --install etcd-operator "$root/charts/etcd-operator" --namespace etcd-operator-system --create-namespace --reset-then-reuse-values --wait \
  --set-string "image.repository=$repository,image.tag=$tag,image.digest=$digest" "$@" ||
  die "the installation failed; if the nodes cannot pull the image, see: kubectl --namespace etcd-operator-system describe pods"
