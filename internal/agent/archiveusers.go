package agent

import (
	"cmp"
	"context"
	"log"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// authRevision returns etcd's revision of users and roles, or 0 if it is unknown.
func authRevision(ctx context.Context, client *clientv3.Client) uint64 {
	ctx, cancel := context.WithTimeout(ctx, answerLimit)
	defer cancel()
	status, err := client.AuthStatus(ctx)
	if err != nil {
		return 0
	}
	return status.AuthRevision
}

// withinUsersInterval reports whether a base for changed users at this time is too recent for another one.
func withinUsersInterval(last time.Time) bool { return time.Since(last).Abs() < 15*time.Minute }

// followUsers requests a new base when users, roles or passwords have changed, because a watch does not report them. It waits
// until they are the same in two checks, and 15 minutes between requests.
func (r archiver) followUsers(ctx context.Context) {
	var stored, previous uint64
	for r.task.Login && timeutil.Sleep(ctx, min(2*r.task.Archive.FlushInterval, 10*time.Second)) == nil {
		client, name := r.client.Load(), r.follow.Status().Base
		if client == nil || name == "" {
			continue
		}
		current := authRevision(ctx, client)
		stable := current != 0 && current == previous
		if previous = current; !stable || current == stored || withinUsersInterval(time.Unix(r.usersChanged.Load(), 0)) {
			continue
		}
		base, err := snapshot.Load(ctx, r.store, cluster(r.task), name)
		if err != nil {
			continue
		}
		switch {
		case cmp.Or(base.AuthRevision, stored, current) == current: // Earlier releases did not record the revision.
		case base.ForUsers && withinUsersInterval(base.Begun):
			r.usersChanged.Store(base.Begun.Unix()) // Each change of spec.security.auth restarts the archiver.
			continue
		default:
			log.Print("etcd-agent: users or roles have changed, taking a new base backup")
			r.usersChanged.Store(time.Now().Unix())
			r.follow.RenewBase()
		}
		stored = current
	}
}
