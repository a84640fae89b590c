#!/usr/bin/env bash
# Copies the generated custom resource definitions into the Helm chart, as templates, so that `helm upgrade`
# updates them (it never touches a chart's crds/ folder) and `helm uninstall` keeps them.
set -euo pipefail

# shellcheck source=hack/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

target=$root/charts/etcd-operator/templates/crds
compgen -G "$root/config/crd/bases/*.yaml" >/dev/null || die "there is no definition in config/crd/bases; run: make generate"

# leave_omissions_to_policy renders the rules against omitting a protection only without the admission policy that replaces them. They are
# the rules that require a field because of the previous object, and so do not run at a creation.
leave_omissions_to_policy() {
  awk '
    function flush() {
      if (rule ~ /reason: FieldValueRequired/ && rule ~ /oldSelf/ && rule !~ /optionalOldSelf/) {
        rule = "{{- if not .Values.admissionPolicies.install }}\n" rule "{{- end }}\n"
      }
      printf "%s", rule
      rule = ""
    }
    { match($0, /^ */) }
    rule != "" && RLENGTH <= indent { flush() }
    /^ *- fieldPath: / { indent = RLENGTH }
    rule != "" || /^ *- fieldPath: / { rule = rule $0 "\n"; next }
    { print }
    END { flush() }'
  printf '%s\n' '{{- if .Values.admissionPolicies.install }}' '---' '{{ include "etcd-operator.protectionsPolicy" . }}' '{{- end }}'
}

mkdir -p "$target"
rm -f "$target"/*.yaml
for crd in "$root"/config/crd/bases/*.yaml; do
  {
    echo '{{- /* Generated from config/crd/bases by hack/chart-crds.sh. Do not edit. */}}'
    echo '{{- if .Values.crds.install }}'
    filter="cat"
    [[ $crd != *_etcdclusters.yaml ]] || filter=leave_omissions_to_policy
    # Braces in a description are text, not a template. The first "annotations:" is that of the metadata.
    sed -E 's/\{\{/{{ "{{" }}/g' "$crd" | "$filter" | awk '
      { print }
      /^  annotations:$/ && !done {
        print "    {{- if .Values.crds.keep }}"
        print "    helm.sh/resource-policy: keep"
        print "    {{- end }}"
        done = 1
      }
      END { exit !done }' || die "$crd has no metadata.annotations to add helm.sh/resource-policy to"
    echo '{{- end }}'
  } >"$target/$(basename "$crd")"
done
