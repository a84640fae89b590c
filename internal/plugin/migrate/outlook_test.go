package migrate

import (
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
)

func migrationOf(statefulSet string, stage v1alpha1.MigrationStage, reason string) *v1alpha1.EtcdCluster {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db"}}
	cluster.Spec.Migration = &v1alpha1.MigrationSpec{StatefulSet: statefulSet, Stage: stage}
	cluster.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionMigrated, Reason: reason}}
	return cluster
}

func clientWith(cluster *v1alpha1.EtcdCluster) *cli.Client {
	api := fake.NewClientBuilder().WithScheme(kinds.Scheme()).WithObjects(cluster).Build()
	return &cli.Client{Namespace: "shop", Client: api}
}

func TestOutlook_SaysWhetherTheMigrationContinues(t *testing.T) {
	const none, continues = "No migration is in progress", "The migration continues, "
	const confirm = v1alpha1.MigrationConfirm
	paused := migrationOf("old", v1alpha1.MigrationJoin, v1alpha1.ReasonJoiningSource)
	paused.Spec.Paused = true
	for name, test := range map[string]struct {
		cluster  *v1alpha1.EtcdCluster
		want     string
		canAbort bool
	}{
		"no migration": {&v1alpha1.EtcdCluster{ObjectMeta: paused.ObjectMeta}, none, false},
		"other source": {migrationOf("other", "", ""), none, false},
		"just created": {migrationOf("old", "", ""), continues, true},
		"confirmed":    {migrationOf("old", confirm, v1alpha1.ReasonRemovingSource), continues, false},
		"completed":    {migrationOf("old", confirm, v1alpha1.ReasonMigrated), none, false},
		"aborting":     {migrationOf("old", v1alpha1.MigrationAbort, ""), "continues to abort", false},
		"aborted":      {migrationOf("old", v1alpha1.MigrationAbort, v1alpha1.ReasonAborted), none, false},
		"paused":       {paused, "when spec.paused", false},
	} {
		got := outlookOfSource(t.Context(), clientWith(test.cluster), "old")
		if !strings.Contains(got, test.want) || strings.Contains(got, "migrate abort db") != test.canAbort {
			t.Errorf("%s: got %q, want %q, with an offer to abort: %v", name, got, test.want, test.canAbort)
		}
	}
}

func TestOutlook_DoesNotGuessWithoutTheClusters(t *testing.T) {
	unreadable := &cli.Client{Client: fake.NewClientBuilder().Build()} // Its scheme has no EtcdCluster.
	if got := outlookOfSource(t.Context(), unreadable, "old"); !strings.Contains(got, "could not be checked") {
		t.Errorf("got %q", got)
	}
}

func TestConfirm_SaysThatTheMigrationContinuesAfterATimeout(t *testing.T) {
	cluster := migrationOf("old", v1alpha1.MigrationJoin, v1alpha1.ReasonAwaitingConfirmation)
	waits := cli.Waiting{Enabled: true, Timeout: time.Millisecond}
	change := &stageChange{clientWith(cluster), cluster, waits, io.Discard}
	err := change.set(t.Context(), v1alpha1.MigrationConfirm, v1alpha1.ReasonMigrated)
	if !errors.As(err, new(cli.UnknownError)) || !strings.Contains(err.Error(), "The migration continues, ") {
		t.Errorf("got %v", err)
	}
}
