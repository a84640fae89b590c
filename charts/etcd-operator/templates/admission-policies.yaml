{{- /* Nothing has to run for these. */}}
{{- if .Values.admissionPolicies.install }}
# Accidental deletion: an EtcdCluster says itself whether it can be deleted.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-deletion-protection
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.etcd.io]
        apiVersions: ["*"]
        operations: [DELETE]
        resources: [etcdclusters]
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  variables:
    - name: restore
      expression: oldObject.metadata.?annotations[?'etcd.etcd.io/restore'].orValue('')
  validations:
    # A terminating namespace loses the members and their volumes anyway, and the EtcdCluster would keep it from being recreated.
    - expression: "!has(oldObject.spec.deletionProtection) || oldObject.spec.deletionProtection != 'Enabled' || namespaceObject.status.phase == 'Terminating'"
      messageExpression: >-
        'EtcdCluster ' + oldObject.metadata.namespace + '/' + oldObject.metadata.name +
        ' cannot be deleted: spec.deletionProtection is Enabled; set it to Disabled first, on the object itself if Git is no longer synced'
    # While a restore has stopped the members, some volumes have the restored data and others the previous data. No cluster could start on them.
    - expression: >-
        variables.restore == '' ||
        oldObject.spec.?storage.?retention.?whenDeleted.orValue('') == 'Delete' || namespaceObject.status.phase == 'Terminating'
      messageExpression: >-
        'EtcdCluster ' + oldObject.metadata.name + ' cannot be deleted while EtcdRestore ' + variables.restore +
        ' has stopped it, because its volumes could not be used again. To delete them too, set spec.storage.retention.whenDeleted to Delete. ' +
        'Otherwise wait for the restore, or run: kubectl etcd restore rollback ' + variables.restore + ' --namespace ' + request.namespace + ' --wait'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-deletion-protection
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-deletion-protection
  validationActions: [Deny]
---
# If only the EtcdCluster could not be deleted, Kubernetes would still delete everything else in its namespace: members, Secrets and volumes.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-namespace-protection
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  # Without the definition of EtcdClusters, no namespace could be deleted otherwise.
  failurePolicy: Ignore
  # Those of the namespace, one after the other.
  paramKind:
    apiVersion: etcd.etcd.io/v1alpha1
    kind: EtcdCluster
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [namespaces]
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  validations:
    - expression: "!has(params.spec.deletionProtection) || params.spec.deletionProtection != 'Enabled'"
      messageExpression: >-
        'namespace ' + params.metadata.namespace + ' cannot be deleted: spec.deletionProtection of EtcdCluster ' + params.metadata.name +
        ' is Enabled; set it to Disabled first'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-namespace-protection
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-namespace-protection
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
---
{{- if and .Values.crds.install .Values.crds.keep }}
# Deleting a CRD deletes its objects without admission. A policy for a CRD cannot read EtcdClusters, so it refuses for all of them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-crd-protection
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [apiextensions.k8s.io]
        apiVersions: ["*"]
        operations: [DELETE]
        resources: [customresourcedefinitions]
        resourceNames: [etcdclusters.etcd.etcd.io, etcdbackups.etcd.etcd.io, etcdrestores.etcd.etcd.io]
  validations:
    - expression: "false"
      message: deleting this CRD would delete all its objects, even with spec.deletionProtection; uninstall the etcd operator first
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-crd-protection
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-crd-protection
  validationActions: [Deny]
