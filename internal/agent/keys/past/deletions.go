package past

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// maxDeletions is how many deletions are listed.
	maxDeletions = 1000
	// namedKeys is how many keys of a deletion are listed.
	namedKeys = 5
	// maxRestoredKeys and maxRestoredKeyLength are the limits of spec.keys.names in an EtcdRestore.
	maxRestoredKeys      = 100
	maxRestoredKeyLength = 1024
)

// keyDeletion has the selected keys that one revision has deleted.
type keyDeletion struct {
	task.Burst
	// keys has all of them, unless a restore cannot name them.
	keys    []string
	tooMany bool
	// common has the longest common prefix of the keys below each selected prefix. Others has the remaining keys.
	common map[string]string
	others []string
}

// SendDeletions sends the latest revisions that have deleted selected keys, each with the command that restores them.
func (s Sources) SendDeletions(ctx context.Context, query task.Query, send Send) error {
	var latest []*keyDeletion
	var first int64
	count := 0
	err := s.SendHistory(ctx, query, func(reply task.Reply) {
		c := reply.Change
		if c == nil {
			send(reply)
		}
		if c == nil || c.Kind != task.Remove {
			return
		}
		if count == 0 || c.Revision != latest[len(latest)-1].FirstRevision {
			next := &keyDeletion{common: map[string]string{}}
			next.Time, next.Estimated = cmp.Or(c.Time, c.After), c.Time.IsZero()
			next.FirstRevision, next.LastRevision = c.Revision, c.Revision
			latest = append(latest[max(0, len(latest)+1-maxDeletions):], next)
			first = cmp.Or(first, c.Revision)
			count++
		}
		latest[len(latest)-1].add(string(c.Key), query.Selector.Prefixes)
	})
	commands := kubectl.Cluster(s.Cluster.Namespace, s.Cluster.Name)
	if count > maxDeletions {
		send(task.Reply{Note: fmt.Sprintf("Warning: only the latest %d of %d deletions are listed; "+
			"select fewer keys or a shorter period", maxDeletions, count)})
	}
	if count > 1 {
		all := commands.RestoreKeys(escaped(query.Selector.Keys), escaped(query.Selector.Prefixes), first-1)
		send(task.Reply{Note: "To restore every missing key as it was before the first deletion, run: " + all})
	}
	for _, deletion := range latest {
		send(task.Reply{Burst: deletion.summarize(commands)})
	}
	return err
}

func escaped(keys []string) (texts []string) {
	for _, key := range keys {
		texts = append(texts, task.EscapeKey(key))
	}
	return texts
}

func (d *keyDeletion) add(key string, selected []string) {
	text := task.EscapeKey(key)
	d.Missing++
	if len(d.Deleted) < namedKeys {
		d.Deleted = append(d.Deleted, text)
	}
	d.tooMany = d.tooMany || len(d.keys) == maxRestoredKeys || len(text) > maxRestoredKeyLength
	if !d.tooMany {
		d.keys = append(d.keys, text)
	}
	i := slices.IndexFunc(selected, func(prefix string) bool { return strings.HasPrefix(key, prefix) })
	if i < 0 {
		d.others = append(d.others, text)
		return
	}
	common, seen := d.common[selected[i]]
	if !seen {
		common = key[:min(len(key), max(len(selected[i]), maxRestoredKeyLength/len(`\x00`)))]
	}
	for !strings.HasPrefix(key, common) {
		common = common[:len(common)-1]
	}
	d.common[selected[i]] = common
}

func (d *keyDeletion) summarize(commands kubectl.ClusterCommands) *task.Burst {
	d.Kinds = map[string]int{"keys": d.Missing}
	if !d.tooMany {
		d.Undo = commands.RestoreKeys(d.keys, nil, d.FirstRevision-1)
		return &d.Burst
	}
	d.UndoPrefixes = escaped(slices.Sorted(maps.Values(d.common)))
	d.Undo = commands.RestoreKeys(d.others, d.UndoPrefixes, d.FirstRevision-1)
	return &d.Burst
}
