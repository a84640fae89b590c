package decision_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// abbreviations replace the phrases that many scenarios share, so that their wording is expected in one place. Each keeps the facts of its
// phrase, and no two that can follow the same reason are alike.
var abbreviations = []struct {
	phrase *regexp.Regexp
	short  string
}{
	{regexp.MustCompile(`: All members are up to date`), ``},
	{regexp.MustCompile(`: No problems`), ``},
	{regexp.MustCompile(`: Hibernated: spec\.size is 0`), ``},
	{regexp.MustCompile(`: Paused: nothing will be changed until spec\.paused is false`), ``},
	{regexp.MustCompile(`No change is in progress; see the Degraded condition`), `[degraded]`},
	{regexp.MustCompile(`No changes are possible without a quorum; see the Available condition for recovery options`), `[no quorum]`},
	{regexp.MustCompile(`the member list cannot be read with a linearizable request`), `[no member list]`},
	{regexp.MustCompile(`The cluster has not been bootstrapped yet`), `[not bootstrapped]`},
	{regexp.MustCompile(`only (\d+) of (\d+) voters are healthy, so the quorum would depend on the new member`), `[too few voters $1/$2]`},
	{regexp.MustCompile(`(\d+) of (\d+) voters are healthy`), `[$1/$2 healthy]`},
	{regexp.MustCompile(`Rolling update: (\d+) of (\d+) members left to update`), `[$1/$2 left]`},
	{regexp.MustCompile(`Scaling from (\d+) to (\d+) members`), `[size $1 to $2]`},
	{regexp.MustCompile(`Creating (\d+) members`), `[create $1]`},
	{regexp.MustCompile(`Starting (\d+) members`), `[start $1]`},
	{regexp.MustCompile(`Downgrading to (\d+\.\d+)`), `[downgrade $1]`},
	{regexp.MustCompile(`Deleting the objects of removed member ([\w-]+)`), `[clean up $1]`},
	{regexp.MustCompile(`Transferring leadership from ([\w-]+) to ([\w-]+)`), `[leader $1 to $2]`},
	{regexp.MustCompile(`Promoting member ([\w-]+) to a voter`), `[promote $1]`},
	{regexp.MustCompile(`Replacing member ([\w-]+): its replacement was requested`), `[replace $1 on request]`},
	{regexp.MustCompile(`Replacing member ([\w-]+):`), `[replace $1]`},
	{regexp.MustCompile(`Member ([\w-]+) is the new leader`), `[$1]`},
	{regexp.MustCompile(`Member ([\w-]+) is healthy`), `[$1]`},
	{regexp.MustCompile(`the pod of member ([\w-]+) is starting`), `[$1 starting]`},
	{regexp.MustCompile(`member ([\w-]+) is joining`), `[$1 joining]`},
	{regexp.MustCompile(`member ([\w-]+) is unreachable`), `[$1 unreachable]`},
	{regexp.MustCompile(`member ([\w-]+) has no StatefulSet`), `[$1 without StatefulSet]`},
	{regexp.MustCompile(`member ([\w-]+) has no leader`), `[$1 without leader]`},
	{regexp.MustCompile(`node ([\w-]+) of member ([\w-]+) is deleted or not ready`), `[$2 without $1]`},
	{regexp.MustCompile(`; next: ([\w-]+)`), ` [next $1]`},
	{regexp.MustCompile(`; waiting: `), ` [waiting] `},
}

func abbreviate(text string) string {
	for _, a := range abbreviations {
		text = a.phrase.ReplaceAllString(text, a.short)
	}
	return text
}

// TestScripts_ShareLittleWording keeps the rewording of a message from changing many scenario files.
func TestScripts_ShareLittleWording(t *testing.T) {
	const limit = 10
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no scenarios: %v", err)
	}
	message := regexp.MustCompile(`(?m)^(?:event |warning |\(|\w+=\w+ )\w+: (.*?)\)?$`)
	separator, number := regexp.MustCompile(`\[.*?\]|; `), regexp.MustCompile(`\d+`)
	filesWith := map[string]int{}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		seen := map[string]bool{}
		for _, found := range message.FindAllStringSubmatch(string(content), -1) {
			for _, phrase := range separator.Split(number.ReplaceAllString(found[1], "N"), -1) {
				if phrase = strings.Trim(phrase, " :"); strings.Count(phrase, " ") >= 2 && !seen[phrase] {
					seen[phrase] = true
					filesWith[phrase]++
				}
			}
		}
	}
	for phrase, count := range filesWith {
		if count > limit {
			t.Errorf("%q is in %d scenario files, the limit is %d: add it to abbreviations, and run the scenarios with -rewrite", phrase, count, limit)
		}
	}
}
