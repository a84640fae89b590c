package agent

import (
	"encoding/json"
	"log"
	"net/http"
	"sync"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/mirror"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// mirrorRatePeriod is the period over which the write rates of a lagging mirror and its source are compared.
const mirrorRatePeriod = 30 * time.Second

// mirrorRates measures whether a lagging mirror gains on its source.
type mirrorRates struct {
	mutex    sync.Mutex
	measured task.Mirrored
	warning  string
	// start is the status at the beginning of the current period.
	start   mirror.Status
	startAt time.Time
}

func (m *mirrorRates) observe(now time.Time, status mirror.Status) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.warning = ""; status.Warning != nil {
		m.warning = errtext.Line(status.Warning)
	}
	switch elapsed := now.Sub(m.startAt); {
	case m.start.Revision == 0 || status.Lag(now) <= task.MirrorLag:
		m.measured = task.Mirrored{}
	case elapsed < mirrorRatePeriod:
		return
	default:
		rate := func(revisions int64) int64 { return int64(float64(revisions) / elapsed.Seconds()) }
		m.measured = task.Mirrored{
			Backlog:    status.SourceRevision - status.Revision,
			SourceRate: rate(status.SourceRevision - m.start.SourceRevision), Rate: rate(status.Revision - m.start.Revision),
		}
	}
	m.start, m.startAt = status, now
}

func (m *mirrorRates) answer(w http.ResponseWriter, _ *http.Request) {
	m.mutex.Lock()
	measured := m.measured
	measured.Warning = m.warning
	m.mutex.Unlock()
	if err := json.NewEncoder(w).Encode(measured); err != nil {
		log.Print("etcd-agent: ", err)
	}
}
