{{if .Isolated -}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{.Cluster}}-for-{{.App}}, namespace: "{{.Namespace}}"}
spec:
  podSelector: {matchLabels: {etcd.etcd.io/cluster: "{{.Cluster}}"}}
  ingress:
    - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "{{.App}}"}}}]
      ports: [{port: 2379}]
{{end -}}
{{if .Secret -}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{.Secret}}-for-{{.App}}, namespace: "{{.Namespace}}"{{with .Owners}}, ownerReferences: {{.}}{{end}}}
rules:
  - {apiGroups: [""], resources: [secrets], resourceNames: [{{.Secret}}], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{.Secret}}-for-{{.App}}, namespace: "{{.Namespace}}"{{with .Owners}}, ownerReferences: {{.}}{{end}}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{.Secret}}-for-{{.App}}}
subjects:
  - {kind: ServiceAccount, name: {{.Copy}}-copier, namespace: "{{.App}}"}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{.Copy}}-copier, namespace: "{{.App}}"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{.Copy}}-copier, namespace: "{{.App}}"}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - {apiGroups: [""], resources: [secrets], resourceNames: ["{{.Copy}}"], verbs: [get, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{.Copy}}-copier, namespace: "{{.App}}"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{.Copy}}-copier}
subjects:
  - {kind: ServiceAccount, name: {{.Copy}}-copier, namespace: "{{.App}}"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{.Copy}}-copier, namespace: "{{.App}}"}
spec:
  selector: {matchLabels: {etcd.etcd.io/copier: "{{.ID}}"}}
  template:
    metadata: {labels: {etcd.etcd.io/copier: "{{.ID}}"}}
    spec:
      serviceAccountName: {{.Copy}}-copier
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: copy
          image: {{printf "%q" .Image}}
          args: [copy-certificate, --from={{.Namespace}}/{{.Secret}}, --namespace={{.App}}, --to={{.Copy}}]
          resources: {{.Resources}}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{end -}}
