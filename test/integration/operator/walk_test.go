//go:build integration

package operator

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/specs"
)

// walkPatience is for several changes that each exchange or upgrade all members.
const walkPatience = 4 * time.Minute

// setting is a number from the environment.
func setting(t *testing.T, name string, otherwise int) int {
	t.Helper()
	text := os.Getenv(name)
	if text == "" {
		return otherwise
	}
	number, err := strconv.Atoi(text)
	if err != nil {
		t.Fatalf("%s=%q is not a number", name, text)
	}
	return number
}

// TestRandomWalks changes fields of the spec at random moments, in the middle of other changes too. The fields and their
// values are drawn from the schema of the definition; what is refused must touch nothing. In the end what the cluster
// cannot stay with is taken back, and it is as one that was made with its last spec. WALKS is how many walks are made, each
// with its number as the seed, from WALK_SEED on; WALK_STEPS is how many changes each makes. Walks with an odd seed have the
// cluster chart's default security, and also change passwords and tokens.
func TestRandomWalks(t *testing.T) {
	t.Parallel()
	first, steps := setting(t, "WALK_SEED", 0), setting(t, "WALK_STEPS", 6)
	for seed := first; seed < first+setting(t, "WALKS", 4); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			w := newWalk(t, seed)
			for step := range steps {
				w.step(step)
			}
			w.putRight()
			w.change(func(spec *v1alpha1.EtcdClusterSpec) {
				spec.Paused, spec.DeletionProtection = false, v1alpha1.DeletionProtectionDisabled // The new cluster is deleted.
			})
			w.tidy(walkPatience)
			w.finish()
			w.sealed()
			if w.login != nil { // Its keys and certificates are unlike those of any new cluster.
				w.eventually("all members have the same tokens", walkPatience, w.hasOneTokenKey)
				return
			}
			last := w.cluster().Spec
			t.Logf("%d changes were refused; the last spec is %s", w.refusals, w.specText())
			like := newScene(t)
			like.furnish()
			w.isLikeNew(like.fresh(*last.Size, func(spec *v1alpha1.EtcdClusterSpec) { *spec = last }))
		})
	}
}

// often are the fields that are changed more often than others: those that set more in motion than a roll.
var often = []string{"spec.size", "spec.version", "spec.config", "spec.storage.size", "spec.storage.wal", "spec.storage.storageClassName"}

// walk is a cluster whose spec is changed at random.
type walk struct {
	*life
	random *rand.Rand
	knobs  []*specs.Node
	// passing are the knobs with values that the cluster cannot stay with: what they were before.
	passing  map[*specs.Node]any
	refusals int
}

func newWalk(t *testing.T, seed int) *walk {
	t.Helper()
	s := newScene(t)
	s.furnish()
	w := &walk{random: rand.New(rand.NewPCG(uint64(seed), 1)), passing: map[*specs.Node]any{}}
	for _, knob := range knobs(t) {
		w.knobs = append(w.knobs, knob)
		if slices.Contains(often, knob.Path) {
			w.knobs = append(w.knobs, knob, knob)
		}
	}
	changes := []func(*v1alpha1.EtcdClusterSpec){fixedQuota}
	if seed%2 == 1 {
		s.become(appLogin)
		changes = append(changes, chartSecurity)
	}
	w.life = s.live([]int32{3, 1, 3}[seed%3], changes...)
	etcdtest.AddValues(t, s.connect(), "/large/", 32, walkDatabase/32)
	return w
}

// walkDatabase is the size of the data that a walk starts with.
const walkDatabase = 16 << 20

// drawChange returns a knob and a new value. One in four is a quota around the size of the database.
func (w *walk) drawChange() (*specs.Node, specs.Value, bool) {
	if w.random.IntN(4) > 0 {
		knob := w.knobs[w.random.IntN(len(w.knobs))]
		change, ok := knob.Change(w.random, w.spec(), false)
		return knob, change, ok
	}
	knob := w.knobs[slices.IndexFunc(w.knobs, func(knob *specs.Node) bool { return knob.Path == "spec.config" })]
	config, percent := knob.Get(w.spec()).(map[string]any), draw(w.random, 200, 50, 100, 125, 300)
	config["quota-backend-bytes"] = strconv.Itoa(walkDatabase * percent / 100)
	change := specs.Value{Value: config}
	if percent < 200 {
		change.Passing = "the database fills that quota"
	}
	return knob, change, true
}

