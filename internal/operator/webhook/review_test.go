package webhook_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
)

// demo is a cluster whose members were last seen to run some versions.
func demo(versions ...string) *v1alpha1.EtcdCluster {
	cluster := &v1alpha1.EtcdCluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo", UID: "uid-1"}, Spec: spec()}
	cluster.Spec.Size, cluster.Spec.Storage.Medium = new(int32(3)), v1alpha1.StorageMediumDisk
	for i, version := range versions {
		name := []string{"demo-0", "demo-1", "demo-2"}[i]
		cluster.Status.Members = append(cluster.Status.Members, v1alpha1.MemberStatus{Name: name, Version: version, DBSize: new(resource.MustParse("1Gi"))})
	}
	cluster.Status.Leader = "demo-0"
	return cluster
}

// claim is the bound claim of a member's data volume.
func claim(member, size string) *corev1.PersistentVolumeClaim {
	c := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: naming.ClaimName(naming.DataVolume, member), Labels: naming.Of(demo()).MemberLabels(member),
		Annotations: map[string]string{naming.AnnotationOwnerUID: "uid-1", naming.AnnotationAskedSize: size},
	}}
	c.Spec.VolumeName, c.Spec.StorageClassName, c.Status.Phase = "pv-"+member, new("fast"), corev1.ClaimBound
	c.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(size)}
	c.Status.Capacity = c.Spec.Resources.Requests
	return c
}

func class(name string, isDefault bool) *storagev1.StorageClass {
	c := &storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: name}}
	if isDefault {
		c.Annotations = map[string]string{"storageclass.kubernetes.io/is-default-class": "true"}
	}
	return c
}

// reviewed is the answer about a change of a cluster, with the errors that were logged; without a change the cluster is made as it is.
func reviewed(t *testing.T, funcs interceptor.Funcs, cluster *v1alpha1.EtcdCluster, change func(*v1alpha1.EtcdClusterSpec), objects ...client.Object) (admission.Response, []string) {
	t.Helper()
	before, wanted := cluster, cluster.DeepCopy()
	if change == nil {
		before = nil
	} else {
		change(&wanted.Spec)
	}
	var logged []string
	logger := funcr.New(func(_, text string) { logged = append(logged, text) }, funcr.Options{})
	w := reviewer(t, funcs, objects...).Clusters()
	w.LogConstructor = func(logr.Logger, *admission.Request) logr.Logger { return logger }
	answer := w.Handle(t.Context(), request(t, before, wanted))
	return answer, logged
}

