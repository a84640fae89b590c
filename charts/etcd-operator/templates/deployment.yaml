{{- include "etcd-operator.refuseTakeover" . }}
{{- if and (gt (int .Values.replicas) 1) (not .Values.manager.leaderElection) }}
{{- fail (printf "replicas is %d but manager.leaderElection is false: multiple replicas require leader election, so set it to true or replicas to 1" (int .Values.replicas)) }}
{{- end }}
{{- if ne (empty .Values.webhook.certManager.certificate) (empty .Values.webhook.certManager.secretName) }}
{{- fail "webhook.certManager.certificate and webhook.certManager.secretName must be set together: set both, or neither to let the operator issue the certificate" }}
{{- end }}
{{- $registry := include "etcd-operator.imageRegistry" . }}
{{- if not (regexMatch "^([a-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?(:[0-9]{1,5})?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*)?$" $registry) }}
{{- fail (printf "imageRegistry is %q: write the registry with its port and path, if it has them, and without https:// or credentials, e.g. registry.example.com:5000/mirror" (regexReplaceAll "(?s).*@" $registry "***@")) }}
{{- end }}
{{- if not (regexMatch "^([^/@]+/)*[^/:@]+(:[^/:@]+)?(@[^/:@]+:[^/:@]+)?$" (include "etcd-operator.image" .)) }}
{{- fail (printf "image.repository is %q: write its tag into image.tag, its digest into image.digest, and leave out https:// and credentials" (regexReplaceAll "(?s).*@" .Values.image.repository "***@")) }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "etcd-operator.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "etcd-operator.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  {{- if not .Values.manager.leaderElection }}
  # Without an election, the old pod has to be gone before the new one works.
  strategy:
    type: Recreate
  {{- end }}
  selector:
    matchLabels:
      {{- include "etcd-operator.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "etcd-operator.labelsWith" (list . .Values.podLabels) | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: manager
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "etcd-operator.serviceAccountName" . }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      securityContext:
        {{- $security := deepCopy (.Values.podSecurityContext | default dict) }}
        {{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}
        {{- range $id := list "runAsUser" "runAsGroup" "fsGroup" }}
        {{- if eq (int (get $security $id)) 65532 }}{{ $_ := unset $security $id }}{{ end }}
        {{- end }}
        {{- end }}
        {{- toYaml $security | nindent 8 }}
      {{- with include "etcd-operator.imagePullSecrets" . }}
      imagePullSecrets:
        {{- . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- toYaml .Values.topologySpreadConstraints | nindent 8 }}
      {{- else if gt (int .Values.replicas) 1 }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "etcd-operator.selectorLabels" . | nindent 14 }}
      {{- end }}
      containers:
        - name: manager
          image: {{ include "etcd-operator.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - manager
            - --leader-elect={{ .Values.manager.leaderElection }}
            - --metrics-bind-address=:8080
            - --health-probe-bind-address=:8081
            - --log-level={{ .Values.manager.logLevel }}
            - --log-format={{ .Values.manager.logFormat }}
            - --concurrent-reconciles={{ int .Values.manager.concurrentReconciles }}
            {{- with .Values.manager.maxConcurrentRollouts }}
            - --max-concurrent-rollouts={{ int . }}
            {{- end }}
            {{- with .Values.manager.maxConcurrentBackups }}
            - --max-concurrent-backups={{ int . }}
            {{- end }}
            - --kube-api-qps={{ int .Values.manager.kubeAPI.qps }}
            - --kube-api-burst={{ int .Values.manager.kubeAPI.burst }}
            # Whom the NetworkPolicies of clusters let in. A Deployment's selector never changes.
            - --operator-labels={{ include "etcd-operator.selectorLabels" . | replace ": " "=" | replace "\n" "," }}
            - --agent-image={{ include "etcd-operator.image" . }}
            {{- with include "etcd-operator.imageRegistry" . }}
            - --image-registry={{ . }}
            {{- end }}
            {{- if .Values.webhook.enabled }}
            - --webhook-bind-address=:9443
            - --webhook-operator-user=system:serviceaccount:{{ .Release.Namespace }}:{{ include "etcd-operator.serviceAccountName" . }}
            {{- if .Values.webhook.certManager.certificate }}
            - --webhook-certificate-dir=/etc/etcd-operator/webhook
            {{- else }}
            - --webhook-service={{ include "etcd-operator.fullname" . }}-webhook
            - --webhook-configuration={{ include "etcd-operator.clusterName" . }}
            {{- end }}
            {{- end }}
            {{- with .Values.watchNamespaces }}
            - --namespaces={{ join "," . }}
            {{- end }}
            {{- with .Values.manager.clusterDomain }}
            - --cluster-domain={{ . }}
            {{- end }}
            {{- with .Values.manager.extraArgs }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_UID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
            {{- with .Values.manager.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: metrics
              containerPort: 8080
            - name: health
              containerPort: 8081
            {{- if .Values.webhook.enabled }}
            - name: webhook
              containerPort: 9443
            {{- end }}
          livenessProbe:
            httpGet:
              path: /healthz
              port: health
            {{- toYaml .Values.livenessProbe | nindent 12 }}
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            {{- toYaml .Values.readinessProbe | nindent 12 }}
          securityContext:
            {{- toYaml .Values.securityContext | nindent 12 }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          {{- if and .Values.webhook.enabled .Values.webhook.certManager.certificate }}
          volumeMounts:
            - name: webhook
              mountPath: /etc/etcd-operator/webhook
              readOnly: true
      volumes:
        # The operator works also while there is none.
        - name: webhook
          secret:
            secretName: {{ .Values.webhook.certManager.secretName }}
            optional: true
          {{- end }}
