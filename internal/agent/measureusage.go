package agent

import (
	"context"
	"fmt"
	"runtime/debug"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/usage"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// usageMemory is the heap at which garbage is collected more often.
const usageMemory = 48 << 20

// measureUsage reports what fills the backup in From, or the live database, and its growth since the backup in To.
func measureUsage(ctx context.Context, sources past.Sources, query task.Query) (past.Answer, error) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(usageMemory))
	m := &usage.Measurement{Prefix: strings.Join(query.Selector.Prefixes, ""), Depth: query.Depth}
	readBackup := func(name string, read func(context.Context, *snapshot.Copy) error) error {
		manifest, err := snapshot.Load(ctx, sources.Store, sources.Cluster, name)
		if err != nil {
			return err
		}
		database, err := snapshot.CopyBackup(ctx, sources.Store, manifest, sources.Identities, sources.Scratch)
		if err != nil {
			return err
		}
		return read(ctx, database)
	}
	var err error
	if query.From.Backup != "" {
		m.Source, err = "backup "+query.From.Backup, readBackup(query.From.Backup, m.Read)
	} else {
		m.Source, err = "the live cluster", m.ReadMember(ctx, sources.Live, sources.Scratch)
	}
	if m.Since = query.To.Backup; err == nil && m.Since != "" {
		err = readBackup(m.Since, m.Compare)
	}
	if err != nil {
		return past.Answer{}, err
	}
	result, cutTo := m.Result()
	answer := past.Answer{Usage: &result}
	if cutTo >= 0 && cutTo < query.Depth+strings.Count(strings.TrimPrefix(m.Prefix, "/"), "/") {
		answer.Notes = []string{fmt.Sprintf("There are too many prefixes to list those with more than %d parts; select some with --prefix", cutTo)}
	}
	return answer, nil
}
