// Package errtext prepares errors for statuses and events. It keeps their original text, which users search for.
package errtext

import (
	"regexp"
	"slices"
	"strings"
)

// omitted matches what must not be in a status: a stack trace, the query of a URL, which may hold credentials, and the local address of a
// connection, which changes with each attempt and would cause a status write each time.
var omitted = regexp.MustCompile(`(?s)\n+goroutine \d+ .*|("https?://[^"?]*)\?[^"]*|(tcp )\S+->`)

// Line returns an error as one line. Joined errors often repeat one cause, which is kept once.
func Line(err error) string {
	var lines []string
	for line := range strings.SplitSeq(omitted.ReplaceAllString(err.Error(), "$1$2"), "\n") {
		line = strings.TrimSpace(line)
		repeated := slices.ContainsFunc(lines, func(earlier string) bool { return earlier == line || strings.HasSuffix(earlier, ": "+line) })
		if line != "" && !repeated {
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, "; ")
}
