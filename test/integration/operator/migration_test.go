//go:build integration

package operator

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/pki"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/guarantee"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/source"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/application"
)

// oldEtcd is a running source of a migration.
type oldEtcd struct {
	source.StatefulSet
	scene     *scene
	client    *clientv3.Client
	clusterID string
}

func (s *scene) startSource(set source.StatefulSet) *oldEtcd {
	s.Helper()
	set.Namespace = s.namespace
	for _, object := range set.Objects(s) {
		s.create(object)
	}
	old := &oldEtcd{StatefulSet: set, scene: s}
	if set.CA != nil {
		s.certificate = source.ClientSecret
	}
	old.connect()
	return old
}

func (o *oldEtcd) connect() {
	s := o.scene
	s.Helper()
	config := clientv3.Config{Endpoints: o.Endpoints(), Logger: zap.NewNop()}
	if o.CA != nil {
		config.TLS = application.Credentials(source.ClientService+"."+s.namespace+".svc", func() (map[string][]byte, error) {
			secret, err := s.secret(source.ClientSecret)
			return secret.Data, err
		})
	}
	if s.login != nil {
		config.Username, config.Password = s.login.user, s.login.password
	}
	var err error
	if o.client, err = clientv3.New(config); err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { _ = o.client.Close() })
	s.eventually("the source serves", patience, func() error {
		ctx, cancel := context.WithTimeout(s.Context(), 2*time.Second)
		defer cancel()
		answer, err := o.client.Put(ctx, "from", "the source")
		if err == nil {
			o.clusterID = fmt.Sprintf("%x", answer.Header.ClusterId)
		}
		return err
	})
}

// enableAuth sets the root password of rootLogin, and makes the scene log in with it.
func (o *oldEtcd) enableAuth() {
	s := o.scene
	s.Helper()
	_, added := o.client.UserAdd(s.Context(), "root", rootLogin.password)
	_, granted := o.client.UserGrantRole(s.Context(), "root", "root")
	_, enabled := o.client.AuthEnable(s.Context())
	if err := errors.Join(added, granted, enabled); err != nil {
		s.Fatal(err)
	}
	s.become(rootLogin)
	s.create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "old-login"}, StringData: map[string]string{"username": "root", "password": rootLogin.password},
	})
	o.connect()
}

// join is the spec of a cluster that replaces the source.
func (o *oldEtcd) join(spec *v1alpha1.EtcdClusterSpec) {
	spec.Version, spec.Migration = o.Version, o.Migration()
	spec.Services.Aliases = []v1alpha1.ServiceAlias{{Name: source.ClientService}}
	if o.scene.login != nil {
		spec.Migration.Source.CredentialsSecret = &v1alpha1.SecretName{Name: "old-login"}
	}
}

func setMigrationStage(to v1alpha1.MigrationStage) func(*v1alpha1.EtcdClusterSpec) {
	return func(spec *v1alpha1.EtcdClusterSpec) { spec.Migration.Stage = to }
}

// members returns the names in etcd's member list. Learners end in a question mark.
func (o *oldEtcd) members() (names []string) {
	s := o.scene
	s.Helper()
	s.eventually("the member list is read", patience, func() error {
		ctx, cancel := context.WithTimeout(s.Context(), 2*time.Second)
		defer cancel()
		list, err := o.client.MemberList(ctx)
		if err != nil {
			return err
		}
		for _, m := range list.Members {
			names = append(names, m.Name+map[bool]string{true: "?"}[m.IsLearner])
		}
		return nil
	})
	slices.Sort(names)
	return names
}

// refusedFor waits for a refusal, and checks that the source has not changed.
func (o *oldEtcd) refusedFor(words ...string) {
	s := o.scene
	s.Helper()
	s.says("Degraded", "MigrationRefused", words...)
	if members := o.members(); !slices.Equal(members, o.Pods()) || s.cluster().Status.ClusterID != "" {
		s.Fatalf("refused with the members %v and the cluster ID %q", members, s.cluster().Status.ClusterID)
	}
}

