package cli

import (
	"strings"
	"testing"
)

func TestEscapingWriter_EscapesEveryControlCharacter(t *testing.T) {
	for r := range rune(0x200) {
		var out strings.Builder
		text := "a" + string(r)
		if _, err := (escaping{&out}).Write([]byte(text)); err != nil || out.String() != Escape(text) {
			t.Errorf("%q was written as %q (%v), want %q", text, out.String(), err, Escape(text))
		}
	}
}
