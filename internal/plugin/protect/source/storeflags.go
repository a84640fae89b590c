// Package source has the flags with which commands select a store, and a point in the history of a cluster.
package source

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// defaultRegion is what the API server gives a store without a region. It never stores the one in a file.
const defaultRegion = "us-east-1"

// StoreFlags say in which store backups are.
type StoreFlags struct {
	Cluster, File, account string
	pullSecrets            []string
	Timeout                time.Duration
}

// AddFlags adds --cluster and the flags of [StoreFlags.AddFileFlags].
func (p *StoreFlags) AddFlags(command *cobra.Command) {
	command.Flags().StringVar(&p.Cluster, "cluster", "", "Use the store in spec.backup of this EtcdCluster")
	p.AddFileFlags(command)
	command.MarkFlagsOneRequired("cluster", "store")
	command.MarkFlagsMutuallyExclusive("cluster", "store")
}

// AddFileFlags adds --store, and the flags for the pod that reads it.
func (p *StoreFlags) AddFileFlags(command *cobra.Command) {
	flags := command.Flags()
	flags.StringVar(&p.File, "store", "",
		"YAML file with spec.backup.store, or a manifest with it and spec.backup.agent. Its Secrets must be "+
			"in the namespace")
	flags.StringVar(&p.account, "service-account", "", "ServiceAccount that the pod uses to authenticate to the store")
	flags.StringSliceVar(&p.pullSecrets, "pull-secret", nil, "Image pull Secret for the pod, in addition to the cluster's")
	flags.DurationVar(&p.Timeout, "timeout", 10*time.Minute, "Maximum time to wait")
}

// Backup is an EtcdBackup in that place, with the settings of the cluster.
func (p *StoreFlags) Backup(ctx context.Context, k *cli.Client, name string) (*v1alpha1.EtcdBackup, error) {
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: name}}
	if p.File != "" {
		store, agent, err := readStore(p.File)
		if err != nil {
			return nil, err
		}
		backup.Spec.Store = store
		if *backup.Spec.Store == (v1alpha1.BackupStore{}) {
			return nil, fmt.Errorf("%s contains no store: use the format of an EtcdCluster's spec.backup.store, such as s3: {bucket: etcd-backups, region: eu-central-1}", p.File)
		}
		if s3 := backup.Spec.Store.S3; s3 != nil && s3.Region == "" {
			s3.Region = defaultRegion
		}
		if err := validate(ctx, k, p.File, v1alpha1.EtcdBackupSpec{Store: store, Agent: &agent}); err != nil {
			return nil, err
		}
		backup.Spec.Agent = p.Agent(agent)
		return backup, nil
	}
	cluster, err := k.GetCluster(ctx, p.Cluster)
	if err != nil {
		return nil, err
	}
	p.Cluster = cluster.Name
	if cluster.Spec.Backup == nil {
		return nil, fmt.Errorf("EtcdCluster %s/%s has no spec.backup: specify the store with --store", k.Namespace, p.Cluster)
	}
	backup.Spec.Store, backup.Spec.Encryption = &cluster.Spec.Backup.Store, cluster.Spec.Backup.Encryption
	backup.Spec.Agent = p.Agent(catalog.Backup{EtcdBackup: backup, Cluster: catalog.Live(cluster)}.AgentSpec())
	return backup, nil
}

// Agent is how pods run that reach the store: as the cluster says, and the flags.
func (p *StoreFlags) Agent(spec v1alpha1.AgentSpec) *v1alpha1.AgentSpec {
	spec.ServiceAccountName = cmp.Or(p.account, spec.ServiceAccountName)
	for _, secret := range p.pullSecrets {
		spec.ImagePullSecrets = append(spec.ImagePullSecrets, v1alpha1.SecretName{Name: secret})
	}
	return &spec
}