// TestRefusals: what a cluster can never become is refused, by what its own status says.
func TestRefusals(t *testing.T) {
	version := func(version string) func(*v1alpha1.EtcdClusterSpec) {
		return func(spec *v1alpha1.EtcdClusterSpec) { spec.Version = version }
	}
	small := func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.Size = new(resource.MustParse("1280Mi")) }
	for name, test := range map[string]struct {
		runs   []string
		change func(*v1alpha1.EtcdClusterSpec)
		want   string
	}{
		"the next minor":                  {[]string{"3.6.18"}, version("3.7.5"), ""},
		"two minors, by way of the one":   {[]string{"3.5.20"}, version("3.7.5"), ""},
		"amid an upgrade, back":           {[]string{"3.7.5", "3.6.18"}, version("3.6.18"), ""},
		"back by two minors":              {[]string{"3.7.5"}, version("3.5.37"), ""},
		"an older patch":                  {[]string{"3.6.18"}, version("3.6.12"), ""},
		"of members that nobody has seen": {nil, version("3.5.11"), ""},
		"back too far":                    {[]string{"3.6.18"}, version("3.5.11"), "spec.version is 3.5.11 but a member runs 3.6.18, which can only be downgraded to 3.5.26 or a later 3.5: use one of these versions"},
		"back too far, by way of another": {[]string{"3.7.5"}, version("3.5.11"), "spec.version is 3.5.11 but a member runs 3.7.5, which can only be downgraded to 3.5.26 or a later 3.5: use one of these versions"},
		"back too far, amid an upgrade":   {[]string{"3.6.18", "3.7.5"}, version("3.6.2"), "spec.version is 3.6.2 but a member runs 3.7.5, which can only be downgraded to 3.6.11 or a later 3.6: use one of these versions"},
		"from one that nobody knows":      {[]string{"3.9.0"}, version("3.7.5"), ""},
		"from one that is none":           {[]string{"three"}, version("3.7.5"), `a member runs the unsupported version "three"`},
		"a way that nobody knows":         {[]string{"3.10.0"}, version("3.7.5"), ""},
		"another major":                   {[]string{"4.0.0"}, version("3.7.5"), "spec.version is 3.7.5 but members run 4.0.0: the major version cannot change"},
		"volumes that the data fits in":   {[]string{"3.6.18"}, func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.Size = new(resource.MustParse("4Gi")) }, ""},
		"volumes that the data has left":  {[]string{"3.6.18"}, small, "spec.storage.size is 1280 MiB, but the database of member demo-0 is 1024 MiB: increase spec.storage.size to at least 4Gi, or compact and defragment first"},
		"drills by no schedule": {nil, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Backup = &v1alpha1.BackupSpec{Drill: &v1alpha1.BackupDrill{Schedule: "@daily", TimeZone: "Mars"}}
		}, `spec.backup.drill.timeZone "Mars" is unknown: use a time zone name such as Europe/Berlin`},
		"drills in memory": {nil, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Storage.Medium, spec.Backup = v1alpha1.StorageMediumMemory, &v1alpha1.BackupSpec{Drill: &v1alpha1.BackupDrill{Schedule: "@daily"}}
		}, "spec.backup.drill requires spec.storage.medium Disk, because a backup is restored onto volumes before the members start: remove the field, and test restores manually"},
		"backups by no schedule": {nil, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Backup = &v1alpha1.BackupSpec{Schedule: "@daily", TimeZone: "Mars"}
		}, `spec.backup.timeZone "Mars" is unknown: use a time zone name such as Europe/Berlin`},
		"what was wrong before, unchanged": {[]string{"4.0.0"}, func(spec *v1alpha1.EtcdClusterSpec) { spec.Paused = true }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := demo(test.runs...)
			cluster.Spec.Storage.Size = new(resource.MustParse("4Gi"))
			answer, logged := reviewed(t, interceptor.Funcs{}, cluster, test.change, class("fast", true), claim("demo-0", "4Gi"))
			check(t, answer, test.want)
			if len(logged) > 0 {
				t.Error(logged)
			}
		})
	}
}

