package task

import (
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// AsUTF8 decodes a file as kubectl does: a byte order mark selects UTF-16, which PowerShell writes.
func AsUTF8(content []byte) []byte {
	text, _, _ := transform.Bytes(unicode.BOMOverride(unicode.UTF8.NewDecoder()), content) // Invalid bytes are replaced.
	return text
}

// NormalizeIdentities returns a file of age private keys in the form that age accepts: in UTF-8, without a byte order mark, and without spaces
// around its lines.
func NormalizeIdentities(content []byte) string {
	var normalized strings.Builder
	for line := range strings.Lines(string(AsUTF8(content))) {
		normalized.WriteString(strings.TrimSpace(line) + "\n")
	}
	return normalized.String()
}
