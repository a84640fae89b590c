// Package printable shows keys and values, which may be binary, with the escape sequences of Go.
package printable

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Line returns data as one line that is safe for a terminal, with Go's escape sequences.
func Line(data []byte) string { return string(Append(nil, data, lineEscapes)) }

// Text keeps line breaks and tabs.
func Text(data []byte) string { return string(Append(nil, data, TextEscapes)) }

// escapes has the text for each byte that is not part of a longer character. Binary values consist mostly of these.
type escapes [256]struct {
	text [4]byte
	size uint8
}

var lineEscapes = escapesExcept("")

// Tables for [Append]. Both keep line breaks and tabs, and the one for documents also carriage returns.
var (
	TextEscapes     = escapesExcept("\n\t")
	DocumentEscapes = escapesExcept("\n\t\r")
)

func escapesExcept(kept string) *escapes {
	var table escapes
	for b := range table {
		text := string([]byte{byte(b)})
		if (b < ' ' || b > '~') && !strings.Contains(kept, text) {
			text = strings.Trim(strconv.Quote(text), `"`)
		}
		table[b].size = uint8(copy(table[b].text[:], text)) //nolint:gosec // It is at most 4.
	}
	return &table
}

// Append appends escaped data to a buffer.
func Append(to, data []byte, table *escapes) []byte {
	for i := 0; i < len(data); i++ {
		if b := data[i]; b >= 0xc2 { // It may start a longer character.
			if r, size := utf8.DecodeRune(data[i:]); size > 1 {
				to, i = appendRune(to, r), i+size-1
				continue
			}
		}
		e := &table[data[i]]
		to = append(to, e.text[0], e.text[1], e.text[2], e.text[3])[:len(to)+int(e.size)]
	}
	return to
}

func appendRune(to []byte, r rune) []byte {
	if unicode.IsPrint(r) {
		return utf8.AppendRune(to, r)
	}
	return append(to, strings.Trim(strconv.QuoteRuneToASCII(r), "'")...)
}
