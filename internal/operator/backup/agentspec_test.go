package backup_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"unicode/utf8"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/archiver"
	backupctrl "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/resourcetest"
)

// sectioned is a backup whose cluster sets the whole agent section.
func sectioned() catalog.Backup {
	b := resourcetest.PlainBackup()
	b.Cluster.Spec.PodTemplate.Spec.ImagePullSecrets = []corev1.LocalObjectReference{{Name: "registry"}}
	b.Cluster.Spec.Repository = "registry.example.com/etcd"
	b.Cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: *b.Spec.Store, Continuous: &v1alpha1.ContinuousBackup{SegmentSize: b.Cluster.Spec.Storage.Size}, Agent: &v1alpha1.AgentSpec{
		ServiceAccountName: "backup", ImagePullSecrets: []v1alpha1.SecretName{{Name: "registry"}, {Name: "mirror"}},
		Labels:      map[string]v1alpha1.LabelValue{"team": "data", naming.LabelAgentFor: "mine"},
		Annotations: map[string]v1alpha1.AnnotationValue{"sidecar.istio.io/inject": "false"},
		Env: []v1alpha1.AgentVariable{
			{Name: "HTTPS_PROXY", ValueFrom: &v1alpha1.AgentVariableSource{SecretKeyRef: v1alpha1.SecretKey{Name: "proxy", Key: "url"}}},
			{Name: "NO_PROXY", Value: ".svc"},
		},
	}}
	return b
}

// What the agent section asks for reaches the pods of all agents, and the operator's own labels stay.
func TestTheAgentSection(t *testing.T) {
	b := sectioned()
	job, err := b.Agent(task.Backup).Job()
	if err != nil {
		t.Fatal(err)
	}
	archiver, err := archiver.Deployment(b.Cluster, b.Agents)
	if err != nil {
		t.Fatal(err)
	}
	for name, pod := range map[string]corev1.PodTemplateSpec{"nightly": job.Spec.Template, "demo": archiver.Spec.Template} {
		if pod.Labels["team"] != "data" || pod.Labels[naming.LabelAgentFor] != name || pod.Annotations["sidecar.istio.io/inject"] != "false" {
			t.Errorf("%s has the labels %v and the annotations %v", name, pod.Labels, pod.Annotations)
		}
		if want := []corev1.LocalObjectReference{{Name: "registry"}, {Name: "mirror"}}; !reflect.DeepEqual(pod.Spec.ImagePullSecrets, want) {
			t.Errorf("%s pulls with %v", name, pod.Spec.ImagePullSecrets)
		}
		env := slices.DeleteFunc(pod.Spec.Containers[0].Env, func(v corev1.EnvVar) bool { return v.Name == task.ScratchLimitVariable })
		if len(env) != 3 || env[1].ValueFrom.SecretKeyRef.Name != "proxy" || env[1].ValueFrom.SecretKeyRef.Key != "url" || env[2].Value != ".svc" {
			t.Errorf("%s has the variables %+v", name, env[1:])
		}
	}
}

// The spec of a cluster, which is kept with each backup, may be longer than what Linux takes for one variable. No agent would start then.
func TestALongSpecReachesAgents(t *testing.T) {
	b := sectioned()
	for n := range 100 {
		role := v1alpha1.AuthRole{Name: v1alpha1.AuthName(fmt.Sprint("tenant-", n))}
		for m := range 40 {
			role.Permissions = append(role.Permissions, v1alpha1.AuthPermission{Access: v1alpha1.AuthRead, Prefix: new(fmt.Sprintf("/größe/%d/%d/", n, m))})
		}
		b.Cluster.Spec.Security.Auth.Roles = append(b.Cluster.Spec.Security.Auth.Roles, role)
	}
	job, err := b.Agent(task.Backup).Job()
	if err != nil {
		t.Fatal(err)
	}
	variables := map[string]string{}
	for _, v := range job.Spec.Template.Spec.Containers[0].Env {
		if variables[v.Name] = v.Value; len(v.Name)+len(v.Value)+2 > 128<<10 || !utf8.ValidString(v.Value) {
			t.Errorf("%s has %d bytes", v.Name, len(v.Value))
		}
	}
	var told task.Task
	var spec v1alpha1.EtcdClusterSpec
	order := task.FromVariables(func(name string) string { return variables[name] })
	if err := errors.Join(json.Unmarshal([]byte(order), &told), json.Unmarshal(told.Spec, &spec)); err != nil || !reflect.DeepEqual(spec.Security.Auth, b.Cluster.Spec.Security.Auth) {
		t.Errorf("of %d bytes, another spec is read: %v", len(order), err)
	}
}

