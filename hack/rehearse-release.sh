#!/usr/bin/env bash
# Rehearses a release against a registry on loopback that requires a login. On a new local cluster, and from a directory outside the checkout,
# it upgrades from PREVIOUS to the published files, and installs from scratch. Arguments are passed to hack/release.sh.
set -euo pipefail

export PROVIDER=local
# shellcheck source=hack/cluster.sh
source "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"

previous=${PREVIOUS:-50abe332}
registry=127.0.0.1:5000
repository=$registry/rehearsal/etcd-operator
work=$(mktemp -d)
export DOCKER_CONFIG=$work/docker HELM_REGISTRY_CONFIG=$work/docker/config.json

# start_registry serves one storage directory on the loopback of this machine, with a login, and on that of each node, without.
start_registry() {
  local node password=$RANDOM$RANDOM
  printf 'version: 0.1\nstorage: {filesystem: {rootdirectory: %s}}\nhttp: {addr: "%s"}\n' "$work/registry" "$registry" >"$work/nodes.yaml"
  htpasswd -Bbn rehearsal "$password" >"$work/htpasswd"
  { cat "$work/nodes.yaml"; echo "auth: {htpasswd: {realm: rehearsal, path: $work/htpasswd}}"; } >"$work/host.yaml"
  docker-registry serve "$work/host.yaml" >>"$work/registry.log" 2>&1 &
  at_exit "kill $! || true"
  for node in 1 2 3; do
    ip netns exec "etcd-local-node-$node" docker-registry serve "$work/nodes.yaml" >>"$work/registry.log" 2>&1 &
    at_exit "kill $! || true"
  done
  curl --silent --noproxy '*' --retry 10 --retry-connrefused --output /dev/null "http://$registry/v2/"
  helm registry login "$registry" --plain-http --username rehearsal --password-stdin <<<"$password"
}

operator() { helm upgrade --install etcd-operator "$@" --namespace "$NAMESPACE" --create-namespace --hide-notes --wait --timeout 3m; }

pods() {
  kubectl get pods --selector etcd.etcd.io/member --output jsonpath='{range .items[*]}{.metadata.name} {.metadata.uid} {.status.containerStatuses[0].restartCount}{"\n"}{end}'
}

# create NAME SPEC: a cluster with one key.
create() {
  kubectl apply --filename - <<<"{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: $1}, spec: $2}" --validate=strict
  kubectl wait --for=condition=Ready --timeout=3m "etcdcluster/$1"
  kubectl exec "$1-0-0" -- /usr/local/bin/etcdctl put greeting hello
}

# undisturbed checks that the current operator reconciles all clusters, and that no etcd pod has restarted since $before was recorded.
undisturbed() {
  local cluster generation
  kubectl --namespace "$NAMESPACE" get deployment etcd-operator --output jsonpath='{.spec.template.spec.containers[0].image}{"\n"}'
  for cluster in $(kubectl get etcdclusters --output jsonpath='{.items[*].metadata.name}'); do
    generation=$(kubectl patch etcdcluster "$cluster" --type merge --output jsonpath='{.metadata.generation}' \
      --patch "{\"spec\":{\"healing\":{\"memberUnhealthyAfter\":\"$((600 + SECONDS))s\"}}}")
    kubectl wait --for=jsonpath='{.status.observedGeneration}'="$generation" --timeout=3m "etcdcluster/$cluster"
    kubectl wait --for=condition=Ready --timeout=3m "etcdcluster/$cluster"
    [[ $(kubectl exec "$cluster-1-0" -- /usr/local/bin/etcdctl get greeting --print-value-only) == hello ]] || die "$cluster has lost its key"
  done
  sleep 15 # A rolling update would have started by then.
  diff <(echo "$before") <(pods) || die "etcd pods have restarted"
  echo "    no etcd pod restarted"
}

remove_all() {
  kubectl delete etcdclusters --all --cascade=foreground
  kubectl delete persistentvolumeclaims --selector etcd.etcd.io/cluster
  helm uninstall etcd-operator --namespace "$NAMESPACE" --wait
  # The API server enforces a deleted admission policy until it reloads its policies, once a second.
  for _ in {1..30}; do
    kubectl delete customresourcedefinitions etcdclusters.etcd.etcd.io --dry-run=server &>/dev/null && break
    sleep 1
  done
  kubectl delete customresourcedefinitions etcdclusters.etcd.etcd.io etcdrestores.etcd.etcd.io etcdbackups.etcd.etcd.io
  kubectl delete validatingadmissionpolicies,validatingadmissionpolicybindings protections.etcdclusters.etcd.etcd.io
}

cluster_require
require_commands "docker-registry=install the package docker-registry" "htpasswd=install the package apache2-utils"
! cluster_is_up || die "the rehearsal needs a new local cluster; run: make local-down"
cluster_build
cluster_up
load_images
start_registry
at_exit "cluster_down; rm -rf '$work'"

say "publish $version"
"$root/hack/release.sh" "$@" >/dev/null
"$root/hack/publish.sh" "$registry/rehearsal" --plain-http
cp -r "$root/build/release" "$work/release"
cd "$work/release"
sha256sum --check checksums.txt
published=("oci://$registry/rehearsal/charts/etcd-operator" --version "${version#v}" --plain-http --reset-then-reuse-values --set "image.repository=$repository,image.tag=")

say "install $previous"
mkdir "$work/previous"
git -C "$root" archive "$previous" | tar --extract --directory "$work/previous"
SOURCE=$work/previous VERSION=$previous ARCHITECTURES=$(go env GOARCH) "$root/hack/push-image.sh" "$repository:$previous"
operator "$work/previous/charts/etcd-operator" --set-string "image.repository=$repository,image.tag=$previous"
# The nodes have no image for the default version of an earlier release.
create old "{version: ${etcd_version#v}, storage: {size: 1Gi}}"
before=$(pods)

say "upgrade to $version"
operator "${published[@]}"
undisturbed
create new '{storage: {size: 1Gi}}'
remove_all

say "install.yaml, the cluster chart and the plugin"
kubectl apply --filename install.yaml >/dev/null
kubectl --namespace "$NAMESPACE" rollout status deployment/etcd-operator --timeout=3m
helm install fresh "oci://$registry/rehearsal/charts/etcd-cluster" --version "${version#v}" --plain-http --hide-notes --wait --timeout 3m
tar --extract --file "kubectl-etcd-linux-$(go env GOARCH).tar.gz" kubectl-etcd LICENSE THIRD_PARTY_NOTICES
./kubectl-etcd version
./kubectl-etcd status

say "make deploy"
kubectl delete --filename install.yaml --selector app.kubernetes.io/part-of=etcd-k8s-operator >/dev/null
before=$(pods)
make -C "$root" deploy IMAGE="$repository:dev" HELM_FLAGS="--hide-notes --take-ownership --force-conflicts"
./kubectl-etcd version
diff <(echo "$before") <(pods) || die "etcd pods have restarted"
say "the rehearsal has passed"
