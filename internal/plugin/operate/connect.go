package operate

import (
	"cmp"
	"context"
	_ "embed" // For the template of the manifests.
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/template"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

//go:embed connect.yaml
var connectionTemplate string

// connection has the values of the template.
type connection struct {
	// Namespace is the cluster's, and App the application's.
	Cluster, Namespace, App string
	// Isolated reports whether the cluster has a NetworkPolicy.
	Isolated bool
	// Secret is the client certificate, and Copy its name for the application. Both are empty without TLS.
	Secret, Copy string
	// ID identifies the Secret in the selector of the Deployment. A selector is immutable, so the API server refuses to
	// redirect the copy to a cluster with the same name in another namespace.
	ID               string
	Image, Resources string
	// Owners is the JSON of the owner references for the Role and RoleBinding in the cluster's namespace, or empty.
	Owners string
}

func connectCommand(access *cli.Access) *cobra.Command {
	var (
		to    connection
		user  string
		apply bool
	)
	command := &cobra.Command{
		Use:   "connect CLUSTER --from NAMESPACE",
		Short: "Give an application in another namespace access to a cluster",
		Long: "Print or apply the objects that an application in another namespace needs: a Deployment that keeps a copy of the " +
			"client certificate there, its RBAC permissions, and a NetworkPolicy if the cluster has one.",
		Example:           "  kubectl etcd connect demo --from shop --apply\n  kubectl etcd connect demo --from shop --etcd-user shop > etcd-access.yaml",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cli.CompleteCluster(access),
		RunE: cli.OnCluster(access, func(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer) error {
			c := naming.Of(cluster)
			if err := to.complete(ctx, k, c, user, access.Version); err != nil {
				return err
			}
			if apply { // Printed objects may go into Git, where a UID would become stale.
				if err := to.setOwners(ctx, k, cluster, out); err != nil {
					return err
				}
			}
			var manifests strings.Builder
			if err := template.Must(template.New("").Parse(connectionTemplate)).Execute(&manifests, to); err != nil {
				return err
			}
			if !apply {
				fmt.Fprintf(out, "# %s\n%s", to.instructions(c), &manifests)
				return setManifests(ctx, manifests.String())
			}
			if err := applyAll(ctx, k, manifests.String(), out); err != nil {
				return err
			}
			fmt.Fprintln(out, to.instructions(c))
			return setManifests(ctx, manifests.String())
		}),
	}
	command.Flags().StringVar(&to.App, "from", "", "Namespace of the application")
	command.Flags().StringVar(&user, "etcd-user", naming.ClientName, "User in spec.security.auth.users whose certificate the application gets")
	command.Flags().StringVar(&to.Copy, "secret-name", "", "Name of the Secret in the application's namespace. Defaults to the name of the original")
	command.Flags().BoolVar(&apply, "apply", false, "Apply the objects instead of printing them")
	return cli.WithResult(command, "a List of the objects")
}

// complete validates the flags, and adds the values that depend on the cluster.
func (to *connection) complete(ctx context.Context, k *cli.Client, c naming.Cluster, user, version string) (err error) {
	switch {
	case len(validation.IsDNS1123Label(to.App)) > 0:
		return fmt.Errorf("--from is %q: set it to the namespace of the application", to.App)
	case to.App == c.Namespace:
		return fmt.Errorf("--from is the namespace of EtcdCluster %s/%s: pods there can mount its Secrets directly", c.Namespace, c.Name)
	case to.Copy != "" && len(validation.IsDNS1123Subdomain(to.Copy)) > 0:
		return fmt.Errorf("--secret-name is %q: use lowercase letters, digits, - and . only", to.Copy)
	}
	to.Cluster, to.Namespace, to.Isolated = c.Name, c.Namespace, c.Spec.Security.NetworkPolicy.Mode == v1alpha1.NetworkPolicyEnabled
	if c.Spec.Security.TLS.Client.Mode == v1alpha1.ClientTLSDisabled {
		return nil
	}
	if to.Secret, err = certificateOf(c, user); err != nil {
		return err
	}
	needs := corev1.ResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("10m"), corev1.ResourceMemory: resource.MustParse("32Mi")},
		Limits:   corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("200m"), corev1.ResourceMemory: resource.MustParse("64Mi")},
	}
	k.Pods.SetResources(&needs)
	encoded, err := json.Marshal(needs)
	if err != nil {
		return err
	}
	to.Copy, to.ID, to.Resources = cmp.Or(to.Copy, to.Secret), naming.Hash(c.Namespace+"/"+to.Secret), string(encoded)
	to.Image, err = imageForApplication(ctx, k, to.App, version)
	return err
}

