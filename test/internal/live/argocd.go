package live

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

// argoCRD is a CRD of Argo CD without its schema, which the binary does not contain.
const argoCRD = `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[2]s.argoproj.io}
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: %[1]s, plural: %[2]s}
  versions: [{name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
`

// argoSettings limits Argo CD to one namespace, and to the kinds that the tests need.
const argoSettings = `apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-cm, labels: {app.kubernetes.io/part-of: argocd}}
data:
  resource.inclusions: |
    - {apiGroups: [""], kinds: [Secret, ConfigMap, Service, Pod, PersistentVolumeClaim], clusters: ["*"]}
    - {apiGroups: [apps, etcd.etcd.io], kinds: ["*"], clusters: ["*"]}
---
apiVersion: v1
kind: Secret
metadata: {name: argocd-secret, labels: {app.kubernetes.io/part-of: argocd}}
stringData: {server.secretkey: unused}
---
apiVersion: v1
kind: Secret
metadata: {name: local, labels: {argocd.argoproj.io/secret-type: cluster}}
stringData: {name: in-cluster, server: "https://kubernetes.default.svc", namespaces: %[1]s, config: "{}"}
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default}
spec: {sourceRepos: ["*"], destinations: [{server: "*", namespace: %[1]s}]}
`

// Apply applies manifests to the namespace with kubectl.
func (k *Kubernetes) Apply(manifests string) {
	k.T.Helper()
	k.Shell(fmt.Sprintf("kubectl apply --server-side --namespace %s --filename %s", k.Namespace, k.tempFile(manifests)))
}

func (k *Kubernetes) tempFile(content string) string {
	k.T.Helper()
	path := filepath.Join(k.T.TempDir(), "file.yaml")
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		k.T.Fatal(err)
	}
	return path
}

// StartArgoCD runs Argo CD's application controller and repo server, and Redis, until the test ends. They listen on four ports from
// the given one, in the local cluster's network namespace. Applications go into the test's namespace, and can deploy into the managed one.
// The patch is applied to the ConfigMap argocd-cm.
func (k *Kubernetes) StartArgoCD(managed, patch string, port int) {
	k.T.Helper()
	k.RequireLocal("running Argo CD")
	root, err := repository.Root()
	if err != nil {
		k.T.Fatal(err)
	}
	bin, home := filepath.Join(root, "build", "argocd", "bin"), k.T.TempDir()
	skip.UnlessInstalled(k.T, filepath.Join(bin, "argocd"), skip.WithMicromamba)
	k.Apply(fmt.Sprintf(argoCRD, "Application", "applications") + fmt.Sprintf(argoCRD, "AppProject", "appprojects"))
	k.Shell("kubectl wait --for=condition=Established crd/applications.argoproj.io crd/appprojects.argoproj.io")
	k.Apply(fmt.Sprintf(argoSettings, managed))
	k.Shell(fmt.Sprintf("kubectl --namespace %s patch configmap argocd-cm --patch-file %s", k.Namespace, k.tempFile(patch)))

	// The kubeconfig's address is a forwarded port, which the cluster's own network namespace lacks.
	kubeconfig := k.tempFile(k.Shell("kubectl config view --flatten"))
	k.Shell(fmt.Sprintf(`kubectl --kubeconfig %s config set-cluster "$(kubectl config view --minify --output 'jsonpath={.clusters[0].name}')" --server %s`,
		kubeconfig, "https://kubernetes.default.svc.cluster.local"))
	for name, line := range map[string]string{
		"redis":              "redis-server --bind 127.0.0.1 --port %[1]d",
		"argocd-repo-server": "argocd --redis 127.0.0.1:%[1]d --address 127.0.0.1 --port %[2]d --metrics-address 127.0.0.1 --metrics-port %[3]d --disable-tls",
		"argocd-application-controller": "argocd --redis 127.0.0.1:%[1]d --repo-server 127.0.0.1:%[2]d --repo-server-plaintext --commit-server 127.0.0.1:%[2]d " +
			"--metrics-port %[4]d --persist-resource-health --namespace " + k.Namespace,
	} {
		log, err := os.Create(filepath.Join(home, name+".log"))
		if err != nil {
			k.T.Fatal(err)
		}
		process := HostCommand(home, strings.Fields("setpriv --pdeathsig=KILL "+fmt.Sprintf(line, port, port+1, port+2, port+3))...)
		process.Env = append(process.Env, "PATH="+bin+":"+os.Getenv("PATH"), "TMPDIR="+home, "KUBECONFIG="+kubeconfig,
			"ARGOCD_BINARY_NAME="+name, "ARGOCD_FAKE_IN_CLUSTER=true", "ARGOCD_GPG_ENABLED=false",
			"ARGOCD_SSH_DATA_PATH="+home, "ARGOCD_TLS_DATA_PATH="+home, "ARGOCD_PLUGINSOCKFILEPATH="+home)
		process.Stdout, process.Stderr = log, log
		if err := process.Start(); err != nil {
			k.T.Fatal(err)
		}
		k.T.Cleanup(func() {
			_, _, _ = process.Process.Kill(), process.Wait(), log.Close()
			if k.T.Failed() {
				k.T.Logf("the end of the log of %s:\n%s", name, k.Shell("tail -n 5 "+log.Name()))
			}
		})
	}
}
