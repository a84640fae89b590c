package observe_test

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/observe"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/sizing"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/readertest"
)

const gib = 1 << 30

// expanded makes a claim one of another size, that was asked for.
func expanded(claim *corev1.PersistentVolumeClaim, size string) *corev1.PersistentVolumeClaim {
	claim.Annotations[naming.AnnotationAskedSize] = size
	claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(size)}
	claim.Status.Capacity = claim.Spec.Resources.Requests
	return claim
}

// growing is a class whose volumes grow in place, or do not; left out it says nothing, which is no.
func growing(name string, grows *bool) *storagev1.StorageClass {
	c := readertest.Class(name, false)
	c.AllowVolumeExpansion = grows
	return c
}

func TestVolumeIsLost(t *testing.T) {
	s := readertest.NewSituation()
	claim := s.Claim("demo-0")
	claim.Status.Phase = corev1.ClaimLost
	got := s.Add(claim).Member(t, "demo-0").Volumes[0]
	if want := (reporting.Problem{Reason: v1alpha1.ReasonVolumeLost, Message: "PVC data-demo-0-0 has lost its volume pv-demo-0"}); got.Problem != want || !got.Bound || got.Mismatch != "" {
		t.Errorf("%+v", got)
	}
}

// TestCopiesOfClaims: a claim says for which EtcdCluster it was made. If that is there, in whatever namespace, this is a copy of its claim.
func TestCopiesOfClaims(t *testing.T) {
	for name, test := range map[string]struct{ owner, removed, want string }{
		"its own":                       {"uid-1", "", ""},
		"one of an earlier EtcdCluster": {"uid-0", "", ""},
		"a copy":                        {"uid-7", "", "prod/demo"},
		"a copy of that of a member that is gone": {"uid-7", naming.Removed, ""},
		"one that does not say it":                {"", "", ""},
	} {
		s := readertest.NewSituation(&v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "demo", UID: "uid-7"}})
		claim := s.Claim("demo-0")
		claim.Annotations[naming.AnnotationOwnerUID], claim.Annotations[naming.AnnotationRemoved] = test.owner, test.removed
		if got := s.Add(claim).Member(t, "demo-0").Volumes[0].CopyOf; got != test.want {
			t.Errorf("%s: it is said to be one of %q, want %q", name, got, test.want)
		}
	}
}

func TestVolumeOfARemovedMember(t *testing.T) {
	for mark, want := range map[string]bool{naming.Removed: true, "": false, "no": false} {
		s := readertest.NewSituation()
		claim := s.Claim("demo-0")
		claim.Annotations[naming.AnnotationRemoved] = mark
		if got := s.Add(claim).Member(t, "demo-0").Volumes[0].Removed; got != want {
			t.Errorf("marked %q: %t", mark, got)
		}
	}
}

// With whenScaled: Retain the claims of removed members become more each year. What the spec asks for by now is no matter of theirs: nobody is asked for it.
func TestNoQuestionsAboutRemovedMembers(t *testing.T) {
	for mark, asks := range map[string]bool{naming.Removed: false, "": true} {
		s := readertest.NewSituation()
		claim := expanded(s.Claim("demo-0"), "512Mi")
		claim.Annotations[naming.AnnotationRemoved], claim.Spec.StorageClassName = mark, new("slow")
		s.Cluster.Spec.PodTemplate.Spec.NodeSelector = map[string]v1alpha1.LabelValue{"pool": "etcd"}
		asked := false
		s.Add(claim).Refuses = func(question any) error {
			switch question.(type) {
			case *storagev1.StorageClass, *corev1.PersistentVolume:
				asked = true
			}
			return nil
		}
		if s.Observe(t); asked != asks {
			t.Errorf("marked %q: asked %t", mark, asked)
		}
	}
}

func TestSince36(t *testing.T) {
	for said, want := range map[string]uint64{"": 0, "1234": 1234, "-1": 0, "long ago": 0} {
		s := readertest.NewSituation()
		claim := s.Claim("demo-0")
		claim.Annotations[naming.AnnotationSince36] = said
		if got := s.Add(claim).Member(t, "demo-0").Volumes[0].Since36; got != want {
			t.Errorf("%q: %d", said, got)
		}
	}
}

