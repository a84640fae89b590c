package state

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// CompareNames orders names by length first, so that member 10 comes after member 9.
func CompareNames(a, b string) int {
	return cmp.Or(cmp.Compare(len(a), len(b)), strings.Compare(a, b))
}

// findFounders finds the members that the cluster is founded with: as recorded in the status; else, if the status was
// lost, as recorded on the StatefulSets or on the volumes; else as the spec asks.
func (v *View) findFounders() []string {
	if recorded := v.Cluster.Recorded.BootstrapMembers; len(recorded) > 0 {
		return recorded
	}
	for _, m := range v.Members {
		if w := m.Workload; w.Exists() && w.Start == StartBootstrap && len(w.InitialCluster) > 0 {
			return w.InitialCluster
		}
	}
	for _, m := range v.Members {
		for _, volume := range m.Volumes {
			if v.ClusterID != "" && volume.ClusterID == v.ClusterID && len(volume.Founders) > 0 {
				return volume.Founders
			}
		}
	}
	if v.ClusterID != "" || v.Migration.Stage != "" {
		return nil
	}
	var names []string
	for n := range v.Cluster.Spec.Size {
		names = append(names, v.MemberName(n))
	}
	return names
}

// MemberName returns the name of the member with an ordinal.
func (v *View) MemberName(ordinal int) string { return fmt.Sprintf("%s-%d", v.Cluster.Name, ordinal) }

// NextOrdinal is one more than the highest ordinal that a member ever had, as far as anything shows it. No name is used twice: a new member
// could otherwise be taken for the old one, or start on its volume.
func (v *View) NextOrdinal() int {
	next := int(v.Cluster.Recorded.NextOrdinal)
	count := func(name string) {
		if rest, ok := strings.CutPrefix(name, v.Cluster.Name+"-"); ok {
			digits := rest[:len(rest)-len(strings.TrimLeft(rest, "0123456789"))]
			if n, err := strconv.Atoi(digits); err == nil && n >= next {
				next = n + 1
			}
		}
	}
	for _, m := range v.Members {
		count(m.Name)
	}
	for _, l := range v.Etcd.List.Members {
		count(l.Name)
	}
	for _, m := range v.Cluster.Recorded.Members {
		count(m.Name)
	}
	for _, name := range v.Founders {
		count(name)
	}
	return next
}
