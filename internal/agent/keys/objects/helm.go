package objects

import (
	"cmp"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/keys/past"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject"
)

const (
	helmHook             = "helm.sh/hook"
	helmReleaseName      = "meta.helm.sh/release-name"
	helmReleaseNamespace = "meta.helm.sh/release-namespace"
	// fluxNamespace is a label with the namespace in which Flux stores a release by default.
	fluxNamespace = "helm.toolkit.fluxcd.io/namespace"
)

var recordName = regexp.MustCompile(`^sh\.helm\.release\.v1\.(.+)\.v([0-9]+)$`)

// release identifies a Helm release by where it is stored.
type release struct{ namespace, name string }

// releaseRecord is the Secret or ConfigMap in which Helm stores one revision of a release.
type releaseRecord struct {
	release
	number int
}

func releaseRecordOf(key kubeobject.Key) (record releaseRecord, is bool) {
	if key.Directory != "secrets" && key.Directory != "configmaps" {
		return record, false
	}
	parts := recordName.FindStringSubmatch(key.Name)
	if parts == nil {
		return record, false
	}
	number, err := strconv.Atoi(parts[2])
	return releaseRecord{release{key.Namespace, parts[1]}, number}, err == nil
}

// contains reports whether an object is a record of the release, or has its annotations.
func (r release) contains(s stored) bool {
	if record, is := releaseRecordOf(s.key); is {
		return record.release == r
	}
	// Controllers copy annotations to the objects that they own.
	return s.Object != nil && len(s.OwnerReferences) == 0 && s.Annotations[helmReleaseName] == r.name &&
		(s.Annotations[helmReleaseNamespace] == r.namespace || s.Labels[fluxNamespace] == r.namespace)
}

// hook is the creation of a Helm hook. Helm writes the release's record just before it.
type hook struct {
	revision int64
	events   string
}

// helmHistory has the versions of the records of all releases.
type helmHistory struct {
	controlPlane
	records  map[releaseRecord][]keyVersion
	releases map[release][]releaseRecord
	// hookAfter has the events of the hook that followed the write of a record, by the revision of that write.
	hookAfter map[int64]string
	deletions []*deletion
}

// findUninstalls returns a deletion for each run of helm uninstall. It begins when Helm marks the latest record as uninstalling.
func (l *deletionLog) findUninstalls(timelines map[string][]keyVersion, hooks []hook, deletions []*deletion) (uninstalls []*deletion) {
	h := helmHistory{
		controlPlane: l.controlPlane, records: map[releaseRecord][]keyVersion{}, releases: map[release][]releaseRecord{},
		hookAfter: map[int64]string{}, deletions: deletions,
	}
	paths := map[string]releaseRecord{}
	var writes []int64
	for path, versions := range timelines {
		if record, is := releaseRecordOf(l.parse(path, past.Value{}).key); is {
			paths[path], h.records[record], h.releases[record.release] = record, versions, append(h.releases[record.release], record)
			for _, v := range versions {
				writes = append(writes, v.Revision)
			}
		}
	}
	slices.Sort(writes)
	for _, hook := range hooks {
		if next, _ := slices.BinarySearch(writes, hook.revision); next > 0 {
			h.hookAfter[writes[next-1]] = cmp.Or(h.hookAfter[writes[next-1]], hook.events)
		}
	}
	for _, path := range slices.Sorted(maps.Keys(paths)) {
		record, versions := paths[path], timelines[path]
		for i := 1; i < len(versions); i++ {
			if versions[i].Version > 1 && h.beginsUninstall(record, l.parse(path, versions[i-1].Value), i) {
				var uninstall *deletion
				uninstall, i = h.uninstallAround(path, record, i)
				uninstalls = append(uninstalls, uninstall)
			}
		}
		for _, d := range l.byPath[path] {
			d.pruned = d.pruned || h.isPruned(record, d)
		}
	}
	return uninstalls
}

