package inventory

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/http/httpproxy"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// peerProxy describes a proxy variable that etcd would use for its peers. It omits the value, which may have a password.
func peerProxy(pod *corev1.Pod) string {
	i := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == naming.ContainerName })
	if i < 0 {
		return ""
	}
	value := func(name string) string {
		var upper, lower string
		for _, variable := range pod.Spec.Containers[i].Env {
			if variable.ValueFrom != nil {
				variable.Value = "unknown"
			}
			if variable.Name == name {
				upper = variable.Value
			} else if strings.EqualFold(variable.Name, name) {
				lower = variable.Value
			}
		}
		return cmp.Or(upper, lower)
	}
	config := httpproxy.Config{HTTPProxy: value("HTTP_PROXY"), HTTPSProxy: value("HTTPS_PROXY"), NoProxy: value("NO_PROXY")}
	if config.HTTPProxy+config.HTTPSProxy == "" {
		return ""
	}
	for _, arg := range pod.Spec.Containers[i].Args {
		text, isPeer := strings.CutPrefix(arg, "--initial-advertise-peer-urls=")
		peer, err := url.Parse(text)
		if !isPeer || err != nil {
			continue
		}
		if proxy, _ := config.ProxyFunc()(peer); proxy != nil {
			_, domain, _ := strings.Cut(peer.Hostname(), ".svc")
			return fmt.Sprintf("pod %s connects to its peers through the proxy in %s_PROXY: add .svc%s to its NO_PROXY",
				pod.Name, strings.ToUpper(peer.Scheme), domain)
		}
	}
	return ""
}
