//go:build integration

package validation

import (
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// chartChoices are values of the cluster chart with the field that each sets. The first option is the initial state.
var chartChoices = []struct {
	field   string
	options [][2]string
}{
	{"{.spec.size}", [][2]string{{"replicaCount=1", "1"}, {"", "3"}, {"replicaCount=5", "5"}}},
	{"{.spec.security.auth.mode}", [][2]string{{withoutAuth, "Disabled"}, {"", "Enabled"}}},
	{"{.spec.storage.size}", [][2]string{{"persistence.size=1Gi", "1Gi"}, {"", "8Gi"}, {"spec.storage.size=2Gi", "2Gi"}}},
	{"{.spec.config.auto-compaction-retention}", [][2]string{{"autoCompactionRetention=1h", "1h"}, {"", ""}, {"autoCompactionRetention=2h", "2h"}}},
	{"{.spec.podTemplate.metadata.labels.team}", [][2]string{{"", ""}, {"podLabels.team=a", "a"}, {"podLabels.team=b", "b"}}},
	{"{.spec.podTemplate.spec.tolerations[*].key}", [][2]string{{"tolerations[0].key=a", "a"}, {"", ""}}},
	{"{.spec.security.tls.client.mode}{.spec.security.tls.client.clientCertificates}", [][2]string{
		{withoutTLS, "Disabled"}, {withTLS, "Required"}, {withoutCertificates, "RequiredDisabled"},
	}},
}

// These values also end a protection of existing data.
const (
	withoutAuth         = "auth.rbac.create=false,spec.security.auth.mode=Disabled"
	withoutTLS          = "auth.client.secureTransport=false,spec.security.tls.client.mode=Disabled"
	withoutCertificates = withTLS + ",spec.security.tls.client.clientCertificates=Disabled"
)

// chartRelease is a release of the cluster chart whose cluster is called demo.
type chartRelease struct {
	*testing.T
	namespace, fixed string
}

func (r chartRelease) run(program string, args ...string) (string, error) {
	return ask(r.T, newName(), program, append(args, "--namespace", r.namespace)...) // The input defeats the cache.
}

// upgrade installs or upgrades the release, and follows the advice about field ownership.
func (r chartRelease) upgrade(chosen []int, more ...string) (string, error) {
	args := []string{"upgrade", "demo", clusterChart, "--install", "--take-ownership", "--force-conflicts", "--history-max=0", "--set", r.fixed}
	for i, choice := range chartChoices {
		args = append(args, "--set="+choice.options[chosen[i]][0])
	}
	output, err := r.run("helm", append(args, more...)...)
	advice := regexp.MustCompile(`upgrade again: kubectl (.*) '(.*)'`).FindStringSubmatch(output)
	if advice == nil {
		return output, err
	}
	kubectl(r.T, append(strings.Fields(advice[1]), advice[2])...)
	again, err := r.run("helm", append(args, more...)...)
	return output + again, err
}

func (r chartRelease) expect(chosen []int) {
	r.Helper()
	fields, want := "jsonpath=", ""
	for i, choice := range chartChoices {
		fields, want = fields+choice.field+";", want+choice.options[chosen[i]][1]+";"
	}
	if got, err := r.run("kubectl", "get", "etcdcluster/demo", "--output", fields); got != want {
		r.Fatalf("the cluster has %s, and the values say %s: %v", got, want, err)
	}
}

// walk upgrades the release with random values, also after a failure, and rolls it back.
func (r chartRelease) walk(random *rand.Rand, steps int) {
	chosen, deployed := make([]int, len(chartChoices)), map[int][]int{}
	for revision := 1; revision <= steps; revision++ {
		var output string
		var err error
		switch kind := random.IntN(4); {
		case revision == 3 || revision > 3 && kind == 0:
			if output, err := r.upgrade(chosen, "--set", "version=mistyped"); err == nil {
				r.Fatalf("a mistyped version was accepted: %s", output)
			}
			continue
		case revision > 4 && kind == 1:
			to := slices.Sorted(maps.Keys(deployed))[random.IntN(len(deployed))]
			chosen = slices.Clone(deployed[to])
			output, err = r.run("helm", "rollback", "demo", strconv.Itoa(to), "--force-conflicts", "--history-max=0")
		default:
			output, err = r.upgrade(chosen)
		}
		if err != nil {
			r.Fatalf("revision %d with %v: %v: %s", revision, chosen, err, output)
		}
		r.expect(chosen)
		deployed[revision] = slices.Clone(chosen)
		for i, choice := range chartChoices {
			chosen[i] = random.IntN(len(choice.options))
		}
	}
}

func TestClusterChart_MatchesItsValuesAfterEachSuccess(t *testing.T) {
	seed, _ := strconv.ParseUint(os.Getenv("TEST_SEED"), 10, 64)
	steps := 10
	if os.Getenv("SWEEP") == "full" {
		steps = 60
	}
	for _, fixed := range []string{"fullnameOverride=demo", "existingCluster=demo"} {
		t.Run(fixed, func(t *testing.T) {
			r := chartRelease{t, newName(), fixed}
			kubectl(t, "create", "namespace", r.namespace)
			if strings.HasPrefix(fixed, "existing") {
				apply(t, `{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: demo, namespace: `+r.namespace+`},
					spec: {size: 1, storage: {size: 1Gi}, config: {auto-compaction-retention: 1h}, security: {auth: {mode: Disabled}, tls: {client: {mode: Disabled}}},
					podTemplate: {spec: {tolerations: [{key: a}]}}}}`)
			}
			r.walk(rand.New(rand.NewPCG(seed, 0)), steps)
		})
	}
}

func TestClusterChart_RemovesWhatTheCreatorOfTheClusterOwnsToo(t *testing.T) {
	r := chartRelease{t, newName(), "existingCluster=demo"}
	kubectl(t, "create", "namespace", r.namespace)
	apply(t, `{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: demo, namespace: `+r.namespace+`},
		spec: {size: 1, storage: {size: 1Gi}, config: {auto-compaction-retention: 1h}, security: {auth: {mode: Disabled}, tls: {client: {mode: Disabled}}},
		podTemplate: {metadata: {labels: {team: a}}, spec: {tolerations: [{key: a}], env: [{name: TZ, value: UTC}]}}}}`)
	with, without := []int{0, 0, 0, 0, 1, 0, 0}, []int{0, 0, 0, 1, 0, 1, 0}
	if output, err := r.upgrade(with, "--set", "extraEnvVars[0].name=TZ,extraEnvVars[0].value=UTC"); err != nil {
		t.Fatal(err, output)
	}
	const fields = `spec.config.auto-compaction-retention, spec.podTemplate.metadata.labels.team, spec.podTemplate.spec.env[{"name":"TZ"}], spec.podTemplate.spec.tolerations,`
	if output, err := r.upgrade(without); err != nil || !strings.Contains(output, "cannot remove "+fields) {
		t.Fatal(err, output)
	}
	r.expect(without)
}
