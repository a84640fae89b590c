package clientpods

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

// podsPerPage bounds the memory for listing the pods of a large namespace.
const podsPerPage = 100

// ListOutdated lists the pods in the cluster's namespace that have started with outdated files from one of the Secrets.
// It sends no request while every certificate that the Secrets ever had is valid for long enough.
func ListOutdated(ctx context.Context, live client.Reader, c *v1alpha1.EtcdCluster, all []*corev1.Secret, now time.Time) ([]OutdatedClient, error) {
	var secrets []ClientSecret
	for _, secret := range all {
		if history, mayBeOutdated := ReadClientSecret(c, secret, now); mayBeOutdated {
			secrets = append(secrets, history)
		}
	}
	notMembers, err := labels.Parse("!" + v1alpha1.LabelMember)
	if err != nil || len(secrets) == 0 {
		return nil, err
	}
	var outdated []OutdatedClient
	for next := ""; ; {
		var pods corev1.PodList
		if err := live.List(ctx, &pods, &client.ListOptions{Namespace: c.Namespace, LabelSelector: notMembers, Limit: podsPerPage, Continue: next}); err != nil {
			return nil, fmt.Errorf("listing the pods in namespace %s: %w", c.Namespace, err)
		}
		for i := range pods.Items {
			for _, secret := range secrets {
				if found, is := secret.Outdated(&pods.Items[i], now); is && pods.Items[i].DeletionTimestamp == nil {
					outdated = append(outdated, found)
				}
			}
		}
		if next = pods.Continue; next == "" {
			return outdated, nil
		}
	}
}