// TestCompareVolume: a volume grows where its class lets it; what else is different it cannot become.
func TestCompareVolume(t *testing.T) {
	for name, test := range map[string]struct {
		class, size, wantsClass, wantsSize string
		classes                            []client.Object
		misfit                             string
		expandable                         bool
	}{
		"as it is":                      {"slow", "1Gi", "slow", "1Gi", nil, "", false},
		"by another spelling":           {"slow", "1Gi", "slow", "1024Mi", nil, "", false},
		"of a class nobody asks for":    {"slow", "1Gi", "", "1Gi", nil, "", false},
		"of another class":              {"slow", "1Gi", "fast", "1Gi", nil, "but the spec requests fast", false},
		"of no class":                   {"", "1Gi", "fast", "1Gi", nil, "but the spec requests fast", false},
		"too large":                     {"slow", "2Gi", "slow", "1Gi", nil, "PVC data-demo-0-0 has 2Gi, but the spec requests only 1Gi", false},
		"too small, and grows":          {"slow", "1Gi", "slow", "2Gi", []client.Object{growing("slow", new(true))}, "", true},
		"too small, and does not grow":  {"slow", "1Gi", "slow", "2Gi", []client.Object{growing("slow", new(false))}, "PVC data-demo-0-0 has 1Gi, the spec requests 2Gi, and its StorageClass slow does not allow volume expansion", false},
		"too small, nothing is said":    {"slow", "1Gi", "", "2Gi", []client.Object{growing("slow", nil)}, "does not allow volume expansion", false},
		"too small, its class is gone":  {"slow", "1Gi", "", "2Gi", []client.Object{growing("fast", new(true))}, "does not allow volume expansion", false},
		"too small, and of no class":    {"", "1Gi", "", "2Gi", nil, "PVC data-demo-0-0 has 1Gi, the spec requests 2Gi, and a volume without a StorageClass cannot be expanded", false},
		"too small and of another":      {"slow", "1Gi", "fast", "2Gi", []client.Object{growing("slow", new(true)), growing("fast", new(true))}, "but the spec requests fast", false},
		"too large and of another":      {"slow", "2Gi", "fast", "1Gi", nil, "but the spec requests fast", false},
		"too small, and of any, grows":  {"slow", "1Gi", "", "2Gi", []client.Object{growing("slow", new(true))}, "", true},
		"small by a byte, and can grow": {"slow", "1073741823", "slow", "1Gi", []client.Object{growing("slow", new(true))}, "", true},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation(test.classes...)
			claim := expanded(s.Claim("demo-0"), test.size)
			if test.class != "" {
				claim.Spec.StorageClassName = new(test.class)
			}
			if test.wantsClass != "" {
				s.Cluster.Spec.Storage.StorageClassName = new(test.wantsClass)
			}
			s.Cluster.Spec.Storage.Size = new(resource.MustParse(test.wantsSize))
			got := s.Add(claim).Member(t, "demo-0").Volumes[0]
			if (got.Mismatch == "") != (test.misfit == "") || !strings.Contains(got.Mismatch, test.misfit) || got.Expandable != test.expandable {
				t.Errorf("misfit %q, expandable %t", got.Mismatch, got.Expandable)
			}
			if got.Size != claim.Spec.Resources.Requests.Storage().Value() || got.WantedSize != s.Cluster.Spec.Storage.Size.Value() {
				t.Errorf("%d bytes, %d wanted", got.Size, got.WantedSize)
			}
		})
	}
}

// TestAVolumeWithoutAClassIsLargeEnough: volumes that people make are often larger than the claim, which cannot ask for more.
func TestAVolumeWithoutAClassIsLargeEnough(t *testing.T) {
	for has, misfit := range map[string]bool{"1Gi": true, "2Gi": false, "3Gi": false} {
		s := readertest.NewSituation()
		claim := expanded(s.Claim("demo-0"), "1Gi")
		claim.Status.Capacity = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(has)}
		s.Cluster.Spec.Storage.Size = new(resource.MustParse("2Gi"))
		if got := s.Add(claim).Member(t, "demo-0").Volumes[0]; (got.Mismatch != "") != misfit || got.Expandable {
			t.Errorf("2Gi are asked for, and the volume has %s: misfit %q, expandable %t", has, got.Mismatch, got.Expandable)
		}
	}
}