// replaced waits until the migration has completed, and checks what it has left.
func (o *oldEtcd) replaced() {
	s := o.scene
	s.Helper()
	s.eventually("the migration completes", 2*longPatience, func() error {
		if cluster := s.cluster(); !meta.IsStatusConditionTrue(cluster.Status.Conditions, "Migrated") {
			return unmet(summary(cluster))
		}
		return nil
	})
	if id := s.settled().Status.ClusterID; id != o.clusterID {
		guarantee.Violated(s, "the cluster ID is %s, and the source's was %s", id, o.clusterID)
	}
	s.holds("from", "the source")
	set := &appsv1.StatefulSet{}
	if s.get(source.Name, set); *set.Spec.Replicas != 0 {
		s.Errorf("the source has %d replicas", *set.Spec.Replicas)
	}
	for _, pod := range o.Pods() {
		pvc := &corev1.PersistentVolumeClaim{}
		if s.get("data-"+pod, pvc); pvc.DeletionTimestamp != nil || len(pvc.OwnerReferences) > 0 {
			s.Errorf("PVC %s is deleted, or will be with its owners %v", pvc.Name, pvc.OwnerReferences)
		}
	}
}

// TestMigration_SurvivesACrashAtEveryWrite lets each operator live for a single write, through a join, an abort, another join and the confirmation.
func TestMigration_SurvivesACrashAtEveryWrite(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	old := s.startSource(source.StatefulSet{Version: version, Replicas: 3})
	w := s.writeBy(old.client)
	s.create(s.demo(3, old.join))
	for _, step := range []struct {
		stage   v1alpha1.MigrationStage
		reason  string
		members string
	}{
		{v1alpha1.MigrationJoin, "AwaitingConfirmation", "demo-0 demo-1 demo-2? old-0 old-1 old-2"},
		{v1alpha1.MigrationAbort, "Aborted", "old-0 old-1 old-2"},
		{v1alpha1.MigrationConfirm, "Migrated", "demo-3 demo-4 demo-5"},
	} {
		s.change(setMigrationStage(step.stage))
		t.Logf("%d operators until %s", s.singleWritesUntil(step.reason), step.reason)
		if step.stage == v1alpha1.MigrationConfirm {
			old.client = s.connect()
		}
		s.eventually("the members are "+step.members, patience, func() error {
			if members := strings.Join(old.members(), " "); members != step.members {
				return unmet(members)
			}
			return nil
		})
	}
	s.operate()
	old.replaced()
	w.finish()
}

// singleWritesUntil starts operators that each stop after one write, until the condition Migrated has a reason.
func (s *scene) singleWritesUntil(reason string) (lives int) {
	s.Helper()
	arrived := func() bool {
		migrated := meta.FindStatusCondition(s.cluster().Status.Conditions, "Migrated")
		return migrated != nil && migrated.Reason == reason
	}
	struck := false
	for deadline := time.Now().Add(3 * longPatience); !arrived(); lives++ {
		if time.Now().After(deadline) {
			s.Fatalf("after %d operators: %s", lives, summary(s.cluster()))
		}
		w := crash(1, true)
		o := s.operateWith(operatorOptions{writes: w})
		select {
		case <-w.died:
			struck = true
		case <-time.After(10 * time.Second):
		}
		o.stop()
	}
	if !struck {
		s.Fatalf("no fault has struck before the reason %s", reason)
	}
	return lives
}

