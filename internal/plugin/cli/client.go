// Package cli has what the commands of kubectl etcd share: the Kubernetes client, shell completion, waiting and output.
package cli

import (
	"fmt"
	"io"

	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/kubernetes"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // Registers the OIDC provider for kubeconfigs that use it.
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
)

// FieldManager owns the fields that the plugin and the commands in the manual set. Flux removes the fields of every manager whose name begins
// with "kubectl", as the default of kubectl-etcd would.
const FieldManager = "etcd-admin"

// Access is how Kubernetes is reached.
type Access struct {
	Connect func() (*Client, error)
	// Version is that of the plugin.
	Version string
}

// Kubeconfig has kubectl's standard flags.
type Kubeconfig struct{ *genericclioptions.ConfigFlags }

// NewKubeconfig returns the flags with their defaults.
func NewKubeconfig() *Kubeconfig {
	flags := genericclioptions.NewConfigFlags(false)
	flags.CacheDir = nil // The plugin caches nothing.
	return &Kubeconfig{flags}
}

// Client are the clients of a Kubernetes, and the namespace to work in.
type Client struct {
	client.Client
	Clientset kubernetes.Interface
	Config    *rest.Config
	Namespace string
	// NamespaceGiven reports whether the namespace comes from --namespace instead of the kubeconfig.
	NamespaceGiven bool
	// Version is that of the plugin.
	Version string
	// Pods has the flags of a command that runs pods.
	Pods PodOptions
	// Notes is where is told what a command waits for; nil if nowhere.
	Notes io.Writer
}

// Connect loads the kubeconfig and returns clients for its current context.
func (c *Kubeconfig) Connect() (*Client, error) {
	show := HideElapsed() // client-go may prompt for a user name.
	config, err := c.ToRESTConfig()
	if show(); err != nil {
		return nil, fmt.Errorf("loading the kubeconfig: %w", err)
	}
	hideElapsedDuringLogin(config)
	// With client-go's own limit, plans and the deletion of many EtcdBackups take minutes.
	config.QPS, config.Burst = 300, 300
	// Warnings of the webhook and of admission policies are shown to the person who runs the command.
	config.WarningHandlerWithContext = printWarnings(standardError())
	k := &Client{Config: config, Notes: standardError()}
	if k.Namespace, k.NamespaceGiven, err = c.ToRawKubeConfigLoader().Namespace(); err != nil {
		return nil, err
	}
	if k.Client, err = client.New(config, client.Options{Scheme: kinds.Scheme()}); err != nil {
		return nil, err
	}
	k.Client = client.WithFieldOwner(k.Client, FieldManager)
	k.Clientset, err = kubernetes.NewForConfig(config)
	return k, err
}
