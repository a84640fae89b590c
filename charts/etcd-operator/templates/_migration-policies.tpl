{{- define "etcd-operator.migrationPolicies" }}
{{- $name := include "etcd-operator.clusterName" . }}
# Deleting a cluster during a migration would leave dead voters in its source.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-migrations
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
  validations:
    - expression: >-
        namespaceObject.status.phase == 'Terminating' || !oldObject.?status.?conditions.orValue([]).exists(c,
        c.type == 'Migrated' && c.reason in ['JoiningSource', 'AwaitingConfirmation', 'RemovingSource', 'Aborting'])
      messageExpression: >-
        'EtcdCluster ' + oldObject.metadata.namespace + '/' + oldObject.metadata.name + ' cannot be deleted while its members are part of another etcd: ' +
        'finish the migration, or run kubectl etcd migrate abort ' + oldObject.metadata.name + ' --namespace ' + request.namespace
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-migrations
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-migrations
  validationActions: [Deny]
---
# The pre-upgrade Job of Bitnami's chart removes every member that the chart did not create. It reaches the new members through their aliases too.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-source-hooks
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  # Without the EtcdCluster CRD, these Jobs could not be created at all.
  failurePolicy: Ignore
  paramKind:
    apiVersion: etcd.etcd.io/v1alpha1
    kind: EtcdCluster
  matchConstraints:
    resourceRules:
      - apiGroups: [batch]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [jobs]
    objectSelector:
      matchLabels:
        app.kubernetes.io/component: etcd-pre-upgrade-job
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  variables:
    - name: sources
      expression: >-
        [params.spec.?migration.?statefulSet.orValue('')] + params.spec.?services.?aliases.orValue([]).map(alias, alias.name)
  validations:
    - expression: >-
        !variables.sources.exists(source, object.metadata.name == source + '-pre-upgrade') ||
        params.?status.?conditions.orValue([]).exists(c, c.type == 'Migrated' && c.reason == 'Aborted')
      messageExpression: >-
        'Job ' + object.metadata.name + ' would remove the members of EtcdCluster ' + params.metadata.name +
        ', which replaces this etcd: finish or abort the migration, and after it disable or uninstall the etcd chart'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-source-hooks
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-source-hooks
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
---
# A rollback or an uninstall during a migration would restart or stop the members that have the majority.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-source-release
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: etcd.etcd.io/v1alpha1
    kind: EtcdCluster
  matchConstraints:
    resourceRules:
      - {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE, DELETE], resources: [statefulsets]}
      - {apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [services]}
    objectSelector:
      matchExpressions:
        - {key: app.kubernetes.io/managed-by, operator: In, values: [Helm]}
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  variables:
    - name: joined
      expression: >-
        params.?status.?conditions.orValue([]).exists(c,
        c.type == 'Migrated' && c.reason in ['JoiningSource', 'AwaitingConfirmation', 'RemovingSource', 'Aborting'])
    - name: source
      expression: >-
        request.resource.resource == 'services' ? params.spec.?services.?aliases.orValue([]).exists(alias, alias.name == request.name)
        : params.spec.?migration.?statefulSet == optional.of(request.name)
    - name: disrupts
      expression: >-
        request.operation == 'DELETE' || request.options.?fieldManager.orValue('').startsWith('helm') && object.spec != oldObject.spec
  validations:
    - expression: "!(variables.joined && variables.source && variables.disrupts) || namespaceObject.status.phase == 'Terminating'"
      messageExpression: >-
        request.kind.kind + ' ' + request.name + ' is being migrated to EtcdCluster ' + params.metadata.name +
        ': first run kubectl etcd migrate confirm ' + params.metadata.name + ' --namespace ' + request.namespace + ' --wait, or abort the migration'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-source-release
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-source-release
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
---
# A GitOps tool that has replaced another etcd's chart would prune the PVCs that the new cluster waits for.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-source-volumes
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: etcd.etcd.io/v1alpha1
    kind: EtcdCluster
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [persistentvolumeclaims]}
    objectSelector:
      matchExpressions:
        - {key: etcd.etcd.io/cluster, operator: DoesNotExist}
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  variables:
    - name: waits
      expression: >-
        params.?status.?clusterID.orValue('') == '' && !has(params.spec.migration) && !has(params.metadata.deletionTimestamp)
    - name: services
      expression: >-
        [params.spec.?services.?client.?name.orValue('')] + params.spec.?services.?aliases.orValue([]).map(alias, alias.name)
    - name: predecessor
      expression: >-
        oldObject.spec.?volumeName.orValue('') != '' &&
        variables.services.exists(name, name != '' && oldObject.metadata.name.matches('-' + name + '-[0-9]+$'))
    - name: id
      expression: "'pvc-' + string(dyn(oldObject.metadata).uid)"
    - name: dismissed
      expression: >-
        oldObject.metadata.?annotations[?'etcd.etcd.io/dismiss'].orValue('') == 'true' ||
        params.metadata.?annotations[?'etcd.etcd.io/dismiss'].orValue('').contains(variables.id)
  validations:
    - expression: >-
        !(variables.waits && variables.predecessor) || variables.dismissed || namespaceObject.status.phase == 'Terminating'
      messageExpression: >-
        'PVC ' + oldObject.metadata.name + ' may have the data of the etcd whose Service name EtcdCluster ' + params.metadata.name +
        ' takes. Migrate that data first. If it is not wanted, add ' + variables.id + ' to the annotation etcd.etcd.io/dismiss of the EtcdCluster, ' +
        'or run: kubectl etcd recover ' + params.metadata.name + ' --namespace ' + request.namespace + ' --dismiss ' + variables.id
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-source-volumes
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-source-volumes
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
---
# A Helm upgrade or a GitOps sync would start the removed members again, with stale data.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-source-pods
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets]
    objectSelector:
      matchExpressions:
        - {key: etcd.etcd.io/migrated-to, operator: Exists}
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  validations:
    - expression: object.spec.replicas <= oldObject.spec.replicas
      messageExpression: >-
        'StatefulSet ' + object.metadata.name + ' cannot be scaled up: its label etcd.etcd.io/migrated-to says that an EtcdCluster has replaced its members. ' +
        'Remove it from its Helm release or from Git'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-source-pods
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-source-pods
  validationActions: [Deny]
