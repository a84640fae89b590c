package history

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

// run runs a command of this package, and returns its output.
func run(t *testing.T, k *cli.Client, arguments string) (string, error) {
	t.Helper()
	return plugintest.Run(t, k, strings.Fields(arguments), cli.Group{Title: "Commands", Commands: Commands})
}