// TestLargerVolumesStay: a member is exchanged for a smaller volume only if the size in the spec was lowered, and not to the default,
// which stands there as well when `storage` is left out.
func TestLargerVolumesStay(t *testing.T) {
	for name, test := range map[string]struct {
		// template is the size of the volume by the StatefulSet of an earlier release, which noted nothing on claims.
		asked, template, has, wants string
		misfit                      bool
	}{
		"another tool has enlarged it":      {"1Gi", "", "2Gi", "1Gi", false},
		"and a little more is asked for":    {"1Gi", "", "3Gi", "2Gi", false},
		"the spec requests less, and":       {"2Gi", "", "2Gi", "1Gi", true},
		"storage was left out":              {"20Gi", "", "20Gi", "10Gi", false},
		"it is of an earlier release":       {"", "1Gi", "3Gi", "1Gi", false},
		"that, and a little more since":     {"", "1Gi", "3Gi", "2Gi", false},
		"that, and less is asked for since": {"", "1Gi", "3Gi", "512Mi", true},
		"that, and its StatefulSet is gone": {"", "", "3Gi", "1Gi", false},
		"that, and its StatefulSet is new":  {"", "3Gi made for 1Gi", "3Gi", "1Gi", false},
	} {
		s := readertest.NewSituation()
		claim := expanded(s.Claim("demo-0"), test.has)
		claim.Annotations[naming.AnnotationAskedSize] = test.asked
		if size, asked, _ := strings.Cut(test.template, " made for "); size != "" {
			set := s.Workload(t, "demo-0")
			template := expanded(&set.Spec.VolumeClaimTemplates[0], size)
			template.Annotations[naming.AnnotationAskedSize] = asked
			s.Add(set)
		}
		s.Cluster.Spec.Storage.Size = new(resource.MustParse(test.wants))
		got := s.Add(claim).Member(t, "demo-0").Volumes[0]
		if wanted := got.WantedSize < got.Size; (got.Mismatch != "") != test.misfit || wanted != test.misfit {
			t.Errorf("%s: misfit %q, %d of %d bytes wanted", name, got.Mismatch, got.WantedSize, got.Size)
		}
	}
}

// TestVolumesCannotBeCompared: members are exchanged for some with other volumes. That must not end halfway since the API server fails once: the member that has
// joined would be removed as one too many. Nothing is decided then, unless this operator remembers what it would ask for.
func TestVolumesCannotBeCompared(t *testing.T) {
	const zone = corev1.LabelTopologyZone
	asksForZone := func(s *readertest.Situation, of *corev1.PersistentVolume) {
		s.Cluster.Spec.PodTemplate.Spec.NodeSelector = map[string]v1alpha1.LabelValue{zone: "b"}
		s.Add(of, s.Claim("demo-0"), readertest.Labeled(readertest.Node("n1", corev1.ConditionTrue, readertest.Since), map[string]string{corev1.LabelHostname: "n1", zone: "a"}))
	}
	for unread, prepare := range map[string]func(s *readertest.Situation){
		"*v1.StorageClass": func(s *readertest.Situation) {
			claim := expanded(s.Claim("demo-0"), "512Mi")
			claim.Spec.StorageClassName = new("slow")
			s.Add(claim, growing("slow", nil))
		},
		"*v1.StatefulSet": func(s *readertest.Situation) { // It is of an earlier release, which noted no size on claims.
			s.Cluster.Spec.Storage.Size = new(resource.MustParse("512Mi"))
			set, claim := s.Workload(t, "demo-0"), expanded(s.Claim("demo-0"), "3Gi")
			delete(expanded(&set.Spec.VolumeClaimTemplates[0], "3Gi").Annotations, naming.AnnotationAskedSize)
			delete(claim.Annotations, naming.AnnotationAskedSize)
			s.Add(set, claim)
		},
		"*v1.PersistentVolume": func(s *readertest.Situation) { asksForZone(s, readertest.Volume("demo-0", readertest.In(zone, "a"))) },
		"*v1.NodeList": func(s *readertest.Situation) {
			asksForZone(s, readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "n1")))
		},
	} {
		s, fails := readertest.NewSituation(), false
		prepare(s)
		s.Refuses = func(object any) error {
			if fails && fmt.Sprintf("%T", object) == unread {
				return errors.New("the API server is busy")
			}
			return nil
		}
		reader := s.Client(t)
		operator := func() *observe.Reader {
			return &observe.Reader{Reader: &kube.Reader{Cache: reader, Live: reader, Domain: "cluster.local", Now: func() time.Time { return readertest.Now }}, Etcd: &s.Etcd}
		}
		same := operator()
		for _, look := range []struct {
			by    *observe.Reader
			fails bool
		}{{same, false}, {same, true}, {operator(), true}} {
			fails = look.fails
			observed, err := look.by.Observe(t.Context(), s.Cluster)
			if !fails && err != nil || err == nil && observed.Members[0].Volumes[0].Mismatch == "" {
				t.Errorf("%s, fails: %t: %v, and nobody is to be exchanged any more", unread, fails, err)
			}
		}
	}
}