// TestWarnings: other objects come and go, so that nothing is refused because of them.
func TestWarnings(t *testing.T) {
	secret := func(name string, keys ...string) client.Object {
		object := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Data: map[string][]byte{}}
		for _, key := range keys {
			object.Data[key] = []byte("x")
		}
		return object
	}
	from := func(name string) corev1.LocalObjectReference { return corev1.LocalObjectReference{Name: name} }
	onlyOn := func(node string) *corev1.NodeSelector {
		is := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}
		return &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{is}}}}
	}
	onNodeA := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: "pv-demo-0"}}
	onNodeA.Spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: onlyOn("a")}
	const exchanged = "Replacing member demo-0: PVC data-demo-0-0 is not accessible from the nodes that spec.podTemplate.spec selects, only from nodes with kubernetes.io/hostname=a"
	growing := class("fast", true)
	growing.AllowVolumeExpansion = new(true)
	for name, test := range map[string]struct {
		objects []client.Object
		// create is whether the cluster is made so; otherwise it is changed.
		create bool
		change func(*v1alpha1.EtcdClusterSpec)
		want   []string
	}{
		"nothing to say": {[]client.Object{class("fast", true)}, true, func(*v1alpha1.EtcdClusterSpec) {}, nil},
		"classes that do not exist": {[]client.Object{class("fast", true)}, true, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Storage.StorageClassName, spec.Storage.WAL = new("fsat"), &v1alpha1.WALStorage{StorageClassName: new("lgo")}
		}, []string{
			"StorageClass fsat does not exist: create it, or set spec.storage.storageClassName to one of: fast",
			"StorageClass lgo does not exist: create it, or set spec.storage.wal.storageClassName to one of: fast",
		}},
		"no default class":  {nil, true, func(*v1alpha1.EtcdClusterSpec) {}, []string{"there is no default StorageClass: set spec.storage.storageClassName to one of: (none exist)"}},
		"memory needs none": {nil, true, func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.Medium = v1alpha1.StorageMediumMemory }, nil},
		"volumes that cannot grow": {[]client.Object{class("fast", true)}, false, func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.Size = new(resource.MustParse("2Gi")) }, []string{
			"Replacing 2 members one at a time, starting with demo-1: PVC data-demo-0-0 has 1Gi, the spec requests 2Gi, and its StorageClass fast does not allow volume expansion",
		}},
		"volumes that can": {[]client.Object{growing}, false, func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.Size = new(resource.MustParse("2Gi")) }, nil},
		"volumes of another class": {[]client.Object{class("fast", true), class("slow", false)}, false, func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.StorageClassName = new("slow") }, []string{
			"Replacing 2 members one at a time, starting with demo-1: PVC data-demo-0-0 has StorageClass fast, but the spec requests slow",
		}},
		"nodes that do not reach a volume": {[]client.Object{class("fast", true), onNodeA}, false, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.PodTemplate.Spec.NodeSelector = map[string]v1alpha1.LabelValue{corev1.LabelHostname: "b"}
		}, []string{exchanged}},
		"nodes that do not reach a volume, by affinity": {[]client.Object{class("fast", true), onNodeA}, false, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.PodTemplate.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: onlyOn("b")}}
		}, []string{exchanged}},
		"what pods refer to": {[]client.Object{class("fast", true), secret("there", "a")}, true, func(spec *v1alpha1.EtcdClusterSpec) {
			pod := &spec.PodTemplate.Spec
			pod.Env = []corev1.EnvVar{
				{Name: "A", Value: "a"},
				{Name: "B", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: from("there"), Key: "a"}}},
				{Name: "C", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: from("there"), Key: "b"}}},
				{Name: "D", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: from("gone"), Key: "b"}}},
				{Name: "E", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: from("gone"), Key: "c"}}},
				{Name: "F", ValueFrom: &corev1.EnvVarSource{ConfigMapKeyRef: &corev1.ConfigMapKeySelector{LocalObjectReference: from("optional"), Key: "c", Optional: new(true)}}},
				{Name: "G", ValueFrom: &corev1.EnvVarSource{ConfigMapKeyRef: &corev1.ConfigMapKeySelector{LocalObjectReference: from("config"), Key: "c"}}},
			}
			pod.Volumes = []v1alpha1.Volume{
				{Name: "s", Secret: &corev1.SecretVolumeSource{SecretName: "gone"}},
				{Name: "c", ConfigMap: &corev1.ConfigMapVolumeSource{LocalObjectReference: from("files")}},
				{Name: "e", EmptyDir: &corev1.EmptyDirVolumeSource{}},
				{Name: "p", Projected: &corev1.ProjectedVolumeSource{Sources: []corev1.VolumeProjection{
					{Secret: &corev1.SecretProjection{LocalObjectReference: from("there"), Items: []corev1.KeyToPath{{Key: "c"}}}},
					{ConfigMap: &corev1.ConfigMapProjection{LocalObjectReference: from("parts")}},
				}}},
			}
		}, []string{
			"Secret there has no key b, which spec.podTemplate.spec.env requires: add it",
			"Secret gone in spec.podTemplate.spec.env does not exist: create it",
			"ConfigMap config in spec.podTemplate.spec.env does not exist: create it",
			"Secret gone in spec.podTemplate.spec.volumes does not exist: create it",
			"ConfigMap files in spec.podTemplate.spec.volumes does not exist: create it",
			"Secret there has no key c, which spec.podTemplate.spec.volumes requires: add it",
			"ConfigMap parts in spec.podTemplate.spec.volumes does not exist: create it",
		}},
		"passwords": {[]client.Object{class("fast", true), secret("there", "password"), secret("other", "token")}, true, func(spec *v1alpha1.EtcdClusterSpec) {
			password := func(name string) *v1alpha1.AuthPasswordSecret {
				return &v1alpha1.AuthPasswordSecret{Name: name, Key: "password"}
			}
			spec.Security.Auth = v1alpha1.AuthSpec{Mode: v1alpha1.AuthEnabled, Users: []v1alpha1.AuthUser{
				{Name: "a", PasswordSecret: password("there")}, {Name: "b", PasswordSecret: password("gone")}, {Name: "c", PasswordSecret: password("other")}, {Name: "d"},
			}}
		}, []string{
			"the password of user b is missing: Secret gone does not exist; create it with the key password",
			"the password of user c is missing: Secret other has no password of 1 to 72 bytes in the key password",
		}},
		"authentication without users": {[]client.Object{class("fast", true)}, false, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Security.Auth.Mode = v1alpha1.AuthEnabled
		}, []string{"with spec.security.auth.mode Enabled, etcd rejects clients that are not declared as users: declare your users in spec.security.auth.users"}},
		"authentication without the user of the ready-made certificate": {[]client.Object{class("fast", true)}, false, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Security.Auth = v1alpha1.AuthSpec{Mode: v1alpha1.AuthEnabled, Users: []v1alpha1.AuthUser{{Name: "web"}}}
			spec.Security.TLS.Client.Mode = v1alpha1.ClientTLSRequired
		}, []string{"with spec.security.auth.mode Enabled, etcd rejects clients that are not declared as users: declare the user client in spec.security.auth.users for clients that use the certificate in Secret demo-client-tls"}},
		"certificates": {[]client.Object{class("fast", true)}, true, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Security.TLS.Peer = v1alpha1.PeerTLS{Mode: v1alpha1.PeerTLSRequired, Source: &v1alpha1.PeerCertificateSource{Secrets: &v1alpha1.PeerCertificateSecrets{Member: v1alpha1.CertificateSecret{Name: "given"}}}}
		}, []string{"peer certificates: Secret given does not exist"}},
		"the webhook for notifications": {[]client.Object{class("fast", true), secret("there", "url")}, true, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Notifications = &v1alpha1.NotificationsSpec{URLSecret: v1alpha1.URLSecret{Name: "there", Key: "URL"}, CASecret: &v1alpha1.SecretName{Name: "gone"}}
		}, []string{
			"Secret there has no key URL, which spec.notifications.urlSecret requires: add it",
			"Secret gone in spec.notifications.caSecret does not exist: create it",
		}},
		"names that are taken": {[]client.Object{
			class("fast", true),
			&corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "demo-client"}},
		}, true, func(*v1alpha1.EtcdClusterSpec) {}, []string{"Service demo-client exists but does not belong to this cluster; choose another name for the cluster, or delete the Service if nothing else uses it"}},
	} {
		t.Run(name, func(t *testing.T) {
			cluster, change, objects := demo(), test.change, test.objects
			if test.create {
				test.change(&cluster.Spec)
				change = nil
			} else {
				cluster, objects = demo("3.6.18", "3.6.18"), append(objects, claim("demo-0", "1Gi"), claim("demo-1", "1Gi"))
			}
			answer, logged := reviewed(t, interceptor.Funcs{}, cluster, change, objects...)
			check(t, answer, "")
			if !slices.Equal(answer.Warnings, test.want) || len(logged) > 0 {
				t.Errorf("got  %q (%v)\nwant %q", answer.Warnings, logged, test.want)
			}
		})
	}
}

