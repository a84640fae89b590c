package docs

import (
	"errors"
	"os/exec"
	"strings"
	"testing"
)

func TestQuietDownloads_KeepsErrorsAndTheExitCode(t *testing.T) {
	read(t, "hack/lib.sh") // Go reuses the result unless the test itself has read a file.
	const script = `set -euo pipefail
source ../../hack/lib.sh
build() {
  echo result
  printf 'go: downloading example.com/a v1.0.0\ngo: downloading example.com/b v1.0.0\ngo: example.com/b: not found' >&2
  return 3
}
quiet_downloads build`
	var stdout, stderr strings.Builder
	command := exec.CommandContext(t.Context(), "bash", "-c", script)
	command.Stdout, command.Stderr = &stdout, &stderr
	var exit *exec.ExitError
	if err := command.Run(); !errors.As(err, &exit) || exit.ExitCode() != 3 {
		t.Errorf("got %v, want exit code 3", err)
	}
	if want := "    downloading Go modules\ngo: example.com/b: not found\n"; stdout.String() != "result\n" || stderr.String() != want {
		t.Errorf("got %q on stdout and %q on stderr, want the result and %q", stdout.String(), stderr.String(), want)
	}
}
