package cli

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"

	"k8s.io/client-go/rest"
)

// maxSilence is how long a command prints nothing before the elapsed time appears.
const maxSilence = 2 * time.Second

// elapsed is global because a process has one terminal.
var elapsed = &elapsedLine{}

// elapsedLine is a transient line on a terminal that shows how long a silent command has been running.
type elapsedLine struct {
	mutex           sync.Mutex
	terminal        io.Writer
	started, active time.Time
	// width is the length of the visible text, and hidden counts the reasons to show none.
	width, hidden int
	// midLine reports that the last output did not end its line.
	midLine bool
	// piped reports that another process has received output. It may be a pager, or print to the same terminal.
	piped bool
}

// start updates the line each second if the file is a terminal. stop erases it.
func (l *elapsedLine) start(file *os.File) (stop func()) {
	if !IsTerminal(file) || os.Getenv("TERM") == "dumb" {
		return func() {}
	}
	l.terminal, l.started, l.active = file, time.Now(), time.Now()
	ticker, done := time.NewTicker(time.Second), make(chan struct{})
	go func() {
		for {
			select {
			case <-done:
				return
			case <-ticker.C:
				if isForeground(file) {
					l.draw(time.Now())
				}
			}
		}
	}()
	return func() {
		l.hide()
		ticker.Stop()
		close(done)
	}
}

func (l *elapsedLine) draw(now time.Time) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.hidden > 0 || l.midLine || l.piped || now.Sub(l.active) < maxSilence {
		return
	}
	text := fmt.Sprintf("Working (%s)", now.Sub(l.started).Round(time.Second))
	l.width = max(l.width, len(text))
	fmt.Fprintf(l.terminal, "\r%-*s", l.width, text)
}

// erase needs the mutex. It uses no escape sequence, which some consoles would print. Two more columns cover an echoed ^C.
func (l *elapsedLine) erase() {
	if l.width > 0 {
		fmt.Fprint(l.terminal, "\r", strings.Repeat(" ", l.width+len("^C")), "\r")
	}
	l.width, l.active = 0, time.Now()
}

func (l *elapsedLine) hide() (show func()) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.erase()
	l.hidden++
	return sync.OnceFunc(func() {
		l.mutex.Lock()
		defer l.mutex.Unlock()
		l.hidden--
		l.active, l.midLine = time.Now(), false // The answer to a prompt ends its line.
	})
}

// HideElapsed keeps the elapsed time off the terminal until show is called: during a prompt, a shell or a stream of logs.
func HideElapsed() (show func()) { return elapsed.hide() }

// hideElapsedDuringLogin leaves the terminal to a credential plugin, which may prompt, until the first request is sent.
func hideElapsedDuringLogin(config *rest.Config) {
	if config.ExecProvider != nil {
		show := HideElapsed()
		config.Wrap(func(next http.RoundTripper) http.RoundTripper { return afterLogin{next, show} })
	}
}

// afterLogin is the transport below the one that runs a credential plugin.
type afterLogin struct {
	next http.RoundTripper
	show func()
}

// RoundTrip implements http.RoundTripper.
func (t afterLogin) RoundTrip(request *http.Request) (*http.Response, error) {
	t.show()
	return t.next.RoundTrip(request)
}

// WrappedRoundTripper lets client-go find the underlying transport.
func (t afterLogin) WrappedRoundTripper() http.RoundTripper { return t.next }

// share returns a writer that erases the line before any output that can reach the terminal.
func (l *elapsedLine) share(file *os.File) io.Writer {
	if IsTerminal(file) {
		return sharedOutput{line: l, to: file}
	}
	if info, err := file.Stat(); err == nil && info.Mode()&(os.ModeNamedPipe|os.ModeSocket) != 0 {
		return sharedOutput{line: l, to: file, isPipe: true}
	}
	return file
}

// sharedOutput is a terminal, or a pipe to a process that may use it.
type sharedOutput struct {
	line   *elapsedLine
	to     io.Writer
	isPipe bool
}

// Write implements io.Writer.
func (s sharedOutput) Write(text []byte) (int, error) {
	if len(text) == 0 {
		return 0, nil
	}
	s.line.mutex.Lock()
	s.line.erase()
	if s.isPipe {
		s.line.piped = true
		s.line.mutex.Unlock() // A full pipe must not block standard error.
		return s.to.Write(text)
	}
	defer s.line.mutex.Unlock()
	s.line.midLine = text[len(text)-1] != '\n'
	return s.to.Write(text)
}