func TestReview_WarnsOfAQuotaThatTheDatabaseDoesNotFitIn(t *testing.T) {
	for quota, warns := range map[v1alpha1.ConfigValue]bool{"20971520": true, "52428800": false} {
		cluster := demo("3.6.18")
		cluster.Status.DBSize, cluster.Status.Maintenance = new(resource.MustParse("30Mi")), &v1alpha1.MaintenanceStatus{Quota: new(resource.MustParse("100Mi"))}
		answer, _ := reviewed(t, interceptor.Funcs{}, cluster, func(spec *v1alpha1.EtcdClusterSpec) {
			spec.Config = map[string]v1alpha1.ConfigValue{"quota-backend-bytes": quota}
		}, class("fast", true))
		check(t, answer, "")
		if strings.Contains(strings.Join(answer.Warnings, " "), "is 20 MiB, but the database has 30 MiB") != warns || !warns && len(answer.Warnings) > 0 {
			t.Errorf("with a quota of %s, got %q", quota, answer.Warnings)
		}
	}
}

// TestAReviewThatCannotRead refuses nothing, warns of nothing and says in the log why.
func TestAReviewThatCannotRead(t *testing.T) {
	broken := errors.New("the API server is away")
	for name, change := range map[string]func(*v1alpha1.EtcdClusterSpec){
		"at creation": nil,
		"at a change": func(spec *v1alpha1.EtcdClusterSpec) { spec.Storage.Size = new(resource.MustParse("2Gi")) },
	} {
		cluster := demo("3.6.18")
		cluster.Spec.Security.Auth = v1alpha1.AuthSpec{Mode: v1alpha1.AuthEnabled, Users: []v1alpha1.AuthUser{{Name: "a", PasswordSecret: &v1alpha1.AuthPasswordSecret{Name: "gone", Key: "password"}}}}
		fails := interceptor.Funcs{
			Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
				return broken
			},
			List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error { return broken },
		}
		answer, logged := reviewed(t, fails, cluster, change)
		check(t, answer, "")
		if len(answer.Warnings) > 0 || len(logged) != 1 || !strings.Contains(logged[0], broken.Error()) {
			t.Errorf("%s: warned %q, logged %q", name, answer.Warnings, logged)
		}
	}
}