---
{{- end }}
# The clients of a cluster whose Service name is taken would write to the other cluster.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-service-names
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  # The operator reports the conflict too.
  failurePolicy: Ignore
  paramKind:
    apiVersion: etcd.etcd.io/v1alpha1
    kind: EtcdCluster
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.etcd.io]
        apiVersions: ["*"]
        operations: [CREATE]
        resources: [etcdclusters]
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  validations:
    - expression: "!params.?status.?members.orValue([]).exists(m, m.name == object.spec.?services.?client.?name.orValue(''))"
      messageExpression: >-
        'Service ' + object.spec.services.client.name + ' in spec.services.client.name belongs to a member of EtcdCluster ' + params.metadata.name +
        ': choose another name, or another Helm release name'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-service-names
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-service-names
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
---
# Permissions cannot be narrowed to names that nobody knows yet; what is written can: no token of an account, no Secret of anyone else.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-secrets
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, UPDATE, DELETE]
        resources: [secrets]
  matchConditions:
    - name: the-operator-writes
      expression: "request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ include "etcd-operator.serviceAccountName" . }}'"
  variables:
    - name: controlled
      expression: >-
        has(object.metadata.ownerReferences) && object.metadata.ownerReferences.exists(o,
        has(o.controller) && o.controller && o.kind == 'EtcdCluster' && o.apiVersion.startsWith('etcd.etcd.io/'))
    - name: wasControlled
      expression: >-
        oldObject == null || has(oldObject.metadata.ownerReferences) && oldObject.metadata.ownerReferences.exists(o,
        has(o.controller) && o.controller && o.kind == 'EtcdCluster' && o.apiVersion.startsWith('etcd.etcd.io/'))
    # A Secret that has lost its owner is recognized by its labels together with its name: those that cert-manager issues have the same labels.
    - name: cluster
      expression: "oldObject == null ? '' : oldObject.metadata.?labels[?'etcd.etcd.io/cluster'].orValue('')"
    - name: wasOrphan
      expression: >-
        variables.cluster != '' && oldObject.metadata.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'etcd-operator'
        && !oldObject.metadata.?ownerReferences.orValue([]).exists(o, o.?controller.orValue(false))
        && oldObject.metadata.name.startsWith(variables.cluster + '-')
        && oldObject.metadata.name.substring(size(variables.cluster)).matches(
        '^-((client|peer)-ca|(server|peer|operator|client|login|user-.+)-tls|token-key)$')
    # It is adopted by the cluster that its labels name, or its certificate is renewed while something else prevents the adoption.
    - name: orphanKept
      expression: >-
        variables.wasOrphan && object.metadata.?labels[?'etcd.etcd.io/cluster'].orValue('') == variables.cluster
        && object.metadata.?ownerReferences.orValue([]).all(o, o in oldObject.metadata.?ownerReferences.orValue([])
        || o.kind == 'EtcdCluster' && o.apiVersion.startsWith('etcd.etcd.io/') && o.name == variables.cluster)
    # A CA or a signing key loses its owner when it is retained with the PVCs.
    - name: retained
      expression: >-
        variables.wasControlled && variables.cluster != '' && object.metadata.?labels[?'etcd.etcd.io/cluster'].orValue('') == variables.cluster
        && object.metadata.name in [variables.cluster + '-client-ca', variables.cluster + '-peer-ca', variables.cluster + '-token-key']
    # These stay where the data stays, and belong to no object then.
    - name: password
      expression: >-
        object.type == 'kubernetes.io/basic-auth' && (object.metadata.name.endsWith('-root') || object.metadata.name.endsWith('-operator-auth'))
        && has(object.metadata.labels) && 'etcd.etcd.io/cluster' in object.metadata.labels
    - name: wasPassword
      expression: >-
        oldObject == null || oldObject.type == 'kubernetes.io/basic-auth' && has(oldObject.metadata.labels)
        && 'etcd.etcd.io/cluster' in oldObject.metadata.labels
    # The cluster chart's root password is written only into a new Secret, or into one that the chart has marked as generated.
    - name: chartPassword
      expression: >-
        object.type == 'Opaque' && has(object.data) && 'etcd-root-password' in object.data
        && object.data.all(key, key == 'etcd-root-password' || oldObject != null && oldObject.?data[?key] == object.data[?key])
        && object.metadata.?annotations[?'etcd-cluster/generated'].orValue('') == 'true'
        && (oldObject == null || oldObject.metadata.?annotations[?'etcd-cluster/generated'].orValue('') == 'true')
    - name: tokenKey
      expression: object.type == 'Opaque' && object.metadata.name.endsWith('-token-key')
    # The certificate of the webhook belongs to no object.
    - name: webhook
      expression: >-
        {{ and .Values.webhook.enabled (not .Values.webhook.certManager.certificate) }} && object.metadata.namespace == '{{ .Release.Namespace }}'
        && object.metadata.name == '{{ include "etcd-operator.fullname" . }}-webhook' && object.type == 'kubernetes.io/tls'
  validations:
    - expression: "request.operation != 'DELETE'"
      message: the etcd operator may not delete Secrets
    - expression: >-
        request.operation == 'DELETE' || variables.webhook || variables.password || variables.chartPassword
        || (object.type == 'kubernetes.io/tls' || variables.tokenKey) && (variables.controlled || variables.orphanKept || variables.retained)
      message: the etcd operator may only write Secrets with the certificates, generated passwords and signing keys of EtcdClusters
    - expression: request.operation == 'DELETE' || variables.webhook || variables.wasControlled || variables.wasPassword || variables.orphanKept || variables.chartPassword
      message: the etcd operator may only change Secrets that belong to an EtcdCluster
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-secrets
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-secrets
  validationActions: [Deny]
