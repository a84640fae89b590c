package history

import (
	"bufio"
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// largeAnswer has several blocks, and values that resemble the delimiters of a document.
func largeAnswer() Answer {
	result := Answer{Notes: []string{"Read it"}, gaps: []task.Gap{{Cause: "a test"}}}
	endings := []string{"", "\nnotes:\n", "\n  ]\n\n", "\nitems:", "\xff", " and a long line"}
	for i := range 300 {
		result.Changes = append(result.Changes, task.Change{
			Kind: task.Update, Key: fmt.Appendf(nil, "/app/%04d", i), Previous: []byte("old"), Lease: -7, Revision: int64(1000 + i),
			Value: []byte(strings.Repeat("word ", 2000) + endings[i%len(endings)]), Time: time.Unix(1e9, 5e6).UTC(),
		})
	}
	return result
}

// streamed sends an answer through the protocol, without the last bytes. early is how much was printed before the end.
func streamed(t *testing.T, result Answer, query task.Query, format cli.Output, missing int) (text string, early int, err error) {
	t.Helper()
	replies := []task.Reply{{Note: result.Notes[0]}, {Gap: &result.gaps[0]}}
	for i := range result.Changes {
		replies = append(replies, task.Reply{Change: &result.Changes[i]})
	}
	if query.Details {
		replies = append(replies, task.Reply{Details: true}, task.Reply{Change: &result.Changes[0]})
	}
	var wire, out, notes bytes.Buffer
	buffered := bufio.NewWriter(&wire)
	for _, reply := range append(replies, task.Reply{End: true}) {
		if err := task.WriteReply(buffered, reply); err != nil {
			t.Fatal(err)
		}
	}
	_ = buffered.Flush() // It writes to memory.
	wire.Truncate(wire.Len() - missing)
	stream := &pastStream{query: query, format: format, out: &out, errOut: &notes}
	err = readReplies(&wire, stream.add)
	early = out.Len()
	err = stream.finish(err)
	return out.String(), early, err
}

func TestPastStream_PrintsBlocksAsOneAnswer(t *testing.T) {
	result := largeAnswer()
	for _, kind := range []task.QueryKind{task.Get, task.Diff, task.History} {
		for _, format := range []cli.Output{"", "json", "yaml"} {
			query := task.Query{Kind: kind, Values: true, Details: kind == task.History && format == ""}
			var want strings.Builder
			if format != "" {
				_ = format.Print(&want, result.Document(query))
			} else if _ = result.Print(&want, query); query.Details {
				_ = Answer{Changes: result.Changes[:1]}.printDiffs(&want)
			}
			got, early, err := streamed(t, result, query, format, 0)
			if query.Details { // Each block of a table has its own column widths.
				got = strings.Join(strings.Fields(got), " ")
				text := strings.Join(strings.Fields(want.String()), " ")
				want.Reset()
				want.WriteString(text)
			}
			if err != nil || got != want.String() || early < len(got)/2 {
				t.Errorf("%s %s: got %d bytes, %d of them early, %v; want %d", kind, format, len(got), early, err, want.Len())
			}
		}
	}
}

func TestPastStream_FailedOutputIsNoDocument(t *testing.T) {
	query := task.Query{Kind: task.Get, Values: true}
	for _, format := range []cli.Output{"json", "yaml"} {
		for _, missing := range []int{len("{\"end\":true}\n"), 100} {
			got, _, err := streamed(t, largeAnswer(), query, format, missing)
			if _, invalid := yaml.YAMLToJSON([]byte(got)); err == nil || invalid == nil {
				t.Errorf("%s without %d bytes: got %v, and %v from the parser", format, missing, err, invalid)
			}
		}
	}
	small := largeAnswer()
	small.Changes = small.Changes[:1]
	if got, _, err := streamed(t, small, query, "", 100); err == nil || got != "" {
		t.Errorf("a small answer: got %q, %v", got, err)
	}
}