// TestAutoGrowTakenAway: what has grown by itself stays, however large the database is by now, and keeps nobody from being replaced.
func TestAutoGrowTakenAway(t *testing.T) {
	s := readertest.NewSituation()
	s.Etcd.Answer.Statuses = []state.MemberStatus{{Member: "demo-0", Answered: true, DBSize: gib}}
	claim := expanded(s.Claim("demo-0"), "3Gi")
	claim.Annotations[naming.AnnotationAskedSize] = "1Gi"
	s.Cluster.Spec.Storage.StorageClassName = new("fast")
	got := s.Add(claim).Observe(t)
	volume := got.Members[0].Volumes[0]
	if refused := plan.ShrinkRefused("demo-0", volume, gib, sizing.Volumes{}); !refused.IsZero() || !strings.Contains(volume.Mismatch, "but the spec requests fast") {
		t.Errorf("refused: %q, misfit %q", refused.Message, volume.Mismatch)
	}
	joins := got.Desired.StatefulSet(resources.Member{Name: "demo-3", Start: state.StartJoin})
	if size := joins.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests.Storage(); size.Value() != 3*gib {
		t.Errorf("a new member, which copies the database, has a volume of %s", size)
	}
}

// TestSmallestVolume: the quota leaves room on the volumes that members write to, and not on those that were kept of others.
func TestSmallestVolume(t *testing.T) {
	for name, test := range map[string]struct {
		notes map[string]string
		want  int64
	}{
		"a member's":                  {nil, gib},
		"a member's, with its data":   {map[string]string{naming.AnnotationClusterID: "c1"}, gib},
		"of a member that is removed": {map[string]string{naming.AnnotationClusterID: "c1", naming.AnnotationRemoved: naming.Removed}, 2 * gib},
		"with different data":         {map[string]string{naming.AnnotationClusterID: "c0"}, 2 * gib},
	} {
		s := readertest.NewSituation()
		s.Cluster.Status.ClusterID = "c1"
		small := expanded(s.Claim("demo-1"), "1Gi")
		for key, value := range test.notes {
			small.Annotations[key] = value
		}
		log := expanded(s.LogClaim("demo-0"), "512Mi")
		if got := s.Add(expanded(s.Claim("demo-0"), "2Gi"), small, log).Observe(t).Desired.VolumeSize; got != test.want {
			t.Errorf("%s: %d", name, got)
		}
	}
}

// TestClassMayNotBeRead: the API server has the last word then.
func TestClassMayNotBeRead(t *testing.T) {
	s := readertest.NewSituation()
	s.Breaks(&storagev1.StorageClass{}, apierrors.NewForbidden(storagev1.Resource("storageclasses"), "slow", errors.New("no")))
	claim := expanded(s.Claim("demo-0"), "512Mi")
	claim.Spec.StorageClassName = new("slow")
	if got := s.Add(claim).Member(t, "demo-0").Volumes[0]; !got.Expandable || got.Mismatch != "" {
		t.Errorf("%+v", got)
	}
}

