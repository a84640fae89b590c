//go:build integration

package operator

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/operation"
)

// pairRequest is an operation that TestPairs_AllMembersStop crosses with those that stop all members.
type pairRequest struct {
	name      string
	operation operation.Operation
	stages    []pairStage
	// initially changes the spec with which the cluster is created.
	initially func(*v1alpha1.EtcdClusterSpec)
	// end does what the user has to do before the cluster can reach its spec, and verify checks the result.
	request, end, verify func(*scene)
}

// ignoresWindow reports whether the request changes the members, or leaves nothing pending, while the window is closed.
func (r pairRequest) ignoresWindow() bool {
	return operation.During(operation.ClosedWindow, r.operation) == operation.Proceeds || r.name == "client TLS"
}

var (
	allStages = []pairStage{stagePending, stageHalfway, stageLater}
	// bothOrders are the stages of an operation that starts immediately and has no steps to wait for.
	bothOrders = []pairStage{stagePending, stageLater}
)

func unchanged(*v1alpha1.EtcdClusterSpec) {}

func nothing(*scene) {}

func changing(change func(*v1alpha1.EtcdClusterSpec)) func(*scene) {
	return func(s *scene) { s.change(change) }
}

func peerTLS(mode v1alpha1.PeerTLSMode) func(*v1alpha1.EtcdClusterSpec) {
	return func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.TLS.Peer.Mode = mode }
}

func quotaOf(mebibytes int) func(*v1alpha1.EtcdClusterSpec) {
	return func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": v1alpha1.ConfigValue(fmt.Sprint(mebibytes << 20))}
	}
}

var pairRequests = []pairRequest{
	{
		"bad template", operation.RollingUpdate, allStages, unchanged,
		changing(func(spec *v1alpha1.EtcdClusterSpec) { spec.Repository = "registry.example.com/no-such-image" }),
		changing(func(spec *v1alpha1.EtcdClusterSpec) { spec.Repository = naming.EtcdRepository }),
		nothing,
	},
	{"scale", operation.Scale, []pairStage{stageHalfway, stageLater}, unchanged, changing(size(5)), changing(size(5)), nothing},
	{"upgrade", operation.Upgrade, allStages, unchanged, changing(etcdVersion("3.7.5")), nothing, membersRun("3.7.5")},
	{"downgrade", operation.Downgrade, allStages, etcdVersion("3.7.5"), changing(etcdVersion(version)), nothing, membersRun(version)},
	{"peer TLS", operation.TLSChange, allStages, unchanged, changing(peerTLS(v1alpha1.PeerTLSRequired)), nothing, peersUse("https")},
	{"no peer TLS", operation.TLSChange, allStages, peerTLS(v1alpha1.PeerTLSRequired), changing(peerTLS(v1alpha1.PeerTLSDisabled)), nothing, peersUse("http")},
	{
		"client TLS", operation.TLSChange, []pairStage{stageHalfway, stageLater}, unchanged,
		changing(func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSPermissive }), nothing, nothing,
	},
	{
		"CA rotation", operation.CARotation, allStages,
		func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Security.TLS.Peer.Mode, spec.Security.TLS.Certificates.Overlap = v1alpha1.PeerTLSRequired, &metav1.Duration{}
		},
		func(s *scene) { s.annotate(v1alpha1.AnnotationRotateAuthorities, "now") }, nothing, nothing,
	},
	{
		"storage move", operation.StorageMove, allStages, unchanged,
		func(s *scene) {
			class := s.storageClass(false)
			s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.StorageClassName = &class })
		},
		nothing,
		func(s *scene) {
			for _, member := range s.members() {
				if class := *s.claimOf(member).Spec.StorageClassName; class != *s.cluster().Spec.Storage.StorageClassName {
					s.Errorf("the PVC of %s has the StorageClass %s", member, class)
				}
			}
		},
	},
	{
		"defragmentation", operation.Defragmentation, []pairStage{stageHalfway, stageLater}, unchanged,
		func(s *scene) { s.annotate(v1alpha1.AnnotationDefragment, "now") }, nothing, nothing,
	},
	{
		"key restore", operation.KeyRestore, bothOrders, unchanged,
		func(s *scene) {
			s.restore("keys", "", func(spec *v1alpha1.EtcdRestoreSpec) {
				spec.Keys = &v1alpha1.KeyRestoreSpec{Names: []string{"other"}, BackupRef: v1alpha1.BackupReference{Name: "seed"}}
			})
		},
		nothing, (*scene).keyRestoreEnds,
	},
	{
		"adoption", operation.Adoption, bothOrders, unchanged,
		func(s *scene) {
			for _, set := range s.workloads() {
				s.patch(&set, `{"metadata":{"ownerReferences":null}}`)
			}
		},
		nothing,
		func(s *scene) {
			for _, set := range s.workloads() {
				if !metav1.IsControlledBy(&set, s.cluster()) {
					s.Errorf("StatefulSet %s has no owner", set.Name)
				}
			}
		},
	},
	{"alarm", operation.Alarm, []pairStage{stagePending}, quotaOf(16), (*scene).fillToQuota, changing(quotaOf(64)), func(s *scene) { s.put("more", "fits") }},
}

// membersRun checks the version of all members.
func membersRun(version string) func(*scene) {
	return func(s *scene) {
		for _, m := range s.cluster().Status.Members {
			if m.Version != version {
				s.Errorf("member %s runs %s, want %s", m.Name, m.Version, version)
			}
		}
	}
}

// keyRestoreEnds waits for the key restore to complete. A quorum recovery does not wait for it, so it may then fail instead.
func (s *scene) keyRestoreEnds() {
	s.eventually("the key restore ends", longPatience, func() error {
		keys := &v1alpha1.EtcdRestore{}
		s.get("keys", keys)
		recovered := slices.Contains(s.members(), "demo-3")
		if phase := keys.Status.Phase; phase != "Completed" && (phase != "Failed" || !recovered || !strings.Contains(fmt.Sprint(keys.Status.Conditions), "its ID changed")) {
			return fmt.Errorf("it is %s: %v", phase, keys.Status.Conditions)
		}
		return nil
	})
}

// peersUse checks the scheme of all peer URLs.
func peersUse(scheme string) func(*scene) {
	return func(s *scene) {
		list, err := s.connect().MemberList(s.Context())
		if err != nil {
			s.Fatal(err)
		}
		for _, m := range list.Members {
			if !strings.HasPrefix(m.PeerURLs[0], scheme+"://") {
				s.Errorf("member %s has the peer URL %s", m.Name, m.PeerURLs[0])
			}
		}
	}
}

// fillToQuota writes until etcd raises the NOSPACE alarm. How many members raise it depends on timing, so the test then raises it for all.
func (s *scene) fillToQuota() {
	connection, value, n := s.connect(), strings.Repeat("x", 1<<20), 0
	s.eventually("etcd rejects writes", patience, func() error {
		ctx, cancel := context.WithTimeout(s.Context(), patience)
		defer cancel()
		n++
		if _, err := connection.Put(ctx, fmt.Sprint("filler-", n), value); !errors.Is(err, rpctypes.ErrNoSpace) {
			return errors.Join(errors.New("it does not"), err)
		}
		return nil
	})
	for _, name := range s.members() {
		if err := s.raiseAlarm(pb.AlarmType_NOSPACE, s.member(name).Header.MemberId, connection); err != nil {
			s.Fatalf("raise the NOSPACE alarm for %s: %v", name, err)
		}
	}
	s.says("Available", "AlarmRaised")
}
