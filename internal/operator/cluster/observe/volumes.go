package observe

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/reporting"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
)

// volume reads the claim of one of a member's volumes and compares it with what the spec asks for. database is the size of the cluster's largest database, and
// placed whether the member's pod was given its node by this very spec. If the API server does not say what that takes, it is an error: a member that is
// exchanged would else seem to need that no more for a moment, and the one that has joined in its place would be removed as one too many.
func (r *Reader) volume(ctx context.Context, c resources.Cluster, claim *corev1.PersistentVolumeClaim, database int64, placed bool) (state.Volume, error) {
	if !inventory.IsMemberClaim(c, claim) {
		// Nobody keeps what it says up to date.
		return state.Volume{
			Name: claim.Name, UID: string(claim.UID), Deleting: claim.DeletionTimestamp != nil, Bound: true, Unlabeled: true, Retained: true, WantRetained: true,
		}, nil
	}
	v := state.Volume{
		Name:         claim.Name,
		UID:          string(claim.UID),
		Deleting:     claim.DeletionTimestamp != nil,
		Bound:        claim.Status.Phase != corev1.ClaimPending && claim.Status.Phase != "" || claim.Spec.VolumeName != "",
		HasSource:    resources.HasSource(claim),
		StaleRecord:  claim.Annotations[naming.AnnotationRecord] != c.Lifecycle().RecordFor(claim),
		Claimable:    c.Names().MayBePruned(claim),
		OwnerUID:     claim.Annotations[naming.AnnotationOwnerUID],
		StorageHash:  claim.Annotations[naming.AnnotationStorageHash],
		FoundedBy:    claim.Annotations[naming.AnnotationFoundedBy],
		ClusterID:    claim.Annotations[naming.AnnotationClusterID],
		Version:      claim.Annotations[naming.AnnotationVersion],
		Peers:        resources.RecordedPeers(claim),
		Kept:         claim.Annotations[naming.AnnotationKept] != "",
		Removed:      claim.Annotations[naming.AnnotationRemoved] == naming.Removed,
		WantRetained: c.Spec.Storage.Retention.WhenDeleted != v1alpha1.RetentionDelete,
		Size:         claim.Spec.Resources.Requests.Storage().Value(),
		Capacity:     claim.Status.Capacity.Storage().Value(),
	}
	if founders := claim.Annotations[naming.AnnotationBootstrapMembers]; founders != "" {
		v.Founders = strings.Split(founders, ",")
	}
	if v.OwnerUID != "" && v.OwnerUID != string(c.UID) && !v.Removed {
		var err error
		if v.CopyOf, err = r.copyOf(ctx, v.OwnerUID); err != nil {
			return v, err
		}
	}
	// A text that is no number counts as not recorded.
	v.Since36, _ = strconv.ParseUint(claim.Annotations[naming.AnnotationSince36], 10, 64)
	v.Retained = !slices.ContainsFunc(claim.OwnerReferences, isCluster)
	switch {
	case claim.Status.Phase == corev1.ClaimLost:
		v.Problem = reporting.Problem{Reason: v1alpha1.ReasonVolumeLost, Message: fmt.Sprintf("PVC %s has lost its volume %s", claim.Name, claim.Spec.VolumeName)}
	case v.Bound:
		v.Growing = claim.Status.Capacity.Storage().Cmp(*claim.Spec.Resources.Requests.Storage()) < 0
		if v.Removed {
			return v, nil // Nobody changes it any more. There may be many, and each would have the API server asked at each look.
		}
		if v.Growing {
			v.Expansion = r.expansion(ctx, claim)
		}
		if err := r.compareVolume(ctx, c, claim, &v, database, placed); err != nil {
			return v, err
		}
		if v.Mismatch == "" && v.Expansion.NeedsDetach() {
			v.Mismatch = fmt.Sprintf("the driver of PVC %s cannot expand a volume that is in use", claim.Name)
		}
	case !v.Deleting:
		v.Problem = r.claimProblem(ctx, claim)
	}
	return v, nil
}

// copyOf is the EtcdCluster with a UID, in whatever namespace; empty if there is none that the operator knows of.
func (r *Reader) copyOf(ctx context.Context, uid string) (string, error) {
	var all v1alpha1.EtcdClusterList
	// There may be a thousand, and this is asked for each claim at each look. They are only read.
	if err := r.Cache.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil && !apierrors.IsForbidden(err) {
		return "", fmt.Errorf("listing EtcdClusters to detect copied PVCs: %w", err)
	}
	i := slices.IndexFunc(all.Items, func(other v1alpha1.EtcdCluster) bool { return string(other.UID) == uid })
	if i < 0 {
		return "", nil
	}
	return all.Items[i].Namespace + "/" + all.Items[i].Name, nil
}

