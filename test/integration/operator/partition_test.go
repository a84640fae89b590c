//go:build integration

package operator

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
)

// TestACutOffMember: packets between a member and the others are lost without an answer. The status says who reaches whom, and the member comes
// back as it was.
func TestACutOffMember(t *testing.T) {
	t.Parallel()
	s := newScene(t)
	l := s.live(3)
	before, victim := s.members(), s.follower()
	others := without(before, victim)
	each := func(change func(namespace, one, other string) error) {
		if err := errors.Join(change(s.namespace, victim+"-0", others[0]+"-0"), change(s.namespace, victim+"-0", others[1]+"-0")); err != nil {
			t.Fatal(err)
		}
	}
	each(env.CutPods)
	want := fmt.Sprintf("%s and %s reach each other, but not %s; the majority is available", others[0], others[1], victim)
	took := s.eventually("the status says who reaches whom", longPatience, func() error {
		if c := meta.FindStatusCondition(s.cluster().Status.Conditions, "Degraded"); c.Reason != "PeersCutOff" || !strings.HasPrefix(c.Message, want) {
			return fmt.Errorf("it says %s: %s", c.Reason, c.Message)
		}
		return nil
	})
	t.Logf("after %s", took)
	for _, c := range s.pods()[victim+"-0"].Status.Conditions {
		if c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue {
			t.Errorf("%s lets clients in", victim)
		}
	}
	s.tells("PeersCutOff")
	each(env.JoinPods)
	if after := l.finish(); !slices.Equal(before, after) {
		t.Errorf("the members were %v and are %v", before, after)
	}
}