---
# So would kubectl scale, or a new StatefulSet, which lacks that label. Its pods reach the cluster by their own names, and add themselves as voters.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-source-names
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: etcd.etcd.io/v1alpha1
    kind: EtcdCluster
  matchConstraints:
    resourceRules:
      - {apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [statefulsets, statefulsets/scale]}
    objectSelector:
      matchExpressions:
        - {key: etcd.etcd.io/cluster, operator: DoesNotExist}
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  matchConditions:
    - name: adds-pods
      expression: "object.spec.?replicas.orValue(0) > (oldObject == null ? 0 : oldObject.spec.?replicas.orValue(0))"
  variables:
    - name: replaced
      expression: >-
        !has(params.spec.migration) ||
        params.?status.?conditions.orValue([]).exists(c, c.type == 'Migrated' && c.reason in ['RemovingSource', 'Migrated'])
  validations:
    - expression: >-
        !variables.replaced || !params.spec.?services.?aliases.orValue([]).exists(alias, (request.name + '-0') in alias.?hostnames.orValue([]))
      messageExpression: >-
        'StatefulSet ' + request.name + ' cannot be scaled up: the names of its pods belong to EtcdCluster ' + params.metadata.name +
        ', which has replaced it. Remove it from its Helm release or from Git, and do not roll back to a revision that has it'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-source-names
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-source-names
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
---
# They would also point the Services back at those members.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-aliases
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [services]
    objectSelector:
      matchExpressions:
        - {key: etcd.etcd.io/alias, operator: Exists}
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
  validations:
    - expression: >-
        object.spec.?selector == oldObject.spec.?selector || !has(object.spec.selector) && object.spec.clusterIP == 'None' ||
        object.spec.?selector.orValue({}).exists(key, key.startsWith('etcd.etcd.io/')) &&
        object.spec.selector.all(key, key.startsWith('etcd.etcd.io/') || key == 'app.kubernetes.io/managed-by' ||
        key == 'app.kubernetes.io/name' && object.spec.selector[key] == 'etcd-member' ||
        key == 'app.kubernetes.io/instance' && object.spec.selector[?key] == object.spec.selector[?'etcd.etcd.io/cluster'])
      messageExpression: >-
        'the selector of Service ' + object.metadata.name + ' cannot be changed: it is in spec.services.aliases of an EtcdCluster. ' +
        'Remove the Service from its Helm release or from Git'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-aliases
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-aliases
  validationActions: [Deny]
{{- end }}
