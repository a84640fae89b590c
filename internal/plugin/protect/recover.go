package protect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

type recoverFlags struct {
	store                        storeFlags
	name, identity, identityFile string
	apply                        bool
}

func recoverCommand(access *cli.Access) *cobra.Command {
	var flags recoverFlags
	command := &cobra.Command{
		Use:   "recover [NAME | NAMESPACE/NAME | NAMESPACE/NAME/UID] --store FILE",
		Short: "Recreate a lost cluster from its store",
		Long: "Find the clusters in a store, and print the manifest that recreates one: its stored spec, bootstrapped from the most recent backup or archived change. " +
			"With --apply, create it and wait until it is available. The argument is needed only if the store has several clusters.",
		Example: "  kubectl etcd recover --store store.yaml\n  kubectl etcd recover demo --store store.yaml --identity-file identity.txt --apply",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(command *cobra.Command, args []string) error {
			ctx, cancel := context.WithTimeoutCause(command.Context(), flags.store.timeout, fmt.Errorf("timed out after %s (--timeout)", flags.store.timeout))
			defer cancel()
			k, err := access.Connect()
			if err != nil {
				return err
			}
			return recoverCluster(ctx, k, strings.Join(args, ""), &flags, command.OutOrStdout())
		},
	}
	flags.store.fileFlags(command)
	command.Flags().StringVar(&flags.name, "name", "", "Name of the new EtcdCluster. Defaults to the stored name")
	command.Flags().StringVar(&flags.identity, "identity-secret", "", "Secret with the age private key in identity.txt. Defaults to the one in the stored spec")
	command.Flags().StringVar(&flags.identityFile, "identity-file", "", "File with the age private key, from which --apply creates that Secret")
	command.Flags().BoolVar(&flags.apply, "apply", false, "Create the cluster and wait until it is available")
	if err := command.MarkFlagRequired("store"); err != nil {
		panic(err) // The flag is defined above.
	}
	return command
}

func recoverCluster(ctx context.Context, k *cli.Client, wanted string, flags *recoverFlags, out io.Writer) error {
	located, err := flags.store.backup(ctx, k, "")
	if err != nil {
		return err
	}
	found, err := runAgent(ctx, k, located, task.Task{ListSpecs: true})
	if err != nil {
		return err
	}
	stored, err := chooseCluster(storedClusters(found), wanted)
	if err != nil {
		return err
	}
	recovered, err := stored.manifest(located, cmp.Or(flags.name, stored.cluster.Name), flags.identity)
	if err != nil {
		return err
	}
	if !flags.apply {
		return recovered.print(out)
	}
	for _, note := range recovered.notes {
		fmt.Fprintln(out, escape([]byte(note)))
	}
	return applyRecovered(ctx, k, recovered, flags, out)
}

// applyRecovered creates nothing unless the cluster would be accepted and its backup can be decrypted.
func applyRecovered(ctx context.Context, k *cli.Client, recovered recoveredCluster, flags *recoverFlags, out io.Writer) error {
	cluster, backup := recovered.cluster, recovered.backup
	if err := k.Create(ctx, cluster.DeepCopy(), client.DryRunAll); apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("EtcdCluster %s/%s already exists: choose another name with --name, or use kubectl etcd restore", cluster.Namespace, cluster.Name)
	} else if err != nil {
		return err
	}
	if encryption := backup.Spec.Encryption; encryption != nil {
		if err := ensureIdentity(ctx, k, encryption, flags.identityFile, out); err != nil {
			return err
		}
	}
	if err := createAdopted(ctx, k, backup); err != nil {
		existing := &v1alpha1.EtcdBackup{}
		if k.Get(ctx, client.ObjectKeyFromObject(backup), existing) != nil || existing.Spec.Path != backup.Spec.Path {
			return err
		}
	}
	if err := k.Create(ctx, cluster); err != nil {
		return err
	}
	fmt.Fprintf(out, "etcdbackup/%s created\netcdcluster/%s created\n", backup.Name, cluster.Name)
	return k.Follow(ctx, cluster, "etcdcluster/"+cluster.Name, flags.store.timeout, out, func() cli.Step {
		ready, stalled := cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionReady), cli.Condition(cluster.Status.Conditions, v1alpha1.ConditionStalled)
		return cli.Step{Doing: cmp.Or(ready.Message, "waiting for the operator"), Done: ready.Status == metav1.ConditionTrue, Failed: stalled.Status == metav1.ConditionTrue}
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
		if len(publicKeys(content)) == 0 {
			return fmt.Errorf("%s is not a file of age private keys: each line must be a comment or a complete key that starts with AGE-SECRET-KEY-", file)
		}
		secret.Data = map[string][]byte{task.KeyIdentity: []byte(task.NormalizeIdentities(content))}
	case err != nil:
		return err
	}
	fits := slices.ContainsFunc(publicKeys(secret.Data[task.KeyIdentity]), func(key string) bool { return slices.Contains(encryption.Recipients, key) })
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