// No agent reads the data of a member that is known to have the wrong.
func TestAgentsAskNobodyWhoseDataIsWrong(t *testing.T) {
	b := sectioned()
	b.Cluster.Status.Members = []v1alpha1.MemberStatus{
		{Name: "demo-0", Role: state.RoleLeader}, {Name: "demo-1", Role: state.RoleVoter, Reason: v1alpha1.ReasonDataDiffers, Revision: 7},
		{Name: "demo-2", Role: state.RoleVoter, Reason: v1alpha1.ReasonNotAnswering}, {Name: "demo-3", Role: state.RoleLearner},
	}
	// A member that does not start for that has one reason while it runs, and another while it waits for its next try.
	archiver := func() *appsv1.Deployment {
		t.Helper()
		made, err := archiver.Deployment(b.Cluster, b.Agents)
		if err != nil {
			t.Fatal(err)
		}
		return made
	}
	runs := archiver()
	b.Cluster.Status.Members[2].Reason = v1alpha1.ReasonDataDiffers
	if waits := archiver(); !reflect.DeepEqual(runs, waits) {
		t.Error("an archiver is started again with each try of a member")
	}
	var asked []string
	for _, m := range b.Agent(task.Backup).Task.Members {
		asked = append(asked, m.Name)
	}
	if want := []string{"demo-0", "demo-2"}; !reflect.DeepEqual(asked, want) {
		t.Errorf("it asks %v, want %v", asked, want)
	}
	// While nobody knows whose data is right, only a backup from before a restore is made.
	ordinary := b.Agent(task.Backup).Task.Doubtful
	b.Annotations = map[string]string{naming.AnnotationSafetyFor: "uid"}
	if safety := b.Agent(task.Backup).Task.Doubtful; ordinary || !safety {
		t.Errorf("in doubt an ordinary backup is made: %v, and one before a restore: %v", ordinary, safety)
	}
}

// Agents run as before when the EtcdCluster is gone that said how: a backup may have to be removed then.
func TestAgentsWithoutTheirCluster(t *testing.T) {
	b := sectioned()
	// The status takes no name that no Secret can have.
	b.Cluster.Spec.PodTemplate.Spec.ImagePullSecrets = append(b.Cluster.Spec.PodTemplate.Spec.ImagePullSecrets, corev1.LocalObjectReference{Name: "No_Secret"})
	b.Status = backupctrl.Status(b, backupplan.Report{Path: "a/b/c/d"})
	before := b.Agent(task.Delete)
	if secrets := b.Status.Agent.ImagePullSecrets; len(secrets) != 2 {
		t.Errorf("the status has the Secrets %v", secrets)
	}
	b.Status.Version = "3.6.18"
	b.Cluster = resources.Cluster{}
	if after := b.Agent(task.Delete); after.Hash() != before.Hash() {
		t.Errorf("the agent is %+v, and was %+v", after, before)
	}
	if image := b.Agent(task.Verify).EtcdImage; image != "registry.example.com/etcd:v3.6.18" {
		t.Errorf("it is tried with %s", image)
	}
}

// An agent section of the backup's own does not take away what only its EtcdCluster knew: where the images are, and by which Secrets they are pulled.
func TestOwnAgentSectionWithoutTheCluster(t *testing.T) {
	b := sectioned()
	b.Spec.Agent = &v1alpha1.AgentSpec{ServiceAccountName: "mine", ImagePullSecrets: []v1alpha1.SecretName{{Name: "own"}}}
	b.Status = backupctrl.Status(b, backupplan.Report{Path: "a/b/c/d"})
	before := b.AgentSpec()
	b.Cluster = resources.Cluster{}
	if after := b.AgentSpec(); !reflect.DeepEqual(after, before) || len(after.ImagePullSecrets) != 2 || after.Repository != "registry.example.com/etcd" {
		t.Errorf("agents run as %+v, and did as %+v", after, before)
	}
}

