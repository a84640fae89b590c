package snapshot

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// Whoever reads a whole database must not wait for the disk at each page. Linux says which of a program's memory it does so for: "rr" is random reading.
func TestReadAround(t *testing.T) {
	db, err := OpenDatabase(filepath.Join(t.TempDir(), "db"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	readsAlone := func() bool {
		memory, err := os.ReadFile("/proc/self/smaps")
		if err != nil {
			t.Fatal(err)
		}
		_, ours, found := strings.Cut(string(memory), db.Path())
		flags := regexp.MustCompile(`VmFlags:.*`).FindString(ours)
		if !found || flags == "" {
			t.Fatalf("%s is not in the memory of the program: %s", db.Path(), memory)
		}
		return strings.Contains(flags, " rr")
	}
	if !readsAlone() {
		t.Fatal("bbolt does not ask for random reading: ReadAround is not needed any more")
	}
	// A temporary copy has no name.
	if err := os.Remove(db.Path()); err != nil {
		t.Fatal(err)
	}
	if ReadAround(db); readsAlone() {
		t.Error("after ReadAround, each page is read alone")
	}
}
