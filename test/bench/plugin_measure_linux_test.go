//go:build bench

package bench

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// pluginRun is the measurement of one command of the plugin.
type pluginRun struct {
	took, silence       time.Duration
	pluginMiB, agentMiB float64
	// lines counts the standard output.
	lines int
}

// screen records when a user would see output.
type screen struct {
	mutex   sync.Mutex
	last    time.Time
	silence time.Duration
}

func (s *screen) Write(p []byte) (int, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.silence, s.last = max(s.silence, time.Since(s.last)), time.Now()
	return len(p), nil
}

// lineCounter counts the lines that are written to it.
type lineCounter struct{ lines int }

func (c *lineCounter) Write(p []byte) (int, error) {
	c.lines += bytes.Count(p, []byte("\n"))
	return len(p), nil
}

// runPlugin runs a command with a terminal as its standard error.
func runPlugin(t testing.TB, namespace, arguments string) pluginRun {
	t.Helper()
	reader, terminal := openTerminal(t)
	command := exec.CommandContext(t.Context(), "kubectl-etcd", append([]string{"--namespace", namespace}, strings.Fields(arguments)...)...)
	var counter lineCounter
	var messages bytes.Buffer
	var watching sync.WaitGroup
	var run pluginRun
	began, agents := time.Now(), sampleAgents(t.Context())
	seen := &screen{last: began}
	command.Stdout, command.Stderr = io.MultiWriter(seen, &counter), terminal
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	_ = terminal.Close()
	watching.Go(func() { _, _ = io.Copy(io.MultiWriter(seen, &messages), reader) }) // The end of a terminal is an error.
	watching.Go(func() { run.pluginMiB = peakMemoryUntilExit(command.Process.Pid) })
	err := command.Wait()
	run.took = time.Since(began)
	_, _ = seen.Write(nil)
	if watching.Wait(); err != nil {
		t.Fatalf("kubectl etcd %s: %v: %s", arguments, err, &messages)
	}
	run.silence, run.lines = seen.silence, counter.lines
	run.agentMiB = max(agents("query"), agents("run"), agents("download"))
	return run
}

func openTerminal(t testing.TB) (reader, terminal *os.File) {
	t.Helper()
	reader, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err == nil {
		err = unix.IoctlSetPointerInt(int(reader.Fd()), unix.TIOCSPTLCK, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = reader.Close() })
	number, err := unix.IoctlGetInt(int(reader.Fd()), unix.TIOCGPTN)
	if err == nil {
		terminal, err = os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	return reader, terminal
}

// peakMemoryUntilExit returns the peak resident memory of a process in MiB. Its rusage would include the benchmark's own memory.
func peakMemoryUntilExit(pid int) (peak float64) {
	for ; ; time.Sleep(20 * time.Millisecond) {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		_, rest, running := strings.Cut(string(status), "VmHWM:")
		if !running {
			return peak
		}
		kibibytes, _ := strconv.Atoi(strings.Fields(rest)[0])
		peak = float64(kibibytes) / 1024
	}
}
