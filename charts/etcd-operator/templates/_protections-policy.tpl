{{/*
Refuses an update that ends a protection by omitting it. It replaces the CRD's rules for that, and so is rendered and kept together with the
CRD. Those rules cannot see the annotation by which the cluster chart allows a rollback. They also respond with Invalid, after which Flux
with force: true deletes the object.
*/}}
{{- define "etcd-operator.protectionsPolicy" -}}
{{- $keep := ternary (dict "helm.sh/resource-policy" "keep") dict .Values.crds.keep }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: protections.etcdclusters.etcd.etcd.io
  annotations: {{ toJson $keep }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.etcd.io]
        apiVersions: ["*"]
        operations: [UPDATE]
        resources: [etcdclusters]
  variables:
    - name: listed
      expression: "object.metadata.?annotations[?'etcd-cluster/protections'].orValue('').replace('kept:', '').split(' ')"
    - name: wasListed
      expression: "oldObject.metadata.?annotations[?'etcd-cluster/protections'].orValue('').replace('kept:', '').split(' ')"
    # The chart refuses an upgrade that omits a listed protection, so only a rollback takes one off a checked list.
    - name: rolledBack
      expression: "variables.wasListed.filter(field, 'checked' in variables.listed && !(field in variables.listed))"
    - name: auth
      expression: object.spec.?security.?auth.orValue({})
    - name: oldAuth
      expression: oldObject.spec.?security.?auth.orValue({})
    - name: policy
      expression: object.spec.?security.?networkPolicy.orValue({})
    - name: oldPolicy
      expression: oldObject.spec.?security.?networkPolicy.orValue({})
  validations:
    - expression: has(variables.auth.mode) || variables.oldAuth.?mode.orValue('') != 'Enabled'
      reason: Forbidden
      message: 'authentication is enabled: add "mode: Enabled" to spec.security.auth to keep it, or "mode: Disabled" to turn it off'
    # For a cluster of the cluster chart, the operator keeps a copy of the password in <cluster>-root.
    - expression: >-
        has(variables.auth.rootSecret) || !has(variables.oldAuth.rootSecret)
        || variables.auth.?mode.orValue('') != 'Enabled' || variables.oldAuth.?mode.orValue('') != 'Enabled'
        || variables.oldAuth.rootSecret.name == object.metadata.name + '-root' && variables.oldAuth.rootSecret.?key.orValue('password') == 'password'
        || ['etcd-cluster/protections', 'etcd-cluster/generated-secret'].exists(name, oldObject.metadata.?annotations[?name].orValue('') != '')
      reason: Forbidden
      messageExpression: >-
        'the root password is in Secret ' + variables.oldAuth.rootSecret.name + ': add "rootSecret: {name: ' + variables.oldAuth.rootSecret.name +
        ', key: ' + variables.oldAuth.rootSecret.?key.orValue('password') + '}" to spec.security.auth to keep it, or name another Secret'
    - expression: >-
        has(variables.policy.mode) || variables.oldPolicy.?mode.orValue('') != 'Enabled' || 'security.networkPolicy.mode' in variables.rolledBack
      reason: Forbidden
      message: 'the NetworkPolicy is enabled: add "mode: Enabled" to spec.security.networkPolicy to keep it, or "mode: Disabled" to remove it'
    {{- range list "clients" "metrics" }}
    - expression: >-
        has(variables.policy.{{ . }}) || !has(variables.oldPolicy.{{ . }}) || variables.oldPolicy.{{ . }} == [{'podSelector': {}}]
        || variables.policy.?mode.orValue('') != 'Enabled' || variables.oldPolicy.?mode.orValue('') != 'Enabled'
        || 'security.networkPolicy.{{ . }}' in variables.rolledBack
      reason: Forbidden
      message: 'the policy has a list of {{ . }}: keep it, or add "{{ . }}: [{podSelector: {}}]" to spec.security.networkPolicy to allow all pods in the namespace'
    {{- end }}
    - expression: >-
        !has(object.spec.backup) || has(object.spec.backup.encryption) || size(oldObject.spec.?backup.?encryption.?recipients.orValue([])) == 0
        || 'backup.encryption' in variables.rolledBack
      reason: Forbidden
      message: 'backups are encrypted: keep spec.backup.encryption, or add "encryption: {recipients: []}" to spec.backup to store them unencrypted'
    {{- range list "backup.store.s3" "backup.secondary.store.s3" }}
    {{- $s3 := print "spec.?" (replace "." ".?" .) }}
    - expression: >-
        !object.{{ $s3 }}.hasValue() || object.{{ $s3 }}.?serverSideEncryption.hasValue()
        || oldObject.{{ $s3 }}.?serverSideEncryption.orValue('') == '' || '{{ . }}.serverSideEncryption' in variables.rolledBack
      reason: Forbidden
      messageExpression: >-
        'the server encrypts backups: add "serverSideEncryption: ' + oldObject.spec.{{ . }}.serverSideEncryption +
        '" to spec.{{ . }} to keep that, or set it to "" to use the default of the bucket'
    {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: protections.etcdclusters.etcd.etcd.io
  annotations: {{ toJson $keep }}
spec:
  policyName: protections.etcdclusters.etcd.etcd.io
  validationActions: [Deny]
{{- end }}
