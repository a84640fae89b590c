package source

import (
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestFiles_AreReadAsKubectlReadsThem(t *testing.T) {
	const manifest = "apiVersion: etcd.etcd.io/v1alpha1\nkind: EtcdCluster\nmetadata: {name: demo}\nspec:\n  backup:\n    store: {s3: {bucket: b}}\n"
	for _, utf16 := range []bool{false, true} {
		for _, content := range []string{"s3: {bucket: b}\n", "store:\n  s3: {bucket: b}\n", manifest} {
			store, _, err := readStore(plugintest.SavedAs(t, content, utf16))
			if err != nil || store.S3 == nil || store.S3.Bucket != "b" {
				t.Errorf("%q, UTF-16 %t: got %+v, %v", content, utf16, store, err)
			}
		}
	}
}
