package history

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// The table shows this many prefixes at the first level, and below each of them.
const shownPrefixes, shownBelow, barWidth = 15, 3, 20

type usagePrinter struct {
	io.Writer
	*task.Usage
	bars bool
}

func printUsage(to io.Writer, usage *task.Usage, bars bool) error {
	out := tabwriter.NewWriter(to, 0, 0, 3, ' ', 0)
	p := usagePrinter{out, usage, bars}
	fmt.Fprintf(p, "Revision %d of %s: the database file has %s.\n\n", p.Revision, printable.Line([]byte(p.Source)), human.Size(p.FileBytes))
	header := "PREFIX\tKEYS\tLIVE\tHISTORY"
	if p.SampleSeconds > 0 {
		header += "\tWRITES/S"
	}
	if p.Since != "" {
		header += "\tGROWTH"
	}
	fmt.Fprintln(p, header)
	p.prefixes(&p.Total, "", shownPrefixes)
	p.row("total", &p.Total)
	p.lists()
	fmt.Fprintf(p, "\nCompaction would remove %s of history (%s).\n", human.Size(p.Total.HistoryBytes), kubectl.Help("compact"))
	if p.FreeBytes != nil {
		fmt.Fprintf(p, "Defragmentation would give back %s of free pages now, and the history's pages after a compaction (%s).\n", human.Size(*p.FreeBytes), kubectl.Help("defrag"))
	}
	return out.Flush()
}

// prefixes prints the largest prefixes below one, and a row for the rest.
func (p usagePrinter) prefixes(parent *task.PrefixUsage, indent string, shown int) {
	rest := *parent
	for _, child := range parent.Prefixes[:min(len(parent.Prefixes), shown)] {
		name := child.Prefix
		if parent.Resource != "" {
			name = cmp.Or(child.Namespace, name)
		}
		p.row(indent+name, child)
		p.prefixes(child, indent+"  ", shownBelow)
		rest.Keys, rest.LiveBytes, rest.HistoryBytes = rest.Keys-child.Keys, rest.LiveBytes-child.LiveBytes, rest.HistoryBytes-child.HistoryBytes
		rest.WritesPerSecond, rest.GrowthBytes = max(rest.WritesPerSecond-child.WritesPerSecond, 0), rest.GrowthBytes-child.GrowthBytes
	}
	if len(parent.Prefixes) > 0 && (rest.LiveBytes+rest.HistoryBytes > 0 || rest.GrowthBytes != 0) {
		p.row(indent+"(others)", &rest)
	}
}

func (p usagePrinter) row(name string, u *task.PrefixUsage) {
	fmt.Fprintf(p, "%s\t%d\t%s\t%s", name, u.Keys, human.Size(u.LiveBytes), human.Size(u.HistoryBytes))
	if p.SampleSeconds > 0 {
		fmt.Fprintf(p, "\t%.1f", u.WritesPerSecond)
	}
	if sign := map[bool]string{true: "-", false: "+"}[u.GrowthBytes < 0]; p.Since != "" {
		fmt.Fprintf(p, "\t%s%s", sign, human.Size(max(u.GrowthBytes, -u.GrowthBytes)))
	}
	if all := p.Total.LiveBytes + p.Total.HistoryBytes; p.bars && all > 0 {
		live := int(u.LiveBytes * barWidth / all)
		fmt.Fprintf(p, "\t%s%s", strings.Repeat("█", live), strings.Repeat("░", int((u.LiveBytes+u.HistoryBytes)*barWidth/all)-live))
	}
	fmt.Fprintln(p)
}

func (p usagePrinter) lists() {
	const shown = 5
	for i, key := range p.Largest[:min(len(p.Largest), shown)] {
		if i == 0 {
			fmt.Fprintln(p, "\nLARGEST KEYS\tSIZE")
		}
		fmt.Fprintf(p, "%s\t%s\n", key.Key, human.Size(key.Bytes))
	}
	for i, key := range p.MostRewritten[:min(len(p.MostRewritten), shown)] {
		if i == 0 {
			fmt.Fprintf(p, "\nMOST REWRITTEN KEYS\tWRITES SINCE REVISION %d\n", p.CompactRevision)
		}
		fmt.Fprintf(p, "%s\t%d\n", key.Key, key.Writes)
	}
	for i, manager := range p.Managers[:min(len(p.Managers), shown)] {
		if i == 0 {
			fmt.Fprintf(p, "\nFIELD MANAGER\tKIND\tWRITES SINCE REVISION %d\n", p.CompactRevision)
		}
		fmt.Fprintf(p, "%s\t%s\t%d\n", manager.Manager, manager.Kind, manager.Writes)
	}
}
