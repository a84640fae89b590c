package live

import (
	"context"
	"os/exec"
	"time"
)

// Shell runs a command line, as a person does who reads it in a status or in the documentation, and gives what it printed.
func (k *Kubernetes) Shell(line string) string {
	k.T.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Minute)
	defer cancel()
	command := exec.CommandContext(ctx, "sh", "-c", line)
	command.WaitDelay = time.Second // A child of the shell would keep the output open beyond the deadline.
	output, err := command.CombinedOutput()
	if err != nil {
		k.T.Fatalf("%s: %v: %s", line, err, output)
	}
	return string(output)
}

// TakeOutOfService tells Kubernetes that the machine of a node is off, until the function that it gives is called, or the test ends.
func (k *Kubernetes) TakeOutOfService(node string) (end func()) {
	k.T.Helper()
	taint := "kubectl taint node " + node + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
	ended := false
	end = func() {
		if !ended {
			ended = true
			k.Shell(taint + "-")
		}
	}
	k.T.Cleanup(end)
	k.Shell(taint)
	return end
}
