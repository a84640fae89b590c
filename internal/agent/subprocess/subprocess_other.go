//go:build !linux

package subprocess

import "syscall"

// KillWithParent returns no attributes, because only Linux can kill a child process when its parent dies.
func KillWithParent() *syscall.SysProcAttr { return nil }
