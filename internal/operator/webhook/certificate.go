package webhook

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"reflect"
	"slices"
	"sync/atomic"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/certificates"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/metrics"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

const (
	caName   = "etcd-operator-webhook"
	caLife   = 5 * 365 * 24 * time.Hour
	leafLife = 90 * 24 * time.Hour
	// pollInterval is how often each replica reads the Secret, and stepInterval how soon it does so after a change.
	pollInterval, stepInterval = 10 * time.Second, time.Second
	// trustDelay is how long API servers get to load a new CA before the replicas serve a certificate from it.
	trustDelay = 30 * time.Second
	// The keys of the signing CA in the Secret.
	keySigner, keySignerKey = "signer.crt", "signer.key"
)

// FromFiles shows the certificate in a folder, as it is at each handshake.
func FromFiles(folder string) func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	return func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
		shown, err := tls.LoadX509KeyPair(filepath.Join(folder, corev1.TLSCertKey), filepath.Join(folder, corev1.TLSPrivateKeyKey))
		return &shown, err
	}
}

// CertificateKeeper keeps the certificate of the webhook, which all replicas share, and the authorities that the API server trusts. Each
// replica has a keeper: if two write at once, the second finds that the objects have changed since it read them, and looks again.
type CertificateKeeper struct {
	Client client.Client
	// Namespace is that of the operator. The Service, and the Secret of the same name, are in it.
	Namespace, Service string
	// Configuration is the ValidatingWebhookConfiguration.
	Configuration string
	Now           func() time.Time

	// shown is the certificate that this replica shows.
	shown atomic.Pointer[tls.Certificate]
	// trusted is what the configuration was seen to say, and since when. To forget it only means to wait.
	trusted []byte
	since   time.Time
}

// GetCertificate is what the server shows.
func (k *CertificateKeeper) GetCertificate(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	if shown := k.shown.Load(); shown != nil {
		return shown, nil
	}
	return nil, errors.New("the webhook has no certificate yet")
}

// NeedLeaderElection implements manager.LeaderElectionRunnable: all replicas serve.
func (*CertificateKeeper) NeedLeaderElection() bool { return false }

// Start implements manager.Runnable.
func (k *CertificateKeeper) Start(ctx context.Context) error {
	log := ctrl.Log.WithName("webhook")
	for ctx.Err() == nil {
		wait := pollInterval
		stepped, err := k.Step(ctx)
		switch {
		case stepped, apierrors.IsConflict(err), apierrors.IsAlreadyExists(err):
			wait = stepInterval
		case err != nil && ctx.Err() == nil:
			log.Error(err, "failed to reconcile the webhook's certificate")
		}
		_ = timeutil.Sleep(ctx, wait)
	}
	return nil
}

// Step takes the next step, if one is due, and tells whether there was one. It reads the configuration before the Secret, and writes each
// only if nobody else has since: so the configuration never goes back to older authorities. A replica shows only a certificate that the
// configuration trusts.
func (k *CertificateKeeper) Step(ctx context.Context) (stepped bool, err error) {
	configuration := &admissionv1.ValidatingWebhookConfiguration{}
	if err := k.Client.Get(ctx, client.ObjectKey{Name: k.Configuration}, configuration); err != nil {
		return false, fmt.Errorf("reading ValidatingWebhookConfiguration %s: %w", k.Configuration, err)
	}
	secret := &corev1.Secret{}
	err = k.Client.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: k.Service}, secret)
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("reading Secret %s/%s: %w", k.Namespace, k.Service, err)
	}
	before := configuration.DeepCopy()
	var trusted pki.Bundle
	if len(configuration.Webhooks) > 0 {
		trusted, _ = pki.ParseBundle(configuration.Webhooks[0].ClientConfig.CABundle)
	}
	if text := trusted.PEM(); k.since.IsZero() || !bytes.Equal(text, k.trusted) {
		k.trusted, k.since = text, k.Now()
	}
	switch data, err := k.renewed(secret, trusted); {
	case err != nil:
		return false, err
	case !maps.EqualFunc(data, secret.Data, bytes.Equal):
		return true, k.write(ctx, secret, data)
	}
	for i := range configuration.Webhooks {
		configuration.Webhooks[i].ClientConfig.CABundle = secret.Data[naming.KeyAuthority]
	}
	if reflect.DeepEqual(configuration, before) {
		return false, k.serve(certificates.Pair(secret), trusted)
	}
	patch := client.StrategicMergeFrom(before, client.MergeFromWithOptimisticLock{})
	if err := k.Client.Patch(ctx, configuration, patch, client.FieldOwner(naming.FieldManager)); err != nil {
		return false, fmt.Errorf("writing the CA bundle to ValidatingWebhookConfiguration %s: %w", k.Configuration, err)
	}
	return true, nil
}

