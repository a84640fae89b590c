package main

import (
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls/copies"
)

// copyCertificateCommand is for pods in the namespaces of applications, see docs/connecting.md.
func copyCertificateCommand() *cobra.Command {
	var from, to, namespace string
	command := &cobra.Command{
		Use:   "copy-certificate",
		Short: "Keep a copy of a certificate Secret from another namespace",
		Args:  cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			logs := managerFlags{logLevel: "info", logFormat: "json"}
			if err := logs.setLogger(); err != nil {
				return err
			}
			source, name, named := strings.Cut(from, "/")
			switch {
			case !named || source == "" || name == "" || strings.Contains(name, "/"):
				return fmt.Errorf("--from=%q is invalid: use NAMESPACE/NAME, such as default/demo-client-tls", from)
			case namespace == "":
				return fmt.Errorf("--namespace is empty: set it to the namespace of the copy, or set POD_NAMESPACE")
			case to == "":
				to = name
			}
			config, err := kubernetes()
			if err != nil {
				return err
			}
			reached, err := client.New(config, client.Options{})
			if err != nil {
				return err
			}
			kept := copies.Copy{Client: reached, From: client.ObjectKey{Namespace: source, Name: name}, To: client.ObjectKey{Namespace: namespace, Name: to}}
			return kept.Run(command.Context())
		},
	}
	command.Flags().StringVar(&from, "from", "", "the Secret with the certificate, as NAMESPACE/NAME")
	command.Flags().StringVar(&to, "to", "", "name of the copy; defaults to the name of the original")
	command.Flags().StringVar(&namespace, "namespace", os.Getenv("POD_NAMESPACE"), "namespace of the copy")
	return command
}
