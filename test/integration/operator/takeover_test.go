//go:build integration

package operator

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
)

// releases has a folder for each earlier release, with what it has left. In recording is a cluster that it ran.
var releases = filepath.Join("..", "..", "releases")

const recording = "cluster.tar.gz"

// storeOfRecordings is where recorded clusters keep backups and archives, see [scene.store].
var storeOfRecordings = v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups", Path: "etcd/backups"}}

// TestRecord records a cluster that another release runs, with its own chart and definitions, for TestTakeover. It runs only if it is told to
// which checkout:
//
//	RECORD=<checkout of the release> go test -tags integration ./test/integration/operator -run 'TestRecord$'
func TestRecord(t *testing.T) {
	checkout := os.Getenv("RECORD")
	if checkout == "" {
		t.Skip("RECORD names no checkout of another release")
	}
	release := filepath.Base(checkout)
	namespace := "release-" + strings.ReplaceAll(release, ".", "-")
	env.MakeNamespace(t, namespace)
	s := newSceneIn(t, namespace)
	i := s.install()
	i.pod()
	s.become(rootLogin)
	s.create(s.demo(3, byDefault, continuous(s.store()), authOn, func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Backup.Schedule = "0 3 1 1 *"
		// They have to be valid whenever the test runs.
		spec.Security.TLS.Certificates.Duration = metav1.Duration{Duration: 87600 * time.Hour}
		spec.Security.TLS.Certificates.AuthorityDuration = metav1.Duration{Duration: 438000 * time.Hour}
	}))
	s.secures("users and roles are there")
	s.sealed()
	s.keepsUp()
	s.put("written/then", "by "+release)
	s.backup("nightly")
	s.becomes("nightly", "Completed", "Verified", metav1.ConditionTrue)
	from, c := s.archiveOf(storeOfRecordings)
	s.archived(from, c, s.revision())
	s.settled()
	i.stop()
	file, err := filepath.Abs(filepath.Join(releases, release, recording))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := env.Record(t.Context(), namespace, file); err != nil {
		t.Fatal(err)
	}
}

// restarts are requests by which a member would restart.
var restarts = regexp.MustCompile(`^(delete|create|deletecollection) pods\b|^patch pods \S+ resize$|^(create|update|delete) statefulsets\b`)

// TestTakeover: the operator takes over the clusters of earlier releases, with their TLS, users, backups and archive. No member restarts, and no
// template of a pod changes, until a user asks for a change. That reaches all members, and nothing is lost.
func TestTakeover(t *testing.T) {
	t.Parallel()
	recorded, err := filepath.Glob(filepath.Join(releases, "*", recording))
	if err != nil || len(recorded) == 0 {
		t.Fatalf("there are no recorded clusters: %v", err)
	}
	if _, err := buildOperator(); err != nil {
		t.Fatal(err)
	}
	for _, file := range recorded {
		release := filepath.Base(filepath.Dir(file))
		t.Run(release, func(t *testing.T) {
			t.Parallel()
			namespace := "release-" + strings.ReplaceAll(release, ".", "-")
			env.MakeNamespace(t, namespace)
			s := newSceneIn(t, namespace)
			s.login = rootLogin
			if err := env.Replay(t.Context(), file); err != nil {
				t.Fatal(err)
			}
			s.isTakenOver(release)
		})
	}
}

func (s *scene) isTakenOver(release string) {
	s.Helper()
	s.eventually("all members serve, as they did before the operator was upgraded", patience, func() error {
		if ready := s.readyPods(); len(ready) != 3 {
			return fmt.Errorf("only %v are ready", slices.Sorted(maps.Keys(ready)))
		}
		return nil
	})
	lives, templates := s.readyPods(), s.templates()
	// An upgraded operator runs in the same namespace as before. Since 3669cea, the chart records that namespace.
	share := &corev1.ConfigMap{}
	if _, err := kube.Read(s.Context(), env.Client, s.key(kube.ShareConfigMap), share); err != nil {
		s.Fatal(err)
	}
	o := s.operateWith(operatorOptions{installedIn: share.Data["operatorNamespace"]})
	s.eventually("the operator has come to the archiver, whose image is its own", patience, func() error {
		if image := s.archiver().Spec.Template.Spec.Containers[0].Image; image != "etcd-operator:test" {
			return fmt.Errorf("it is that of %s", image)
		}
		return nil
	})
	s.keepsUp()
	s.secures("the cluster is settled, with its users")
	s.sealed()
	// What an operator does late is seen, too.
	time.Sleep(5 * time.Second)
	if diff := cmp.Diff(lives, s.readyPods()); diff != "" {
		s.Errorf("members have restarted; - before, + after the upgrade of the operator:\n%s", diff)
	}
	if diff := cmp.Diff(templates, s.templates()); diff != "" {
		s.Errorf("templates of pods have changed; - before, + after the upgrade of the operator:\n%s", diff)
	}
	writes, _ := s.requests(o.agent)
	s.Logf("to take the cluster over, the operator wrote %v", writes)
	for _, write := range writes {
		if restarts.MatchString(write) {
			s.Errorf("the operator asked for: %s", write)
		}
	}
	if len(writes) == 0 {
		s.Error("the audit log does not show what the operator wrote")
	}

	s.eventually("clients are let in with the passwords that they had", patience, func() error {
		connection, err := s.try(s.cluster().Status.Endpoints[1:])
		if err == nil {
			err = connection.Close()
		}
		return err
	})
	s.holds("written/then", "by "+release)
	s.becomes("nightly", "Completed", "Verified", metav1.ConditionTrue)
	s.put("written/now", "by this release")
	from, c := s.archiveOf(storeOfRecordings)
	s.recovers(from, s.archived(from, c, s.revision()))

	w := s.write()
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.PodTemplate.Metadata.Annotations = map[string]v1alpha1.AnnotationValue{"example.com/changed": "yes"}
	})
	s.eventually("the change has reached all members", 2*patience, func() error {
		for name, pod := range s.pods() {
			if pod.Annotations["example.com/changed"] != "yes" {
				return fmt.Errorf("it has not reached %s", name)
			}
		}
		return s.isAuthOn()
	})
	w.finish()
	s.holds("written/then", "by "+release)
}

// readyPods are the lives of the members' containers, by the pods that are ready: another start is another life.
func (s *scene) readyPods() map[string]string {
	s.Helper()
	lives := map[string]string{}
	for name, pod := range s.pods() {
		ready := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue }
		if status := pod.Status.ContainerStatuses; len(status) > 0 && slices.ContainsFunc(pod.Status.Conditions, ready) && status[0].State.Running != nil {
			lives[name] = fmt.Sprintf("%s %s since %s", pod.UID, status[0].ContainerID, status[0].State.Running.StartedAt)
		}
	}
	return lives
}

// templates are those of the members' pods.
func (s *scene) templates() map[string]corev1.PodTemplateSpec {
	s.Helper()
	templates := map[string]corev1.PodTemplateSpec{}
	for _, set := range s.workloads() {
		templates[set.Name] = set.Spec.Template
	}
	return templates
}