// TestGrowing: until the volume is as large as its claim asks for.
func TestGrowing(t *testing.T) {
	s := readertest.NewSituation()
	claim := expanded(s.Claim("demo-0"), "1Gi")
	claim.Status.Capacity = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("512Mi")}
	if got := s.Add(claim).Member(t, "demo-0").Volumes[0]; !got.Growing {
		t.Errorf("%+v", got)
	}
	claim.Status.Capacity = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("2Gi")}
	if got := readertest.NewSituation(claim).Member(t, "demo-0").Volumes[0]; got.Growing {
		t.Errorf("%+v", got)
	}
}

// TestUnboundClaimsFit: they have nothing yet that could be wrong, and are made again instead.
func TestUnboundClaimsFit(t *testing.T) {
	s := readertest.NewSituation(readertest.Class("slow", true))
	s.Cluster.Spec.Storage.StorageClassName = new("fast")
	s.Cluster.Spec.Storage.WAL = &v1alpha1.WALStorage{Size: new(resource.MustParse("1Gi"))}
	if got := s.Add(s.PendingClaim("demo-0", new("slow"))).Member(t, "demo-0").Volumes[0]; got.Mismatch != "" || got.WantedSize != 0 {
		t.Errorf("%+v", got)
	}
}

// TestVolumeOfTheLog: it has its own size and class, and whether there is one is a matter of the whole member.
func TestVolumeOfTheLog(t *testing.T) {
	wal := func(size, class string) *v1alpha1.WALStorage {
		return &v1alpha1.WALStorage{Size: new(resource.MustParse(size)), StorageClassName: new(class)}
	}
	for name, test := range map[string]struct {
		asked     *v1alpha1.WALStorage
		has       bool
		data, log string
	}{
		"none, and none is asked for":   {nil, false, "", ""},
		"none, and one is asked for":    {wal("2Gi", "slow"), false, "it has no WAL volume, but spec.storage.wal is set", ""},
		"one, and none is asked for":    {nil, true, "it has a WAL volume, but spec.storage.wal is unset", ""},
		"one, as asked for":             {wal("2Gi", "slow"), true, "", ""},
		"one, another class is asked":   {wal("2Gi", "fast"), true, "", "PVC wal-demo-0-0 has StorageClass slow, but the spec requests fast"},
		"one, and less is asked for":    {wal("1Gi", "slow"), true, "", "PVC wal-demo-0-0 has 2Gi, but the spec requests only 1Gi"},
		"one, and more than can be had": {wal("3Gi", "slow"), true, "", "PVC wal-demo-0-0 has 2Gi, the spec requests 3Gi, and its StorageClass slow does not allow volume expansion"},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation()
			s.Cluster.Spec.Storage.WAL = test.asked
			// The database's growth is none of the log's.
			s.Cluster.Spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("1Gi"), ThresholdPercent: 80}
			s.Etcd.Answer.Statuses = []state.MemberStatus{{Member: "demo-0", Answered: true, DBSize: 9 * gib}}
			s.Add(s.Claim("demo-0"))
			if test.has {
				log := expanded(s.LogClaim("demo-0"), "2Gi")
				log.Spec.StorageClassName = new("slow")
				s.Add(log)
			}
			volumes := s.Member(t, "demo-0").Volumes
			if volumes[0].Mismatch != test.data || test.has && volumes[1].Mismatch != test.log {
				t.Errorf("%+v", volumes)
			}
			if refused := plan.ShrinkRefused("demo-0", volumes[len(volumes)-1], 9*gib, sizing.Volumes{}); test.has && !refused.IsZero() {
				t.Errorf("the database is not on the volume of the log: %s", refused.Message)
			}
		})
	}
}

