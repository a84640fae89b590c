package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// inGate reports whether the gate runs an integration test, by the flag that the scripts pass to go test.
func inGate(t *testing.T) func(name string) bool {
	t.Helper()
	read(t, "test/rest.txt") // Go reuses the result unless the test itself has read a file.
	read(t, "hack/sets.sh")
	command := exec.CommandContext(t.Context(), "bash", "-c", "root=../..; source $root/hack/sets.sh; set_flag integration")
	command.Env = append(os.Environ(), "TEST_SET=gate")
	output, err := command.Output()
	pattern, found := strings.CutPrefix(strings.TrimSpace(string(output)), "-skip=")
	if err != nil || !found {
		t.Fatalf("the flag is %q: %v", output, err)
	}
	skipped := regexp.MustCompile(strings.NewReplacer(")$/^(", ")/(", ")$", ")(/|$)").Replace(pattern))
	return func(name string) bool { return !skipped.MatchString(name) }
}

func TestGate_TakesOverEachSituationOnce(t *testing.T) {
	runs, situations := inGate(t), map[string][]string{}
	files, err := filepath.Glob("../releases/*/*.tar.gz")
	if err != nil || len(files) == 0 {
		t.Fatalf("no samples: %v", err)
	}
	for _, file := range files {
		release, situation := filepath.Base(filepath.Dir(file)), strings.TrimSuffix(filepath.Base(file), ".tar.gz")
		if situation == "store" || situation == "secondary" {
			continue
		}
		releases := situations[situation]
		if runs("TestTakeover/" + release + "/" + situation) {
			releases = append(releases, release)
		}
		situations[situation] = releases
	}
	for situation, releases := range situations {
		if len(releases) != 1 {
			t.Errorf("the gate takes over %s from %v; list all releases but the newest in test/rest.txt", situation, releases)
		}
	}
}

func TestGate_HasTheOnlyTestsForALoss(t *testing.T) {
	runs := inGate(t)
	for _, name := range []string{
		"TestMembersThatComeBackAfterASurvivor", "TestAVolumeIsEmptiedBeneathItsPod/a_founder", "TestTheSameBackupTwice",
		"TestMigration_SurvivesACrashAtEveryWrite", "TestAnOperatorThatDiesAfterEveryWrite", "TestTLSIsTurnedOnAndOff",
		"TestRestore_ContinuesAfterNodeLoss", "TestTheLatestAfterARestore", "TestABackupWithoutTheVolumesOfTwo",
		"TestDeathAtEveryStep/scale/lane_0", "TestDeathOnTheWay/restore_in_place/lane_0", "TestVersionWalks",
	} {
		if !runs(name) {
			t.Errorf("%s must stay in the gate; remove it from test/rest.txt", name)
		}
	}
}
