//go:build integration

package operator

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
)

// tokenKeys returns the distinct names of the signing keys in the members' pods and pod templates. Simple tokens have
// the empty name.
func (s *scene) tokenKeys() []string {
	s.Helper()
	var names []string
	add := func(pod corev1.PodSpec) {
		names = append(names, append(resources.TokenKeysOf([]corev1.PodSpec{pod}), "")[0])
	}
	for _, pod := range s.pods() {
		add(pod.Spec)
	}
	for _, set := range s.workloads() {
		add(set.Spec.Template.Spec)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// newTokenKey returns a condition that is met once all members have the same tokens, and other ones than now.
func (s *scene) newTokenKey() func() error {
	s.Helper()
	before := s.tokenKeys()
	return func() error {
		if now := s.tokenKeys(); len(now) != 1 || slices.Contains(before, now[0]) {
			return fmt.Errorf("the signing keys were %q and are %q: %s", before, now, summary(s.cluster()))
		}
		return nil
	}
}

// hasOneTokenKey is nil once the cluster has settled with the same tokens on all members.
func (s *scene) hasOneTokenKey() error {
	if keys := s.tokenKeys(); len(keys) != 1 {
		return fmt.Errorf("the signing keys are %q: %s", keys, summary(s.cluster()))
	}
	return s.isAuthOn()
}
