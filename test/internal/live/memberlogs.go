package live

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
)

// podLogs matches the directories in which the kubelets of the local cluster keep the logs of pods.
const podLogs = "/var/lib/etcd-operator-local/nodes/*/pod-logs"

// MemberLogs holds the log files of etcd containers open, so that they outlast their pods and unreachable nodes.
type MemberLogs struct {
	stop    context.CancelFunc
	running sync.WaitGroup
	files   map[string]*os.File
}

// HoldMemberLogs starts to collect the logs of all members in the namespace.
func (k *Kubernetes) HoldMemberLogs() *MemberLogs {
	k.RequireLocal("the log files of pods")
	ctx, stop := context.WithCancel(context.Background())
	logs := &MemberLogs{stop: stop, files: map[string]*os.File{}}
	logs.running.Go(func() {
		for ; ctx.Err() == nil; time.Sleep(500 * time.Millisecond) {
			paths, _ := filepath.Glob(filepath.Join(podLogs, k.Namespace+"_*", "etcd", "*.log"))
			for _, path := range paths {
				if logs.files[path] == nil {
					logs.files[path], _ = os.Open(path) // It is tried again.
				}
			}
		}
	})
	k.T.Cleanup(logs.Close)
	return logs
}

// Save ends the collection, copies the logs to a directory in build/results, and returns its path.
func (l *MemberLogs) Save(name string) (string, error) {
	l.stop()
	l.running.Wait()
	root, err := repository.Root()
	directory := filepath.Join(root, "build", "results", name)
	if len(l.files) == 0 {
		return "", errors.New("no log of a member was found in " + podLogs)
	}
	err = errors.Join(err, os.MkdirAll(directory, 0o750))
	for path, file := range l.files {
		if file == nil {
			continue
		}
		_, inPodLogs, _ := strings.Cut(path, "/pod-logs/")
		content, unread := io.ReadAll(file)
		err = errors.Join(err, unread, os.WriteFile(filepath.Join(directory, strings.ReplaceAll(inPodLogs, "/", "_")), content, 0o600))
	}
	return directory, err
}

// Close releases the files.
func (l *MemberLogs) Close() {
	l.stop()
	l.running.Wait()
	for path, file := range l.files {
		_ = file.Close()
		delete(l.files, path)
	}
}
