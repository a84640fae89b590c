#!/usr/bin/env bash
# Generates all that is made of something else: Go code and definitions of the API types, the chart's copy of the
# definitions, the API reference, the chart's table of values, and the tables of the documentation that the code knows: metrics,
# steps, conditions, reasons, annotations and permissions.
#
#   hack/generate.sh            generates
#   hack/generate.sh --verify   the same, and fails if that changed a file
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

# kubernetes_fields are fields of ours whose types are Kubernetes' own.
kubernetes_fields='affinity|topologySpreadConstraints|tolerations|volumeMounts|env|resources|securityContext|imagePullSecrets|configMap|secret|emptyDir|projected|persistentVolumeClaim|conditions'

# tighten_quantities FILE: Kubernetes gives quantities a pattern that allows exponents which nobody can read, such as 1e1.5. An object with one would
# keep the operator from reading all others of its kind.
tighten_quantities() {
  local loose='([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+)))' strict='([eE](\+|-)?[0-9]{1,2})' text
  text=$(<"$1")
  printf '%s\n' "${text//"$loose"/"$strict"}" >"$1"
}

# shorten_definition FILE: takes the descriptions below those fields away. `kubectl explain pod.spec` has them, and with them a
# definition does not fit into the annotation that a client-side `kubectl apply` writes.
shorten_definition() {
  awk -v fields="^ *($kubernetes_fields):\$" '
    !NF { if (!dropping) print; next }
    { match($0, /^ */); indent = RLENGTH }
    dropping && indent > dropped { next }
    { dropping = 0 }
    inside && indent <= field { inside = 0 }
    inside && indent > field + 2 && /^ *description:/ { dropping = 1; dropped = indent; next }
    !inside && $0 ~ fields { inside = 1; field = indent }
    { print }' "$1" >"$1.short"
  mv "$1.short" "$1"
}

generate() {
  hack/build.sh tools/codegen tools/chart-docs
  controller-gen object crd paths=./api/v1alpha1 output:crd:artifacts:config=config/crd/bases
  local definition
  for definition in config/crd/bases/*.yaml; do
    shorten_definition "$definition"
    tighten_quantities "$definition"
  done
  hack/chart-crds.sh
  mkdir -p docs/reference
  crd-ref-docs --source-path=api --config=hack/crd-ref-docs.yaml --renderer=markdown \
    --templates-dir=hack/api-docs --output-path=docs/reference/api.md --log-level=ERROR
  helm-docs --chart-search-root=charts --sort-values-order=file --log-level=warning
  go test ./internal/agent ./test/docs ./internal/operator/metrics -run 'Reference$' -args -update
}

generated() {
  {
    find api -name "zz_generated*" -type f
    find config/crd charts/etcd-operator/templates/crds docs/reference docs/reference/permissions.md docs/incidents.md charts/*/README.md -type f
  } | sort | xargs sha256sum
}

cd "$root"
require_go
case ${1:-} in
  "") generate ;;
  --verify)
    before=$(generated 2>/dev/null || true)
    generate
    if ! changed=$(diff <(echo "$before") <(generated)); then
      awk '/^[<>]/ { print $3 }' <<<"$changed" | sort -u >&2
      die "the files above were out of date and have been generated again; commit them"
    fi
    echo "everything generated is up to date"
    ;;
  *) die "unknown argument '$1'; use: hack/generate.sh [--verify]" ;;
esac
