//go:build bench

package bench

import (
	"context"
	"crypto/rand"
	"fmt"
	"strconv"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/live"
)

const (
	// loginWriteTimeout is the deadline of each write, including the login that it may need.
	loginWriteTimeout = time.Second
	// loginCalm is how long the client writes before the change, and how long no call may fail before a run ends.
	loginCalm = 5 * time.Second
	// A run also ends when a gap reaches loginGapLimit, or loginRunLimit after the change.
	loginGapLimit = 20 * time.Second
	loginRunLimit = time.Minute
	// loginSpeedup is how many times shorter than plain etcd's gap the release's must be if plain etcd stalls.
	loginSpeedup = 10

	// changedUser is the user whose password changes.
	changedUser = "app"
	// plainSigningMethod is the method with which plain etcd signs JWTs. The release must use the same one.
	plainSigningMethod = "HS256"
)

const loginHeader = "| writes per second | longest gap | plain etcd | logins (release / plain) | " +
	"failed writes (release / plain) | at most 2 s | a tenth of plain etcd's |\n" +
	"| --- | --- | --- | --- | --- | --- | --- |\n"

// loginRun is what the revocation of its token has cost a client.
type loginRun struct {
	gap            live.Gap
	logins, failed int
}

// logins measures how long a busy client cannot write after a change of another user has revoked its token.
func (b *clientBench) logins() {
	rows := ""
	for _, rate := range []int{300, 1000} {
		b.t.Run(strconv.Itoa(rate), func(t *testing.T) {
			k := live.Connect(t)
			release, password := measureReleaseLogins(k, rate)
			plain := measurePlainLogins(t, k, rate, password)
			rows += b.reportLogins(rate, release, plain)
		})
	}
	fmt.Printf("\n%s%s\n", loginHeader, rows)
}

// reportLogins adds the figures of a rate, fails the test if a target is missed, and returns the row of the table.
func (b *clientBench) reportLogins(rate int, release, plain loginRun) string {
	verdict := func(limit time.Duration) string {
		if release.gap.Length <= limit {
			return "met"
		}
		b.t.Errorf("%d writes per second: the longest gap is %s, want at most %.2f s",
			rate, release.gap, limit.Seconds())
		return "**missed**"
	}
	absolute := verdict(longestClientGap)
	relative := "plain etcd did not stall"
	if plain.gap.Length > longestClientGap {
		relative = verdict(plain.gap.Length / loginSpeedup)
	}
	prefix := fmt.Sprintf("logins.%d.", rate)
	*b.figures = append(*b.figures,
		Against(prefix+"gap", release.gap.Length.Seconds(), plain.gap.Length.Seconds(), "s"),
		Against(prefix+"logins", float64(release.logins), float64(plain.logins), "count"))
	return fmt.Sprintf("| %d | %s | %s | %d / %d | %d / %d | %s | %s |\n",
		rate, release.gap, plain.gap, release.logins, plain.logins, release.failed, plain.failed, absolute, relative)
}

// measureReleaseLogins measures a release of the cluster chart, and also returns its generated root password.
func measureReleaseLogins(k *live.Kubernetes, rate int) (run loginRun, password string) {
	const name = "release"
	for _, secret := range []string{"first-password", "second-password"} {
		k.MustCreate(randomSecret(k, secret))
	}
	k.Shell(fmt.Sprintf("helm install %[1]s ../../charts/etcd-cluster --namespace %[2]s "+
		"--set fullnameOverride=%[1]s,version=%[3]s "+
		`--set-json 'spec.security.auth.users=[{"name": %[4]q, "passwordSecret": {"name": "first-password"}}]'`,
		name, k.Namespace, live.EtcdVersion(), changedUser))
	k.WaitCondition(name, v1alpha1.ConditionAuthReady, v1alpha1.ReasonAuthEnabled, clientPatience)
	names := naming.Cluster{EtcdCluster: k.WaitSettled(name, clientPatience)}
	requireLikePlainEtcd(k, name)

	root := names.RootPassword()
	secret := &corev1.Secret{}
	if err := k.Get(k.T.Context(), client.ObjectKey{Namespace: k.Namespace, Name: root.Name}, secret); err != nil {
		k.T.Fatal(err)
	}
	password = string(secret.Data[root.Key])
	// The operator reacts to the spec immediately, but can take 30 s to notice a change within a Secret.
	run = measureRevocation(asRoot(k, password), names.ClientService(), rate, func() {
		k.Change(name, func(s *v1alpha1.EtcdClusterSpec) {
			s.Security.Auth.Users[0].PasswordSecret.Name = "second-password"
		})
	})
	k.Shell(fmt.Sprintf("helm uninstall %s --namespace %s --wait", name, k.Namespace))
	killMembers(k, name)
	return run, password
}

