package observe

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/plan"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/inventory"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/state"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/tls"
)

// target is the cluster as it is to be next, from which all its objects are built. It runs the next version on the way to that of the spec.
func target(c resources.Cluster, recorded state.Report, held inKubernetes, etcd state.Etcd) resources.Cluster {
	next := resources.Cluster{
		EtcdCluster: c.EtcdCluster, Domain: c.Domain, Operator: c.Operator, IDs: held.ids,
		VolumeSize: smallestVolume(c, recorded.ClusterID, held.Claims), Database: largestDatabase(recorded, etcd),
		Voters:    voters(int(*c.Spec.Size), recorded, etcd),
		PeersBoth: tls.PeersBoth(c, held.Objects, etcd.List), PeerURLs: peerURLs(held.Workloads, etcd.List),
		MemberServices:  memberServices(c, recorded, held.Objects, etcd.List),
		MemberPodsApart: !c.SelectsAsOthers() && !slices.ContainsFunc(held.Workloads, func(w appsv1.StatefulSet) bool { return resources.IsCalledAsOthers(&w) }),
	}
	next.HasBackups = held.auth.HasBackups
	next.DistinctLabels = next.DistinctLabelsOf(held.Pods)
	next.Trust, next.TokenKey = tls.Trust(next, held.planes), held.auth.TokenKey
	if version := plan.NextVersion(c.Spec.Version, runningVersions(c, recorded, held.Objects, etcd)); version != c.Spec.Version {
		next.EtcdCluster = c.DeepCopy()
		next.Spec.Version, next.Spec.Image = version, imageOf(version, held.Objects, etcd)
	}
	if awaitsAuth(c, recorded, held.Workloads) {
		next.EtcdCluster = next.DeepCopy()
		next.Spec.Security.TLS.Client.ClientCertificates = v1alpha1.ClientCertificatesRequired
	}
	return next
}

// awaitsAuth reports whether the members must keep requiring client certificates, because passwords are not enforced yet.
func awaitsAuth(c resources.Cluster, recorded state.Report, workloads []appsv1.StatefulSet) bool {
	enforced := recorded.Auth != nil && recorded.Auth.Mode == v1alpha1.AuthEnabled
	return c.TLS().IgnoresClientCertificates() && c.WantsAuth() && !enforced && !c.Lifecycle().Migrating() &&
		slices.ContainsFunc(workloads, func(w appsv1.StatefulSet) bool {
			return resources.TalksTLS(w.Spec.Template.Spec) && !resources.IgnoresClientCertificates(w.Spec.Template.Spec)
		})
}

// imageOf is the image by which members run a version on the way, if the spec has named it before; else it is that of the repository. The one
// that the spec names by now is of another version.
func imageOf(version string, held inventory.Objects, etcd state.Etcd) string {
	for _, s := range etcd.Statuses {
		for i := range held.Pods {
			pod := &held.Pods[i]
			if image := resources.OwnImage(pod.ObjectMeta, pod.Spec); s.Answered && s.Version == version && inventory.MemberOf(pod) == s.Member && image != "" {
				return image
			}
		}
	}
	for i := range held.Workloads {
		// Stopped members answer nothing.
		w := &held.Workloads[i]
		template := w.Spec.Template
		if w.Spec.Replicas != nil && *w.Spec.Replicas == 0 && naming.SameMinor(resources.VersionOf(template.ObjectMeta, template.Spec), version) {
			return resources.OwnImage(template.ObjectMeta, template.Spec)
		}
	}
	return ""
}

// runningVersions are the versions that members run, or ran when they were last seen.
func runningVersions(c resources.Cluster, recorded state.Report, held inventory.Objects, etcd state.Etcd) plan.RunningVersions {
	running := plan.RunningVersions{Pinned: c.Lifecycle().PinnedFor() != ""}
	answered := map[string]bool{}
	for _, s := range etcd.Statuses {
		// A member that runs on other data says nothing about this cluster.
		if s.Answered && (recorded.ClusterID == "" || s.ClusterID == recorded.ClusterID) {
			running.All, answered[s.Member] = append(running.All, s.Version), true
			running.Mistaken = running.Mistaken || isMistaken(c, s, held.Pods)
			running.Answering, running.DowngradeTarget = append(running.Answering, s.Version), cmp.Or(running.DowngradeTarget, s.DowngradeTarget)
		}
	}
	templates := map[string]string{}
	for i := range held.Workloads {
		w := &held.Workloads[i]
		running.Stopped = running.Stopped || w.Spec.Replicas != nil && *w.Spec.Replicas == 0
		templates[w.Name] = resources.VersionOf(w.Spec.Template.ObjectMeta, w.Spec.Template.Spec)
	}
	for _, m := range recorded.Members {
		if !answered[m.Name] && m.Version != "" {
			running.All, running.Unreachable, answered[m.Name] = append(running.All, m.Version), append(running.Unreachable, templates[m.Name]), true
		}
	}
	for _, version := range versionsOnClaims(recorded, held.Claims, etcd.List, answered) {
		running.All, running.Stopped = append(running.All, version), true
	}
	running.Joining = etcd.List.Joining(int(*c.Spec.Size), c.Spec.Storage.Medium == v1alpha1.StorageMediumMemory)
	running.Founding = etcd.List.Founding()
	return running
}

