//go:build linux

package environment

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// recordedKinds are the kinds of objects that a recording has, and the folders in which the API server's etcd has them.
var recordedKinds = []struct{ version, kind, folder string }{
	{"etcd.etcd.io/v1alpha1", "EtcdCluster", "etcd.etcd.io/etcdclusters"},
	{"etcd.etcd.io/v1alpha1", "EtcdBackup", "etcd.etcd.io/etcdbackups"},
	{"etcd.etcd.io/v1alpha1", "EtcdRestore", "etcd.etcd.io/etcdrestores"},
	{"storage.k8s.io/v1", "StorageClass", "storageclasses"},
	{"v1", "PersistentVolume", "persistentvolumes"},
	{"v1", "PersistentVolumeClaim", "persistentvolumeclaims"},
	{"v1", "ConfigMap", "configmaps"},
	{"v1", "Secret", "secrets"},
	{"v1", "Service", "services/specs"},
	{"networking.k8s.io/v1", "NetworkPolicy", "networkpolicies"},
	{"policy/v1", "PodDisruptionBudget", "poddisruptionbudgets"},
	{"apps/v1", "ControllerRevision", "controllerrevisions"},
	{"apps/v1", "Deployment", "deployments"},
	{"apps/v1", "ReplicaSet", "replicasets"},
	{"apps/v1", "StatefulSet", "statefulsets"},
	{"batch/v1", "Job", "jobs"},
	{"v1", "Pod", "pods"},
}

// Record writes what a namespace has to a file: its objects with all that the API server knows of them, and its volumes. All nodes lose
// their power for that, so that no volume changes while it is read.
func (e *Environment) Record(ctx context.Context, namespace, file string) error {
	for node := range e.options.Nodes {
		if err := e.StopNode(ctx, fmt.Sprint("node-", node+1)); err != nil {
			return err
		}
	}
	var all []map[string]any
	for _, kind := range recordedKinds {
		list := &unstructured.UnstructuredList{}
		list.SetAPIVersion(kind.version)
		list.SetKind(kind.kind + "List")
		if err := e.Client.List(ctx, list); err != nil {
			return fmt.Errorf("list the objects of the kind %s: %w", kind.kind, err)
		}
		for i := range list.Items {
			if item := &list.Items[i]; belongs(item, namespace) {
				item.SetResourceVersion("")
				all = append(all, item.Object)
			}
		}
	}
	objects := filepath.Join(e.folder, "objects.json")
	content, err := json.MarshalIndent(all, "", " ")
	if err != nil {
		return err
	}
	if err := os.WriteFile(objects, content, 0o600); err != nil {
		return err
	}
	arguments := []string{"--create", "--gzip", "--sparse", "--hole-detection=raw", "--exclude=*.tmp", "--file=" + file, "--directory=" + e.folder, "objects.json"}
	for _, object := range all {
		if claim := (&unstructured.Unstructured{Object: object}); claim.GetKind() == "PersistentVolumeClaim" {
			volume := filepath.Join("volumes", string(claim.GetUID()))
			if err := makeSparse(ctx, filepath.Join(e.folder, volume)); err != nil {
				return err
			}
			arguments = append(arguments, volume)
		}
	}
	return tar(ctx, arguments...)
}

// makeSparse turns the zeros in the files of a directory into holes, because tar looks for holes only in files that already
// have one. Even compressed, each preallocated WAL file would take 60 kB.
func makeSparse(ctx context.Context, directory string) error {
	return filepath.WalkDir(directory, func(file string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		sparse := file + ".sparse"
		if output, err := exec.CommandContext(ctx, "cp", "--archive", "--sparse=always", file, sparse).CombinedOutput(); err != nil {
			return fmt.Errorf("make %s sparse: %w: %s", file, err, output)
		}
		return os.Rename(sparse, file)
	})
}

// belongs is whether an object is to be recorded with a namespace: it is in it, and nobody makes it by himself, or it is named for it.
func belongs(object *unstructured.Unstructured, namespace string) bool {
	claimed, _, _ := unstructured.NestedString(object.Object, "spec", "claimRef", "namespace")
	return object.GetNamespace() == namespace && object.GetName() != "kube-root-ca.crt" || claimed == namespace ||
		object.GetKind() == "StorageClass" && strings.HasPrefix(object.GetName(), namespace+"-")
}

// replaying serializes replays, because each extracts its objects to the same file.
var replaying sync.Mutex

// Replay puts what was recorded back as it was, with the same UIDs, as if the API server's etcd had been restored from a backup: its nodes
// start all pods again. The namespace has to be there.
func (e *Environment) Replay(ctx context.Context, file string) (err error) {
	replaying.Lock()
	defer replaying.Unlock()
	// Undo records expire by their modification time.
	if err := tar(ctx, "--extract", "--gzip", "--touch", "--file="+file, "--directory="+e.folder); err != nil {
		return err
	}
	content, err := os.ReadFile(filepath.Join(e.folder, "objects.json"))
	if err != nil {
		return err
	}
	var all []map[string]any
	if err := json.Unmarshal(content, &all); err != nil {
		return fmt.Errorf("read the objects of %s: %w", file, err)
	}
	folders := map[string]string{}
	for _, kind := range recordedKinds {
		folders[kind.kind] = kind.folder
	}
	var puts []clientv3.Op
	for i := range all {
		object := &unstructured.Unstructured{Object: all[i]}
		folder := folders[object.GetKind()]
		if folder == "" {
			return fmt.Errorf("%s has %s %s, and it is unknown where the API server keeps that kind", file, object.GetKind(), object.GetName())
		}
		value, err := object.MarshalJSON()
		if err != nil {
			return err
		}
		puts = append(puts, clientv3.OpPut(path.Join("/registry", folder, object.GetNamespace(), object.GetName()), string(value)))
	}
	etcd, err := clientv3.New(clientv3.Config{Endpoints: []string{"http://127.0.0.1:2379"}, DialTimeout: 5 * time.Second, Logger: zap.NewNop()})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, etcd.Close()) }()
	// All at once: a controller that saw a part only would make the rest, or remove what has no owner.
	written, err := etcd.Txn(ctx).Then(puts...).Commit()
	if err != nil {
		return fmt.Errorf("put the objects of %s into the API server's etcd: %w", file, err)
	}
	// They now share one resourceVersion, so an informer whose watch resumes after the first would miss the others.
	for _, put := range puts {
		unchanged := clientv3.Compare(clientv3.ModRevision(string(put.KeyBytes())), "=", written.Header.Revision)
		if _, err := etcd.Txn(ctx).If(unchanged).Then(put).Commit(); err != nil {
			return fmt.Errorf("give %s its own resourceVersion: %w", put.KeyBytes(), err)
		}
	}
	return nil
}

func tar(ctx context.Context, arguments ...string) error {
	if said, err := exec.CommandContext(ctx, "tar", arguments...).CombinedOutput(); err != nil {
		return fmt.Errorf("tar %v: %w: %s", arguments, err, said)
	}
	return nil
}
