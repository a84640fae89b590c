package render_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	backupplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/backup/plan"
	restoreplan "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/restore/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/render"
)

// TestGoldenBackup shows the Jobs of a backup: of one that asks for nothing, to a volume, and of an encrypted one that sets all.
func TestGoldenBackup(t *testing.T) {
	for name, backup := range map[string]render.Backup{"backup": plainBackup(), "backup-everything": fullBackup()} {
		t.Run(name, func(t *testing.T) {
			var text []byte
			for _, kind := range backupplan.Kinds {
				text = append(append(text, "---\n"...), jobOf(t, backup.Agent(kind))...)
			}
			golden(t, name, text)
		})
	}
}

// TestGoldenRestore shows the Jobs of a restore and the claims that it makes: of one that asks for nothing, and of one to a moment of a
// cluster that sets all.
func TestGoldenRestore(t *testing.T) {
	moment := v1alpha1.NewMoment(time.Date(2026, 3, 1, 10, 15, 30, 500_000_000, time.UTC))
	everything := restored(fullBackup())
	everything.Spec.PointInTime, everything.Spec.Revision = moment, 42
	everything.Spec.Agent = &v1alpha1.AgentSpec{ServiceAccountName: "restorer", Tolerations: []corev1.Toleration{{Key: "spot"}}}
	everything.SeparateWAL["demo-1"] = true
	everything.Cluster.Status.Version = "3.6.15" // what the members run counts
	survivor := restored(plainBackup())
	survivor.Backup, survivor.Spec.BackupRef, survivor.Spec.Survivor = render.Backup{}, v1alpha1.BackupReference{}, &v1alpha1.SurvivorSource{AcceptDamage: true}
	t.Run("survivor", func(t *testing.T) {
		var text []byte
		for _, key := range []restoreplan.AgentKey{{Kind: restoreplan.Examine, Index: 1}, {Kind: restoreplan.Fill}} {
			text = append(append(text, "---\n"...), jobOf(t, survivor.Agent(key, "demo-1"))...)
		}
		golden(t, "restore-survivor", text)
	})
	for name, restore := range map[string]render.Restore{"restore": restored(plainBackup()), "restore-everything": everything} {
		t.Run(name, func(t *testing.T) {
			var text []byte
			for _, key := range []restoreplan.AgentKey{{Kind: restoreplan.Check}, {Kind: restoreplan.Fill, Index: 1}, {Kind: restoreplan.Compare}, {Kind: restoreplan.Confirm, Index: 1}, {Kind: restoreplan.RollBack, Index: 1}} {
				text = append(append(text, "---\n"...), jobOf(t, restore.Agent(key, "demo-1"))...)
			}
			for _, claim := range restore.Claims("demo-1") {
				text = append(append(text, "---\n"...), yamlOf(t, &claim)...)
			}
			golden(t, name, text)
		})
	}
}

func jobOf(t *testing.T, agent render.Agent) []byte {
	t.Helper()
	job, err := agent.Job()
	if err != nil {
		t.Fatal(err)
	}
	return yamlOf(t, job)
}

// formed is a cluster that can be backed up.
func formed(c render.Cluster) render.Cluster {
	c.Status.ClusterID = "cdf8"
	c.Status.Members = []v1alpha1.MemberStatus{{Name: "demo-2", Role: "leader", Healthy: true}, {Name: "demo-3", Role: "learner", Healthy: true}}
	return c
}

func plainBackup() render.Backup {
	backup := &v1alpha1.EtcdBackup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "nightly", UID: "0d8f7a6b-5c4d-4e3f"}}
	backup.Spec.ClusterRef.Name = "demo"
	backup.Spec.Store = &v1alpha1.BackupStore{Volume: &v1alpha1.VolumeStore{ClaimName: "backups", Path: "etcd"}}
	backup.Status.Version = "3.6.16"
	return render.Backup{EtcdBackup: backup, Cluster: formed(plain()), Agents: render.Agents{Image: "etcd-operator:1", Version: "1"}}
}

// fullBackup is one by the settings of its cluster.
func fullBackup() render.Backup {
	b := plainBackup()
	b.Spec.Store = nil
	b.Status.Encryption = &v1alpha1.BackupEncryption{Recipients: []string{"age1"}}
	b.Cluster = formed(everything())
	b.Cluster.Spec.Security.TLS, b.Cluster.Trust = tls().Spec.Security.TLS, tls().Trust
	b.Cluster.Spec.Security.Auth.Mode = v1alpha1.AuthEnabled
	b.Cluster.Spec.Backup = &v1alpha1.BackupSpec{
		Store: v1alpha1.BackupStore{S3: &v1alpha1.S3Store{
			Bucket: "etcd$", Prefix: "prod", Endpoint: "https://s3.example.com", Region: "eu-central-1", PathStyle: true, ServerSideEncryption: "aws:kms", KMSKeyID: "key",
			CredentialsSecret: &v1alpha1.SecretName{Name: "s3"}, CASecret: &v1alpha1.SecretName{Name: "s3-ca"},
		}},
		Encryption: &v1alpha1.BackupEncryption{Recipients: []string{"age1"}, IdentitySecret: &v1alpha1.SecretName{Name: "identity"}},
		Agent: &v1alpha1.AgentSpec{
			ServiceAccountName: "backup", Repository: "registry.example.com/etcd", NodeSelector: map[string]v1alpha1.LabelValue{"pool": "backup"},
			Resources: &corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("256Mi")}},
		},
	}
	return b
}

