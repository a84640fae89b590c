package past

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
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

// SendDeletions sends each revision that has deleted selected keys, with the command that restores them.
func (s Sources) SendDeletions(ctx context.Context, query task.Query, send Send) error {
	var current *keyDeletion
	flush := func() {
		if current != nil {
			send(task.Reply{Burst: current.summarize(kubectl.Cluster(s.Cluster.Namespace, s.Cluster.Name))})
		}
	}
	err := s.SendHistory(ctx, query, func(reply task.Reply) {
		c := reply.Change
		if c == nil {
			send(reply)
		}
		if c == nil || c.Kind != task.Remove {
			return
		}
		if current == nil || c.Revision != current.FirstRevision {
			flush()
			current = &keyDeletion{common: map[string]string{}, Burst: task.Burst{
				Time: cmp.Or(c.Time, c.After), Estimated: c.Time.IsZero(), FirstRevision: c.Revision,
				LastRevision: c.Revision,
			}}
		}
		current.add(string(c.Key), query.Selector.Prefixes)
	})
	flush()
	return err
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
	for _, prefix := range slices.Sorted(maps.Values(d.common)) {
		d.UndoPrefixes = append(d.UndoPrefixes, task.EscapeKey(prefix))
	}
	d.Undo = commands.RestoreKeys(d.others, d.UndoPrefixes, d.FirstRevision-1)
	return &d.Burst
}
