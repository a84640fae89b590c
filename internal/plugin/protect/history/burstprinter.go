package history

import (
	"bufio"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// printBursts lists the deletions for people, the latest last.
func (a Answer) printBursts(to io.Writer, kind task.QueryKind) error {
	const shown = 5
	out := bufio.NewWriter(to)
	switch {
	case len(a.bursts) > 0:
	case len(a.gaps) > 0:
		fmt.Fprintln(out, "The history is incomplete: no deletion is recorded, but there may have been some in a gap.")
	case kind == task.ListKeyDeletions:
		fmt.Fprintln(out, "No deletions found. For a longer period, use --since.")
	default:
		fmt.Fprintln(out, "No deletions found, except for those that controllers perform routinely. For a longer period, use --since.")
		fmt.Fprintln(out, "These are the deletions of Kubernetes objects. For plain keys, add --prefix.")
	}
	for _, b := range a.bursts {
		named, count := b.Deleted[:min(shown, len(b.Deleted))], len(b.Deleted)
		details := "Objects:  " + countKinds(b)
		if kind == task.ListKeyDeletions {
			count, details = b.Missing, fmt.Sprint("Revision: ", b.FirstRevision)
		}
		deleted := strings.Join(named, ", ")
		if count > len(named) {
			deleted += fmt.Sprintf(" and %d more", count-len(named))
		}
		fmt.Fprintf(out, "\nTime:     %s\nDeleted:  %s\n%s\nUndo:     %s\n",
			burstTime(b), printable.Line([]byte(deleted)), printable.Line([]byte(details)),
			printable.Line([]byte(b.Undo)))
		if len(b.UndoPrefixes) > 0 {
			fmt.Fprintln(out, "Warning:  that also restores the keys below its --prefix that were "+
				"deleted later; check with --dry-run")
		}
	}
	return out.Flush()
}

func burstTime(b task.Burst) string {
	switch {
	case b.Time.IsZero():
		return "unknown"
	case b.Estimated:
		return "about " + b.Time.Local().Format("2006-01-02 15:04:05 -07:00")
	}
	return historyTime(b.Time)
}

func countKinds(b task.Burst) string {
	var counts []string
	total := 0
	for _, kind := range slices.Sorted(maps.Keys(b.Kinds)) {
		counts, total = append(counts, fmt.Sprintf("%s %d", kind, b.Kinds[kind])), total+b.Kinds[kind]
	}
	text := strings.Join(counts, ", ")
	if b.Missing < total {
		text += fmt.Sprintf(" (%d of %d exist again)", total-b.Missing, total)
	}
	return text
}
