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

# The cluster chart checks flags itself, so that an error can name the user's value instead of spec.config.
chart_flags() {
  awk 'BEGIN {
    print "# Generated from hack/crd/flags.txt: the etcd flags that can be set, with a pattern for their values."
    pattern["number"] = pattern["quota-backend-bytes"] = "^(0|[1-9][0-9]*)$"
    pattern["positive"] = "^[1-9][0-9]*$"
    pattern["duration"] = "^(0|([0-9.]+(ns|us|ms|s|m|h))+)$"
    pattern["bool"] = "^(true|false)$"
    pattern["text"] = ".+"
    pattern["auto-compaction-mode"] = "^(periodic|revision)$"
    pattern["auto-compaction-retention"] = "^([0-9]+|([0-9.]+(ms|s|m|h))+)$"
    pattern["log-level"] = "^(debug|info|warn|error|panic|fatal)$"
  }
  /^[a-z]/ { print $1 ": \"" pattern[$1 in pattern ? $1 : $2] "\"" }' hack/crd/flags.txt
}

generate() {
  hack/build.sh tools/codegen tools/chart-docs
  controller-gen object crd paths=./api/v1alpha1 output:crd:artifacts:config=config/crd/bases
  go run ./hack/crd config/crd/bases/*.yaml
  hack/chart-crds.sh
  chart_flags >charts/etcd-cluster/etcd-flags.yaml
  cp internal/advisory/advisories.yaml charts/etcd-operator/advisories.yaml
  mkdir -p docs/reference
  crd-ref-docs --source-path=api --config=hack/crd-ref-docs.yaml --renderer=markdown \
    --templates-dir=hack/api-docs --output-path=docs/reference/api.md --max-depth=20 --log-level=ERROR
  helm-docs --chart-search-root=charts --sort-values-order=file --log-level=warning
  go test -vet=off ./internal/agent ./test/docs ./internal/operator/metrics -run 'Reference$' -args -update
}

generated() {
  {
    find api -name "zz_generated*" -type f
    find config/crd charts/etcd-operator/templates/crds docs/reference docs/reference/permissions.md docs/incidents.md charts/*/README.md charts/*/advisories.yaml charts/*/etcd-flags.yaml -type f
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
