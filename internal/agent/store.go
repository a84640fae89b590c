package agent

import (
	"fmt"
	"os"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// store opens the store of a task. An error in its description is final: another try would meet it again.
func (a Agent) store(s task.Store) (objectstore.Store, error) {
	if s.Folder != nil {
		return a.volume(*s.Folder)
	}
	access := objectstore.Access{TokenFile: a.path(task.StoreToken, task.KeyToken)}
	if s.Credentials {
		access.CredentialsFolder = a.path(task.StoreCredentials)
	}
	if s.CA {
		var err error
		if access.CA, err = os.ReadFile(a.path(task.StoreCA, task.KeyCA)); err != nil {
			return nil, fmt.Errorf("reading the CA of the store: %w", err)
		}
	}
	opened, err := objectstore.Open(s, access)
	if err != nil {
		return nil, &FinalError{Err: err}
	}
	return opened, nil
}

// withRestartAdvice adds the remedy for a long-running pod that is older than its identity: EKS and AKS provide one
// only when they admit a pod. A mounted Secret is updated in a running pod.
func withRestartAdvice(err error, namespace string, hasSecret bool) error {
	if hasSecret || !objectstore.IsLoginError(err) {
		return err
	}
	pod, _ := os.Hostname()
	return fmt.Errorf("%w; if the identity was set up after this pod started, delete the pod: %s",
		err, kubectl.Namespace(namespace).Delete("pod", pod))
}

// volume opens a folder of the store's volume, and makes it if the volume is there.
func (a Agent) volume(folder string) (objectstore.Store, error) {
	if _, err := objectstore.NewVolume(a.path(task.Volume)); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(a.path(task.Volume, folder), 0o750); err != nil {
		return nil, fmt.Errorf("creating the directory %q on the backup volume: %w", folder, err)
	}
	opened, err := objectstore.NewVolume(a.path(task.Volume, folder))
	if err != nil {
		return nil, err
	}
	return opened, nil
}
