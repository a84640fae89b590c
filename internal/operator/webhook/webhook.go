// Package webhook is the admission webhook: before a change is stored, it says what conditions would say afterwards. Nothing depends on it.
// It keeps its certificate by itself.
package webhook

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"runtime/debug"
	"time"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// Where objects are sent to.
const (
	// Path is where EtcdClusters are sent to, and their sizes as the scale subresource has them.
	Path = "/validate-etcdcluster"
	// RestorePath is where EtcdRestores are sent to.
	RestorePath = "/validate-etcdrestore"
)

// reviewTimeout is how long a look at other objects may take. The API server waits a little longer.
const reviewTimeout = 3 * time.Second

// Everyone who reaches the webhook can make it read from the API server. qps and burst limit that, apart from the operator's own reads.
const (
	qps   = 20
	burst = 40
)

// Client reads from the API server and not from a cache, and does not use up what the operator itself may ask for.
func Client(mgr ctrl.Manager) (client.Client, error) {
	config := rest.CopyConfig(mgr.GetConfig())
	config.QPS, config.Burst, config.RateLimiter = qps, burst, nil
	live, err := client.New(config, client.Options{Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper()})
	if err != nil {
		return nil, fmt.Errorf("creating the webhook's API client: %w", err)
	}
	return live, nil
}

// Webhook reviews changes for the API server. Its observer reads live.
type Webhook struct {
	Scheme *runtime.Scheme
	Reader *kube.Reader
	// Operator is the name of the operator's user. Nobody else may change the annotations that it keeps notes in; if the name is empty,
	// everybody may.
	Operator string
}

// Add adds the webhook to a manager that serves webhooks.
func (w Webhook) Add(mgr ctrl.Manager) error {
	server := mgr.GetWebhookServer()
	server.Register(Path, w.Clusters())
	server.Register(RestorePath, w.Restores())
	return mgr.AddReadyzCheck("webhook", server.StartedChecker())
}

// Clusters reviews EtcdClusters.
func (w Webhook) Clusters() *admission.Webhook {
	clusters := clusterValidator{w}
	validator := admission.WithValidator[*v1alpha1.EtcdCluster](w.Scheme, clusters)
	return allowOnFailure(w.inOwnNamespaces(func(ctx context.Context, request admission.Request) admission.Response {
		if request.SubResource != "scale" {
			return validator.Handler.Handle(ctx, request)
		}
		scale := &autoscalingv1.Scale{}
		if err := json.Unmarshal(request.Object.Raw, scale); err != nil {
			return admission.Errored(http.StatusBadRequest, fmt.Errorf("reading the Scale of EtcdCluster %s/%s: %w", request.Namespace, request.Name, err))
		}
		return clusters.scaled(ctx, client.ObjectKey{Namespace: request.Namespace, Name: request.Name}, scale.Spec.Replicas)
	}))
}

// Restores reviews EtcdRestores.
func (w Webhook) Restores() *admission.Webhook {
	validator := admission.WithValidator[*v1alpha1.EtcdRestore](w.Scheme, restoreValidator{w})
	return allowOnFailure(w.inOwnNamespaces(validator.Handler.Handle))
}

// inOwnNamespaces refuses nothing in the namespaces of other operators: their restores keep notes on EtcdClusters, which this webhook lets only its own operator
// change. It asks whose the namespace is only before a refusal, so other answers do not take longer.
func (w Webhook) inOwnNamespaces(handle admission.HandlerFunc) admission.HandlerFunc {
	return func(ctx context.Context, request admission.Request) admission.Response {
		answer := handle(ctx, request)
		if answer.Allowed {
			return answer
		}
		if other, err := w.Reader.OtherOperator(ctx, request.Namespace); err == nil && other != "" {
			return admission.Allowed("")
		}
		return answer
	}
}

