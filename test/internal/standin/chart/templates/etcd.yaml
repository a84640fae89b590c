{{- $name := printf "%s-etcd" .Release.Name }}
{{- $selector := dict "app.kubernetes.io/name" "etcd" "app.kubernetes.io/instance" .Release.Name "app.kubernetes.io/component" "etcd" | toJson }}
{{- define "pod" }}
enableServiceLinks: false
securityContext: {runAsNonRoot: true, runAsUser: 1001, fsGroup: 1001, seccompProfile: {type: RuntimeDefault}}
{{- end }}
{{- define "container" }}
{{- $name := printf "%s-etcd" .Release.Name }}
{{- $domain := printf "%s-headless.%s.svc.cluster.local" $name .Release.Namespace }}
name: etcd
image: {{ .Values.image }}
securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
env:
  - {name: ETCD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
  - {name: ETCD_ON_K8S, value: "yes"}
  # With the default cost, logins take more CPU than concurrent specs leave on two cores.
  - {name: ETCD_BCRYPT_COST, value: "4"}
  - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
  - {name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: {{ $name }}, key: etcd-root-password}}}
  - {name: ETCD_AUTH_TOKEN, value: "jwt,priv-key=/opt/bitnami/etcd/certs/token/jwt-token.pem,sign-method=RS256,ttl=10m"}
  - {name: ETCD_LISTEN_CLIENT_URLS, value: "http://0.0.0.0:2379"}
  - {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}
  - {name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://$(ETCD_NAME).{{ $domain }}:2379"}
  - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$(ETCD_NAME).{{ $domain }}:2380"}
  - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: {{ .Release.Namespace }}}
  - name: ETCD_INITIAL_CLUSTER
    value: {{ range $i := until 3 }}{{ if $i }},{{ end }}{{ $name }}-{{ $i }}=http://{{ $name }}-{{ $i }}.{{ $domain }}:2380{{ end }}
{{- end }}
---
apiVersion: v1
kind: Secret
metadata: {name: {{ $name }}}
stringData: {etcd-root-password: {{ .Values.rootPassword | quote }}}
---
apiVersion: v1
kind: Secret
metadata: {name: {{ $name }}-jwt-token}
data:
  jwt-token.pem: {{ dig "data" "jwt-token.pem" "" (lookup "v1" "Secret" .Release.Namespace (printf "%s-jwt-token" $name)) | default (genPrivateKey "rsa" | b64enc) }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec:
  selector: {{ $selector }}
  ports: [{name: client, port: 2379, targetPort: client}, {name: peer, port: 2380, targetPort: peer}]
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ $selector }}
  ports: [{name: client, port: 2379, targetPort: client}, {name: peer, port: 2380, targetPort: peer}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ $name }}}
spec:
  minAvailable: 51%
  selector: {matchLabels: {{ $selector }}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{ $name }}}
spec:
  podSelector: {matchLabels: {{ $selector }}}
  policyTypes: [Ingress, Egress]
  ingress: [{ports: [{port: 2379}, {port: 2380}]}]
  egress:
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
    - to: [{podSelector: {matchLabels: {{ $selector }}}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}}
spec:
  replicas: 3
  revisionHistoryLimit: {{ .Values.revisionHistoryLimit | default 10 }}
  serviceName: {{ $name }}-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: {{ $selector }}}
  template:
    metadata: {labels: {{ $selector }}}
    spec:
      {{- include "pod" . | nindent 6 }}
      containers:
        - args: [start]
          {{- include "container" . | nindent 10 }}
          ports: [{name: client, containerPort: 2379}, {name: peer, containerPort: 2380}]
          resources: {requests: {cpu: 100m}}
          readinessProbe: {httpGet: {path: /readyz, port: client}, periodSeconds: 1}
          lifecycle: {preStop: {exec: {command: [/usr/local/bin/standin, pre-stop]}}}
          volumeMounts:
            - {name: data, mountPath: /bitnami/etcd}
            - {name: etcd-jwt-token, mountPath: /opt/bitnami/etcd/certs/token/}
      volumes: [{name: etcd-jwt-token, secret: {secretName: {{ $name }}-jwt-token}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-pre-upgrade
  labels: {app.kubernetes.io/component: etcd-pre-upgrade-job}
  annotations: {helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: before-hook-creation}
spec:
  template:
    spec:
      {{- include "pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - args: [pre-upgrade]
          {{- include "container" . | nindent 10 }}
