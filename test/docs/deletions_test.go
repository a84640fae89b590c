package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	shellComments   = regexp.MustCompile(`(?m)(^|\s)#.*$`)
	continuedLines  = regexp.MustCompile(`(&&|\|)\s*\n`)
	listSeparators  = regexp.MustCompile(`\n|;|\|\|`)
	deleteArguments = regexp.MustCompile(`\bkubectl\b.* delete( .*)`)
	clusterKind     = regexp.MustCompile(`[ ,]etcdclusters?\b`)
	dataKinds       = regexp.MustCompile(`[ ,](pvcs?|persistentvolumeclaims?|secrets?|etcdbackups?|crds?|customresourcedefinitions?)\b`)
)

// adoptedBackupDeletion removes the EtcdBackup that the staging recipe has just adopted. That deletes no data.
const adoptedBackupDeletion = `kubectl delete etcdbackups.etcd.etcd.io "$name" --namespace etcd-staging`

// TestDeletions_DependOnTheClusterDeletion checks that no pasted block deletes the data of a cluster with deletion
// protection. A deletion in an earlier block does not count, because the shell continues after it has been refused.
func TestDeletions_DependOnTheClusterDeletion(t *testing.T) {
	notes := []string{"charts/etcd-cluster/templates/NOTES.txt", "charts/etcd-operator/templates/NOTES.txt"}
	for _, page := range slices.Concat([]string{"README.md"}, pages(t, "docs"), pages(t, "charts"), notes) {
		blocks := []string{read(t, page)}
		if !slices.Contains(notes, page) {
			blocks = codeBlocks.FindAllString(blocks[0], -1)
		}
		for _, block := range blocks {
			for _, command := range unguardedDeletions(block) {
				if page == "docs/recipes/staging-copy.md" && command == adoptedBackupDeletion {
					continue
				}
				t.Errorf("%s: chain this command with && after the deletion of the EtcdCluster: %s", page, command)
			}
		}
	}
}

func TestDeletions_RecognizesUnguardedCommands(t *testing.T) {
	const cluster = "kubectl delete etcdclusters.etcd.etcd.io demo"
	for _, c := range []struct {
		block string
		want  int
	}{
		{cluster + " &&\nkubectl delete pvc a && # data\nkubectl delete secret/b", 0},
		{cluster + "\nkubectl delete pod etcdctl", 0},
		{cluster + "\nkubectl delete persistentvolumeclaims,secrets --all", 1},
		{cluster + " && kubectl delete pvc a\nkubectl -n shop delete \\\nsecret b", 1},
		{cluster + "; kubectl delete pvc a", 1},
		{cluster + " || true && kubectl delete pvc a", 1},
		{"kubectl delete etcdbackup a && " + cluster, 1},
		{"kubectl delete etcdclusters,etcdbackups --all", 1},
		{"kubectl delete pvc a", 1},
	} {
		if got := unguardedDeletions(c.block); len(got) != c.want {
			t.Errorf("%q: got %q, want %d commands", c.block, got, c.want)
		}
	}
}

// unguardedDeletions returns the commands that delete PVCs, Secrets, EtcdBackups or CRDs without following the deletion
// of an EtcdCluster in the same && list.
func unguardedDeletions(block string) (commands []string) {
	block = strings.ReplaceAll(shellComments.ReplaceAllString(block, ""), "\\\n", " ")
	for _, list := range listSeparators.Split(continuedLines.ReplaceAllString(block, "$1 "), -1) {
		guarded := false
		for command := range strings.SplitSeq(list, "&&") {
			deletion := deleteArguments.FindStringSubmatch(command)
			if deletion == nil {
				continue
			}
			if !guarded && dataKinds.MatchString(deletion[1]) {
				commands = append(commands, strings.TrimSpace(command))
			}
			guarded = guarded || clusterKind.MatchString(deletion[1])
		}
	}
	return commands
}
