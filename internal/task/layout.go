package task

import "regexp"

// The patterns of a store's layout. See docs/architecture/backup.md.
const (
	clusterPattern    = `^[^/]+/[^/]+/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/`
	randomPattern     = `[A-Z2-7]{26,}`
	timePattern       = `[0-9]{8}T[0-9]{6}\.[0-9]{9}Z`
	backupFilePattern = `(?:manifest\.json|snapshot-` + randomPattern + `)`
)

var (
	clusterDirectory = regexp.MustCompile(clusterPattern)
	backupFile       = regexp.MustCompile(`^` + backupFilePattern + `$`)
	ownObject        = regexp.MustCompile(clusterPattern + `(?:` +
		`[^/]+/` + backupFilePattern +
		`|archive/specs/` + timePattern +
		`|archive/` + timePattern + `/(?:bases|segments)/[0-9]{20}-[0-9]{20}-` + timePattern + `(?:-[^/]+)?` +
		`|` + LinkDirectory + `/[^/]+\.json` +
		`|key-restores/[^/]+/(?:plan|revisions|rollback)` +
		`|probe-` + randomPattern + `)$`)
)

// IsOwnObject reports whether an object has a name that agents give to the data of a cluster. The objects of other
// programs do not, and neither do those of a cluster whose store has another prefix.
func IsOwnObject(name string) bool { return ownObject.MatchString(name) }

// IsBackupFile reports whether a file in the directory of a backup is its manifest or a snapshot.
func IsBackupFile(name string) bool { return backupFile.MatchString(name) }

// InClusterDirectory reports whether a directory is <namespace>/<cluster>/<UID>, or is below one.
func InClusterDirectory(directory string) bool { return clusterDirectory.MatchString(directory + "/") }
