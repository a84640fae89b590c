package cli

import (
	"os"
	"strings"
	"testing"
)

func TestQuantityPattern_IsTheOneInTheCRDs(t *testing.T) {
	crd, err := os.ReadFile("../../../config/crd/bases/etcd.etcd.io_etcdbackups.yaml")
	if err != nil || !strings.Contains(string(crd), "pattern: "+quantityPattern.String()+"\n") {
		t.Errorf("the CRD does not have the pattern %s: %v", quantityPattern, err)
	}
}

func TestResourceFlag_RefusesALongExponent(t *testing.T) {
	for value, valid := range map[string]bool{"memory=256Mi,cpu=1e-1": true, "memory=1e-999": false} {
		if err := (resourceFlag{}).Set(value); (err == nil) != valid {
			t.Errorf("%s: got %v", value, err)
		}
	}
}
