// Package copies keeps the certificate of a cluster in another namespace as well, for the applications there. It has the rights of who runs it: the owner
// of the cluster grants the original to that one alone, and takes the grant back.
package copies

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// AnnotationCopyOf is, on a Secret, the Secret that it is a copy of, as NAMESPACE/NAME.
const AnnotationCopyOf = "etcd.etcd.io/copy-of"

// interval is how often the original is looked at. Clients have an hour to follow a change of the authorities, unless the cluster says otherwise.
const interval = 30 * time.Second

// Copy is a Secret with a certificate, and where it is to be as well.
type Copy struct {
	Client   client.Client
	From, To client.ObjectKey
}

// Run keeps the copy as the original is, until that fails or the context ends. Who starts it again tries again.
func (c Copy) Run(ctx context.Context) error {
	for ctx.Err() == nil {
		changed, err := c.Update(ctx)
		if err != nil && ctx.Err() == nil {
			return err
		}
		if changed {
			ctrl.Log.Info("the copy is up to date", "from", c.From, "to", c.To)
		}
		_ = timeutil.Sleep(ctx, interval)
	}
	return nil
}

// Update makes the copy what the original is by now, and says whether it was another one.
func (c Copy) Update(ctx context.Context) (changed bool, err error) {
	original, live := &corev1.Secret{}, &corev1.Secret{}
	if err := c.Client.Get(ctx, c.From, original); err != nil {
		if apierrors.IsForbidden(err) {
			return false, fmt.Errorf("access to Secret %[2]s in namespace %[1]s is denied: a Role there must allow this ServiceAccount to get it: %[3]w", c.From.Namespace, c.From.Name, err)
		}
		return false, fmt.Errorf("reading Secret %s: %w", c.From, err)
	}
	data := map[string][]byte{}
	for _, key := range []string{naming.KeyCertificate, naming.KeyPrivate, naming.KeyAuthority} {
		if data[key] = original.Data[key]; len(data[key]) == 0 {
			return false, fmt.Errorf("there is no %s in Secret %s: use a Secret with a client certificate, such as <cluster>-client-tls", key, c.From)
		}
	}
	err = c.Client.Get(ctx, c.To, live)
	if apierrors.IsNotFound(err) {
		made := &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: c.To.Namespace, Name: c.To.Name, Annotations: map[string]string{AnnotationCopyOf: c.From.String()}},
			Type:       corev1.SecretTypeTLS, Data: data,
		}
		if err := c.Client.Create(ctx, made); err != nil {
			return false, fmt.Errorf("creating Secret %s: %w", c.To, err)
		}
		return true, nil
	}
	switch {
	case err != nil:
		return false, fmt.Errorf("reading Secret %s: %w", c.To, err)
	case live.Annotations[AnnotationCopyOf] != c.From.String():
		return false, fmt.Errorf("the Secret %s exists and is not a copy of %s: delete it, or choose another name with --to", c.To, c.From)
	case maps.EqualFunc(live.Data, data, slices.Equal[[]byte]):
		return false, nil
	}
	live.Data = data
	if err := c.Client.Update(ctx, live); err != nil {
		return false, fmt.Errorf("updating Secret %s: %w", c.To, err)
	}
	return true, nil
}
