//go:build linux

package environment

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

// dataFolderPrefix begins the name of each data folder that Start makes; the process's id follows.
const dataFolderPrefix = "etcd-operator-test-"

// dataFolderPattern is the pattern of this process's data folders, for os.MkdirTemp.
func dataFolderPattern() string { return fmt.Sprintf("%s%d-*", dataFolderPrefix, os.Getpid()) }

// removeStaleFolders removes the data folders of processes that ended without a Stop. Nothing can be using them:
// the processes of a cluster end with the test binary that started it.
func removeStaleFolders() {
	folders, _ := filepath.Glob(filepath.Join(os.TempDir(), dataFolderPrefix+"*"))
	for _, folder := range folders {
		owner, _, _ := strings.Cut(strings.TrimPrefix(filepath.Base(folder), dataFolderPrefix), "-")
		pid, err := strconv.Atoi(owner)
		if err == nil && errors.Is(syscall.Kill(pid, 0), syscall.ESRCH) {
			_ = os.RemoveAll(folder) // best effort: another test binary may be removing it as well
		}
	}
}
