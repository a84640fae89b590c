package backups

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"filippo.io/age"
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func adoptCommand(access *cli.Access) *cobra.Command {
	var from source.StoreFlags
	var name, identity, version string
	var recipients []string
	var wait bool
	command := &cobra.Command{
		Use:     "adopt PATH --name NAME (--cluster NAME | --store FILE)",
		Short:   "Create an EtcdBackup for an existing backup in a store",
		Long:    "Create an EtcdBackup for a path that backups list prints, so that the operator verifies it and you can restore it. Deleting the EtcdBackup leaves the data in the store. With --etcd-version, PATH is a file from etcdctl snapshot save, which is imported as a backup.",
		Example: "  kubectl etcd backups adopt default/demo/1b4e28ba-2fa1-11d2-883f-0016d3cca427/demo-260301-0315-0d8f7a6b5c4d --name last --store store.yaml --wait\n  kubectl etcd backups adopt old/snapshot.db.gz --etcd-version 3.5.21 --name old --store store.yaml --wait",
		Args:    cobra.ExactArgs(1),
		RunE: func(command *cobra.Command, args []string) error {
			ctx, cancel := cli.WithTimeout(command.Context(), from.Timeout)
			defer cancel()
			k, err := access.Connect()
			if err != nil {
				return err
			}
			backup, err := from.Backup(ctx, k, name)
			if err != nil {
				return err
			}
			standFor(backup, args[0], from.Cluster, version)
			if identity == "" && len(recipients) > 0 {
				return errors.New("--recipients requires --identity-secret")
			}
			if identity != "" && len(recipients) == 0 {
				if recipients, err = recipientsOf(ctx, k, identity); err != nil {
					return err
				}
			}
			if identity != "" {
				backup.Spec.Encryption = &v1alpha1.BackupEncryption{Recipients: recipients, IdentitySecret: &v1alpha1.SecretName{Name: identity}}
			}
			if err := CreateAdopted(ctx, k, backup); err != nil {
				return err
			}
			cli.SetResult(ctx, backup)
			fmt.Fprintf(command.OutOrStdout(), "etcdbackup/%s created\n", name)
			if !wait {
				return nil
			}
			return k.Follow(ctx, backup, "etcdbackup/"+name, from.Timeout, command.OutOrStdout(), func() cli.Step { return stepOfTrial(backup) })
		},
	}
	from.AddFlags(command)
	command.Flags().StringVar(&name, "name", "", "Name of the EtcdBackup")
	command.Flags().StringVar(&version, "etcd-version", "", "Version of the etcd that wrote the snapshot file, such as 3.5.21")
	command.Flags().StringVar(&identity, "identity-secret", "", "Secret with the age private key in identity.txt, if the backup is encrypted")
	command.Flags().StringSliceVar(&recipients, "recipients", nil, "The age public keys of the backup. Defaults to the public keys of --identity-secret")
	command.Flags().BoolVar(&wait, "wait", false, "Wait until the backup is verified")
	command.MarkFlagsOneRequired("name")
	return cli.WithResult(command, "the EtcdBackup")
}

// stepOfTrial says how far a backup is that is to be tried out. Without a trial it has failed: nobody knows whether it is good.
func stepOfTrial(backup *v1alpha1.EtcdBackup) cli.Step {
	now := stepOfBackup(backup)
	now.Failed = now.Failed || now.Done && !meta.IsStatusConditionTrue(backup.Status.Conditions, v1alpha1.ConditionVerified)
	return now
}

// standFor has an EtcdBackup stand for what is in its store: a backup, or a snapshot file that was made of an etcd of a version.
func standFor(backup *v1alpha1.EtcdBackup, where, cluster, version string) {
	if version != "" {
		backup.Spec.Snapshot = &v1alpha1.SnapshotFile{File: where, Version: version}
		backup.Spec.ClusterRef.Name = cmp.Or(cluster, backup.Name)
		return
	}
	backup.Spec.Path = where
	if parts := strings.Split(where, "/"); len(parts) > 1 {
		backup.Spec.ClusterRef.Name = parts[1]
	}
}

// CreateAdopted creates an EtcdBackup. It replaces a failed adoption with the same name, unless deleting that would delete data.
func CreateAdopted(ctx context.Context, k *cli.Client, backup *v1alpha1.EtcdBackup) error {
	err := k.Create(ctx, backup)
	earlier := &v1alpha1.EtcdBackup{}
	if !apierrors.IsAlreadyExists(err) || k.Get(ctx, client.ObjectKeyFromObject(backup), earlier) != nil {
		return err
	}
	keepsData := earlier.Spec.Path != "" && earlier.Spec.DeletionPolicy != v1alpha1.BackupDelete
	hasNoData := earlier.Spec.Snapshot != nil && earlier.Status.Phase == v1alpha1.BackupPhaseFailed
	if replaceable := stepOfTrial(earlier).Failed && (keepsData || hasNoData); !replaceable {
		return err
	}
	if err := k.Delete(ctx, earlier, client.Preconditions{UID: &earlier.UID, ResourceVersion: &earlier.ResourceVersion}); err != nil {
		return fmt.Errorf("deleting the failed EtcdBackup %s/%s: %w", earlier.Namespace, earlier.Name, err)
	}
	return wait.PollUntilContextCancel(ctx, cli.PollInterval, true, func(ctx context.Context) (bool, error) {
		err := k.Create(ctx, backup)
		return err == nil, client.IgnoreAlreadyExists(err)
	})
}

// recipientsOf derives the public keys from the age private keys in a Secret.
func recipientsOf(ctx context.Context, k *cli.Client, name string) (recipients []string, err error) {
	secret := &corev1.Secret{}
	if err := k.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: name}, secret); err != nil {
		return nil, fmt.Errorf("reading --identity-secret: %w; if you may not read it, pass its public keys with --recipients", err)
	}
	if recipients = PublicKeys(secret.Data[task.KeyIdentity]); len(recipients) == 0 {
		return nil, fmt.Errorf("the key %s of Secret %s/%s contains no age private key: use the output of age-keygen", task.KeyIdentity, k.Namespace, name)
	}
	return recipients, nil
}

// PublicKeys returns the age recipients of private keys.
func PublicKeys(privateKeys []byte) (recipients []string) {
	identities, _ := age.ParseIdentities(strings.NewReader(task.NormalizeIdentities(privateKeys))) // The error could quote a private key.
	for _, identity := range identities {
		if key, is := identity.(*age.X25519Identity); is {
			recipients = append(recipients, key.Recipient().String())
		}
	}
	return recipients
}
