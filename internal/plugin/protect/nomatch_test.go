package protect_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/plugintest"
)

func TestRestoreKeys_WarnsInsteadOfOfferingAnUndoIfNothingMatched(t *testing.T) {
	for created, warns := range map[int64]bool{0: true, 2: false} {
		synctest.Test(t, func(t *testing.T) {
			k := drillable(t, "demo", func(*v1alpha1.EtcdClusterSpec) {})
			time.AfterFunc(5*time.Second, func() {
				restore := &v1alpha1.EtcdRestore{}
				err := k.Get(t.Context(), client.ObjectKey{Namespace: k.Namespace, Name: "undo"}, restore)
				if err == nil {
					restore.Status = v1alpha1.EtcdRestoreStatus{
						Phase: v1alpha1.RestorePhaseCompleted, KeyRestore: &v1alpha1.KeyRestoreStatus{Created: created},
						Conditions: []metav1.Condition{{Type: v1alpha1.ConditionComplete, Status: metav1.ConditionTrue}},
					}
					err = k.Update(t.Context(), restore)
				}
				if err != nil {
					t.Error(err)
				}
			})
			out, err := plugintest.Run(t, k, strings.Fields("restore demo --prefix /shpo/ --revision 5 --name undo --wait"), protect.Group)
			if err != nil || strings.Contains(out, "Warning: no key matched") != warns || strings.Contains(out, "To undo") == warns {
				t.Errorf("with %d created keys, got %v and:\n%s", created, err, out)
			}
		})
	}
}