// requireLikePlainEtcd ends the test unless a cluster has the size and the tokens of [startPlainEtcd].
func requireLikePlainEtcd(k *live.Kubernetes, name string) {
	pods := k.Pods(name)
	if len(pods) != 3 {
		k.T.Fatalf("the release has %d members, but plain etcd has 3", len(pods))
	}
	for member := range pods {
		keys := resources.TokenKeysOf([]corev1.PodSpec{pods[member].Spec})
		if len(keys) != 1 || resources.TokenMethodOf(keys[0]) != plainSigningMethod {
			k.T.Fatalf("pod %s has the signing keys %q, but plain etcd uses %s", member, keys, plainSigningMethod)
		}
	}
}

// measurePlainLogins measures a hand-written StatefulSet whose users are managed through etcd's API.
func measurePlainLogins(t *testing.T, k *live.Kubernetes, rate int, password string) loginRun {
	const name = "plain"
	set := startPlainEtcd(k, name)
	must := func(_ any, err error) {
		k.T.Helper()
		if err != nil {
			k.T.Fatalf("changing the users of plain etcd: %v", err)
		}
	}
	ctx, cancel := context.WithTimeout(k.T.Context(), clientPatience)
	defer cancel()
	commit(ctx, t, k, name+"-client")
	anonymous := k.DirectEtcd(name, "")
	must(anonymous.UserAdd(ctx, changedUser, rand.Text()))
	must(anonymous.UserAdd(ctx, "root", password))
	must(anonymous.UserGrantRole(ctx, "root", "root"))
	must(anonymous.AuthEnable(ctx))

	root := asRoot(k, password)
	admin := root.DirectEtcd(name, "")
	run := measureRevocation(root, name+"-client", rate, func() {
		ctx, cancel := context.WithTimeout(ctx, loginGapLimit)
		defer cancel()
		must(admin.UserChangePassword(ctx, changedUser, rand.Text()))
	})
	k.MustDelete(set)
	killMembers(k, name)
	return run
}

// startPlainEtcd starts the three members of [handWritten] with JWTs.
func startPlainEtcd(k *live.Kubernetes, name string) *appsv1.StatefulSet {
	key := randomSecret(k, name+"-signing-key")
	set, services := handWritten(k, name)
	pod := &set.Spec.Template.Spec
	pod.Volumes = append(pod.Volumes, corev1.Volume{
		Name: key.Name, VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: key.Name}},
	})
	etcd := &pod.Containers[0]
	etcd.VolumeMounts = append(etcd.VolumeMounts, corev1.VolumeMount{Name: key.Name, MountPath: "/signing-key"})
	etcd.Args = append(etcd.Args,
		"--auth-token=jwt,ttl=1h,priv-key=/signing-key/password,sign-method="+plainSigningMethod)
	for _, object := range append(services, key, set) {
		k.MustCreate(object)
	}
	waitReplicas(k, set, 3)
	return set
}

// measureRevocation writes through a Service while change revokes the client's token.
func measureRevocation(k *live.Kubernetes, service string, rate int, change func()) loginRun {
	load := k.StartLoginLoad(service, rate, loginWriteTimeout)
	defer load.Close()
	time.Sleep(loginCalm)
	usual := load.LongestGap()
	if usual.Length > loginWriteTimeout {
		k.T.Fatalf("%s: the longest gap before the change is %s; run this on an idle machine", service, usual)
	}
	before := load.Calls()
	load.ResetGaps()
	deadline := time.Now().Add(loginRunLimit)
	change()
	for time.Now().Before(deadline) && load.LongestGap().Length < loginGapLimit {
		calls := load.Calls()
		if calls.Logins > before.Logins && time.Since(calls.LastFailure) > loginCalm {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	// The gap is read first, because writes can succeed once the load has stopped.
	gap := load.LongestGap()
	writes := load.Stop()
	after := load.Calls()
	run := loginRun{gap: gap, logins: after.Logins - before.Logins, failed: writes.Failed}
	rejected := after.Rejected - before.Rejected
	k.T.Logf("%s: longest gap %s (%s before the change), %d rejected calls, %d logins, %d of %d writes failed %v",
		service, gap, usual, rejected, run.logins, writes.Failed, writes.Sent, writes.Errors)
	if rejected == 0 || run.logins == 0 {
		k.T.Fatalf("%s: the change did not revoke the client's token, so the gap is not valid", service)
	}
	return run
}

// killMembers ends the pods of a deleted cluster. A member would otherwise keep checking the passwords of logins
// that have timed out, and take CPU from the next run.
func killMembers(k *live.Kubernetes, name string) {
	err := k.DeleteAllOf(k.T.Context(), &corev1.Pod{}, client.InNamespace(k.Namespace),
		client.MatchingLabels{v1alpha1.LabelCluster: name}, client.GracePeriodSeconds(1))
	if err != nil {
		k.T.Fatal(err)
	}
	waitGone(k, name)
}

// asRoot returns a copy of k whose etcd clients log in as root.
func asRoot(k *live.Kubernetes, password string) *live.Kubernetes {
	root := *k
	root.User = "root"
	root.Password = password
	return &root
}

// randomSecret builds a Secret with a random value under the key "password".
func randomSecret(k *live.Kubernetes, name string) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: k.Namespace, Name: name},
		StringData: map[string]string{corev1.BasicAuthPasswordKey: rand.Text()},
	}
}