---
# RBAC cannot limit a permission to dry runs.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-pods
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
  matchConditions:
    - name: the-operator-writes
      expression: "request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ include "etcd-operator.serviceAccountName" . }}'"
  validations:
    - expression: request.?dryRun.orValue(false)
      message: the etcd operator may only create pods in a dry run
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-pods
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-pods
  validationActions: [Deny]
---
# Drills make EtcdClusters and delete them. The operator makes and deletes no others, and makes none into that of a drill.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-drills
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.etcd.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE, DELETE]
        resources: [etcdclusters]
  matchConditions:
    - name: the-operator-writes
      expression: "request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ include "etcd-operator.serviceAccountName" . }}'"
  variables:
    - name: of
      expression: "object != null && has(object.metadata.labels) && 'etcd.etcd.io/drill-of' in object.metadata.labels ? object.metadata.labels['etcd.etcd.io/drill-of'] : ''"
    - name: wasOf
      expression: "oldObject != null && has(oldObject.metadata.labels) && 'etcd.etcd.io/drill-of' in oldObject.metadata.labels ? oldObject.metadata.labels['etcd.etcd.io/drill-of'] : ''"
  validations:
    - expression: "request.operation != 'CREATE' || object.metadata.name == variables.of + '-drill'"
      message: the etcd operator may only create EtcdClusters for drills
    - expression: "request.operation != 'UPDATE' || variables.of == variables.wasOf"
      message: the etcd operator may not change the drill label of an EtcdCluster
    - expression: "request.operation != 'DELETE' || oldObject.metadata.name == variables.wasOf + '-drill'"
      message: the etcd operator may only delete the EtcdClusters of drills
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-drills
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-drills
  validationActions: [Deny]
---
# Who takes away all annotations of an EtcdCluster that mirrors another etcd, as kubectl replace does, would let clients in before it has all data. Who wants
# that takes away the first of these alone.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-mirrors
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.etcd.io]
        apiVersions: ["*"]
        operations: [UPDATE]
        resources: [etcdclusters]
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  validations:
    - expression: >-
        ['etcd.etcd.io/mirrors', 'etcd.etcd.io/restored-cluster-id'].exists(note,
        object.metadata.?annotations[?note].hasValue() || !oldObject.metadata.?annotations[?note].hasValue())
      messageExpression: >-
        'EtcdCluster ' + object.metadata.namespace + '/' + object.metadata.name + ' is mirroring another etcd, and replacing it would remove its annotations: ' +
        'clients could connect before it has all data; use kubectl apply or patch instead of replace'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-mirrors
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-mirrors
  validationActions: [Deny]
---
# A misspelt annotation does nothing, and nobody else would say so.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-annotations
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.etcd.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [etcdclusters, etcdbackups]
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  variables:
    - name: forPeople
      expression: >-
        request.resource.resource == 'etcdbackups' ? ['etcd.etcd.io/keep']
        : ['etcd.etcd.io/defragment', 'etcd.etcd.io/drill', 'etcd.etcd.io/maintenance-until', 'etcd.etcd.io/replace-members', 'etcd.etcd.io/rotate-authorities',
        'etcd.etcd.io/skip-preflight', 'etcd.etcd.io/wrong-data', 'etcd.etcd.io/continue', 'etcd.etcd.io/dismiss']
    - name: forTheOperator
      expression: >-
        ['etcd.etcd.io/auth-revision', 'etcd.etcd.io/begins-with', 'etcd.etcd.io/mirrors', 'etcd.etcd.io/restore', 'etcd.etcd.io/restore-rests-on', 'etcd.etcd.io/restored-cluster-id',
        'etcd.etcd.io/restored-from', 'etcd.etcd.io/restored-revision', 'etcd.etcd.io/restored-size', 'etcd.etcd.io/safety-for', 'etcd.etcd.io/scheduled-at',
        'etcd.etcd.io/store-settings']
    - name: unknown
      expression: >-
        !has(object.metadata.annotations) ? [] : object.metadata.annotations.filter(name, name.startsWith('etcd.etcd.io/')
        && !(name in variables.forPeople) && !(name in variables.forTheOperator)
        && (oldObject == null || oldObject.metadata.?annotations[?name].orValue('') != object.metadata.annotations[name]))
  validations:
    - expression: size(variables.unknown) == 0
      messageExpression: >-
        'an ' + request.kind.kind + ' has no annotation ' + variables.unknown.join(', ') + ', so it has no effect; supported annotations: ' +
        variables.forPeople.join(', ')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-annotations
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-annotations
  validationActions: [Warn]
