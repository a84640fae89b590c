package main

import (
	"cmp"
	"fmt"
	"net"
	"net/http"
	"os"

	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// kubernetes is how the API server is reached.
func kubernetes() (*rest.Config, error) {
	config, err := ctrl.GetConfig()
	if err != nil {
		return nil, fmt.Errorf("cannot connect to the API server (in a pod, mount a ServiceAccount token; elsewhere, set KUBECONFIG): %w", err)
	}
	withoutProxy(config)
	config.WarningHandlerWithContext = kube.WarningFunc(kube.LogWarning)
	return config, nil
}

// withoutProxy has a pod talk to its own Kubernetes directly, as it does to members. HTTPS_PROXY is for what is outside, such as webhooks for notifications:
// proxies do not know the addresses of Services, and without NO_PROXY the operator would stand still. Where no proxy is set all clients share a connection,
// which they do not if they are told about proxies.
func withoutProxy(config *rest.Config) {
	host, port := os.Getenv("KUBERNETES_SERVICE_HOST"), os.Getenv("KUBERNETES_SERVICE_PORT")
	proxy := cmp.Or(os.Getenv("HTTPS_PROXY"), os.Getenv("https_proxy"))
	if proxy != "" && host != "" && config.Host == "https://"+net.JoinHostPort(host, port) {
		config.Proxy = http.ProxyURL(nil)
	}
}
