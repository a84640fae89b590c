package past

import (
	"cmp"
	"context"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// burstPause is the longest time between two deletions of one burst.
	burstPause = 5 * time.Second
	// namedKeys is how many keys of a burst are named.
	namedKeys = 5
)

// SendDeletions sends the deletions of the selected keys as bursts, each with the command that restores the state before it. Without
// times, a burst is a run of adjacent revisions.
func (s Sources) SendDeletions(ctx context.Context, query task.Query, send Send) error {
	var burst *task.Burst
	var last time.Time
	flush := func() {
		if burst != nil {
			send(task.Reply{Burst: burst})
		}
	}
	commands := kubectl.Cluster(s.Cluster.Namespace, s.Cluster.Name)
	err := s.SendHistory(ctx, query, func(reply task.Reply) {
		c := reply.Change
		if c == nil {
			send(reply)
		}
		if c == nil || c.Kind != task.Remove {
			return
		}
		timed := !c.Time.IsZero() && !last.IsZero()
		if burst == nil || timed && c.Time.Sub(last) > burstPause || !timed && c.Revision > burst.LastRevision+1 {
			flush()
			burst = &task.Burst{
				Time: cmp.Or(c.Time, c.After), Estimated: c.Time.IsZero(), FirstRevision: c.Revision, Kinds: map[string]int{},
				Undo: commands.RestoreKeys(escaped(query.Selector.Keys), escaped(query.Selector.Prefixes), c.Revision-1),
			}
		}
		burst.Kinds["keys"]++
		if burst.LastRevision, burst.Missing, last = c.Revision, burst.Missing+1, c.Time; len(burst.Deleted) < namedKeys {
			burst.Deleted = append(burst.Deleted, task.EscapeKey(string(c.Key)))
		}
	})
	flush()
	return err
}

func escaped(keys []string) (texts []string) {
	for _, key := range keys {
		texts = append(texts, task.EscapeKey(key))
	}
	return texts
}