---
# Warns of etcd versions with known faults.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-versions
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.etcd.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [etcdclusters]
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  matchConditions:
    - name: the-spec-changes
      expression: oldObject == null || object.spec != oldObject.spec
    # A drill has the version of its cluster.
    - name: not-the-operator
      expression: "request.userInfo.username != 'system:serviceaccount:{{ .Release.Namespace }}:{{ include "etcd-operator.serviceAccountName" . }}'"
  {{- $advisories := .Files.Get "advisories.yaml" | fromYaml }}
  variables:
    - name: parts
      expression: object.spec.version.split('-')[0].split('.')
    - name: minor
      expression: variables.parts[0] + '.' + variables.parts[1] + '.'
    - name: faults
      expression: >-
        [
        {{- range $advisories.faults }}
        {{ prepend .fixedIn .text | toJson }},
        {{- end }}
        ].filter(fault, fault.exists(v, v.startsWith(variables.minor) && int(v.split('.')[2]) > int(variables.parts[2]))).map(fault, fault[0])
  validations:
    - expression: size(variables.faults) == 0
      messageExpression: >-
        'etcd ' + object.spec.version + ' has known faults: ' + variables.faults.join('; ') + '. Set spec.version to ' +
        {{ toJson $advisories.latest }}.filter(v, v.startsWith(variables.minor))[0]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-versions
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-versions
  validationActions: [Warn]
---
# RBAC cannot tell an approval from other updates, nor a restore of keys from one that replaces all data.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-restores
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.etcd.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [etcdrestores]
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  matchConditions:
    - name: not-the-operator
      expression: "request.userInfo.username != 'system:serviceaccount:{{ .Release.Namespace }}:{{ include "etcd-operator.serviceAccountName" . }}'"
  variables:
    # Metadata counts too, since an owner reference can delete a restore and so roll it back. Users who may delete it can change that.
    - name: permitted
      expression: >-
        authorizer.group('etcd.etcd.io').resource('etcdclusters').subresource('restore')
        .namespace(request.namespace).name(object.spec.clusterRef.name).check('create').allowed() ||
        oldObject != null && object.spec == oldObject.spec && authorizer.requestResource.check('delete').allowed()
    - name: requirement
      expression: "' of EtcdCluster ' + object.spec.clusterRef.name + ' requires the permission to create etcdclusters/restore; '"
  validations:
    {{- if .Values.admissionPolicies.restrictRestores }}
    - expression: has(object.spec.keys) || variables.permitted
      reason: Forbidden
      messageExpression: "'replacing the data' + variables.requirement + 'to restore only some keys, set spec.keys'"
    - expression: >-
        object.spec.?keys.?prefixes.orValue([]).all(p, size(p) > 1 && !'/registry/'.startsWith(p)) || variables.permitted
      reason: Forbidden
      messageExpression: "'restoring all keys' + variables.requirement + 'use longer prefixes in spec.keys.prefixes'"
    - expression: "!has(object.spec.agent) && (oldObject == null || !has(oldObject.spec.agent)) || variables.permitted"
      reason: Forbidden
      messageExpression: "'configuring the pod for a restore' + variables.requirement + 'remove spec.agent'"
    {{- end }}
    - expression: "oldObject == null || object.spec.?approvedUID == oldObject.spec.?approvedUID || authorizer.requestResource.check('create').allowed()"
      reason: Forbidden
      message: setting spec.approvedUID requires the permission to create EtcdRestores
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-restores
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ include "etcd-operator.clusterName" . }}-restores
  validationActions: [Deny]
---
{{- include "etcd-operator.migrationPolicies" . }}
{{- end }}
