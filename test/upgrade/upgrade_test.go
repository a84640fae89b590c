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
	"testing"

	"github.com/go-logr/logr"
	"github.com/klauspost/compress/zstd"
	"golang.org/x/sync/errgroup"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/breaks"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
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
	if len(files) != 1 {
		t.Fatalf("found %v, want the recording of the last release only", files)
	}
	var recorded recording
	check(json.Unmarshal(must(must(zstd.NewReader(nil)).DecodeAll(must(os.ReadFile(files[0])), nil)), &recorded))
	if len(recorded.Clusters) < clusterCases || len(recorded.Charts) < chartCases {
		t.Fatalf("the recording has only %d clusters and %d sets of values", len(recorded.Clusters), len(recorded.Charts))
	}
	recorded.Clusters = recorded.Clusters[:skip.Cases(t, len(recorded.Clusters))]
	recorded.Charts = recorded.Charts[:skip.Cases(t, len(recorded.Charts))]
	ofClusters, ofCharts := make([][]string, len(recorded.Clusters)), make([][]string, len(recorded.Charts))
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, c := range recorded.Clusters {
		group.Go(func() error {
			before, after := c.run()
			which := fmt.Sprintf(" a %s of cluster %d, with %d MiB: %s", c.Event, i, c.Database>>20, c.Manifest)
			ofClusters[i] = append(differences(c.Before, before, "before"+which), differences(c.After, after, "after"+which)...)
			return nil
		})
	}
	for i, c := range recorded.Charts {
		group.Go(func() error {
			ofCharts[i] = differences(c.Rendered, c.render(), "with the values "+strings.Join(c.Values, ","))
			return nil
		})
	}
	check(group.Wait())
	problems := breaks.Of(t, "upgrade").Problems
	if testing.Short() {
		problems = breaks.Of(t, "upgrade").Unannounced // A part of the cases does not show every announced difference.
	}
	for _, problem := range problems(slices.Concat(slices.Concat(ofClusters, ofCharts)...)) {
		t.Error(problem)
	}
}

// differences describes each fact that differs from the recording, followed by the case in which it does.
func differences(recorded, today facts, where string) (found []string) {
	paths := maps.Clone(today)
	maps.Copy(paths, recorded)
	if recorded[refusal] != "" && today[refusal] != "" {
		return nil
	} else if paths[refusal] != "" {
		paths = facts{refusal: ""}
	}
	for path := range paths {
		if was, is := recorded[path], today[path]; was != is {
			found = append(found, fmt.Sprintf("%s was %q, and is %q (%s)", path, was, is, where))
		}
	}
	return found
}

func TestAnnouncedDifferences_NameTheirFacts(t *testing.T) {
	unrelated := facts{}
	for _, path := range strings.Fields(`x x/x settled available mesh/demo-0-0 condition/x setting/demo-0-0/x Service/demo/x
		EtcdCluster/spec/x template/demo-0/spec/x template/demo-0/spec/containers/etcd/x template/demo-0/metadata/labels/x
		template/demo-0/metadata/annotations/x`) {
		unrelated[path] = "x"
	}
	found := differences(unrelated, facts{}, "after a restart")
	for _, pattern := range breaks.Of(t, "upgrade") {
		if i := slices.IndexFunc(found, pattern.MatchString); i >= 0 {
			t.Errorf("%s also accepts that %s; name the facts that differ", pattern, found[i])
		}
	}
}
