package source

import (
	"strings"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestReadStore_RefusesAHugeExponentQuickly(t *testing.T) {
	for _, resources := range []string{"requests: {memory: '1e-999999999'}", "Limits: {cpu: ' 1e-999999999'}"} {
		file := plugintest.SavedAs(t, "store: {s3: {bucket: b}}\nagent: {resources: {"+resources+"}}", false)
		result := make(chan error, 1)
		go func() {
			_, _, err := readStore(file)
			result <- err
		}()
		select {
		case err := <-result:
			if err == nil || !strings.Contains(err.Error(), `1e-999999999" is not a quantity`) {
				t.Errorf("%s: got %v", resources, err)
			}
		case <-time.After(5 * time.Second):
			t.Fatalf("%s: reading the file hangs", resources)
		}
	}
}
