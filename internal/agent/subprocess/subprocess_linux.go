package subprocess

import "syscall"

// KillWithParent returns process attributes with which the kernel kills a child process when its parent dies.
func KillWithParent() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