// compareVolume compares a volume with the one that is wanted. It may grow in place; for any other difference its member has to be
// exchanged.
func (r *Reader) compareVolume(ctx context.Context, c resources.Cluster, claim *corev1.PersistentVolumeClaim, v *state.Volume, database int64, placed bool) (err error) {
	wanted, class, usual := c.VolumeSizeOf(claim.Name), c.Spec.Storage.StorageClassName, v1alpha1.DefaultVolumeSize
	if v.OnlyLog = strings.HasPrefix(claim.Name, naming.WALVolume+"-"); v.OnlyLog {
		if c.Spec.Storage.WAL == nil {
			return nil
		}
		class, usual = c.Spec.Storage.WAL.StorageClassName, v1alpha1.DefaultWALVolumeSize
	} else {
		wanted = c.Settings().GrownSize(wanted, v.Size, database)
	}
	if size := claim.Spec.Resources.Requests.Storage(); wanted.Cmp(*size) < 0 {
		shrinks, err := r.shrinks(ctx, c, claim, wanted, usual)
		if err != nil {
			return err
		}
		if !shrinks {
			wanted = size
		}
	}
	v.WantedSize = wanted.Value()
	has := ptr.Deref(claim.Spec.StorageClassName, "")
	// A claim that was made for this class has another one by an admission policy, which would give it to the next claim as well.
	madeFor, noted := claim.Annotations[naming.AnnotationAskedClass]
	switch {
	case class != nil && *class != has && (!noted || madeFor != *class):
		v.Mismatch = fmt.Sprintf("PVC %s has StorageClass %s, but the spec requests %s", claim.Name, has, *class)
	case v.WantedSize < v.Size:
		v.Mismatch = fmt.Sprintf("PVC %s has %s, but the spec requests only %s", claim.Name, claim.Spec.Resources.Requests.Storage(), wanted)
	case v.WantedSize > v.Size:
		if v.Expandable, err = r.expandable(ctx, has); !v.Expandable && v.Capacity >= v.WantedSize {
			v.WantedSize = v.Size // A static volume can be larger than its request.
		} else if !v.Expandable {
			v.Mismatch = fmt.Sprintf("PVC %s has %s, the spec requests %s, and %s", claim.Name, claim.Spec.Resources.Requests.Storage(), wanted, whyNotExpandable(has))
		}
	}
	// A pod stays on its node, as Kubernetes has it, whatever labels that has by now: else a new release of the operator, which understands more of the spec, would
	// exchange members of clusters that run.
	if err != nil || placed {
		return err
	}
	// Also if it is to grow: an exchange that is under way must not end for that.
	if v.OutOfReach, err = r.outOfReach(ctx, c, claim); v.OutOfReach != "" && v.Mismatch == "" {
		v.Mismatch = fmt.Sprintf("PVC %s is not accessible from the nodes that spec.podTemplate.spec selects, only from nodes with %s", v.Name, v.OutOfReach)
	}
	return err
}

// shrinks is whether the spec asks for a smaller volume by its size. A volume can be larger than the spec says without that: it has grown
// by itself, another tool has enlarged it, or the size was left out of the spec, which has the default then.
func (r *Reader) shrinks(ctx context.Context, c resources.Cluster, claim *corev1.PersistentVolumeClaim, wanted *resource.Quantity, usual string) (bool, error) {
	if wanted.Cmp(resource.MustParse(usual)) == 0 {
		return false, nil
	}
	asked, err := r.askedSize(ctx, c, claim)
	return asked != nil && wanted.Cmp(*asked) < 0, err
}

