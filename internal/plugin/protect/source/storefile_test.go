package source

import (
	"strings"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestReadStore(t *testing.T) {
	const (
		secret  = "apiVersion: v1\nkind: Secret\nmetadata: {name: s3}\n"
		cluster = "{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, spec: {backup: {store: {s3: {bucket: b, prefix: '01'}}}}}\n"
		plain   = "apiVersion: etcd.etcd.io/v1alpha1\nkind: EtcdCluster\nspec: {size: 1}\n"
	)
	for content, problem := range map[string]string{
		secret + "---\n" + cluster:                          "",
		"---\n# comment\n---\n" + plain + "---\n" + cluster: "",
		"apiVersion: v1\nkind: List\nitems:\n- " + cluster:  "",
		"---\n" + cluster + "---\n" + cluster:               "",
		"s3: {bucket: b, prefix: 01}":                       "s3.prefix must be a string",
		"s3: {bucket: b, prefix: no}":                       "s3.prefix must be a string",
		"s3: {bucket: b, prefx: a}":                         `unknown field "prefx"`,
		secret:                                              "contains no store",
		"s3: {bucket: other}\n---\n" + cluster:              "has 2 stores",
	} {
		store, _, err := readStore(plugintest.SavedAs(t, content, false))
		if problem == "" && (err != nil || store.S3.Prefix != "01") || problem != "" && (err == nil || !strings.Contains(err.Error(), problem)) {
			t.Errorf("%q: got %+v, %v; want the problem %q", content, store, err, problem)
		}
	}
}

func TestStoreFile_GivesItsAgentSettings(t *testing.T) {
	const (
		backup  = "{store: {s3: {bucket: b}}, agent: {env: [{name: HTTPS_PROXY, value: p}], labels: {team: shop}}}"
		cluster = "{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdCluster, spec: {backup: " + backup + "}}"
	)
	for _, content := range []string{
		backup, "backup: " + backup, cluster, "s3: {bucket: b}\n---\n" + cluster,
		"{apiVersion: etcd.etcd.io/v1alpha1, kind: EtcdBackup, spec: " + backup + "}",
	} {
		flags := StoreFlags{File: plugintest.SavedAs(t, content, false), account: "reader"}
		located, err := flags.Backup(t.Context(), plugintest.ClientWith(t), "")
		if err != nil {
			t.Fatalf("%s: %v", content, err)
		}
		agent := located.Spec.Agent
		if len(agent.Env) != 1 || agent.Labels["team"] != "shop" || agent.ServiceAccountName != "reader" {
			t.Errorf("%s: the agent has %+v", content, agent)
		}
	}
}
