// Package results writes what a run of the end-to-end tests leaves for people and scripts.
package results

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/onsi/ginkgo/v2/types"
)

// Write writes e2e.jsonl into a folder. It has the specs as `go test -json` has tests, which is what test/internal/summary reads.
func Write(folder string, report types.Report) error {
	var lines bytes.Buffer
	encoder := json.NewEncoder(&lines)
	encoder.SetEscapeHTML(false)
	for _, spec := range report.SpecReports.WithLeafNodeType(types.NodeTypeIt) {
		for _, e := range events(spec) {
			if err := encoder.Encode(e); err != nil {
				return err
			}
		}
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(folder, "e2e.jsonl"), lines.Bytes(), 0o644)
}

// AddProgress adds a line about a spec that has ended to e2e-progress.txt. Processes that run specs side by side write to the same file.
func AddProgress(folder string, spec types.SpecReport) error {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	file, err := os.OpenFile(filepath.Join(folder, "e2e-progress.txt"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	state := spec.State.String()
	if spec.NumAttempts > 1 {
		state += fmt.Sprintf(" at attempt %d", spec.NumAttempts)
	}
	_, err = fmt.Fprintf(file, "%4.0f s  %s: %s\n", spec.RunTime.Seconds(), state, spec.FullText())
	return errors.Join(err, file.Close())
}

// event is a line of `go test -json`.
type event struct {
	Action  string
	Package string
	Test    string
	Elapsed float64 `json:",omitempty"`
	Output  string  `json:",omitempty"`
}

// events are those of one spec: why each attempt has failed that did, and how the last one ended.
func events(spec types.SpecReport) []event {
	of := func(action string) event { return event{Action: action, Package: "e2e", Test: spec.FullText()} }
	var all []event
	output, begun := spec.CapturedGinkgoWriterOutput, types.TimelineLocation{}
	for _, e := range spec.SpecEvents {
		if e.SpecEventType != types.SpecEventSpecRetry {
			continue
		}
		told := of("output")
		for _, failure := range spec.AdditionalFailures {
			if at := failure.Failure.TimelineLocation.Order; begun.Order <= at && at <= e.TimelineLocation.Order {
				told.Output += describe(failure.Failure)
			}
		}
		told.Output += output[min(begun.Offset, len(output)):min(e.TimelineLocation.Offset, len(output))]
		all = append(all, told, of("fail"))
		begun = e.TimelineLocation
	}
	last := of("fail")
	switch {
	case spec.State == types.SpecStatePassed:
		last.Action = "pass"
	case spec.State.Is(types.SpecStateSkipped | types.SpecStatePending):
		last.Action = "skip"
	default:
		told := of("output")
		told.Output = describe(spec.Failure) + output[min(begun.Offset, len(output)):]
		all = append(all, told)
	}
	last.Elapsed = spec.RunTime.Seconds()
	return append(all, last)
}

func describe(failure types.Failure) string {
	return fmt.Sprintf("%s\n%s\n", failure.Message, failure.Location)
}