// askedSize is the size that the spec had when a claim was made, or was last made to grow; nil if nothing says it. Claims that an earlier
// release has made do not: it is that of the template that they were made from.
func (r *Reader) askedSize(ctx context.Context, c resources.Cluster, claim *corev1.PersistentVolumeClaim) (*resource.Quantity, error) {
	if asked := notedSize(claim); asked != nil {
		return asked, nil
	}
	// Templates do not change.
	sizes := r.memory(c.EtcdCluster).templateSizes
	if size, known := sizes[claim.UID]; known {
		return size, nil
	}
	member, _ := c.Names().MemberOfClaim(claim.Name)
	var workload appsv1.StatefulSet
	if exists, err := kube.Read(ctx, r.Live, client.ObjectKey{Namespace: c.Namespace, Name: member}, &workload); !exists {
		return nil, err // No member is exchanged for a guess.
	}
	for i := range workload.Spec.VolumeClaimTemplates {
		template := &workload.Spec.VolumeClaimTemplates[i]
		if naming.ClaimName(template.Name, member) == claim.Name {
			size := cmp.Or(notedSize(template), template.Spec.Resources.Requests.Storage())
			sizes[claim.UID] = size
			return size, nil
		}
	}
	return nil, nil
}

func notedSize(claim *corev1.PersistentVolumeClaim) *resource.Quantity {
	asked, err := resource.ParseQuantity(claim.Annotations[naming.AnnotationAskedSize])
	if err != nil {
		return nil
	}
	return &asked
}

// largestDatabase returns the size of the largest database in bytes. An unreachable member counts with its last known size,
// so that a restart changes no decision that depends on the size.
func largestDatabase(recorded state.Report, etcd state.Etcd) (largest int64) {
	for _, s := range etcd.Statuses {
		largest = max(largest, s.DBSize)
	}
	for _, m := range recorded.Members {
		if !slices.ContainsFunc(etcd.Statuses, func(s state.MemberStatus) bool { return s.Member == m.Name && s.Answered }) {
			largest = max(largest, reporting.ValueOf(m.DBSize))
		}
	}
	return largest
}

// expandable is whether volumes of a class grow in place. Those without a class never do: the API server lets none of their claims ask for more. If the
// operator may not read the class, that counts as yes: the API server has the last word.
func (r *Reader) expandable(ctx context.Context, name string) (bool, error) {
	if name == "" {
		return false, nil
	}
	var class storagev1.StorageClass
	switch err := r.Live.Get(ctx, client.ObjectKey{Name: name}, &class); {
	case apierrors.IsNotFound(err):
		return false, nil
	case apierrors.IsForbidden(err):
		return true, nil
	case err != nil:
		return false, fmt.Errorf("reading StorageClass %s: %w", name, err)
	}
	return class.AllowVolumeExpansion != nil && *class.AllowVolumeExpansion, nil
}

// compareVolumeCount says of a member's first volume what no single volume shows: that there should be one more, or one less.
func compareVolumeCount(c resources.Cluster, m *state.Member) {
	if len(m.Volumes) == 0 || c.Spec.Storage.Medium == v1alpha1.StorageMediumMemory {
		return
	}
	wal := slices.ContainsFunc(m.Volumes, func(v state.Volume) bool { return v.Name == naming.ClaimName(naming.WALVolume, m.Name) })
	switch {
	case wal && c.Spec.Storage.WAL == nil:
		m.Volumes[0].Mismatch = "it has a WAL volume, but spec.storage.wal is unset"
	case !wal && c.Spec.Storage.WAL != nil && m.Volumes[0].Bound:
		m.Volumes[0].Mismatch = "it has no WAL volume, but spec.storage.wal is set"
	}
}

// RecordedVolumes are the volumes of the members that a report names, compared with those that the spec asks for.
func (r *Reader) RecordedVolumes(ctx context.Context, c resources.Cluster, recorded state.Report) (map[string][]state.Volume, error) {
	held, err := inventory.Claims(ctx, r.Live, c)
	if err != nil {
		return nil, err
	}
	database := largestDatabase(recorded, state.Etcd{})
	volumes := map[string][]state.Volume{}
	for _, m := range recorded.Members {
		member := state.Member{Name: m.Name}
		for i := range held {
			if held[i].Labels[v1alpha1.LabelMember] != m.Name {
				continue
			}
			volume, err := r.volume(ctx, c, &held[i], database, false)
			if err != nil {
				return nil, err
			}
			member.Volumes = append(member.Volumes, volume)
		}
		compareVolumeCount(c, &member)
		volumes[m.Name] = member.Volumes
	}
	return volumes, nil
}

func isCluster(owner metav1.OwnerReference) bool {
	return naming.RefersTo(&owner, "EtcdCluster")
}

func whyNotExpandable(class string) string {
	if class == "" {
		return "a volume without a StorageClass cannot be expanded"
	}
	return fmt.Sprintf("its StorageClass %s does not allow volume expansion", class)
}