// serve switches to a certificate once all API servers trust it. A replica without a valid certificate does not wait.
func (k *CertificateKeeper) serve(leaf pki.Pair, trusted pki.Bundle) error {
	if err := trusted.Accepts(leaf, k.request(), k.Now()); err != nil {
		return fmt.Errorf("the API server would not trust the webhook's certificate: %w", err)
	}
	if before := k.shown.Load(); before != nil && k.Now().Before(before.Leaf.NotAfter) && k.Now().Sub(k.since) < trustDelay {
		return nil
	}
	pair, err := tls.X509KeyPair(leaf.Certificate, leaf.Key)
	if err != nil {
		return err
	}
	k.shown.Store(&pair)
	metrics.WebhookCertificate(pair.Leaf.NotAfter)
	return nil
}

// renewed returns the data of the Secret, with a new CA or certificate if one is due or unusable. Earlier CAs stay trusted
// until they expire, because a replica may still serve a certificate from them.
func (k *CertificateKeeper) renewed(secret *corev1.Secret, configured pki.Bundle) (map[string][]byte, error) {
	now, leaf := k.Now(), certificates.Pair(secret)
	trusted, _ := pki.ParseBundle(secret.Data[naming.KeyAuthority])
	ca, err := pki.ParseAuthority(pki.Pair{Certificate: secret.Data[keySigner], Key: secret.Data[keySignerKey]})
	if err != nil || !ca.CanSign() || !now.Before(pki.ChangeAt(ca.Bundle[0])) {
		trusted = trusted.With(configured...)
		if ca, err = pki.NewAuthority(caName, now, caLife); err != nil {
			return nil, err
		}
	}
	if parsed, err := pki.ParseLeaf(leaf); err != nil || ca.NeedsRenewal(parsed, k.request(), now) {
		if leaf, err = ca.Issue(k.request(), now); err != nil {
			return nil, err
		}
	}
	trusted = slices.DeleteFunc(trusted.With(ca.Bundle...), func(c *x509.Certificate) bool { return !now.Before(c.NotAfter) })
	return map[string][]byte{
		naming.KeyCertificate: leaf.Certificate, naming.KeyPrivate: leaf.Key, naming.KeyAuthority: trusted.PEM(),
		keySigner: ca.Certificate, keySignerKey: ca.Key,
	}, nil
}

// request describes the certificate, which is for the name of the Service.
func (k *CertificateKeeper) request() pki.Request {
	return pki.Request{CommonName: k.Service, DNSNames: []string{k.Service + "." + k.Namespace + ".svc"}, Server: true, Life: leafLife}
}

func (k *CertificateKeeper) write(ctx context.Context, secret *corev1.Secret, data map[string][]byte) (err error) {
	if secret.Data = data; secret.ResourceVersion != "" {
		err = k.Client.Update(ctx, secret, client.FieldOwner(naming.FieldManager))
	} else {
		secret.Namespace, secret.Name, secret.Type = k.Namespace, k.Service, corev1.SecretTypeTLS
		err = k.Client.Create(ctx, secret, client.FieldOwner(naming.FieldManager))
	}
	if err != nil {
		return fmt.Errorf("writing Secret %s/%s: %w", k.Namespace, k.Service, err)
	}
	return nil
}
