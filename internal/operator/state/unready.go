package state

import "time"

// Unready describes a container other than etcd, or a readiness gate, that keeps a pod from being ready. It is only
// reported: restarting or replacing the member would not repair it.
type Unready struct {
	// Cause names the container or the gate, and the next step. It is empty if there is none.
	Cause string
	// Failed reports that the container keeps exiting or cannot start. Otherwise it may only need more time.
	Failed bool
	// Since is when the readiness of the pod or of its containers last changed.
	Since time.Time
}