func restored(b render.Backup) render.Restore {
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "undo", UID: "uid-2"}}
	restore.Spec.ClusterRef.Name, restore.Spec.BackupRef.Name, restore.Spec.BumpRevision = "demo", "nightly", new(int64(1_000_000_000))
	restore.Status.Members, restore.Status.EarlierClusterID = []string{"demo-1", "demo-2"}, "cdf7"
	restore.Status.Revision, restore.Status.Keys, restore.Status.Digest = 42, 7, "d"
	return render.Restore{EtcdRestore: restore, Cluster: b.Cluster, Backup: b, Agents: b.Agents, SeparateWAL: map[string]bool{}, Scheduled: map[string]bool{"demo-1": true}, PeerURLs: map[string]string{
		"demo-1": "http://demo-1-0.demo-peer.default.svc.cluster.local:2380", "demo-2": "http://demo-2-0.demo-peer.default.svc.cluster.local:2380",
	}}
}

// TestStores fills each field of each kind of store: its agents are told all of them, and have its Secrets.
func TestStores(t *testing.T) {
	kinds := reflect.TypeFor[v1alpha1.BackupStore]()
	for i := range kinds.NumField() {
		kind, _, _ := strings.Cut(kinds.Field(i).Tag.Get("json"), ",")
		t.Run(kind, func(t *testing.T) {
			backup := plainBackup()
			backup.Spec.Store = &v1alpha1.BackupStore{}
			store := reflect.New(kinds.Field(i).Type.Elem())
			reflect.ValueOf(backup.Spec.Store).Elem().Field(i).Set(store)
			var told, secrets []string
			for field, value := range store.Elem().Fields() {
				switch at := value.Addr().Interface().(type) {
				case **v1alpha1.SecretName:
					*at = &v1alpha1.SecretName{Name: "the-" + field.Name}
					secrets = append(secrets, "secretName: the-"+field.Name)
				case *bool:
					*at = true
					told = append(told, `"`+strings.ToLower(field.Name[:1])+field.Name[1:]+`":true`)
				default:
					value.SetString("the-" + field.Name)
					told = append(told, "the-"+field.Name)
				}
			}
			if backup.Spec.Store.Volume != nil {
				told, secrets = []string{"the-Path"}, []string{"claimName: the-ClaimName"}
			} else {
				told = append(told, "the credentials of Secret the-CredentialsSecret, which store."+kind+".credentialsSecret names")
			}
			job := unfolded(t, backup)
			for _, want := range append(told, secrets...) {
				if !strings.Contains(job, want) {
					t.Errorf("the Job lacks %s: %s", want, job)
				}
			}
		})
	}
}

// unfolded is the Job that deletes a backup, on one line: YAML breaks long ones.
func unfolded(t *testing.T, backup render.Backup) string {
	t.Helper()
	return strings.Join(strings.Fields(string(jobOf(t, backup.Agent(backupplan.Delete)))), " ")
}

// Without a Secret, the identity of the service account counts. Azure gives it to pods with a label only.
func TestStoresWithoutCredentials(t *testing.T) {
	for name, c := range map[string]struct {
		store v1alpha1.BackupStore
		says  []string
	}{
		"Amazon": {v1alpha1.BackupStore{S3: &v1alpha1.S3Store{Bucket: "b", Region: "eu-west-1"}}, []string{
			`"endpoint":"https://s3.dualstack.eu-west-1.amazonaws.com"`, "the service account default of the agent (store.s3.credentialsSecret is not set)",
		}},
		"Azure": {v1alpha1.BackupStore{Azure: &v1alpha1.AzureStore{Account: "a", Container: "c"}}, []string{
			"store.azure.credentialsSecret is not set", `azure.workload.identity/use: "true"`,
		}},
		"Google, from elsewhere": {v1alpha1.BackupStore{GCS: &v1alpha1.GCSStore{Bucket: "b", WorkloadIdentityProvider: "projects/1"}}, []string{
			"serviceAccountToken: audience: https://iam.googleapis.com/projects/1", "mountPath: /etc/etcd-agent/store-token",
		}},
	} {
		backup := plainBackup()
		backup.Spec.Store = &c.store
		job := unfolded(t, backup)
		for _, want := range c.says {
			if !strings.Contains(job, want) {
				t.Errorf("%s: the Job lacks %s: %s", name, want, job)
			}
		}
	}
}
