package upgrade

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/go-logr/logr"
	"github.com/klauspost/compress/zstd"
	"golang.org/x/sync/errgroup"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
)

// recording is the content of a release's generated.json.zst.
type recording struct {
	Clusters []*clusterCase
	Charts   []*chartCase
}

const clusterCases, chartCases = 200, 60

func TestMain(m *testing.M) {
	ctrllog.SetLogger(logr.Discard())
	debug.SetGCPercent(400)
	os.Exit(m.Run())
}

func TestUpgrade_ChangesOnlyWhatIsIntended(t *testing.T) {
	repository.DependOn(t, "charts/etcd-cluster")
	files := must(filepath.Glob("../releases/*/generated.json.zst"))
	if len(files) < 2 {
		t.Fatalf("only these releases are recorded: %v", files)
	}
	for _, file := range files {
		var recorded recording
		check(json.Unmarshal(must(must(zstd.NewReader(nil)).DecodeAll(must(os.ReadFile(file)), nil)), &recorded))
		release := filepath.Base(filepath.Dir(file))
		t.Run(release, func(t *testing.T) {
			if len(recorded.Clusters) < clusterCases || len(recorded.Charts) < chartCases {
				t.Fatalf("the recording has only %d clusters and %d sets of values", len(recorded.Clusters), len(recorded.Charts))
			}
			var group errgroup.Group
			group.SetLimit(runtime.GOMAXPROCS(0))
			for i, c := range recorded.Clusters {
				group.Go(func() error {
					before, after := c.run()
					found := slices.Concat(unintended(change{release: release, cluster: c}, c.Before, before),
						unintended(change{release: release, cluster: c, started: true}, c.After, after))
					if len(found) > 0 {
						t.Errorf("cluster %d, with %d MiB and a %s: %s\n%s", i, c.Database>>20, c.Event, c.Manifest, strings.Join(found, "\n"))
					}
					return nil
				})
			}
			for _, c := range recorded.Charts {
				group.Go(func() error {
					if found := unintended(change{release: release, values: strings.Join(c.Values, ",")}, c.Rendered, c.render()); len(found) > 0 {
						t.Errorf("the values %s:\n%s", c.Values, strings.Join(found, "\n"))
					}
					return nil
				})
			}
			check(group.Wait())
		})
	}
	for i, d := range differences {
		if _, seen := seenDifferences.Load(i); !seen {
			t.Errorf("no case has this difference, so remove it from the list: %s", d.reason)
		}
	}
}

// change is one fact that differs from a release.
type change struct {
	release string
	// A case has either a cluster or the chart's values.
	cluster *clusterCase
	values  string
	// started reports that the event has happened.
	started bool
	was, is string
}

var seenDifferences sync.Map

// unintended describes the changes that are not in the list of differences.
func unintended(c change, recorded, today facts) (found []string) {
	if growsEarlier(c) {
		// A volume that cannot be expanded grows by the replacement of its member.
		recorded, today = recorded.withoutMemberNames(), today.withoutMemberNames()
	}
	paths := maps.Clone(today)
	maps.Copy(paths, recorded)
	if recorded[refusal] != "" && today[refusal] != "" {
		return nil
	} else if paths[refusal] != "" {
		paths = facts{refusal: ""}
	}
	for _, path := range slices.Sorted(maps.Keys(paths)) {
		if c.was, c.is = recorded[path], today[path]; c.was == c.is {
			continue
		}
		i := slices.IndexFunc(differences, func(d difference) bool {
			return strings.Contains(d.releases, c.release) && d.matches(path) && d.applies(c)
		})
		if seenDifferences.Store(i, true); i < 0 {
			found = append(found, fmt.Sprintf("%s was %q, and is %q (after the event: %t)", path, c.was, c.is, c.started))
		}
	}
	return found
}