// If the Secret of a store gets another name, earlier backups are reached by that. A store that was changed is another one.
func TestARenamedSecret(t *testing.T) {
	bucket := func(name, secret string) v1alpha1.BackupStore {
		return v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: name, CredentialsSecret: &v1alpha1.SecretName{Name: secret}}}
	}
	for name, c := range map[string]struct {
		present v1alpha1.BackupStore
		own     *v1alpha1.BackupStore
		want    string
	}{
		"as before":      {bucket("etcd", "s3-a"), nil, "s3-a"},
		"renamed":        {bucket("etcd", "s3-b"), nil, "s3-b"},
		"another bucket": {bucket("new", "s3-b"), nil, "s3-a"},
		"of its own":     {bucket("etcd", "s3-b"), new(bucket("etcd", "s3-a")), "s3-a"},
	} {
		b := resourcetest.PlainBackup()
		b.Spec.Store, b.Status.Store = c.own, new(bucket("etcd", "s3-a"))
		b.Cluster.Spec.Backup = &v1alpha1.BackupSpec{Store: c.present}
		if got := b.Store().S3.CredentialsSecret.Name; got != c.want {
			t.Errorf("%s: it is reached by %s, want %s", name, got, c.want)
		}
	}
}

// A trial starts an etcd, which needs memory for each key. Its pod goes to a node that has it.
func TestTheMemoryOfATrial(t *testing.T) {
	for keys, want := range map[int64]string{0: "128Mi", 1000: "128Mi", 10_000_000: "5010Mi"} {
		b := resourcetest.PlainBackup()
		b.Status.Keys, b.Status.Version = keys, "3.6.1"
		for kind, want := range map[task.Kind]string{task.Backup: "128Mi", task.Verify: want} {
			job, err := b.Agent(kind).Job()
			if err != nil {
				t.Fatal(err)
			}
			if has := job.Spec.Template.Spec.Containers[0].Resources.Requests.Memory().String(); has != want {
				t.Errorf("with %d keys, %s requests %s and not %s", keys, kind, has, want)
			}
		}
	}
}

// TestIdentities: a private key is looked for wherever one is named that may fit. Of several Secrets some may not exist, for which no pod waits.
func TestIdentities(t *testing.T) {
	keys := func(name string) *v1alpha1.BackupEncryption {
		return &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: name}}
	}
	cluster := func(encryption *v1alpha1.BackupEncryption) resources.Cluster {
		return resources.Cluster{EtcdCluster: &v1alpha1.EtcdCluster{Spec: v1alpha1.EtcdClusterSpec{Backup: &v1alpha1.BackupSpec{Encryption: encryption}}}}
	}
	nameless := &v1alpha1.BackupEncryption{Recipients: []string{"age1"}}
	for name, c := range map[string]struct {
		own, made     *v1alpha1.BackupEncryption
		its, restored resources.Cluster
		want          []string
	}{
		"an archive beside it is": {nil, nil, cluster(keys("a")), cluster(keys("b")), []string{"a", "b"}},
		"as when it was made":     {nil, keys("a"), cluster(keys("a")), cluster(keys("a")), []string{"a"}},
		"renamed":                 {nil, keys("a"), cluster(keys("b")), cluster(keys("b")), []string{"b", "a"}},
		"its cluster is gone":     {nil, keys("a"), resources.Cluster{}, cluster(keys("c")), []string{"c", "a"}},
		"nobody named one":        {nil, nameless, cluster(nameless), resources.Cluster{}, nil},
		"a person has named one":  {keys("d"), keys("a"), cluster(keys("b")), cluster(keys("c")), []string{"d", "b", "c", "a"}},
		"only the restored names": {nil, nameless, cluster(nil), cluster(keys("c")), []string{"c"}},
	} {
		b := catalog.Backup{EtcdBackup: &v1alpha1.EtcdBackup{}, Cluster: c.its}
		b.Spec.Store, b.Spec.Encryption, b.Status.Encryption = &v1alpha1.BackupStore{}, c.own, c.made
		if got := b.Identities(c.restored); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
	for own, want := range map[*v1alpha1.BackupEncryption]bool{nil: true, keys("d"): true, nameless: false} {
		b := catalog.Backup{EtcdBackup: &v1alpha1.EtcdBackup{}, Cluster: cluster(keys("a"))}
		if b.Spec.Encryption, b.Status.Encryption = own, nameless; b.Readable() != want {
			t.Errorf("encrypted by %+v, it is to be tried out: %v", own, !want)
		}
	}
	b := sectioned()
	b.Spec.Encryption, b.Status.Encryption = keys("b"), keys("a")
	job, err := b.Agent(task.Verify).Job()
	if err != nil {
		t.Fatal(err)
	}
	for _, volume := range job.Spec.Template.Spec.Volumes {
		if volume.Name != "identity" {
			continue
		}
		for i, want := range []string{"b", "a"} {
			if s := volume.Projected.Sources[i].Secret; s.Name != want || s.Optional == nil || !*s.Optional || s.Items[0].Path != fmt.Sprint(i, "-identity.txt") {
				t.Errorf("%+v", s)
			}
		}
		return
	}
	t.Error("there is no private key")
}
