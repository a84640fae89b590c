// Package human formats sizes and times for messages.
package human

import (
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Time formats a time for messages.
func Time(at time.Time) string { return at.UTC().Format(time.RFC3339) }

// Size formats a number of bytes for people, such as 606 B or 1.5 MiB.
func Size(bytes int64) string {
	size, units := float64(bytes), []string{"B", "KiB", "MiB", "GiB", "TiB"}
	for size >= 1024 && len(units) > 1 {
		size, units = size/1024, units[1:]
	}
	return strings.TrimSuffix(strconv.FormatFloat(size, 'f', 1, 64), ".0") + " " + units[0]
}

// Shorten truncates a text after a number of bytes, and marks that with an ellipsis.
func Shorten(text string, length int) string {
	if len(text) <= length {
		return text
	}
	return unfinishedCommand.ReplaceAllString(strings.ToValidUTF8(text[:length], ""), "") + "…"
}

// unfinishedCommand matches a command at the end of a truncated text. It is dropped, because it may lack its namespace.
var unfinishedCommand = regexp.MustCompile(`kubectl(\s[^\s]*[^\s.,;)])*\s?$`)
