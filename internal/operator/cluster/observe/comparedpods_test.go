package observe

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// hangingMember never answers the first request for hashes, like a pod that has been deleted.
type hangingMember struct{ hashedData }

func (h *hangingMember) Hashes(
	ctx context.Context, endpoints []etcd.Endpoint, revision int64,
) ([]state.DataHash, error) {
	hashes, err := h.hashedData.Hashes(ctx, endpoints, revision)
	if len(h.asked) == 1 {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return hashes, err
}

func TestComparison_EndsWithThePodOfItsMember(t *testing.T) {
	for name, c := range map[string]struct {
		stop func(*state.Pod)
		rest time.Duration
	}{
		"evicted":   {func(pod *state.Pod) { pod.UID = "next" }, 0},
		"OOMKilled": {func(pod *state.Pod) { pod.Restarts++ }, time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := Reader{Reader: &kube.Reader{Now: time.Now}, Etcd: &hangingMember{}}
				compare := func(change func(*state.Pod)) state.Comparison {
					seen := settled(time.Now())
					seen.Cluster.Recorded.DataCheck = &v1alpha1.DataCheckStatus{Differs: true}
					change(&seen.Members[1].Pod)
					defer synctest.Wait()
					return r.compared(t.Context(), seen)
				}
				if got := compare(func(*state.Pod) {}); !got.Pending {
					t.Fatalf("the comparison does not hang: %+v", got)
				}
				time.Sleep(5 * time.Minute)
				compare(c.stop)
				if c.rest > 0 {
					time.Sleep(c.rest)
					if got := compare(c.stop); !strings.Contains(got.Error, "member demo-1 has stopped") {
						t.Errorf("the comparison may have killed the member, and has to rest: %+v", got)
					}
					time.Sleep(failureRest - c.rest)
				}
				if got := compare(c.stop); len(got.Hashes) != 3 {
					t.Errorf("the members were not compared again: %+v", got)
				}
			})
		})
	}
}
