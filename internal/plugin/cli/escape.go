package cli

import (
	"fmt"
	"io"
	"regexp"
	"unicode/utf8"
)

// controlCharacter matches what a terminal would interpret, except for line breaks and tabs.
var controlCharacter = regexp.MustCompile(`[^\P{Cc}\n\t]`)

// Escape replaces control characters with escape sequences that are also valid in JSON.
func Escape(text string) string {
	return controlCharacter.ReplaceAllStringFunc(text, func(control string) string {
		r, _ := utf8.DecodeRuneInString(control)
		return fmt.Sprintf(`\u%04x`, r)
	})
}

// escaping applies [Escape] to the output of all commands. Statuses, events and logs have text that other users control.
type escaping struct{ raw io.Writer }

// Write implements io.Writer.
func (e escaping) Write(text []byte) (int, error) {
	if _, err := io.WriteString(e.raw, Escape(string(text))); err != nil {
		return 0, err
	}
	return len(text), nil
}

// Raw returns a command's output without escaping, for colors and for the output of etcdctl.
func Raw(out io.Writer) io.Writer {
	if e, is := out.(escaping); is {
		return e.raw
	}
	return out
}
