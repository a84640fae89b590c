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
	if !hasControl(text) {
		return e.raw.Write(text)
	}
	if _, err := io.WriteString(e.raw, Escape(string(text))); err != nil {
		return 0, err
	}
	return len(text), nil
}

// hasControl reports whether controlCharacter may match, at a fraction of its cost. In UTF-8, the controls U+0080 to
// U+009F start with 0xc2.
func hasControl(text []byte) bool {
	for i, b := range text {
		if b < ' ' && b != '\n' && b != '\t' || b == 0x7f || b == 0xc2 && i+1 < len(text) && text[i+1] < 0xa0 {
			return true
		}
	}
	return false
}

// Raw returns a command's output without escaping, for colors and for the output of etcdctl.
func Raw(out io.Writer) io.Writer {
	if e, is := out.(escaping); is {
		return e.raw
	}
	return out
}
