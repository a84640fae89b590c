package live

import (
	"context"
	"os/exec"
	"time"
)

// Shell runs a command line, as a person does who reads it in a status or in the documentation, and gives what it printed.
func (k *Kubernetes) Shell(line string) string {
	k.T.Helper()
	output, err := k.TryShell(line)
	if err != nil {
		k.T.Fatalf("%s: %v: %s", line, err, output)
	}
	return output
}

// TryShell runs a command line that may fail.
func (k *Kubernetes) TryShell(line string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Minute)
	defer cancel()
	command := exec.CommandContext(ctx, "sh", "-c", line)
	command.WaitDelay = time.Second // A child of the shell would keep the output open beyond the deadline.
	if k.kubeconfig != "" {
		command.Env = append(command.Environ(), "KUBECONFIG="+k.kubeconfig)
	}
	output, err := command.CombinedOutput()
	if k.monitor != nil {
		k.monitor.recordWarnings(string(output))
	}
	return string(output), err
}

// TakeOutOfService tells Kubernetes that the machine of a node is off, until the function that it gives is called, or the test ends.
func (k *Kubernetes) TakeOutOfService(node string) (end func()) {
	k.T.Helper()
	taint := "kubectl taint node " + node + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
	ended := false
	end = func() {
		if !ended {
			ended = true
			k.AsClusterAdmin().Shell(taint + "-")
		}
	}
	k.T.Cleanup(end)
	k.AsClusterAdmin().Shell(taint)
	return end
}
