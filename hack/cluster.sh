# shellcheck shell=bash
# The Kubernetes cluster that the quickstart, the end-to-end tests and the benchmarks use, and the operator
# in it. It is sourced, never run. PROVIDER says which cluster:
#
#   local  (default) real Kubernetes processes on this machine, without Docker: hack/local
#   kind   Kubernetes in Docker: hack/kind
#
# IP_FAMILY is that of a local cluster: ipv4 (default), ipv6 or dual. It has three nodes, and FAULT_NODES more, which only pods go to that
# tolerate the taint `fails`: tests let these nodes fail. KUBERNETES_FROM selects its binaries:
#
#   source       (default) the version that hack/local pins, compiled
#   conda-forge  an earlier version, installed by hack/conda-kubernetes.sh
#   auto         conda-forge if micromamba can install it, otherwise source

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

PROVIDER=${PROVIDER:-local}
KUBERNETES_FROM=${KUBERNETES_FROM:-source}
KIND_CLUSTER=${KIND_CLUSTER:-etcd-operator}
NAMESPACE=etcd-operator-system
read -r -a ETCD_MINORS <<<"${ETCD_MINORS:-3.6}"

chart=$root/charts/etcd-operator
images=$root/build/images
version=${VERSION:-$(sed -n 's/^appVersion: *//p' "$chart/Chart.yaml")}
operator_image=ghcr.io/etcd-k8s-operator/etcd-operator:$version
# The etcd that the samples run is the one that hack/etcd/3.6 builds.
etcd_version=$(sed -nE 's#^.*go\.etcd\.io/etcd/server/v3 (v[0-9.]+).*$#\1#p' "$root/hack/etcd/3.6/go.mod")
# shellcheck disable=SC2034 # hack/with-cluster.sh passes it on.
etcd_image=gcr.io/etcd-development/etcd:$etcd_version
# The S3 server for tests of backups. OBJECT_STORE=1 brings it to the nodes of the local cluster; kind pulls it.
object_store_image=ghcr.io/versity/versitygw:$(sed -nE 's#^.*github\.com/versity/versitygw (v[0-9.]+).*$#\1#p' "$root/hack/versitygw/go.mod")
# The kube-apiserver that uses a cluster in the end-to-end tests. CONTROL_PLANE=1 brings it to the nodes of the local cluster.
kube_apiserver_image=registry.k8s.io/kube-apiserver:$(sed -nE 's#^.*k8s\.io/kubernetes (v[0-9.]+).*$#\1#p' "$root/hack/local/go.mod")
# etcd with hooks like those of Bitnami's chart, for tests of migrations. STANDIN=1 brings it to the nodes of the local cluster.
standin_image=etcd.test/standin:$etcd_version

case $PROVIDER in
  local) export KUBECONFIG=/var/lib/etcd-operator-local/kubeconfig ;;
  kind) export KUBECONFIG=$root/build/kind/kubeconfig ;;
  *) die "PROVIDER is '$PROVIDER'; it must be local or kind" ;;
esac
[[ $KUBERNETES_FROM =~ ^(source|conda-forge|auto)$ ]] || die "KUBERNETES_FROM is '$KUBERNETES_FROM'; it must be source, conda-forge or auto"
[[ $KUBERNETES_FROM != auto ]] || command -v micromamba >/dev/null || KUBERNETES_FROM=source
# The directory of the local cluster's Kubernetes binaries. cluster_build changes it if they come from conda-forge.
kubernetes_bin=$bin

# Says at the start what would otherwise fail in the middle.
cluster_require() {
  if [[ $PROVIDER == kind ]]; then
    require_commands \
      "docker=install Docker, or use the local cluster, which needs none: make quickstart" \
      "kind=install kind v0.30 or newer (https://kind.sigs.k8s.io)" \
      "kubectl=install it, or run: hack/build.sh local" \
      "helm=install Helm v3.17 or newer, or run: hack/build.sh local"
    docker info >/dev/null 2>&1 || die "the Docker engine does not answer; start it, and check with: docker info"
    require_go
    return
  fi
  [[ $(uname -s) == Linux ]] || die "the local cluster needs Linux, this is $(uname -s); use kind: make kind-create deploy-test"
  command -v apt-get >/dev/null || die "the local cluster installs Debian packages, but apt-get is missing; use kind: make kind-create deploy-test"
  require_go
  [[ $EUID != 0 ]] || return 0
  require_commands "sudo=the local cluster needs root; run as root, or use kind: make kind-create deploy-test"
  say "Installing packages and starting or stopping the local cluster need root, so these steps use sudo. All others run as $(id -un)"
  sudo true || die "sudo failed; run as root, or use kind: make kind-create deploy-test"
}

