package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"
)

// errNobodyReads is why a command ends whose output nobody reads any more, as after head.
var errNobodyReads = errors.New("standard output was closed")

// signalError is why a command ends that has received a signal.
type signalError struct{ number syscall.Signal }

func (e signalError) Error() string { return e.number.String() + " signal received" }

// Is makes it a [context.Canceled].
func (e signalError) Is(target error) bool { return target == context.Canceled }

// Run runs a command line, and is its exit code. A command that is told to end first removes what it has made: a pod that is logged in to a cluster would
// stay for hours.
func Run(root *cobra.Command) int {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, append(EndSignals(), os.Interrupt)...)
	defer signal.Stop(signals)
	ctx, end := context.WithCancelCause(context.Background())
	defer end(nil)
	go func() {
		select {
		case received := <-signals:
			number, _ := received.(syscall.Signal)
			end(signalError{number})
		case <-ctx.Done():
		}
	}()
	signal.Ignore(syscall.SIGPIPE) // It would end the plugin at once.
	root.SetOut(escaping{&printed{to: elapsed.share(os.Stdout), ctx: ctx, unread: func() { end(errNobodyReads) }}})
	root.SetErr(standardError())
	stopElapsed := elapsed.start(os.Stderr)
	err := root.ExecuteContext(ctx)
	stopElapsed()
	switch code := ExitCode(err); {
	case errors.Is(context.Cause(ctx), errNobodyReads):
		return exitSignaled + int(syscall.SIGPIPE) // As of a program that the signal has ended.
	case code > 0:
		return code // A program in a pod has said itself what is wrong.
	case err != nil:
		fmt.Fprintln(root.ErrOrStderr(), "error:", Explain(err))
		if signaled, is := errors.AsType[signalError](context.Cause(ctx)); is {
			return exitSignaled + int(signaled.number)
		}
		return exitCodeOf(root, err)
	}
	return 0
}

func standardError() io.Writer { return escaping{elapsed.share(os.Stderr)} }

// EndSignals are the signals that end a command, beside Ctrl-C: somebody kills it, or closes its terminal. After nohup it goes on without one.
func EndSignals() []os.Signal {
	if signal.Ignored(syscall.SIGHUP) {
		return []os.Signal{syscall.SIGTERM}
	}
	return []os.Signal{syscall.SIGTERM, syscall.SIGHUP}
}

// printed is where a command prints.
type printed struct {
	to  io.Writer
	ctx context.Context
	// unread is called once nobody reads it any more.
	unread func()
}

// Write implements io.Writer. Once the command has been told to end, it waits at most a second for a reader that has paused.
func (p *printed) Write(text []byte) (int, error) {
	done := make(chan error, 1)
	go func() {
		_, err := p.to.Write(text)
		done <- err
	}()
	defer context.AfterFunc(p.ctx, func() {
		<-time.After(time.Second)
		select {
		case done <- context.Cause(p.ctx):
		default:
		}
	})()
	err := <-done
	if errors.Is(err, syscall.EPIPE) {
		p.unread()
	}
	if err != nil {
		return 0, err
	}
	return len(text), nil
}

// IsTerminal reports whether a command's input or output is a terminal.
func IsTerminal(stream any) bool {
	switch stream := stream.(type) {
	case escaping:
		return IsTerminal(stream.raw)
	case *printed:
		return IsTerminal(stream.to)
	case sharedOutput:
		return IsTerminal(stream.to)
	}
	file, is := stream.(*os.File)
	return is && term.IsTerminal(int(file.Fd()))
}

// HasColor reports whether the output is a terminal, and the user has not opted out (https://no-color.org).
func HasColor(out io.Writer) bool {
	return IsTerminal(out) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
}
