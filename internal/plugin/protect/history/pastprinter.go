package history

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"text/tabwriter"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// PrintNotes prints what was read, and the gaps.
func (a Answer) PrintNotes(to io.Writer) {
	for _, note := range a.Notes {
		fmt.Fprintln(to, printable.Line([]byte(note)))
	}
	for _, gap := range a.gaps {
		fmt.Fprintf(to, "Gap: changes %s are unknown, because %s\n", describePeriod(gap.From, gap.Until, "at any time"), printable.Line([]byte(gap.Cause)))
	}
}

func describePeriod(after, before time.Time, unlimited string) string {
	switch {
	case after.IsZero() && before.IsZero():
		return unlimited
	case after.IsZero():
		return "before " + historyTime(before)
	case before.IsZero():
		return "after " + historyTime(after)
	}
	return "between " + historyTime(after) + " and " + historyTime(before)
}

func historyTime(at time.Time) string { return at.Local().Format("2006-01-02 15:04:05.000 -07:00") }

// Print writes the changes for people.
func (a Answer) Print(to io.Writer, query task.Query) error {
	if query.Kind == task.ListDeletions || query.Kind == task.ListKeyDeletions {
		return a.printBursts(to, query.Kind)
	}
	if len(a.Changes) == 0 {
		return a.printNothing(to, query)
	}
	if query.Kind == task.History {
		return a.printHistory(to, query.Values)
	}
	out := bufio.NewWriterSize(to, 64<<10)
	for _, c := range a.Changes {
		key := task.EscapeKey(cmp.Or(c.Object, string(c.Key)))
		switch kubernetes := isKubernetes(c.Value) || isKubernetes(c.Previous); {
		case query.Kind == task.Get && kubernetes:
			_, text := a.pair(nil, c.Value)
			fmt.Fprintf(out, "---\n# %s\n%s", key, text)
		case query.Kind == task.Get:
			printLine(out, key+"\n", c.Value)
		case query.Kind == task.Diff && kubernetes:
			fmt.Fprintf(out, "%s %s\n%s", c.Kind, key, a.diff(c.Previous, c.Value))
		default:
			fmt.Fprintf(out, "%s %s\n", c.Kind, key)
			printLines(out, "  - ", c.Previous)
			printLines(out, "  + ", c.Value)
		}
	}
	return out.Flush()
}

// printNothing states no more than is known.
func (a Answer) printNothing(to io.Writer, query task.Query) error {
	point, text := "at that point", "No changes found."
	if len(a.gaps) > 0 {
		point = "in the nearest data, but may have existed in the gap after it"
	}
	switch single := len(query.Selector.Prefixes) == 0; {
	case query.Kind == task.Get && single && query.Object != nil:
		return fmt.Errorf("%s did not exist %s; check --in, and see %s", printable.Line([]byte(query.Object.String())), point, kubectl.Help("history"))
	case query.Kind == task.Get && single:
		return fmt.Errorf("the key %s did not exist %s; see %s", task.EscapeKey(query.Selector.Keys[0]), point, kubectl.Help("history"))
	case query.Kind == task.Get:
		text = "No such key existed " + point + "."
	case query.Kind == task.Diff && len(a.gaps) > 0:
		text = "The two states that were read are equal, but the changes in a gap are unknown."
	case query.Kind == task.Diff:
		text = "The two states are equal."
	case query.Kind == task.Preview, query.Kind == task.PreviewRollback:
		text = "No key would change."
	case len(a.gaps) > 0:
		text = "The history is incomplete: no change is recorded, but there may have been some in a gap."
	}
	_, err := fmt.Fprintln(to, text)
	return err
}

// printLine leaves errors to the writer's Flush.
func printLine(to *bufio.Writer, prefix string, value []byte) {
	_, _ = to.Write(append(printable.Append(append(to.AvailableBuffer(), prefix...), value, printable.TextEscapes), '\n'))
}

func printLines(to *bufio.Writer, prefix string, value []byte) {
	for line := range bytes.Lines(value) {
		printLine(to, prefix, bytes.TrimSuffix(line, []byte("\n")))
	}
}

func (a Answer) printHistory(to io.Writer, values bool) error {
	buffered := bufio.NewWriter(to)
	out, columns := tabwriter.NewWriter(buffered, 0, 0, 3, ' ', 0), "SIZE"
	if values {
		columns = "VALUE"
	}
	managed := a.managed || slices.ContainsFunc(a.Changes, func(c task.Change) bool { return c.Manager != "" })
	if managed {
		columns += "\tMANAGER"
	}
	if !a.continued {
		fmt.Fprintln(out, "TIME\tREVISION\tCHANGE\tKEY\t"+columns)
	}
	for _, c := range a.Changes {
		when, value := describePeriod(c.After, c.Before, "unknown"), strconv.Itoa(c.Size)
		if !c.Time.IsZero() {
			when = historyTime(c.Time)
		}
		switch {
		case c.Kind == task.Remove:
			value = "-"
		case values && isKubernetes(c.Value):
			value = "(below)"
		case values:
			value = printable.Line(c.Value)
		}
		if managed {
			value += "\t" + cmp.Or(printable.Line([]byte(c.Manager)), "-")
		}
		fmt.Fprintf(out, "%s\t%d\t%s\t%s\t%s\n", when, c.Revision, c.Kind, task.EscapeKey(string(c.Key)), value)
	}
	if err := out.Flush(); err != nil {
		return err
	}
	return buffered.Flush()
}

// printDiffs prints how each Kubernetes object changed, and what the first change of any other key has overwritten.
func (a Answer) printDiffs(out io.Writer) error {
	to := bufio.NewWriter(out)
	for _, c := range a.Changes {
		heading := fmt.Sprintf("\nRevision %d: %s %s\n", c.Revision, c.Kind, task.EscapeKey(string(c.Key)))
		switch {
		case isKubernetes(c.Value) && c.Kind == task.Update && c.Previous == nil:
			_, text := a.pair(nil, c.Value)
			fmt.Fprint(to, heading, "# The previous version is unknown. This is the new one.\n", text)
		case isKubernetes(c.Value), isKubernetes(c.Previous):
			fmt.Fprint(to, heading, a.diff(c.Previous, c.Value))
		case c.Previous != nil:
			fmt.Fprint(to, heading)
			printLines(to, "  - ", c.Previous)
			printLines(to, "  + ", c.Value)
		}
	}
	return to.Flush()
}
