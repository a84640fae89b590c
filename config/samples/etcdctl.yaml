# A client of the cluster demo: etcdctl, with the certificate that the operator makes for applications. It waits, and is used by
#
#   kubectl exec etcdctl -- /usr/local/bin/etcdctl put greeting hello
#
# An application mounts the Secret in the same way, and reads the files again at each connection: they change.
apiVersion: v1
kind: Pod
metadata:
  name: etcdctl
  namespace: default
spec:
  containers:
    - name: etcdctl
      image: gcr.io/etcd-development/etcd:v3.6.18
      # Waits until it is told what to watch, which nobody does.
      command: [/usr/local/bin/etcdctl, watch, --interactive]
      stdin: true
      env:
        - {name: ETCDCTL_ENDPOINTS, value: "https://demo-client.default.svc:2379"}
        - {name: ETCDCTL_CACERT, value: /tls/ca.crt}
        - {name: ETCDCTL_CERT, value: /tls/tls.crt}
        - {name: ETCDCTL_KEY, value: /tls/tls.key}
      volumeMounts:
        - {name: tls, mountPath: /tls, readOnly: true}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
  volumes:
    - name: tls
      secret: {secretName: demo-client-tls}
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    seccompProfile: {type: RuntimeDefault}
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
