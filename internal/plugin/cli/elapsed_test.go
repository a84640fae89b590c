package cli

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/client-go/rest"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

//nolint:dupword // Each tick is one second.
func TestElapsedLine(t *testing.T) {
	const line, erased = "\rWorking (3s)", "\r              \r"
	for script, want := range map[string]string{
		"tick":                         "",
		"tick tick tick print tick":    "\rWorking (2s)" + line + erased + "text\n",
		"tick print tick tick":         "text\n" + line,
		"prompt tick tick tick":        "Continue? ",
		"tick tick hide tick tick":     "\rWorking (2s)" + erased,
		"hide prompt tick show tick":   "Continue? ",
		"hide prompt show tick tick":   "Continue? \rWorking (2s)",
		"tick tick pipe tick tick":     "\rWorking (2s)" + erased,
		"login tick tick":              "",
		"login tick request tick tick": line,
	} {
		synctest.Test(t, func(t *testing.T) {
			var terminal bytes.Buffer
			defer func(before *elapsedLine) { elapsed = before }(elapsed)
			elapsed = &elapsedLine{terminal: &terminal, started: time.Now(), active: time.Now()}
			out, config := sharedOutput{line: elapsed, to: &terminal}, &rest.Config{ExecProvider: &clientcmdapi.ExecConfig{}}
			var show func()
			steps := map[string]func(){
				"tick":    func() { time.Sleep(time.Second); elapsed.draw(time.Now()) },
				"print":   func() { fmt.Fprintln(out, "text") },
				"prompt":  func() { fmt.Fprint(out, "Continue? ") },
				"pipe":    func() { fmt.Fprintln(sharedOutput{line: elapsed, to: io.Discard, isPipe: true}, "text") },
				"hide":    func() { show = HideElapsed() },
				"show":    func() { show() },
				"login":   func() { hideElapsedDuringLogin(config) },
				"request": func() { _, _ = config.WrapTransport(noTransport{}).RoundTrip(nil) }, //nolint:bodyclose // It has none.
			}
			for step := range strings.FieldsSeq(script) {
				steps[step]()
			}
			if got := terminal.String(); got != want {
				t.Errorf("%s: got %q, want %q", script, got, want)
			}
		})
	}
}

type noTransport struct{}

func (noTransport) RoundTrip(*http.Request) (*http.Response, error) { return nil, io.EOF }