// beginsUninstall reports whether Helm wrote a version of a record to uninstall the release. If the record is encrypted at rest, that follows from the
// order of Helm's requests: it updates the latest record, and then deletes the objects. Only the update that completes an installation or an upgrade
// can look the same.
func (h helmHistory) beginsUninstall(record releaseRecord, previous stored, i int) bool {
	versions := h.records[record]
	write := versions[i]
	if object := kubeobject.Parse(write.Bytes); object != nil {
		return object.Labels["status"] == "uninstalling" && previous.Object != nil && previous.Labels["status"] != "uninstalling"
	}
	if events := h.hookAfter[previous.Revision]; events != "" && !h.deleteHookAfter(previous.Revision) && events != "test" {
		return false
	}
	deleted := h.deletedAfter(record, write, revisionAt(versions, i+1))
	if deleted == nil {
		return false
	}
	between := func(revision int64) bool {
		return write.Version == 2 && write.Created < revision && revision < write.Revision
	}
	return !between(deleted.Created) && !slices.ContainsFunc(h.releases[record.release], func(other releaseRecord) bool {
		superseded := slices.ContainsFunc(h.records[other], func(v keyVersion) bool { return v.Version > 1 && between(v.Revision) })
		return other.number < record.number && superseded || other.number > record.number && existsAt(h.records[other], deleted.began)
	})
}

// deletedAfter returns an object of a release that was deleted right after a write of its record and before the next one. It prefers an unencrypted one.
func (h helmHistory) deletedAfter(record releaseRecord, write keyVersion, next int64) (encrypted *deletion) {
	for _, d := range h.deletions {
		switch {
		case d.began <= write.Revision || d.began > next || !d.when.Follows(write.when):
		case d.Object != nil && record.contains(d.stored):
			return d
		case d.Object == nil && d.key.Namespace == record.namespace:
			encrypted = cmp.Or(encrypted, d)
		}
	}
	return encrypted
}

func (h helmHistory) deleteHookAfter(revision int64) bool {
	return strings.Contains(h.hookAfter[revision], "-delete")
}

// uninstallAround builds the deletion of a release from a version of its record, and returns the last version that belongs to it.
func (h helmHistory) uninstallAround(path string, record releaseRecord, i int) (d *deletion, last int) {
	versions, first := h.records[record], i
	for first > 1 && versions[first-1].Version > 1 && h.deleteHookAfter(versions[first-1].Revision) {
		first--
	}
	// Helm writes the record before each hook, and once before it deletes the objects. Then it deletes the record, or marks it as uninstalled.
	for last = i; last < len(versions) && h.deleteHookAfter(versions[last].Revision); {
		last++
	}
	for last++; last < len(versions) && h.deleteHookAfter(versions[last].Revision); {
		last++
	}
	last = min(last, firstRemoval(versions, i))
	d = &deletion{
		stored: h.parse(path, versions[first-1].Value), versions: versions, release: record.name,
		began: versions[first].Revision, when: versions[first].when, changed: versions[min(last, len(versions)-1)].when,
	}
	end, namespaces := revisionAt(versions, last), map[string]bool{record.namespace: true}
	for _, other := range h.deletions {
		if d.began < other.began && other.began <= end && record.contains(other.stored) {
			other.followFrom(d)
			namespaces[other.key.Namespace] = true
		}
	}
	// Encrypted objects hide their annotations.
	for _, other := range h.deletions {
		_, isRecord := releaseRecordOf(other.key)
		during := d.began < other.began && other.began <= end && (last < len(versions) || other.when.Follows(d.changed))
		if during && other.Object == nil && !isRecord && namespaces[other.key.Namespace] {
			other.followFrom(d)
		}
	}
	return d, last
}

// isPruned reports whether a record was deleted because the next one exceeds --history-max.
func (h helmHistory) isPruned(record releaseRecord, d *deletion) bool {
	return slices.ContainsFunc(h.releases[record.release], func(other releaseRecord) bool {
		return other.number > record.number && slices.ContainsFunc(h.records[other], func(v keyVersion) bool {
			return v.Version == 1 && v.Revision > d.began && v.when.Follows(d.when) && (d.returned == 0 || !d.restored)
		})
	})
}

func revisionAt(versions []keyVersion, i int) int64 {
	if i >= len(versions) {
		return math.MaxInt64
	}
	return versions[i].Revision
}

func firstRemoval(versions []keyVersion, from int) int {
	for from < len(versions) && !versions[from].removed {
		from++
	}
	return from
}

func existsAt(versions []keyVersion, revision int64) (exists bool) {
	for _, v := range versions {
		if v.Revision < revision {
			exists = !v.removed
		}
	}
	return exists
}