// isMistaken is whether a member has the image that the spec names, for the version that it says, and runs another minor.
func isMistaken(c resources.Cluster, s state.MemberStatus, pods []corev1.Pod) bool {
	image := naming.Mirrored(c.Operator.Registry, c.Spec.Image)
	return image != "" && !naming.SameMinor(s.Version, c.Spec.Version) && slices.ContainsFunc(pods, func(pod corev1.Pod) bool {
		made := resources.VersionOf(pod.ObjectMeta, pod.Spec)
		return inventory.MemberOf(&pod) == s.Member && resources.OwnImage(pod.ObjectMeta, pod.Spec) == image && naming.SameMinor(made, c.Spec.Version)
	})
}

// versionsOnClaims are the versions that members ran of which only their claims say so, e.g. those of an earlier EtcdCluster.
func versionsOnClaims(recorded state.Report, claims []corev1.PersistentVolumeClaim, list state.MemberList, known map[string]bool) []string {
	var versions []string
	for i := range claims {
		note, member := claims[i].Annotations, claims[i].Labels[v1alpha1.LabelMember]
		data, version := note[naming.AnnotationClusterID], note[naming.AnnotationVersion]
		listed := slices.ContainsFunc(list.Members, func(l state.ListedMember) bool { return l.Name == member })
		other := recorded.ClusterID != "" && data != recorded.ClusterID || list.Known && !listed
		if data != "" && version != "" && !known[member] && !other && note[naming.AnnotationRemoved] != naming.Removed {
			versions = append(versions, version)
		}
	}
	return versions
}

// voters is the number of voters that the disruption budget is for: those that there may be before it is looked at again. One
// more learner can be promoted until then, and without the list it is not known which of the members that were reported have
// been. One that was removed counts until the list is without it.
func voters(size int, recorded state.Report, etcd state.Etcd) int {
	count, promotable := 0, 0
	for _, l := range etcd.List.Members {
		switch {
		case !l.Learner:
			count++
		case etcd.Promotable(l):
			promotable = 1
		}
	}
	count += promotable
	if !etcd.List.Known {
		count = len(recorded.Members)
	}
	switch {
	case count > 0:
		return count
	case len(recorded.BootstrapMembers) > 0:
		return len(recorded.BootstrapMembers)
	}
	return size
}

// smallestVolume is the capacity of the smallest data volume that members have, in bytes; 0 if none is bound yet. Volumes of removed
// members, or with the data of another cluster, do not count: nobody writes to them.
func smallestVolume(c resources.Cluster, clusterID string, claims []corev1.PersistentVolumeClaim) int64 {
	var smallest int64
	for i := range claims {
		claim, note := &claims[i], claims[i].Annotations
		data := note[naming.AnnotationClusterID]
		used := inventory.IsMemberClaim(c, claim) && note[naming.AnnotationRemoved] != naming.Removed && (data == "" || clusterID == "" || data == clusterID)
		capacity := claim.Status.Capacity.Storage().Value()
		if used && strings.HasPrefix(claim.Name, naming.DataVolume+"-") && capacity > 0 && (smallest == 0 || capacity < smallest) {
			smallest = capacity
		}
	}
	return smallest
}

// peerURLs is where the members of the list are reached. Before there is a list, it is what those were told that found the cluster.
func peerURLs(workloads []appsv1.StatefulSet, list state.MemberList) map[string]string {
	urls := map[string]string{}
	for _, l := range list.Members {
		if name := cmp.Or(l.Name, l.Source); name != "" {
			urls[name] = l.PeerURL
		}
	}
	for i := range workloads {
		if !list.Known {
			maps.Copy(urls, resources.InitialURLs(&workloads[i]))
		}
	}
	return urls
}
