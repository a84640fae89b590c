package mirror

import (
	"context"
	"errors"
	"fmt"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/stream"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// checkBacklog warns of a watch that would endanger the source, and gives the user time to react. It does not refuse the watch,
// because only the user knows how much memory the source has. A backlog that cannot be measured does not stop the mirror either.
func (m *Mirror) checkBacklog(ctx context.Context, from int64) (*stream.Backlog, error) {
	backlog, err := stream.BacklogOf(ctx, m.source, from, from)
	if err != nil {
		return stream.Unmeasured(m.source), ctx.Err()
	}
	if unsafe := backlog.CheckWatchQuickly(ctx); errors.Is(unsafe, stream.ErrUnsafeWatch) {
		opens := m.options.Now().Add(m.options.WarnFor).UTC()
		m.note(func(s *Status) {
			s.Warning = fmt.Errorf("%w, starting at %s", unsafe, opens.Format("15:04:05 MST"))
		})
		return backlog, timeutil.Sleep(ctx, m.options.WarnFor)
	}
	return backlog, ctx.Err()
}
