package protect

import (
	"bufio"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

// confirmation asks the user before a command replaces all data of a cluster. Without a terminal, it asks nothing.
type confirmation struct {
	command *cobra.Command
	yes     bool
}

func (c *confirmation) flag(command *cobra.Command) {
	c.command = command
	command.Flags().BoolVarP(&c.yes, "yes", "y", false, "Do not ask before replacing all data of the cluster")
}

func (c *confirmation) ask(preview string) error {
	in := c.command.InOrStdin()
	if c.yes || !cli.IsTerminal(in) {
		return nil
	}
	fmt.Fprint(c.command.ErrOrStderr(), preview, "Continue? [y/N] ")
	answers := make(chan string, 1)
	go func() {
		line, _ := bufio.NewReader(in).ReadString('\n')
		answers <- strings.ToLower(strings.TrimSpace(line))
	}()
	select {
	case <-c.command.Context().Done():
	case answer := <-answers:
		if answer == "y" || answer == "yes" {
			return nil
		}
	}
	return errors.New("canceled; nothing was changed")
}

// previewRestore describes the effect of restoring a whole cluster.
func previewRestore(restore *v1alpha1.EtcdRestore, source string) string {
	spec := restore.Spec
	text := fmt.Sprintf("This stops EtcdCluster %s/%s and replaces ALL its keys with %s.\n", restore.Namespace, spec.ClusterRef.Name, source)
	switch {
	case spec.Survivor != nil:
		return text + "Writes that only the other members had are lost.\n"
	case spec.SafetyBackup == v1alpha1.SafetySkip:
		text += "Later writes are discarded, without a safety backup.\n"
	default:
		text += "Later writes are discarded, after a safety backup.\n"
	}
	return text + "To restore only some keys while the cluster stays available, see --prefix and --key in " + kubectl.Help("restore") + "\n"
}