// TestAutoGrow: by half whenever the database has filled the part of the quota, and never back.
func TestAutoGrow(t *testing.T) {
	const threshold = 266757735 // 80% of 318 MiB, the quota for 1 GiB
	for name, test := range map[string]struct {
		has              string
		limit            string
		database, wanted int64
	}{
		"the database is small":             {"1Gi", "9Gi", 0, gib},
		"just below the threshold":          {"1Gi", "9Gi", threshold - 1, gib},
		"at the threshold":                  {"1Gi", "9Gi", threshold, gib / 2 * 3},
		"only up to the limit":              {"1Gi", "1200Mi", threshold, 1200 << 20},
		"nothing is left up to the limit":   {"1Gi", "1Gi", threshold, gib},
		"it has grown, and that is enough":  {"1536Mi", "9Gi", threshold, gib / 2 * 3},
		"the next step":                     {"1536Mi", "9Gi", threshold * 2, gib / 4 * 9},
		"the limit was lowered":             {"3Gi", "2Gi", 9 * gib, 3 * gib},
		"the database has become small":     {"3Gi", "9Gi", 0, 3 * gib},
		"it is smaller than is asked for":   {"512Mi", "9Gi", 0, gib},
		"one step at a time, even if large": {"1Gi", "9Gi", 9 * gib, gib / 2 * 3},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation(growing("slow", new(true)))
			s.Cluster.Spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse(test.limit), ThresholdPercent: 80}
			// The largest database counts, whoever has it.
			s.Etcd.Answer.Statuses = []state.MemberStatus{{Member: "demo-1", DBSize: test.database}, {Member: "demo-0", DBSize: test.database / 2}}
			claim := expanded(s.Claim("demo-0"), test.has)
			claim.Spec.StorageClassName = new("slow")
			got := s.Add(claim).Member(t, "demo-0").Volumes[0]
			if got.WantedSize != test.wanted || got.Mismatch != "" || got.Expandable != (got.Size < test.wanted) {
				t.Errorf("%d wanted, want %d; %+v", got.WantedSize, test.wanted, got)
			}
		})
	}
}

// TestGrownByExchange: where volumes cannot grow, members are exchanged for some with larger ones, which need not be exchanged again.
func TestGrownByExchange(t *testing.T) {
	for _, database := range []int64{gib / 5 * 4, 7 * gib} {
		s := readertest.NewSituation(growing("fixed", nil))
		s.Cluster.Spec.Storage.AutoGrow = &v1alpha1.AutoGrowSpec{Limit: resource.MustParse("20Gi"), ThresholdPercent: 80}
		s.Etcd.Answer.Statuses = []state.MemberStatus{{Member: "demo-0", Answered: true, DBSize: database}}
		claim := s.Claim("demo-0")
		claim.Spec.StorageClassName = new("fixed")
		got := s.Add(claim).Observe(t)
		if !strings.Contains(got.Members[0].Volumes[0].Mismatch, "does not allow volume expansion") {
			t.Fatalf("%+v", got.Members[0].Volumes)
		}
		joins := got.Desired.StatefulSet(resources.Member{Name: "demo-3", Start: state.StartJoin}).Spec.VolumeClaimTemplates[0]
		next := expanded(s.Claim("demo-3"), joins.Spec.Resources.Requests.Storage().String())
		next.Annotations, next.Spec.StorageClassName = joins.Annotations, new("fixed")
		if got := s.Add(next).Member(t, "demo-3").Volumes[0]; got.Mismatch != "" {
			t.Errorf("with a database of %d bytes: %s", database, got.Mismatch)
		}
	}
}

// TestClassOfAPolicy: an admission policy gives all claims another class than the spec asks for. Members are not exchanged for others with the same.
func TestClassOfAPolicy(t *testing.T) {
	s := readertest.NewSituation()
	s.Cluster.Spec.Storage.StorageClassName = new("fast")
	made := s.Workload(t, "demo-0").Spec.VolumeClaimTemplates[0]
	claim := s.Claim("demo-0")
	claim.Annotations, claim.Spec.StorageClassName = made.Annotations, new("replicated")
	if got := s.Add(claim).Member(t, "demo-0").Volumes[0]; got.Mismatch != "" {
		t.Error(got.Mismatch)
	}
	s.Cluster.Spec.Storage.StorageClassName = new("faster")
	if got := s.Member(t, "demo-0").Volumes[0]; !strings.Contains(got.Mismatch, "PVC data-demo-0-0 has StorageClass replicated, but the spec requests faster") {
		t.Errorf("the policy may let another class be: %q", got.Mismatch)
	}
}

