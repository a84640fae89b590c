package source

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// KeysAgent returns an agent that reaches the store in --store, or the cluster and its store, or the store of a deleted cluster's latest EtcdBackup.
func (p *StoreFlags) KeysAgent(ctx context.Context, k *cli.Client, name string, keys ...string) (jobs.Agent, error) {
	if name == "" {
		names, err := k.ClusterNames(ctx)
		if key := strings.Join(keys, ""); slices.Contains(names, cli.NameOf("etcdcluster", key)) {
			return jobs.Agent{}, fmt.Errorf("%s is the name of a cluster: add a key, or --prefix '' for all keys", key)
		}
		if err != nil || len(names) != 1 {
			return jobs.Agent{}, errors.Join(err, fmt.Errorf("namespace %s has %d EtcdClusters: name the cluster before the key", k.Namespace, len(names)))
		}
		name = names[0]
	}
	if p.File != "" {
		located, err := p.Backup(ctx, k, "")
		if err != nil {
			return jobs.Agent{}, err
		}
		if located.Spec.Path = name; !strings.Contains(name, "/") {
			located.Spec.Path = k.Namespace + "/" + name
		}
		return catalog.Backup{EtcdBackup: located}.KeysAgent(catalog.Live(nil)), nil
	}
	cluster := &v1alpha1.EtcdCluster{}
	err := k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: cli.NameOf("etcdcluster", name)}, cluster)
	if apierrors.IsNotFound(err) {
		return p.agentOfDeleted(ctx, k, name)
	}
	c := catalog.Live(cluster)
	agent := catalog.OwnArchive(c, jobs.Agents{}).KeysAgent(c)
	if agent.Spec = *p.Agent(agent.Spec); c.Lifecycle().Rests() {
		agent.Task.Members = nil
	}
	if err == nil && cluster.Spec.Backup == nil && len(agent.Task.Members) == 0 {
		err = cli.ErrorLacks(cluster, "neither running members nor a backup store")
	}
	return agent, err
}

func (p *StoreFlags) agentOfDeleted(ctx context.Context, k *cli.Client, name string) (jobs.Agent, error) {
	var backups v1alpha1.EtcdBackupList
	if err := k.List(ctx, &backups, client.InNamespace(k.Namespace)); err != nil {
		return jobs.Agent{}, err
	}
	var latest *v1alpha1.EtcdBackup
	for i := range backups.Items {
		b := &backups.Items[i]
		if b.Spec.ClusterRef.Name == name && b.Status.CompletedAt != nil && (latest == nil || catalog.CompletedLater(b, latest)) {
			latest = b
		}
	}
	if latest == nil {
		_, err := k.GetCluster(ctx, name)
		return jobs.Agent{}, fmt.Errorf("%w. To read the backups of a deleted cluster, pass --store", err)
	}
	agent := catalog.Backup{EtcdBackup: latest}.KeysAgent(catalog.Live(nil))
	agent.Spec = *p.Agent(agent.Spec)
	return agent, nil
}