// allowOnFailure is a handler that lets a request through if it fails itself. failurePolicy covers only webhooks that do not answer, not
// those that answer with an error.
func allowOnFailure(handle func(context.Context, admission.Request) admission.Response) *admission.Webhook {
	return &admission.Webhook{Handler: admission.HandlerFunc(func(ctx context.Context, request admission.Request) (answer admission.Response) {
		ctx, cancel := context.WithTimeout(ctx, reviewTimeout)
		defer cancel()
		defer func() {
			if panicked := recover(); panicked != nil {
				answer = failed(ctx, fmt.Errorf("panic: %v: %s", panicked, debug.Stack()))
			}
		}()
		answer = handle(ctx, request)
		if !answer.Allowed && answer.Result.Code != http.StatusForbidden {
			return failed(ctx, errors.New(answer.Result.Message))
		}
		return answer
	})}
}

func failed(ctx context.Context, err error) admission.Response {
	ctrl.LoggerFrom(ctx).Error(err, "the webhook failed and is allowing the request")
	return admission.Allowed("")
}

// others is whether it is certain that somebody other than the operator asks.
func (w Webhook) others(ctx context.Context) bool {
	request, err := admission.RequestFromContext(ctx)
	return err == nil && w.Operator != "" && request.UserInfo.Username != w.Operator
}

// clusterValidator reviews EtcdClusters.
type clusterValidator struct{ Webhook }

// ValidateCreate implements admission.Validator.
func (c clusterValidator) ValidateCreate(ctx context.Context, made *v1alpha1.EtcdCluster) (admission.Warnings, error) {
	return c.review(ctx, nil, made)
}

// ValidateUpdate implements admission.Validator. A cluster that is being deleted is not reviewed: whoever takes a finalizer away is not held up.
func (c clusterValidator) ValidateUpdate(ctx context.Context, before, wanted *v1alpha1.EtcdCluster) (admission.Warnings, error) {
	if !wanted.DeletionTimestamp.IsZero() {
		return nil, nil
	}
	return c.review(ctx, before, wanted)
}

// ValidateDelete implements admission.Validator.
func (clusterValidator) ValidateDelete(context.Context, *v1alpha1.EtcdCluster) (admission.Warnings, error) {
	return nil, nil
}

// review looks at notes and spec. People who set a label or apply the same again are told nothing.
func (c clusterValidator) review(ctx context.Context, before, wanted *v1alpha1.EtcdCluster) (warnings admission.Warnings, err error) {
	if c.others(ctx) {
		if warnings, err = c.reviewNotes(ctx, before, wanted).answer(ctx); err != nil {
			return warnings, err
		}
	}
	if before != nil && equality.Semantic.DeepEqual(before.Spec, wanted.Spec) {
		return warnings, nil
	}
	more, err := c.reviewSpec(ctx, before, wanted).answer(ctx)
	return append(warnings, more...), err
}

// scaled reviews another size of the EtcdCluster of a name.
func (c clusterValidator) scaled(ctx context.Context, name client.ObjectKey, size int32) admission.Response {
	before := &v1alpha1.EtcdCluster{}
	if err := c.Reader.Live.Get(ctx, name, before); apierrors.IsNotFound(err) {
		return admission.Allowed("") // The API server says so.
	} else if err != nil {
		return admission.Errored(http.StatusInternalServerError, fmt.Errorf("reading EtcdCluster %s: %w", name, err))
	}
	wanted := before.DeepCopy()
	wanted.Spec.Size = &size
	warnings, err := c.ValidateUpdate(ctx, before, wanted)
	if err != nil {
		return admission.Denied(err.Error()).WithWarnings(warnings...)
	}
	return admission.Allowed("").WithWarnings(warnings...)
}

// restoreValidator reviews EtcdRestores.
type restoreValidator struct{ Webhook }

// ValidateCreate implements admission.Validator. An EtcdRestore that the operator makes is not reviewed: it waits for its turn.
func (r restoreValidator) ValidateCreate(ctx context.Context, made *v1alpha1.EtcdRestore) (admission.Warnings, error) {
	if !r.others(ctx) {
		return nil, nil
	}
	return r.reviewRestore(ctx, made).answer(ctx)
}

// ValidateUpdate implements admission.Validator.
func (r restoreValidator) ValidateUpdate(context.Context, *v1alpha1.EtcdRestore, *v1alpha1.EtcdRestore) (admission.Warnings, error) {
	return nil, nil
}

// ValidateDelete implements admission.Validator.
func (r restoreValidator) ValidateDelete(context.Context, *v1alpha1.EtcdRestore) (admission.Warnings, error) {
	return nil, nil
}
