package main

import (
	"crypto/tls"
	"fmt"
	"net"
	"strconv"
	"time"

	"github.com/spf13/pflag"
	ctrl "sigs.k8s.io/controller-runtime"
	webhookserver "sigs.k8s.io/controller-runtime/pkg/webhook"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/webhook"
)

// off is the address of what is not served.
const off = "0"

// webhookFlags are the settings of the admission webhook.
type webhookFlags struct{ address, configuration, service, certificates, operator string }

func (f *webhookFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.address, "webhook-bind-address", off, "address that serves the admission webhook, such as :9443; 0 disables it")
	flags.StringVar(&f.configuration, "webhook-configuration", "", "ValidatingWebhookConfiguration whose caBundle the operator maintains")
	flags.StringVar(&f.service, "webhook-service", "", "name of the webhook's Service in the operator's namespace, and of the Secret with its certificate")
	flags.StringVar(&f.certificates, "webhook-certificate-dir", "", "directory with a tls.crt and tls.key to use instead of a generated certificate")
	flags.StringVar(&f.operator, "webhook-operator-user", "", "the operator's Kubernetes username; only this user may change the operator's annotations on EtcdClusters, or any user if empty")
}

// server is what serves the webhook, and who keeps its certificate if the operator does; nil if the webhook is off.
func (f *webhookFlags) server(namespace string) (webhookserver.Server, *webhook.CertificateKeeper, error) {
	if f.address == off {
		return nil, nil, nil
	}
	host, text, err := net.SplitHostPort(f.address)
	port, errPort := strconv.ParseUint(text, 10, 16)
	if err != nil || errPort != nil || port == 0 {
		return nil, nil, fmt.Errorf("--webhook-bind-address=%q is invalid: use [HOST]:PORT, or 0 to disable the webhook", f.address)
	}
	var keeper *webhook.CertificateKeeper
	show := webhook.FromFiles(f.certificates)
	if f.certificates == "" {
		if f.configuration == "" || f.service == "" || namespace == "" {
			return nil, nil, fmt.Errorf("--webhook-bind-address=%q needs a certificate: set --webhook-configuration, --webhook-service and --operator-namespace, or --webhook-certificate-dir", f.address)
		}
		keeper = &webhook.CertificateKeeper{Namespace: namespace, Service: f.service, Configuration: f.configuration, Now: time.Now}
		show = keeper.GetCertificate
	}
	return webhookserver.NewServer(webhookserver.Options{Host: host, Port: int(port), TLSOpts: []func(*tls.Config){func(config *tls.Config) {
		config.MinVersion, config.GetCertificate = tls.VersionTLS12, show
	}}}), keeper, nil
}

// addTo adds the webhook, and who keeps its certificate, to a manager.
func (f *webhookFlags) addTo(mgr ctrl.Manager, keeper *webhook.CertificateKeeper, reader *kube.Reader) error {
	live, err := webhook.Client(mgr)
	if err != nil {
		return err
	}
	reader.Cache, reader.Live = live, live
	if keeper != nil {
		if keeper.Client, err = webhook.Client(mgr); err != nil {
			return err
		}
		if err := mgr.Add(keeper); err != nil {
			return err
		}
	}
	return webhook.Webhook{Scheme: mgr.GetScheme(), Reader: reader, Operator: f.operator}.Add(mgr)
}
