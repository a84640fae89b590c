package lifecycle_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// operator is how a release reads the plugin's annotations. The parsers of past releases are frozen copies: do not change them.
type operator struct {
	// digest is what it reports in status.recovery.
	digest    string
	choice    func(c *v1alpha1.EtcdCluster, failed task.Origin) string
	dismissed func(c *v1alpha1.EtcdCluster) []string
}

var operators = map[string]operator{
	"3a66b2fa": {
		choice: func(c *v1alpha1.EtcdCluster, _ task.Origin) string {
			if uid, choice, _ := strings.Cut(c.Annotations["etcd.etcd.io/continue"], "/"); uid == string(c.UID) {
				return choice
			}
			return ""
		},
		dismissed: func(c *v1alpha1.EtcdCluster) []string {
			return regexp.MustCompile(`[-\pL\d]+`).FindAllString(c.Annotations["etcd.etcd.io/dismiss"], -1)
		},
	},
	"3c9436c4": {
		digest: "digest",
		choice: func(c *v1alpha1.EtcdCluster, failed task.Origin) string {
			parts := strings.Split(c.Annotations["etcd.etcd.io/continue"]+"//", "/")
			if parts[0] != string(c.UID) || parts[2] == naming.Hash([]any{failed.Path, failed.Revision}) {
				return ""
			}
			return parts[1]
		},
		dismissed: func(c *v1alpha1.EtcdCluster) (uids []string) {
			for _, entry := range regexp.MustCompile(`[-@\pL\d]+`).FindAllString(c.Annotations["etcd.etcd.io/dismiss"], -1) {
				uid, _, _ := strings.Cut(entry, "@")
				uids = append(uids, uid)
			}
			return uids
		},
	},
	"current": {
		digest: "digest",
		choice: func(c *v1alpha1.EtcdCluster, failed task.Origin) string { return lifecycle.Of(c).Choice(failed) },
		dismissed: func(c *v1alpha1.EtcdCluster) (uids []string) {
			for _, link := range lifecycle.Of(c).Dismissals() {
				uids = append(uids, link.Earlier.UID)
			}
			return uids
		},
	},
}

func waitingCluster(digest string) (*v1alpha1.EtcdCluster, *v1alpha1.StoredData) {
	stored := metav1.Unix(1.8e9, 0)
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{
		Namespace: "ns", Name: "db", UID: "own", CreationTimestamp: metav1.NewTime(stored.Add(time.Hour)),
	}}
	cluster.Status.Recovery = &v1alpha1.RecoveryStatus{Digest: digest, Earlier: []v1alpha1.StoredData{
		{UID: "aaaa", Backup: "nightly", Time: stored}, {UID: "cccc", Backup: "nightly", Time: stored},
	}}
	return cluster, &cluster.Status.Recovery.Earlier[0]
}

func TestChoose_IsUnderstoodByEachRelease(t *testing.T) {
	for release, reads := range operators {
		cluster, data := waitingCluster(reads.digest)
		lifecycle.Of(cluster).Choose(data)
		choice, dismissed := reads.choice(cluster, task.Origin{}), reads.dismissed(cluster)
		if choice != "aaaa" || slices.Contains(dismissed, "aaaa") || !slices.Contains(dismissed, "cccc") {
			t.Errorf("%s continues %q and dismisses %q", release, choice, dismissed)
		}
		// An operator without a digest never looks for older data after a failure.
		if reads.digest != "" && reads.choice(cluster, task.Origin{Path: "ns/db/aaaa/nightly"}) != "" {
			t.Errorf("%s would start with older data after the restore has failed", release)
		}
		if lifecycle.Of(cluster).Choose(nil); reads.choice(cluster, task.Origin{}) != "none" {
			t.Errorf("%s does not ignore the store: %v", release, cluster.Annotations)
		}
	}
}

func TestChoice_ReadsThePluginOfEachRelease(t *testing.T) {
	for release, annotations := range map[string]map[string]string{
		"3a66b2fa": {"etcd.etcd.io/continue": "own/aaaa", "etcd.etcd.io/dismiss": "cccc"},
		"3c9436c4": {"etcd.etcd.io/continue": "own/aaaa/fde4f86b58", "etcd.etcd.io/dismiss": "aaaa@1800000001,cccc@1800000001"},
		"228b8023": {"etcd.etcd.io/continue": "own/aaaa/fde4f86b58", "etcd.etcd.io/dismiss": "cccc@1800000001"},
	} {
		cluster, _ := waitingCluster("digest")
		cluster.Annotations = annotations
		reads := operators["current"]
		if choice, dismissed := reads.choice(cluster, task.Origin{}), reads.dismissed(cluster); choice != "aaaa" || !slices.Contains(dismissed, "cccc") {
			t.Errorf("with the plugin of %s, it continues %q and dismisses %q", release, choice, dismissed)
		}
	}
}

func TestDismissals_CoverTheUnusableDataOfAChosenCluster(t *testing.T) {
	cluster, data := waitingCluster("digest")
	life := lifecycle.Of(cluster)
	if cluster.Status.Recovery.Source = data; len(life.Dismissals()) > 0 {
		t.Errorf("an automatic recovery has dismissed %v", life.Dismissals())
	}
	life.Choose(data)
	// What that cluster stores while this one is being restored must still be reported.
	until := cluster.CreationTimestamp.Add(time.Second)
	if !slices.ContainsFunc(life.Dismissals(), func(l task.Link) bool { return l.Earlier.UID == "aaaa" && l.At.Equal(until) }) {
		t.Errorf("aaaa is not dismissed up to %s: %v", until, life.Dismissals())
	}
}