// fixedQuota sets what otherwise follows the size of volumes, at the next restart after they have grown.
func fixedQuota(spec *v1alpha1.EtcdClusterSpec) {
	spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": "536870912", "max-wals": "2", "snapshot-count": "500"}
}

func draw[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

// step changes one knob, or takes back what the cluster cannot stay with, and waits for a moment. What is refused is
// followed by another change.
func (w *walk) step(step int) {
	w.Helper()
	if w.login != nil && w.random.IntN(2) == 0 {
		w.changeTokens(step) // It overlaps with the previous change and the next one.
	}
	if len(w.passing) > 0 && w.random.IntN(3) == 0 {
		w.putRight()
		w.pause(step)
		return
	}
	for range 20 {
		knob, change, ok := w.drawChange()
		if w.random.IntN(8) == 0 {
			wrong := knob.Wrong(w.random)
			if err := w.turn(knob, wrong); err == nil {
				w.Fatalf("%s was set to %v, which the schema forbids", knob.Path, wrong)
			}
			continue
		}
		if !ok || (change.Value == nil && specs.Kept[knob.Path] != "") {
			continue
		}
		before := knob.Get(w.spec())
		if w.turn(knob, change.Value) != nil {
			continue
		}
		if w.undoHalfway(step, knob, before) {
			return
		}
		if _, already := w.passing[knob]; change.Passing == "" {
			delete(w.passing, knob)
		} else if !already {
			w.passing[knob] = before
		}
		w.Logf("%s is %v, which was %v (%s)", knob.Path, change.Value, before, change.Passing)
		w.pause(step)
		return
	}
	w.Fatal("of 20 changes not one was accepted")
}

// changeTokens makes one of the changes that give the members other tokens.
func (w *walk) changeTokens(step int) {
	w.Helper()
	kind := draw(w.random, "root", "admin", "keyVersion", "type", "demo-token-key")
	w.Logf("step %d also changes %s", step, kind)
	switch kind {
	case "root", "admin":
		w.setPassword(kind+"-password", fmt.Sprint("of step ", step))
	case "keyVersion":
		w.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Tokens.KeyVersion++ })
	case "type":
		to := draw(w.random, v1alpha1.AuthTokenSimple, v1alpha1.AuthTokenJWT)
		w.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.Tokens.Type = to })
	default:
		w.delete(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: kind}})
	}
}

// undoHalfway reverts every third change while the operator works on it, and reports whether it did.
func (w *walk) undoHalfway(step int, knob *specs.Node, before any) bool {
	if step%3 != 1 || before == nil && specs.Kept[knob.Path] != "" {
		return false
	}
	w.pause(step)
	w.Logf("%s is reverted from %v to %v", knob.Path, knob.Get(w.spec()), before)
	return w.turn(knob, before) == nil
}

// pause is a moment, of whatever length, between two steps.
func (w *walk) pause(step int) {
	pause := time.Duration(w.random.IntN(4000)) * time.Millisecond
	w.Logf("step %d; then %v", step, pause)
	time.Sleep(pause)
}

// putRight takes back what the cluster cannot stay with; if that is refused by now, something else that it can stay with
// takes its place.
func (w *walk) putRight() {
	w.Helper()
	for _, knob := range w.knobs {
		before, is := w.passing[knob]
		if !is {
			continue
		}
		delete(w.passing, knob)
		for tries := 0; w.turn(knob, before) != nil; tries++ {
			change, ok := knob.Change(w.random, w.spec(), true)
			if !ok || tries > 20 {
				w.Fatalf("%s cannot be put right", knob.Path)
			}
			before = change.Value
		}
		w.Logf("%s is put right: %v", knob.Path, before)
	}
}
