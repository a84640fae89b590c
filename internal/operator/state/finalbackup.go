package state

// FinalBackup is the EtcdBackup that a cluster with a schedule takes before it hibernates or changes its minor version.
type FinalBackup struct {
	// Wanted reports whether the cluster has a schedule that is not suspended.
	Wanted bool
	// Name is empty until a condition has requested the backup.
	Name string
	// Stored and Failed report how it has ended.
	Stored, Failed bool
	// Problem is why it has failed or makes no progress.
	Problem string
}