// TestNodesExcluded: the volume stays where it is, and its pod would not find a node any more.
func TestNodesExcluded(t *testing.T) {
	const zone = corev1.LabelTopologyZone
	notIn := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: zone, Operator: corev1.NodeSelectorOpNotIn, Values: []string{"b"}}}}
	for name, test := range map[string]struct {
		volume client.Object
		misfit bool
	}{
		"it is in the zone":                  {readertest.Volume("demo-0", readertest.In(zone, "a", "b")), false},
		"it is in another zone":              {readertest.Volume("demo-0", readertest.In(zone, "a")), true},
		"it is in one of two other zones":    {readertest.Volume("demo-0", readertest.In(zone, "a"), readertest.In(zone, "c")), true},
		"it can be reached from there too":   {readertest.Volume("demo-0", readertest.In(zone, "a"), readertest.In(zone, "b")), false},
		"it is on some node":                 {readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "unknown")), false},
		"it is on a node of the zone":        {readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "in-b")), false},
		"it is on a node of another zone":    {readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "in-a")), true},
		"it is on one of two nodes":          {readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "in-a", "in-b")), false},
		"its node lacks another label":       {readertest.Volume("demo-0", readertest.In(corev1.LabelHostname, "in-b-without-disk")), true},
		"it can be reached from everywhere":  {readertest.Volume("demo-0"), false},
		"nobody knows where it is":           {readertest.Volume("demo-7"), false},
		"it says where it cannot be reached": {readertest.Volume("demo-0", notIn), false},
	} {
		t.Run(name, func(t *testing.T) {
			s := readertest.NewSituation(test.volume)
			for name, labels := range map[string]map[string]string{"in-a": {zone: "a", "disk": "nvme"}, "in-b": {zone: "b", "disk": "nvme"}, "in-b-without-disk": {zone: "b"}} {
				n := readertest.Node("node-"+name, corev1.ConditionTrue, readertest.Since)
				n.Labels = labels
				n.Labels[corev1.LabelHostname] = name
				s.Add(n)
			}
			s.Cluster.Spec.PodTemplate.Spec.NodeSelector = map[string]v1alpha1.LabelValue{zone: "b", "disk": "nvme"}
			got := s.Add(s.Claim("demo-0")).Member(t, "demo-0").Volumes[0]
			why := "PVC data-demo-0-0 is not accessible from the nodes that spec.podTemplate.spec selects, only from nodes with " + got.OutOfReach
			if (got.OutOfReach != "") != test.misfit || test.misfit && got.Mismatch != why || !test.misfit && got.Mismatch != "" {
				t.Errorf("misfit %q, out of reach: %q", got.Mismatch, got.OutOfReach)
			}
		})
	}
	s := readertest.NewSituation(readertest.Volume("demo-0", readertest.In(zone, "a")), growing("slow", new(true)))
	claim := expanded(s.Claim("demo-0"), "512Mi")
	claim.Spec.StorageClassName = new("slow")
	if got := s.Add(claim).Member(t, "demo-0").Volumes[0]; got.Mismatch != "" || !got.Expandable {
		t.Errorf("no nodes are excluded: %+v", got)
	}
	// Somebody asks for larger volumes while members are exchanged.
	s.Cluster.Spec.PodTemplate.Spec.NodeSelector = map[string]v1alpha1.LabelValue{zone: "b"}
	if got := s.Member(t, "demo-0").Volumes[0]; got.Mismatch == "" || got.OutOfReach != zone+"=a" || !got.Expandable {
		t.Errorf("it is to grow, and its member is not to be exchanged any more: %+v", got)
	}
}

// TestClaimsWithoutLabels: the cache does not show them, and founders would use them with whatever is on them.
func TestClaimsWithoutLabels(t *testing.T) {
	restored := readertest.NewSituation().Claim("demo-1")
	restored.Labels = nil
	other := readertest.NewSituation().Claim("demo-1")
	other.Name, other.Labels = "data-demo-1-0-0", nil // Of the cluster demo-1.
	want := state.Volume{Name: "data-demo-1-0", UID: "claim-of-demo-1", Bound: true, Unlabeled: true, Retained: true, WantRetained: true}
	if got := readertest.NewSituation(restored, other).Observe(t); len(got.Members) != 1 || !reflect.DeepEqual(got.Members[0].Volumes, []state.Volume{want}) {
		t.Errorf("%+v", got.Members)
	}
	formed := readertest.NewSituation(restored, other)
	formed.Cluster.Status.ClusterID = "c1"
	if got := formed.Observe(t); len(got.Members) != 0 {
		t.Errorf("no cluster is founded, and the API server was asked: %+v", got.Members)
	}
}
