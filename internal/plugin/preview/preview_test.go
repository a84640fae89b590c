package preview

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds"
)

// demo is an EtcdCluster with what the API server fills in.
func demo(changes ...func(*v1alpha1.EtcdClusterSpec)) *v1alpha1.EtcdCluster {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "uid-1", Generation: 1}}
	cluster.Spec = v1alpha1.EtcdClusterSpec{
		Size: new(int32(3)), Version: "3.6.18", Repository: "etcd",
		Storage: v1alpha1.StorageSpec{
			Medium: v1alpha1.StorageMediumDisk, Size: new(resource.MustParse("10Gi")),
			Retention: v1alpha1.RetentionSpec{WhenDeleted: v1alpha1.RetentionRetain, WhenScaled: v1alpha1.RetentionDelete},
		},
		Security: v1alpha1.SecuritySpec{TLS: v1alpha1.TLSSpec{Certificates: v1alpha1.CertificatesSpec{
			AuthorityDuration: metav1.Duration{Duration: 87600 * time.Hour}, Duration: metav1.Duration{Duration: 8760 * time.Hour}, Overlap: &metav1.Duration{Duration: time.Hour},
		}}},
		Healing: v1alpha1.HealingSpec{MemberUnhealthyAfter: metav1.Duration{Duration: 10 * time.Minute}},
	}
	for _, change := range changes {
		change(&cluster.Spec)
	}
	return cluster
}

// nothing is a Kubernetes without objects.
func nothing(t *testing.T) client.Client {
	t.Helper()
	return fake.NewClientBuilder().WithScheme(kinds.Scheme()).Build()
}

