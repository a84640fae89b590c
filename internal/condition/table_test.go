package condition

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/api/v1alpha1"
)

func TestTable_HasEveryConditionOfTheAPI(t *testing.T) {
	source, err := os.ReadFile("../../api/v1alpha1/conditions.go")
	if err != nil {
		t.Fatal(err)
	}
	var declared []string
	for _, match := range regexp.MustCompile(`\sCondition\w+ += "(\w+)"`).FindAllStringSubmatch(string(source), -1) {
		declared = append(declared, match[1])
	}
	listed := []string{v1alpha1.ConditionComplete, v1alpha1.ConditionVerified} // Only backups and restores have these.
	for _, row := range Table {
		listed = append(listed, row.Type)
	}
	slices.Sort(declared)
	if slices.Sort(listed); !slices.Equal(listed, declared) {
		t.Errorf("the table has %v, but the API has %v", listed, declared)
	}
}

func TestIsProblem(t *testing.T) {
	for text, want := range map[string]bool{
		"Available False QuorumLost": true, "Available False Hibernated": false, "Available Unknown NotAnswering": true,
		"Degraded True MemberDown": true, "Degraded False AllMembersHealthy": false, "Progressing False Settled": false,
		"Migrated False JoiningSource": false, "AuthReady True PasswordEndsInNewline": true, "Future False Any": true,
	} {
		words := strings.Fields(text)
		if got := IsProblem(metav1.Condition{Type: words[0], Status: metav1.ConditionStatus(words[1]), Reason: words[2]}); got != want {
			t.Errorf("%s: got %t", text, got)
		}
	}
}
