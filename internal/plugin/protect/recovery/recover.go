package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/agentpod"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/backups"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

type recoverFlags struct {
	store                        source.StoreFlags
	name, identity, identityFile string
	apply                        bool
	earlier                      earlierFlags
}

func recoverCommand(access *cli.Access) *cobra.Command {
	var flags recoverFlags
	command := &cobra.Command{
		Use:   "recover [NAME | NAMESPACE/NAME | NAMESPACE/NAME/UID] --store FILE | --continue UID | --dismiss UID | --ignore-store",
		Short: "Recreate a lost cluster from its store",
		Long: "Find the clusters in a store, and print the manifest that recreates one: its stored spec, bootstrapped from the most recent backup or archived change. " +
			"With --apply, create it and wait until it is available. The argument is needed only if the store has several clusters.\n\n" +
			"For an EtcdCluster that exists, --continue, --dismiss and --ignore-store decide about the earlier data that kubectl etcd status reports.",
		Example: "  kubectl etcd recover --store store.yaml\n  kubectl etcd recover demo --store store.yaml --identity-file identity.txt --apply",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(command *cobra.Command, args []string) error {
			if flags.store.File == "" {
				return flags.earlier.run(command, access, args, flags.store.Timeout)
			}
			ctx, cancel := cli.WithTimeout(command.Context(), flags.store.Timeout)
			defer cancel()
			k, err := access.Connect()
			if err != nil {
				return err
			}
			return recoverCluster(ctx, k, strings.Join(args, ""), &flags, command.OutOrStdout())
		},
	}
	flags.store.AddFileFlags(command)
	command.Flags().StringVar(&flags.name, "name", "", "Name of the new EtcdCluster. Defaults to the stored name")
	command.Flags().StringVar(&flags.identity, "identity-secret", "", "Secret with the age private key in identity.txt. Defaults to the one in the stored spec")
	command.Flags().StringVar(&flags.identityFile, "identity-file", "", "File with the age private key, from which --apply creates that Secret")
	command.Flags().BoolVar(&flags.apply, "apply", false, "Create the cluster and wait until it is available")
	flags.earlier.flags(command)
	return cli.WithResult(command, "with --store a List of the EtcdBackup and the EtcdCluster, otherwise the changed or created object")
}

func recoverCluster(ctx context.Context, k *cli.Client, wanted string, flags *recoverFlags, out io.Writer) error {
	located, err := flags.store.Backup(ctx, k, "")
	if err != nil {
		return err
	}
	listing := task.Task{ListSpecs: true}
	if namespace, _, qualified := strings.Cut(wanted, "/"); qualified {
		listing.Cluster.Namespace = namespace
	}
	found, err := agentpod.List(ctx, k, located, listing)
	if err != nil {
		return err
	}
	stored, err := chooseCluster(storedClusters(found), wanted)
	if err != nil {
		return err
	}
	recovered, err := stored.manifest(located, cmp.Or(flags.name, stored.Name), flags.identity)
	if err != nil {
		return err
	}
	if !flags.apply {
		if err := checkNoPVCs(ctx, k, recovered.cluster); err != nil {
			recovered.notes = append(recovered.notes, "Warning: "+err.Error())
		}
		cli.SetResult(ctx, []client.Object{recovered.backup, recovered.cluster})
		return recovered.print(out)
	}
	for _, note := range recovered.notes {
		fmt.Fprintln(out, printable.Line([]byte(note)))
	}
	return applyRecovered(ctx, k, recovered, flags, out)
}

// applyRecovered creates nothing unless the cluster would be accepted and its backup can be decrypted.
func applyRecovered(ctx context.Context, k *cli.Client, recovered recoveredCluster, flags *recoverFlags, out io.Writer) error {
	cluster, backup := recovered.cluster, recovered.backup
	unfinished, err := checkTarget(ctx, k, recovered)
	if err != nil {
		return err
	}
	if encryption := backup.Spec.Encryption; encryption != nil {
		if err := ensureIdentity(ctx, k, encryption, flags.identityFile, out); err != nil {
			return err
		}
	}
	if err := adoptRecovered(ctx, k, recovered); err != nil {
		return err
	}
	verb := "created"
	if unfinished == nil {
		err = k.Create(ctx, cluster)
	} else {
		verb, err = "configured", correctRecovery(ctx, k, unfinished, cluster)
	}
	if err != nil {
		return err
	}
	cli.SetResult(ctx, []client.Object{backup, cluster})
	fmt.Fprintf(out, "etcdbackup/%s created\netcdcluster/%s %s\n", backup.Name, cluster.Name, verb)
	// spec.bootstrap has the user's choice, and the store in the spec may be lost.
	if err := choose(ctx, k, cluster, nil); err != nil {
		return err
	}
	return followRecovery(ctx, k, cluster, flags.store.Timeout, out)
}

