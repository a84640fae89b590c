{{- if .Values.webhook.enabled }}
{{- $own := not .Values.webhook.certManager.certificate }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "etcd-operator.fullname" . }}-webhook
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "etcd-operator.selectorLabels" . | nindent 4 }}
  ports:
    - name: webhook
      port: 443
      targetPort: webhook
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ include "etcd-operator.clusterName" . }}
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
  annotations:
    # Otherwise AKS rewrites namespaceSelector and owns the field, and the next server-side apply by Helm conflicts.
    admissions.enforcer/disabled: "true"
  {{- if not $own }}
    cert-manager.io/inject-ca-from: {{ .Release.Namespace }}/{{ .Values.webhook.certManager.certificate }}
  {{- end }}
webhooks:
  - name: etcdclusters.etcd.etcd.io
    admissionReviewVersions: [v1]
    sideEffects: None
    # Whatever becomes of the operator, clusters can be changed.
    failurePolicy: Ignore
    timeoutSeconds: {{ .Values.webhook.timeoutSeconds }}
    # Whom to trust, {{ if $own }}the operator{{ else }}cert-manager{{ end }} fills in.
    clientConfig:
      service:
        name: {{ include "etcd-operator.fullname" . }}-webhook
        namespace: {{ .Release.Namespace }}
        path: /validate-etcdcluster
    rules:
      - apiGroups: [etcd.etcd.io]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [etcdclusters]
        scope: Namespaced
      - apiGroups: [etcd.etcd.io]
        apiVersions: [v1alpha1]
        operations: [UPDATE]
        resources: [etcdclusters/scale]
        scope: Namespaced
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
    # Who changes neither the spec nor what restores note, or deletes what no restore holds, need not be answered.
    matchConditions:
      - name: the-spec-or-a-restore
        expression: >-
          object == null
          ? oldObject.metadata.?annotations[?'etcd.etcd.io/restore'].hasValue()
          : !has(object.metadata.deletionTimestamp) && (oldObject == null || object.spec != oldObject.spec
          || ['etcd.etcd.io/restore', 'etcd.etcd.io/restore-rests-on', 'etcd.etcd.io/restored-cluster-id'].exists(note,
          object.metadata.?annotations[?note].orValue('') != oldObject.metadata.?annotations[?note].orValue('')))
  - name: etcdrestores.etcd.etcd.io
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    timeoutSeconds: {{ .Values.webhook.timeoutSeconds }}
    clientConfig:
      service:
        name: {{ include "etcd-operator.fullname" . }}-webhook
        namespace: {{ .Release.Namespace }}
        path: /validate-etcdrestore
    rules:
      - apiGroups: [etcd.etcd.io]
        apiVersions: [v1alpha1]
        operations: [CREATE]
        resources: [etcdrestores]
        scope: Namespaced
    {{- with include "etcd-operator.watched" . }}
    {{- . | nindent 4 }}
    {{- end }}
{{- if and $own .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "etcd-operator.fullname" . }}-webhook
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
rules:
  # Renew the webhook's certificate. Only with webhook.enabled and without cert-manager.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ include "etcd-operator.fullname" . }}-webhook]
    verbs: [get, update]
  # Create that Secret: Kubernetes cannot limit this to a name, so an admission policy does.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "etcd-operator.fullname" . }}-webhook
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "etcd-operator.fullname" . }}-webhook
{{ include "etcd-operator.subjects" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-webhook
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
rules:
  # Tell the API server to trust the webhook. Only with webhook.enabled and without cert-manager.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [{{ include "etcd-operator.clusterName" . }}]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "etcd-operator.clusterName" . }}-webhook
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "etcd-operator.clusterName" . }}-webhook
{{ include "etcd-operator.subjects" . }}
{{- end }}
{{- end }}
