package objectstore

import (
	"os"
	"syscall"
	"testing"
)

// WithoutLinks has volumes answer for a test as file systems that know no hard links.
func WithoutLinks(t testing.TB, answer syscall.Errno) {
	t.Helper()
	t.Cleanup(func() { link = os.Link })
	link = func(from, to string) error { return &os.LinkError{Op: "link", Old: from, New: to, Err: answer} }
}
