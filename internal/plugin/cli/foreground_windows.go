package cli

import "os"

// isForeground is always true, because Windows has no job control.
func isForeground(*os.File) bool { return true }
