package cli

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

func TestReadFile_StopsReadingAtTheLimit(t *testing.T) {
	large := bytes.Repeat([]byte("#\n"), maxInputBytes)
	stdin := bytes.NewReader(large)
	_, err := ReadFile("-", stdin)
	if !strings.Contains(fmt.Sprint(err), "standard input is larger than the limit of 8 MiB") || stdin.Len() < maxInputBytes-1 {
		t.Errorf("got %v, with %d bytes unread", err, stdin.Len())
	}
	for size, refused := range map[int]bool{maxInputBytes: false, maxInputBytes + 1: true} {
		name := filepath.Join(t.TempDir(), "file")
		if err := os.WriteFile(name, large[:size], 0o600); err != nil {
			t.Fatal(err)
		}
		if content, err := ReadFile(name, nil); (err != nil) != refused || !refused && len(content) != size {
			t.Errorf("%d bytes: read %d, %v", size, len(content), err)
		}
	}
}

func TestReadDocuments_RefusesAliasesBeforeItExpandsThem(t *testing.T) {
	aliases := func(count int) string {
		return "a: &a " + strings.Repeat("x", 100_000) + "\nb: [" + strings.Repeat("*a,", count) + "]\n"
	}
	nested := "l0: &l0 [x]\n"
	for i := range 80 {
		nested += fmt.Sprintf("l%d: &l%[1]d [*l%d, *l%[2]d]\n", i+1, i)
	}
	for name, content := range map[string]string{
		"repeated": aliases(900), "nested": nested, "in many documents": strings.Repeat(aliases(30)+"---\n", 4),
		"after JSON": "{\"a\": \"\\/&*\"}\n---\n" + aliases(900),
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := ReadDocuments("-", strings.NewReader(content))
		runtime.ReadMemStats(&after)
		if used := after.TotalAlloc - before.TotalAlloc; !strings.Contains(fmt.Sprint(err), "8 MiB with its YAML aliases") || used > 50<<20 {
			t.Errorf("%s: allocated %d MiB, and got %v", name, used>>20, err)
		}
	}
}

func TestReadDocuments_AcceptsOrdinaryAliases(t *testing.T) {
	const plain = "a: &a {size: 3}\nb: {<<: *a}\n"
	utf16 := "\xff\xfe" + strings.Join(strings.Split(plain, ""), "\x00") + "\x00"
	for _, content := range []string{
		plain, utf16, "\ufeff" + strings.ReplaceAll(plain, "\n", "\r\n"), "{\n\t\"a\": \"\\/&*\",\n\t\"b\": {\"size\": 3}}",
	} {
		documents, err := ReadDocuments("-", strings.NewReader(content))
		if err != nil || len(documents) != 1 || fmt.Sprint(documents[0].Object["b"]) != "map[size:3]" {
			t.Errorf("%q: got %v, %v", content, documents, err)
		}
	}
}