// played plays a change to its end.
func played(t *testing.T, live client.Client, before, cluster *v1alpha1.EtcdCluster) *play {
	t.Helper()
	p, err := begin(t.Context(), live, before, cluster)
	if err == nil {
		err = p.run(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// told are the steps that people are shown.
func (p *Preview) told() string {
	var steps []string
	for _, step := range p.Steps {
		if !step.Detail {
			steps = append(steps, step.Name+": "+step.Text)
		}
	}
	return strings.Join(steps, "\n")
}

// change is a cluster with another spec.
func change(cluster *v1alpha1.EtcdCluster, how func(*v1alpha1.EtcdClusterSpec)) *v1alpha1.EtcdCluster {
	changed := cluster.DeepCopy()
	changed.Generation++
	how(&changed.Spec)
	return changed
}

type spec = v1alpha1.EtcdClusterSpec

// The steps follow from the operator's rules, which have tests of their own. What is tried here is that the copy of Kubernetes and etcd takes each
// kind of change to its end.
func TestPlay(t *testing.T) {
	rolled := `RestartMember: Restarted member demo-1 to apply its new pod template
RestartMember: Restarted member demo-2 to apply its new pod template
MoveLeader: Transferred leadership from demo-0 to demo-1
RestartMember: Restarted member demo-0 to apply its new pod template`
	encrypted := func(s *spec) {
		s.Security.TLS.Client.Mode, s.Security.TLS.Peer.Mode = v1alpha1.ClientTLSRequired, v1alpha1.PeerTLSRequired
	}
	for name, to := range map[string]struct {
		from, change func(*spec)
		want         string
		unserved     bool
		outcome      string
	}{
		"nothing":         {change: func(*spec) {}},
		"another setting": {change: func(s *spec) { s.Config = map[string]v1alpha1.ConfigValue{"snapshot-count": "5000"} }, want: rolled},
		"the next minor":  {change: func(s *spec) { s.Version = "3.7.5" }, want: rolled},
		"back": {
			from: func(s *spec) { s.Version = "3.7.5" }, change: func(s *spec) { s.Version = "3.6.18" },
			want: "EnableDowngrade: Enabled the etcd downgrade to 3.6\n" + rolled,
		},
		"another setting of a single member": {
			from: func(s *spec) { s.Size = new(int32(1)) }, change: func(s *spec) { s.Version = "3.6.15" },
			want: "RestartMember: Restarted member demo-0 to apply its new pod template", unserved: true,
		},
		"more memory": {
			change: func(s *spec) {
				s.PodTemplate.Spec.Resources = &corev1.ResourceRequirements{Requests: corev1.ResourceList{"memory": resource.MustParse("1Gi")}}
			},
			want: `ResizeMember: Updated member demo-1 without a restart
ResizeMember: Updated member demo-2 without a restart
ResizeMember: Updated member demo-0 without a restart`,
		},
		"more members": {change: func(s *spec) { s.Size = new(int32(5)) }, want: `AddMember: Added member demo-3 as a learner
ApplyMember: Started member demo-3
AddMember: Added member demo-4 as a learner
ApplyMember: Started member demo-4
PromoteMember: Promoted member demo-3 to a voter
PromoteMember: Promoted member demo-4 to a voter`},
		"fewer members": {change: func(s *spec) { s.Size = new(int32(1)) }, want: `DrainMember: Took member demo-2 out of the client Service before its removal
RemoveMember: Removed member demo-2 from the cluster
DeleteMember: Deleted the StatefulSet of removed member demo-2
DeleteVolumes: Deleted the PVCs of removed member demo-2
DrainMember: Took member demo-1 out of the client Service before its removal
RemoveMember: Removed member demo-1 from the cluster
DeleteMember: Deleted the StatefulSet of removed member demo-1
DeleteVolumes: Deleted the PVCs of removed member demo-1`},
		"hibernation": {change: func(s *spec) { s.Size = new(int32(0)) }, want: `ApplyMember: Stopped member demo-0
ApplyMember: Stopped member demo-1
ApplyMember: Stopped member demo-2`},
		"a class that does not exist": {
			change: func(s *spec) { s.Storage.StorageClassName = new("fast") },
			want:   "AddMember: Added member demo-3 as a learner\nApplyMember: Started member demo-3", outcome: "StorageClass fast does not exist",
		},
		"users": {
			change: func(s *spec) { s.Security.Auth.Mode = v1alpha1.AuthEnabled },
			want: `WriteAuthSecret: Secret demo-operator-auth
WriteAuthSecret: Secret demo-root
ChangeAuth: add user etcd-operator, grant user etcd-operator role root, add user root, grant user root role root, enable authentication`,
		},
		"TLS": {change: encrypted, want: `MakeAuthority: client certificates
MakeAuthority: peer certificates
` + rolled + `
MovePeerURL: Changed the peer URL of member demo-0 to https://demo-0.default.svc.cluster.local:2380
MovePeerURL: Changed the peer URL of member demo-1 to https://demo-1.default.svc.cluster.local:2380
MovePeerURL: Changed the peer URL of member demo-2 to https://demo-2.default.svc.cluster.local:2380
RestartMember: Restarted member demo-0 to apply its new pod template
RestartMember: Restarted member demo-2 to apply its new pod template
MoveLeader: Transferred leadership from demo-1 to demo-0
RestartMember: Restarted member demo-1 to apply its new pod template`},
		"a patch with TLS": {from: encrypted, change: func(s *spec) { s.Version = "3.6.15" }, want: rolled},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			spec := demo()
			if to.from != nil {
				to.from(&spec.Spec)
			}
			made := played(t, nothing(t), nil, spec)
			if !made.found.Settled {
				t.Fatalf("%s, %+v", made.found.Outcome, made.found)
			}
			before := &v1alpha1.EtcdCluster{}
			if err := made.Get(t.Context(), made.name, before); err != nil {
				t.Fatal(err)
			}
			p, err := Play(t.Context(), made.kubernetes, before, change(before, to.change))
			if err != nil {
				t.Fatal(err)
			}
			if p.told() != to.want {
				t.Errorf("%s\nwant %s", p.told(), to.want)
			}
			if p.Settled != (to.outcome == "") || !strings.Contains(p.Outcome, to.outcome) || (p.Unserved > 0) != to.unserved || p.Took < p.Unserved {
				t.Errorf("after %s, of which %s unserved: %v %s %q", p.Took, p.Unserved, p.Settled, p.Outcome, p.Assumed)
			}
			for _, said := range p.Assumed {
				if strings.Contains(p.Outcome, said) {
					t.Errorf("said twice: %s", said)
				}
			}
		})
	}
}

// A member that does not serve comes first, and is taken to serve afterwards.
func TestPlayWithoutAMember(t *testing.T) {
	made := played(t, nothing(t), nil, demo())
	before := &v1alpha1.EtcdCluster{}
	if err := made.Get(t.Context(), made.name, before); err != nil {
		t.Fatal(err)
	}
	before.Status.Members[2].Healthy, before.Status.Members[2].Message = false, "its disk is full"
	p, err := Play(t.Context(), made.kubernetes, before, change(before, func(s *spec) { s.Version = "3.6.15" }))
	if err != nil || !p.Settled || !strings.HasPrefix(p.told(), "RestartMember: Restarted member demo-2") || len(p.Assumed) == 0 || !strings.Contains(p.Assumed[0], "its disk is full") {
		t.Errorf("%v, %+v", err, p)
	}
}

// Members that defragment their databases do so once.
func TestPlayDefragmentation(t *testing.T) {
	made := played(t, nothing(t), nil, demo())
	before := &v1alpha1.EtcdCluster{}
	if err := made.Get(t.Context(), made.name, before); err != nil {
		t.Fatal(err)
	}
	for i := range before.Status.Members {
		m := &before.Status.Members[i]
		m.DBSize, m.DBSizeInUse = new(resource.MustParse("2Gi")), new(resource.MustParse("500Mi"))
	}
	p, err := Play(t.Context(), made.kubernetes, before, change(before, func(s *spec) {
		s.Maintenance.Defragmentation = &v1alpha1.DefragmentationSpec{FreePercent: 50}
	}))
	if err != nil || !p.Settled || strings.Count(p.told(), "RestartMember") != 3 || strings.Count(p.told(), "\n") != 3 {
		t.Errorf("%v, %+v\n%s", err, p, p.told())
	}
}

// A cluster that was stopped starts with the members that it had, and with their data.
func TestPlayWaking(t *testing.T) {
	now := func(p *play) *v1alpha1.EtcdCluster {
		cluster := &v1alpha1.EtcdCluster{}
		if err := p.Get(t.Context(), p.name, cluster); err != nil {
			t.Fatal(err)
		}
		return cluster
	}
	made := played(t, nothing(t), nil, demo())
	asleep := played(t, made, now(made), change(now(made), func(s *spec) { s.Size = new(int32(0)) }))
	awake := played(t, asleep, now(asleep), change(now(asleep), func(s *spec) { s.Size = new(int32(3)) }))
	want := "ApplyMember: Started member demo-0\nApplyMember: Started member demo-1\nApplyMember: Started member demo-2"
	if cluster := now(awake); awake.found.told() != want || !awake.found.Settled || cluster.Status.ClusterID != now(made).Status.ClusterID || cluster.Status.Ready != "3/3" {
		t.Errorf("%s\n%+v\n%+v", awake.found.told(), awake.found, cluster.Status)
	}
	for p, want := range map[*play][2]bool{made: {false, true}, asleep: {true, false}, awake: {false, true}} {
		if served := [2]bool{p.found.Served, p.found.Serves}; served != want {
			t.Errorf("served before and afterwards: %v, want %v: %+v", served, want, p.found)
		}
	}
}

// counted counts the questions that it answers.
type counted struct {
	client.Client
	asked map[string]int
}

func (c counted) Get(ctx context.Context, name client.ObjectKey, object client.Object, options ...client.GetOption) error {
	c.asked[fmt.Sprintf("%T %s", object, name)]++
	return c.Client.Get(ctx, name, object, options...)
}

func (c counted) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	c.asked[fmt.Sprintf("%T %v", list, (&client.ListOptions{}).ApplyOptions(options))]++
	return c.Client.List(ctx, list, options...)
}

// The API server may be far away, and a preview that waits for days plays many rounds.
func TestEachQuestionIsAskedOnce(t *testing.T) {
	made := played(t, nothing(t), nil, demo())
	before := &v1alpha1.EtcdCluster{}
	if err := made.Get(t.Context(), made.name, before); err != nil {
		t.Fatal(err)
	}
	live := counted{made.kubernetes, map[string]int{}}
	p, err := Play(t.Context(), live, before, change(before, func(s *spec) { s.Storage.StorageClassName = new("fast") }))
	if err != nil || p.Settled || len(live.asked) == 0 {
		t.Fatalf("%v, %+v, %v", err, p, live.asked)
	}
	for question, times := range live.asked {
		if times > 1 {
			t.Errorf("asked %d times: %s", times, question)
		}
	}
}
