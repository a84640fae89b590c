//go:build integration

package operator

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive"
)

// prepareLaggedArchive writes a key while the archiver is off, so that its segment has the lag in its name. The
// archiver is also off in the recording, because it would add another lag at each replay.
func (s *scene) prepareLaggedArchive(release string) {
	s.running(1, continuous(s.store()))
	s.sealed()
	s.keepsUp()
	from, c := s.archiveOf(storeOfRecordings)
	s.put("written/then", "by "+release)
	s.archived(from, c, s.revision())
	s.stopArchiver()
	s.put("written/late", "by "+release)
	time.Sleep(70 * time.Second) // The archiver records a lag of more than a minute.
	s.change(continuous(storeOfRecordings))
	s.archived(from, c, s.revision())
	s.stopArchiver()
	s.expectOneLag()
	s.settled()
}

// stopArchiver turns the archiver off and waits for its pod, which outlasts the Deployment.
func (s *scene) stopArchiver() {
	s.Helper()
	var pods corev1.PodList
	archiver := client.MatchingLabels(s.archiver().Spec.Selector.MatchLabels)
	if err := env.Client.List(s.Context(), &pods, client.InNamespace(s.namespace), archiver); err != nil {
		s.Fatal(err)
	}
	s.archivesNoMore()
	for i := range pods.Items {
		s.gone(&pods.Items[i])
	}
}

// checkLaggedArchive checks that the lag is listed, that its segment is replayed, and that the archive continues.
func (s *scene) checkLaggedArchive(release string) {
	s.takeOver(release, func() { s.settled() })
	s.expectOneLag()
	from, c := s.archiveOf(storeOfRecordings)
	s.recovers(from, s.archived(from, c, s.revision()))
	s.change(continuous(storeOfRecordings))
	s.keepsUp()
	s.put("written/now", "by this release")
	s.recovers(from, s.archived(from, c, s.revision()))
}

// expectOneLag checks that the archive reaches the cluster's revision without a gap, and lists one lag.
func (s *scene) expectOneLag() {
	s.Helper()
	from, c := s.archiveOf(storeOfRecordings)
	listed, err := archive.Restorable(s.Context(), from, c)
	if err != nil || len(listed) != 1 || len(listed[0].Lags) != 1 || listed[0].Last != s.revision() {
		s.Fatalf("the archive is listed as %#v, want one lag and revision %d: %v", listed, s.revision(), err)
	}
}