cluster_is_up() {
  case $PROVIDER in
    local) [[ -x $bin/local-cluster ]] && "$bin/local-cluster" status >/dev/null 2>&1 ;;
    kind) grep -qxF "$KIND_CLUSTER" <<<"$(kind get clusters 2>/dev/null)" ;;
  esac
}

# Builds the programs that make up the cluster, and the operator; kind has them in images, and needs only the plugin. Debian's packages
# are installed meanwhile.
cluster_build() {
  if [[ $PROVIDER == kind ]]; then
    timed "kubectl etcd" quiet_downloads go build -C "$root" -ldflags "-X main.version=$version" -o "$bin/" ./cmd/kubectl-etcd
    return
  fi
  local log packages
  log=$(mktemp)
  as_root "$root/hack/local/install-packages.sh" >"$log" 2>&1 &
  packages=$!
  local modules=("${ETCD_MINORS[@]/#/etcd/}" operator ${OBJECT_STORE:+versitygw})
  if [[ $KUBERNETES_FROM != source ]] && use_conda_kubernetes; then
    timed "binaries: etcd, the operator, the local cluster" \
      quiet_downloads "$root/hack/build.sh" "local:coredns,local-cluster,pause${CONTROL_PLANE:+,kubernetes}" "${modules[@]}"
  else
    timed "binaries: Kubernetes, etcd, the operator" quiet_downloads "$root/hack/build.sh" local "${modules[@]}"
  fi
  timed "Debian packages" wait "$packages" || { cat "$log" >&2; exit 1; }
  cat "$log"
  rm "$log"
}

# Installs Kubernetes and Helm from conda-forge, and reports whether that succeeded. kubectl and Helm are linked into build/bin only if the
# pinned ones are not there: tests replace the links, and must not find them changed in their next run.
use_conda_kubernetes() {
  local installed name
  if ! installed=$("$root/hack/conda-kubernetes.sh"); then
    [[ $KUBERNETES_FROM == auto ]] || die "Kubernetes could not be installed from conda-forge; unset KUBERNETES_FROM to compile it"
    say "Kubernetes could not be installed from conda-forge; compiling it instead"
    return 1
  fi
  kubernetes_bin=$installed
  mkdir -p "$bin"
  for name in kubectl helm; do
    [[ -e $bin/$name ]] || ln -sf "$installed/$name" "$bin/"
  done
}

cluster_up() {
  case $PROVIDER in
    local)
      timed "local Kubernetes, $((3 + ${FAULT_NODES:-0})) nodes" \
        as_root "$bin/local-cluster" up --kubernetes-bin "$kubernetes_bin" ${FAULT_NODES:+--nodes $((3 + FAULT_NODES))} ${IP_FAMILY:+--ip-family "$IP_FAMILY"} \
        ${DNS_CACHE_SECONDS:+--dns-cache-seconds "$DNS_CACHE_SECONDS"}
      [[ $EUID == 0 ]] || as_root chown "$EUID" "$KUBECONFIG"
      echo "    Kubernetes $(kubectl get node node-1 --output 'jsonpath={.status.nodeInfo.kubeletVersion}')"
      if [[ ${FAULT_NODES:-} ]]; then
        local nodes
        mapfile -t nodes < <(seq -f 'node-%g' 4 $((3 + FAULT_NODES)))
        kubectl taint nodes "${nodes[@]}" fails=true:NoSchedule --overwrite >/dev/null
        kubectl label nodes "${nodes[@]}" fails=true --overwrite >/dev/null
      fi
      ;;
    kind)
      if cluster_is_up; then
        echo "    the kind cluster $KIND_CLUSTER is there already"
      else
        timed "kind cluster $KIND_CLUSTER, 3 workers" kind create cluster --name "$KIND_CLUSTER" \
          --config "$root/hack/kind/cluster.yaml" --wait 3m ${KIND_NODE_IMAGE:+--image "$KIND_NODE_IMAGE"}
      fi
      mkdir -p "$(dirname "$KUBECONFIG")"
      kind get kubeconfig --name "$KIND_CLUSTER" >"$KUBECONFIG"
      chmod 600 "$KUBECONFIG"
      ;;
  esac
}

cluster_down() {
  case $PROVIDER in
    local) as_root "$bin/local-cluster" down ;;
    kind) kind delete cluster --name "$KIND_CLUSTER" ;;
  esac
}

# archive IMAGE FILE SOURCE=PATH...: an image archive of static binaries, made anew only when one has changed.
archive() {
  local image=$1 file=$images/$2.tar user=${image_user-65532:65532} key binary args=()
  shift 2
  for binary in "$@"; do args+=(--binary "$binary"); done
  key=$({ echo "$image $user"; for binary in "$@"; do sha256sum <"${binary%%=*}"; done; } | sha256sum | cut -c1-16)
  if [[ -f $file && $(cat "$file.key" 2>/dev/null) == "$key" ]]; then return; fi
  mkdir -p "$images"
  "$bin/local-cluster" image --name "$image" --entrypoint "${1#*=}" --user "$user" "${args[@]}" --output "$file"
  echo "$key" >"$file.key"
}