// checkNoPVCs fails if a new cluster would start from existing PVCs instead of the backup.
func checkNoPVCs(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster) error {
	var pvcs corev1.PersistentVolumeClaimList
	if err := k.List(ctx, &pvcs, client.InNamespace(cluster.Namespace)); err != nil {
		return fmt.Errorf("checking for PVCs of an earlier cluster: %w", err)
	}
	var names []string
	for i := range pvcs.Items {
		if _, ours := naming.Of(cluster).MemberOfClaim(pvcs.Items[i].Name); ours && pvcs.Items[i].DeletionTimestamp == nil {
			names = append(names, pvcs.Items[i].Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return fmt.Errorf("the cluster would start from existing PVCs instead of the backup. Choose another name with --name, "+
		"or if their data is not needed, run: %s", kubectl.Namespace(cluster.Namespace).Delete("pvc", names...))
}

// followRecovery waits until a new cluster is ready with restored data.
func followRecovery(ctx context.Context, k *cli.Client, cluster *v1alpha1.EtcdCluster, timeout time.Duration, out io.Writer) error {
	started := time.Now()
	return k.Follow(ctx, cluster, "etcdcluster/"+cluster.Name, timeout, out, func() cli.Step {
		ready, stalled := cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionReady), cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionStalled)
		if cluster.Status.ClusterID != "" && lifecycle.Of(cluster).RestoredClusterID() == "" {
			return cli.Step{Doing: "nothing was restored, because the cluster has started from existing PVCs", Failed: true}
		}
		// The status may be from before the user's choice.
		answered := stalled.Reason == v1alpha1.ReasonEarlierDataFound || stalled.Reason == v1alpha1.ReasonStoreUnusable ||
			(cluster.Generation > 1 || stalled.Reason == v1alpha1.ReasonDataVolumesExist) &&
				time.Since(started) < 15*time.Second // Or from before a correction.
		return cli.Step{
			Doing: cmp.Or(ready.Message, "waiting for the operator"), Failed: stalled.Status == metav1.ConditionTrue && !answered,
			Done: ready.Status == metav1.ConditionTrue && lifecycle.Of(cluster).PinnedFor() == "",
		}
	})
}

// ensureIdentity checks that the private key fits the backup, and creates its Secret if the key is in a file.
func ensureIdentity(ctx context.Context, k *cli.Client, encryption *v1alpha1.BackupEncryption, file string, out io.Writer) error {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: encryption.IdentitySecret.Name}}
	err := k.Get(ctx, client.ObjectKeyFromObject(secret), secret)
	missing := apierrors.IsNotFound(err)
	switch {
	case apierrors.IsForbidden(err) && file == "":
		return nil // The operator reports a wrong key.
	case missing && file == "":
		return fmt.Errorf("the backup is encrypted, and Secret %s/%s does not exist: pass the private key with --identity-file or --identity-secret", k.Namespace, secret.Name)
	case missing:
		content, err := cli.ReadFile(file, os.Stdin)
		if err != nil {
			return fmt.Errorf("reading --identity-file: %w", err)
		}
		if len(backups.PublicKeys(content)) == 0 {
			return fmt.Errorf("%s is not a file of age private keys: each line must be a comment or a complete key that starts with AGE-SECRET-KEY-", file)
		}
		secret.Data = map[string][]byte{task.KeyIdentity: []byte(task.NormalizeIdentities(content))}
	case err != nil:
		return err
	}
	fits := slices.ContainsFunc(backups.PublicKeys(secret.Data[task.KeyIdentity]), func(key string) bool { return slices.Contains(encryption.Recipients, key) })
	switch needed := "the backup is encrypted for " + strings.Join(encryption.Recipients, ", "); {
	case !fits && missing:
		return errors.New(needed + ", and " + file + " has no matching age private key")
	case !fits:
		return fmt.Errorf("%s, and Secret %s/%s has no matching age private key: name another Secret with --identity-secret", needed, k.Namespace, secret.Name)
	case !missing:
		return nil
	}
	if err = k.Create(ctx, secret); err == nil {
		fmt.Fprintf(out, "secret/%s created\n", secret.Name)
	}
	return err
}
