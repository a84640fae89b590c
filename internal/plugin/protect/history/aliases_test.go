package history

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func TestAliases_NameTheSameFlag(t *testing.T) {
	command := diffCommand(&cli.Access{})
	if err := command.ParseFlags([]string{"--at", "value"}); err != nil || !command.Flags().Changed("from") {
		t.Errorf("diff --at does not set --from: %v", err)
	}
}