// TestMigration_SingleMemberWithPasswordThenUpgrade also corrects each mistake in the spec, and enables TLS afterwards.
func TestMigration_SingleMemberWithPasswordThenUpgrade(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	old := s.startSource(source.StatefulSet{Version: "3.5.37", Replicas: 1})
	old.enableAuth()
	w := s.writeBy(old.client)
	s.create(s.demo(1, old.join, etcdVersion(version)))
	old.refusedFor("3.5")
	s.change(etcdVersion(old.Version))
	old.refusedFor("spec.security.auth.mode")
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.Auth.Mode, spec.Security.Auth.RootSecret = v1alpha1.AuthEnabled, &v1alpha1.AuthSecret{Name: "app-password"}
	})
	old.refusedFor("root password")
	s.change(func(spec *v1alpha1.EtcdClusterSpec) { spec.Security.Auth.RootSecret.Name = "root-password" })
	s.says("Migrated", "AwaitingConfirmation")
	if members := old.members(); len(members) != 2 || !strings.HasSuffix(members[0], "?") {
		t.Errorf("the members are %v, and the source must be the only voter", members)
	}
	if users, err := old.client.UserList(t.Context()); err != nil || len(users.Users) != 1 {
		t.Errorf("the source's users were changed: %v, %v", users, err)
	}
	restore := &v1alpha1.EtcdRestore{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: "early"}, Spec: v1alpha1.EtcdRestoreSpec{
		ClusterRef: v1alpha1.ClusterReference{Name: "demo"}, BackupRef: v1alpha1.BackupReference{Name: "any"},
	}}
	s.create(restore)
	s.eventually("a restore is refused", patience, func() error {
		if s.get(restore.Name, restore); restore.Status.Phase != "Failed" || !strings.Contains(fmt.Sprint(restore.Status.Conditions), "being migrated") {
			return unmet(fmt.Sprint(restore.Status))
		}
		return nil
	})

	s.change(setMigrationStage(v1alpha1.MigrationConfirm))
	old.replaced()
	w.finish()
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Migration, spec.Version, spec.Security.TLS.Peer.Mode = nil, version, v1alpha1.PeerTLSRequired
	})
	s.eventually("the cluster runs "+version+" with peer TLS", 2*longPatience, func() error {
		if cluster := s.cluster(); cluster.Status.Version != version || isSettled(cluster) != nil {
			return unmet(summary(cluster))
		}
		return s.peersTalk(v1alpha1.PeerTLSRequired)
	})
	s.holds("from", "the source")
}

// TestMigration_UserCertificatesAndAReturningMember joins TLS peers without the key of their CA.
func TestMigration_UserCertificatesAndAReturningMember(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.withoutPolicies() // They would keep the source from being scaled up again.
	s.operate()
	old := s.startSource(source.StatefulSet{Version: "3.7.5", Replicas: 1, CA: source.NewCA(t)})
	s.create(s.demo(3, secured, old.join, setMigrationStage(v1alpha1.MigrationConfirm)))
	old.refusedFor("TLS handshake", "spec.security.tls.peer.source")
	domain := "." + s.namespace + ".svc.cluster.local"
	names := []string{"*.demo-peer" + domain, "*.demo-peer." + s.namespace + ".svc", "demo-client" + domain, source.ClientService + domain}
	s.create(old.Certificate(t, "given", pki.Request{CommonName: "members", DNSNames: names, Server: true}))
	given := v1alpha1.CertificateSecret{Name: "given"}
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.TLS.Peer.Source = &v1alpha1.PeerCertificateSource{Secrets: &v1alpha1.PeerCertificateSecrets{Member: given}}
	})
	old.refusedFor("spec.security.tls.client.source")
	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Security.TLS.Client.Source = &v1alpha1.ClientCertificateSource{Secrets: &v1alpha1.ClientCertificateSecrets{
			Server: given, Operator: v1alpha1.CertificateSecret{Name: source.ClientSecret},
		}}
	})
	old.replaced()

	old.client = s.connect()
	s.eventually("the old member adds itself again", patience, func() error {
		_, err := old.client.MemberAdd(t.Context(), []string{"https://old-0.old" + domain + ":2380"})
		return err
	})
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: s.namespace, Name: source.Name}}
	if err := env.Client.Patch(t.Context(), set, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":1}}`))); err != nil {
		t.Fatal(err)
	}
	s.eventually("it is stopped and removed", patience, func() error {
		if s.get(source.Name, set); *set.Spec.Replicas != 0 || len(old.members()) != 3 {
			return unmet(fmt.Sprint(*set.Spec.Replicas, old.members()))
		}
		return nil
	})

	s.change(func(spec *v1alpha1.EtcdClusterSpec) {
		spec.Migration, spec.Services.Aliases = nil, append(spec.Services.Aliases, v1alpha1.ServiceAlias{Name: "pods", Hostnames: []string{"old-0"}})
	})
	s.eventually("an old pod adds itself after the migration", patience, func() error {
		_, err := old.client.MemberAdd(t.Context(), []string{"https://old-1.pods" + domain + ":2380"})
		return err
	})
	s.eventually("it is removed too", patience, func() error {
		if members := old.members(); len(members) != 3 {
			return unmet(fmt.Sprint(members))
		}
		return nil
	})
}

func TestMigration_RefusesAutoTLS(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	s.operate()
	old := s.startSource(source.StatefulSet{Version: version, Replicas: 1, AutoTLS: true})
	s.create(s.demo(3, old.join))
	old.refusedFor("auto-TLS", "mirror")
}
