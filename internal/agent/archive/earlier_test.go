package archive_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func TestPlan_LeadsToTheArchiveOfAnEarlierCluster(t *testing.T) {
	t.Parallel()
	s, _ := volume(t)
	m := newMember(t, "3.6")
	a, stop := follow(t, m.Client, s, m.options(s))
	m.put(t, a, 1)
	at, revision := time.Now(), m.Revision(t)
	m.put(t, a, 2)
	stop()
	recovered := owner
	recovered.UID = "recovered"
	if err := s.Put(t.Context(), recovered.Folder()+"/"+task.LinkDirectory+"/"+owner.UID+".1.json", strings.NewReader("{}")); err != nil {
		t.Fatal(err)
	}
	for target, earlier := range map[archive.Target]bool{{Time: at}: true, {Revision: revision}: true, {Time: at.Add(-time.Hour)}: false} {
		_, err := archive.Plan(t.Context(), s, recovered, target, func(context.Context, objectstore.Store, snapshot.Manifest) error { return nil })
		if !errors.Is(err, archive.ErrUnrecoverable) || strings.Contains(err.Error(), "earlier cluster "+owner.Folder()+". Select that archive") != earlier {
			t.Errorf("for %s, got the error %v", target, err)
		}
	}
}
