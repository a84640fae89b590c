package printable

import (
	"strconv"
	"strings"
	"testing"
)

func TestEscape_MatchesGoForEveryPairOfBytes(t *testing.T) {
	unquoted := strings.NewReplacer(`\"`, `"`, `\\`, `\`)
	for pair := range 1 << 16 {
		data := []byte{byte(pair >> 8), byte(pair)}
		quoted := strconv.Quote(string(data))
		if got, want := Line(data), unquoted.Replace(quoted[1:len(quoted)-1]); got != want {
			t.Fatalf("escape(%q) = %s, want %s", data, got, want)
		}
	}
}