# etcd_archive MINOR: the image of the etcd that hack/etcd/MINOR builds. It runs as root unless a pod says otherwise, as the published one.
etcd_archive() {
  local built=$bin/etcd-$1 tag
  tag=$(sed -nE 's#^.*go\.etcd\.io/etcd/server/v3 (v[0-9.]+).*$#\1#p' "$root/hack/etcd/$1/go.mod")
  image_user='' archive "gcr.io/etcd-development/etcd:$tag" "etcd-$1" "$built/etcd=/usr/local/bin/etcd" \
    "$built/etcdctl=/usr/local/bin/etcdctl" "$built/etcdutl=/usr/local/bin/etcdutl"
}

# The operator's image is the one that releases ship. It is rebuilt only if its binaries or its recipe have changed.
operator_archive() {
  local file=$images/etcd-operator.tar key
  key=$({ echo "$operator_image"; cat "$bin"/etcd-{operator,agent} "$root"/hack/{image/*,notices.sh}; } | sha256sum | cut -c1-16)
  if [[ -f $file && $(cat "$file.key" 2>/dev/null) == "$key" ]]; then return; fi
  mkdir -p "$images"
  rm -f "$file.key"
  ARCHIVE=$file BINARIES=$bin quiet_downloads "$root/hack/push-image.sh" "$operator_image"
  echo "$key" >"$file.key"
}

# Images for the local cluster, without Docker, under the names that users pull. ETCD_MINORS are those of etcd; tests
# that move between them set it.
image_archives() {
  operator_archive
  local minor
  for minor in "${ETCD_MINORS[@]}"; do etcd_archive "$minor"; done
  [[ -z ${OBJECT_STORE:-} ]] || archive "$object_store_image" versitygw "$bin/versitygw=/usr/local/bin/versitygw"
  [[ -z ${CONTROL_PLANE:-} ]] || archive "$kube_apiserver_image" kube-apiserver "$bin/kube-apiserver=/usr/local/bin/kube-apiserver"
  if [[ ${STANDIN:-} ]]; then
    (cd "$root" && go build -o "$bin/standin" ./test/internal/standin)
    archive "$standin_image" standin "$bin/standin=/usr/local/bin/standin" "$bin/etcd-3.6/etcd=/usr/local/bin/etcd"
  fi
}

# Builds the images and brings them to the nodes.
load_images() {
  case $PROVIDER in
    local)
      timed "images" image_archives
      timed "images to the nodes" as_root "$bin/local-cluster" load "$images"/*.tar
      ;;
    kind)
      timed "operator image" env ARCHIVE="$root/build/kind/image.tar" "$root/hack/push-image.sh" "$operator_image"
      timed "operator image to the nodes" kind load image-archive --name "$KIND_CLUSTER" "$root/build/kind/image.tar"
      ;;
  esac
}

# What the image contains: a new build under the same tag has to roll the operator's pod.
operator_build_id() {
  case $PROVIDER in
    local) cat "$images/etcd-operator.tar.key" ;;
    kind) cksum <"$root/build/kind/image.tar" | cut -d' ' -f1 ;;
  esac
}

# install_operator [HELM FLAG...]: the operator as a pod, by its chart, in a namespace that enforces the
# "restricted" pod security standard.
install_operator() {
  kubectl create namespace "$NAMESPACE" --dry-run=client --output yaml | kubectl apply --filename - >/dev/null
  kubectl label namespace "$NAMESPACE" --overwrite pod-security.kubernetes.io/enforce=restricted >/dev/null
  helm upgrade --install etcd-operator "$chart" --namespace "$NAMESPACE" --hide-notes \
    --set image.tag="$version" --set-string podAnnotations."etcd\.etcd\.io/build"="$(operator_build_id)" \
    --wait --timeout 3m "$@" >/dev/null || {
    diagnose >&2
    die "the operator did not become ready; its pods, events and logs are above"
  }
  kubectl --namespace "$NAMESPACE" get pods
}

# What a person would look at first when something does not come up.
diagnose() {
  kubectl get nodes --output wide || true
  kubectl get etcdclusters --all-namespaces --output yaml || true
  kubectl get pods,statefulsets,persistentvolumeclaims,services --all-namespaces --output wide || true
  kubectl get events --all-namespaces --sort-by=.metadata.creationTimestamp | tail -n 60 || true
  kubectl --namespace "$NAMESPACE" logs --selector app.kubernetes.io/name=etcd-operator --tail 300 --prefix || true
}
