package history

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

const (
	// blockBytes is how much of an answer is collected before it is printed. Each change counts with changeBytes more than its content.
	blockBytes, changeBytes = 1 << 20, 200
	// incompleteMark ends output that has failed. The open quote makes it invalid as YAML, which has no closing bracket to omit.
	incompleteMark = "\"The output is incomplete.\n"
)

// pastStream prints the answer to a query in blocks, so that its size does not matter.
type pastStream struct {
	// Answer has the changes that are not printed yet.
	Answer
	query       task.Query
	format      cli.Output
	out, errOut io.Writer
	// own are the plugin's notes, which are printed even if the query fails.
	own []string

	size int
	// tail is the part of a document after its items.
	tail []byte
	// first is the revision of the first change.
	first int64
}

// add takes the next reply.
func (s *pastStream) add(reply task.Reply) (err error) {
	if reply.Details || reply.Change != nil && s.size >= blockBytes {
		err = s.flush()
	}
	s.collect(reply)
	if c := reply.Change; c != nil {
		if s.size += len(c.Key) + len(c.Value) + len(c.Previous) + changeBytes; !s.details {
			s.first = cmp.Or(s.first, c.Revision)
		}
	}
	return err
}

// finish prints the rest of the answer. If the query has failed, it marks what was printed as incomplete, and returns the error.
func (s *pastStream) finish(failed error) error {
	switch {
	case failed != nil && s.continued:
		fmt.Fprint(s.out, "\n", incompleteMark)
		return failed
	case failed != nil:
		Answer{Notes: s.own}.PrintNotes(s.errOut)
		return failed
	case s.format != "" && !s.continued:
		s.Notes = slices.Concat(s.own, s.Notes)
		if object := s.object(s.query); object != nil {
			s.PrintNotes(s.errOut)
			return s.format.Print(s.out, object)
		}
		return s.format.Print(s.out, s.Document(s.query))
	}
	if err := s.flush(); err != nil {
		return err
	}
	if s.format != "" {
		_, err := s.out.Write(s.tail)
		return err
	}
	if s.query.Kind == task.History && s.first > 0 {
		fmt.Fprintf(s.errOut, "A time or a revision includes its change. For the state before all of these changes, use --revision %d. "+
			"For the commands that undo deletions, run history with --deleted\n", s.first-1)
	}
	return nil
}

// flush prints the collected changes.
func (s *pastStream) flush() (err error) {
	if !s.continued {
		if s.Notes = slices.Concat(s.own, s.Notes); s.format == "" {
			s.PrintNotes(s.errOut)
		}
	}
	switch {
	case s.format != "":
		err = s.printItems()
	case s.details:
		err = s.printDiffs(s.out)
	default:
		err = s.Print(s.out, s.query)
	}
	clear(s.Changes)
	s.Changes, s.size, s.continued = s.Changes[:0], 0, true
	return err
}

// printItems formats a document with the collected changes, of which there is at least one, and prints its items.
// The first block also prints what precedes them. Only top-level fields can match the delimiters, because all else is indented further.
func (s *pastStream) printItems() error {
	opening, separator, closing := "\n  \"items\": [", ",", "\n  ]"
	if s.format == "yaml" {
		opening, separator, closing = "\nitems:", "", "\nnotes:"
	}
	text := bytes.NewBufferString("\n")
	if err := s.format.Print(text, s.Document(s.query)); err != nil {
		return err
	}
	document := text.Bytes()
	start, end := 1, bytes.LastIndex(document, []byte(closing))
	if s.continued {
		start = bytes.Index(document, []byte(opening)) + len(opening) - len(separator)
		copy(document[start:], separator)
	}
	s.tail = bytes.Clone(document[end:])
	_, err := s.out.Write(document[start:end])
	return err
}
