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
		store, err := readStore(plugintest.SavedAs(t, content, false))
		if problem == "" && (err != nil || store.S3.Prefix != "01") || problem != "" && (err == nil || !strings.Contains(err.Error(), problem)) {
			t.Errorf("%q: got %+v, %v; want the problem %q", content, store, err, problem)
		}
	}
}
