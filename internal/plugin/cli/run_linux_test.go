package cli

import (
	"os"
	"syscall"
	"testing"
)

func TestIsTerminal_SeesThroughTheWrappersOfStandardOutput(t *testing.T) {
	for device, want := range map[string]bool{"/dev/ptmx": true, os.DevNull: false} {
		file, err := os.OpenFile(device, os.O_RDWR|syscall.O_NOCTTY, 0)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = file.Close() })
		if got := IsTerminal(escaping{&printed{to: file}}); got != want {
			t.Errorf("%s: got %t, want %t", device, got, want)
		}
	}
}
