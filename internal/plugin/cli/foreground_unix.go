//go:build unix

package cli

import (
	"os"

	"golang.org/x/sys/unix"
)

// isForeground reports false for a shell's background job, which must not draw over the shell's prompt.
func isForeground(terminal *os.File) bool {
	group, err := unix.IoctlGetInt(int(terminal.Fd()), unix.TIOCGPGRP)
	return err != nil || group == unix.Getpgrp()
}
