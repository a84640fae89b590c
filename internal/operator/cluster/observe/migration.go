package observe

import (
	"context"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/migration"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

func (r *Reader) migration() *migration.Reader {
	return &migration.Reader{Reader: r.Reader, Etcd: r.Etcd}
}

// readMigration adds the aliases, and the checks of a migration's source, to an observation.
func (r *Reader) readMigration(ctx context.Context, held inKubernetes, observed *Observed) (err error) {
	c := observed.Desired
	if observed.Aliases, err = r.migration().Aliases(ctx, c, held.Aliases); err != nil || !c.Lifecycle().Migrating() {
		return err
	}
	observed.Desired.SourcePods = migration.SourcePods(observed.Migration.StatefulSet, observed.Etcd.List)
	credentials := r.tls(c).Credentials(c, held.planes)
	joiner := migration.Joiner{
		Planes: held.planes, RootCertificate: credentials != nil && credentials.IsRoot && c.TLS().TalksTLS(state.PlaneClient), RootPassword: observed.Passwords[state.RootUser],
	}
	return r.migration().Check(ctx, c, joiner, observed.Etcd.List, observed.SourceEndpoints, &observed.Migration)
}
