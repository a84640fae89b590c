package task

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// escapedByte matches the escape sequences of keys. They exist only for the backslash and for bytes that are not printable ASCII, so a key
// such as systemd's a\x2db means itself.
var escapedByte = regexp.MustCompile(`\\x([0189a-f][0-9a-f]|5c|7f)`)

// EscapeKey returns a key as one line of printable text, which [UnescapeKey] reverses.
func EscapeKey(key string) string {
	if !strings.ContainsFunc(key, func(r rune) bool { return r < ' ' || r > '~' || r == '\\' }) {
		return key
	}
	key = escapedByte.ReplaceAllString(key, `\x5cx$1`)
	var text strings.Builder
	for key != "" {
		r, size := utf8.DecodeRuneInString(key)
		if unicode.IsPrint(r) && (r != utf8.RuneError || size > 1) {
			text.WriteString(key[:size])
		} else {
			for _, b := range []byte(key[:size]) {
				fmt.Fprintf(&text, `\x%02x`, b)
			}
		}
		key = key[size:]
	}
	return text.String()
}

// UnescapeKey returns the bytes of a key in the form of [EscapeKey].
func UnescapeKey(text string) string {
	return escapedByte.ReplaceAllStringFunc(text, func(sequence string) string {
		b, _ := strconv.ParseUint(sequence[2:], 16, 8) // The pattern has only such digits.
		return string([]byte{byte(b)})
	})
}

// Escaped returns the selector with the keys in the form of [EscapeKey].
func (s Selector) Escaped() Selector { return s.converted(EscapeKey) }

// Unescaped reverses [Selector.Escaped].
func (s Selector) Unescaped() Selector { return s.converted(UnescapeKey) }

func (s Selector) converted(convert func(string) string) (converted Selector) {
	for _, key := range s.Keys {
		converted.Keys = append(converted.Keys, convert(key))
	}
	for _, prefix := range s.Prefixes {
		converted.Prefixes = append(converted.Prefixes, convert(prefix))
	}
	return converted
}

// plainSelector is a Selector without its JSON methods.
type plainSelector Selector

// MarshalJSON escapes the keys, because JSON would replace bytes that are not UTF-8.
func (s Selector) MarshalJSON() ([]byte, error) { return json.Marshal(plainSelector(s.Escaped())) }

// UnmarshalJSON implements json.Unmarshaler.
func (s *Selector) UnmarshalJSON(data []byte) error {
	var plain plainSelector
	err := json.Unmarshal(data, &plain)
	*s = Selector(plain).Unescaped()
	return err
}

// Redact cuts the keys in [KeyOutcome.Examples] down to what the selector already shows. Every viewer of the namespace
// can read an agent's result, and the rest of a key may be secret.
func (s Selector) Redact(examples []string) (redacted []string) {
	shown := s.Escaped()
	for _, example := range examples {
		kind, key, _ := strings.Cut(example, " ")
		if len(shown.Prefixes) > 0 && !slices.Contains(shown.Keys, key) {
			example = kind + " …"
			if i := slices.IndexFunc(shown.Prefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) }); i >= 0 {
				example = kind + " " + shown.Prefixes[i] + "…"
			}
		}
		if !slices.Contains(redacted, example) {
			redacted = append(redacted, example)
		}
	}
	return redacted
}
