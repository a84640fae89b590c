package backup

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/schedule"
)

// The spec passes through JSON, as it does when it is stored with a backup.
func TestRetention_DefaultsOnlyIfItIsUnset(t *testing.T) {
	for manifest, want := range map[string]schedule.Retention{
		`{}`:                             {Last: 7, Daily: 7},
		`{"retention": {}}`:              {},
		`{"retention": {"keepLast": 0}}`: {},
		`{"retention": {"keepLast": 2}}`: {Last: 2},
	} {
		cluster, content := &v1alpha1.EtcdCluster{}, []byte(manifest)
		for range 2 {
			cluster.Spec.Backup = nil
			err := json.Unmarshal(content, &cluster.Spec.Backup)
			if err == nil {
				content, err = json.Marshal(cluster.Spec.Backup)
			}
			if got := ObserveSchedule(cluster, nil, time.Now()).Spec.Retention; err != nil || got != want {
				t.Errorf("%s: got %+v, want %+v: %v", manifest, got, want, err)
			}
		}
	}
}