// setOwners ends the access when both the EtcdCluster and its generated CA are deleted. So it survives a recreation on
// retained PVCs, and the loss of the CA's Secret. A CA from another source outlives the cluster, but that Secret does
// not, so it cannot be the owner.
func (to *connection) setOwners(
	ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, out io.Writer,
) error {
	if to.Secret == "" || cluster.Spec.Security.TLS.Client.Source != nil {
		return nil
	}
	name := naming.Of(cluster).AuthoritySecret("client")
	ca := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}}
	err := k.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: name}, ca)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		fmt.Fprintln(out, "The access will outlive the cluster. Repeat this command when its CA is readable:", err)
		return nil
	}
	if err != nil {
		return fmt.Errorf("reading Secret %s/%s: %w", cluster.Namespace, name, err)
	}
	owners, err := json.Marshal([]metav1.OwnerReference{
		{APIVersion: v1alpha1.GroupVersion.String(), Kind: "EtcdCluster", Name: cluster.Name, UID: cluster.UID},
		{APIVersion: "v1", Kind: "Secret", Name: name, UID: ca.UID},
	})
	to.Owners = string(owners)
	return err
}

// imageForApplication returns the image for a pod in the application's namespace. The cluster's namespace must not choose it,
// and can only confirm that the published image of the plugin's version is in use.
func imageForApplication(ctx context.Context, k *cli.Client, namespace, version string) (string, error) {
	application := *k
	application.Namespace = namespace
	image, err := application.AgentImage(ctx)
	if err == nil {
		return image, nil
	}
	if image, _ = k.AgentImage(ctx); image != "ghcr.io/etcd-k8s-operator/etcd-operator:"+version {
		return "", fmt.Errorf("%w. Namespace %s reports the image %q", err, k.Namespace, image)
	}
	return image, nil
}

// certificateOf returns the Secret with the certificate that a user presents.
func certificateOf(c naming.Cluster, user string) (string, error) {
	users, source := c.Spec.Security.Auth.Users, c.Spec.Security.TLS.Client.Source
	switch i := slices.IndexFunc(users, func(u v1alpha1.AuthUser) bool { return string(u.Name) == user }); {
	case source != nil && source.Secrets != nil:
		return "", fmt.Errorf("EtcdCluster %s/%s has spec.security.tls.client.source.secrets: issue the application's certificate with your CA", c.Namespace, c.Name)
	case i < 0 && (c.Spec.Security.Auth.Mode == v1alpha1.AuthEnabled || user != naming.ClientName):
		return "", fmt.Errorf("EtcdCluster %s/%s has no user %q in spec.security.auth.users: declare it, or choose one with --etcd-user", c.Namespace, c.Name, user)
	case i >= 0 && users[i].PasswordSecret != nil:
		return c.LoginSecret(), nil
	}
	return c.UserSecret(user), nil
}

func (to *connection) instructions(c naming.Cluster) string {
	address := fmt.Sprintf("%s.%s.svc:%d", c.ClientService(), c.Namespace, naming.ClientPort)
	if to.Secret == "" {
		return fmt.Sprintf("In namespace %s, connect to http://%s", to.App, address)
	}
	text := fmt.Sprintf("In namespace %s, mount Secret %s and connect to https://%s", to.App, to.Copy, address)
	if to.Secret == c.LoginSecret() {
		text += " with the user's password, which is not copied"
	}
	return text
}

// applyAll applies the manifests after a dry run, so that a missing namespace or permission changes nothing.
func applyAll(ctx context.Context, k *cli.Client, manifests string, out io.Writer) error {
	objects, err := cli.ReadDocuments("-", strings.NewReader(manifests))
	if err != nil {
		return err
	}
	for _, dryRun := range []bool{true, false} {
		for _, object := range objects {
			options := []client.ApplyOption{client.FieldOwner(cli.FieldManager)}
			if dryRun && object.GetKind() == "RoleBinding" {
				continue // The API server authorizes it by its Role, which does not exist yet.
			} else if dryRun {
				options = append(options, client.DryRunAll)
			}
			name := fmt.Sprintf("%s %s/%s", object.GetKind(), object.GetNamespace(), object.GetName())
			if err := k.Apply(ctx, client.ApplyConfigurationFromUnstructured(object.DeepCopy()), options...); err != nil {
				return fmt.Errorf("applying %s: %w; omit --apply to print the objects, or pass --secret-name if the name is in use", name, err)
			}
			if !dryRun {
				fmt.Fprintf(out, "Applied %s\n", name)
			}
		}
	}
	return nil
}

// setManifests makes the objects in the manifests the command's result.
func setManifests(ctx context.Context, manifests string) error {
	documents, err := cli.ReadDocuments("-", strings.NewReader(manifests))
	var objects []client.Object
	for _, document := range documents {
		objects = append(objects, document.DeepCopy())
	}
	cli.SetResult(ctx, objects)
	return err
}
