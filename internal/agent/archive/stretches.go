package archive

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
)

// Stretch is a part of a cluster's life that any revision and any moment of can be recovered.
type Stretch struct {
	First, Last int64
	From, Until time.Time
	// Missing is how many revisions are missing after it, before others are archived.
	Missing int64
	// Bases are the names of its base backups.
	Bases []string
	// Size is that of its segments. Lags are the periods whose changes were received so late that their times are unknown.
	Size int64
	Lags []Gap
}

// String says from where to where it reaches, and what is missing after it.
func (s Stretch) String() string {
	said := fmt.Sprintf("revision %d (%s) to %d (%s)", s.First, s.From.Format(time.RFC3339Nano), s.Last, s.Until.Format(time.RFC3339Nano))
	if s.Missing != 0 {
		said += fmt.Sprintf(", after which the revisions %d to %d are missing", s.Last+1, s.Last+s.Missing)
	}
	return said
}

// Stretches tells what is archived of a cluster, the oldest first, by the names of what there is: nothing is read.
func Stretches(ctx context.Context, s objectstore.Store, c snapshot.Cluster) ([]Stretch, error) {
	all, err := list(ctx, s, c)
	return stretchesOf(all), err
}

// Restorable is like [Stretches], without the base backups that have been deleted and the changes that need them.
func Restorable(ctx context.Context, s objectstore.Store, c snapshot.Cluster) ([]Stretch, error) {
	all, err := list(ctx, s, c)
	for i := range all {
		all[i].bases = slices.DeleteFunc(all[i].bases, func(b base) bool {
			manifest, failed := s.List(ctx, path.Join(c.Folder(), b.backup, snapshot.ManifestName))
			err = cmp.Or(err, failed)
			return len(manifest) == 0
		})
	}
	return stretchesOf(all), err
}

// stretchFrom begins a stretch with a base and its segments.
func stretchFrom(b base, c chain) Stretch {
	s := Stretch{First: b.lastRevision, From: b.ended}
	for _, seg := range c.segments {
		s.Size += seg.size
		switch last := len(s.Lags) - 1; {
		case seg.behindSince.IsZero():
		case last >= 0 && !seg.behindSince.After(s.Lags[last].Until):
			s.Lags[last].Until = seg.until
		default:
			s.Lags = append(s.Lags, Gap{From: seg.behindSince, Until: seg.until})
		}
	}
	return s
}

func stretchesOf(all []history) (stretches []Stretch) {
	for _, h := range all {
		for n, b := range h.bases {
			c := h.chain(b)
			if n == 0 || b.revision > stretches[len(stretches)-1].Last {
				stretches = append(stretches, stretchFrom(b, c))
			}
			s := &stretches[len(stretches)-1]
			s.Last, s.Until, s.Missing, s.Bases = c.last, c.until, 0, append(s.Bases, b.backup)
			if c.next != 0 {
				s.Missing = c.next - c.last - 1
			}
		}
	}
	return stretches
}

// available says what can be chosen.
func available(all []history) string {
	var said []string
	for _, stretch := range stretchesOf(all) {
		said = append(said, stretch.String())
	}
	if len(said) == 0 {
		return "nothing"
	}
	return strings.Join(said, ", and ")
}
