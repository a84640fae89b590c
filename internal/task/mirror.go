package task

import "time"

// MirrorLag is how far a mirror may lag behind its source while its pod is ready.
const MirrorLag = 5 * time.Second

// MirroredPath is where a mirror reports what it has [Mirrored].
const MirroredPath = "/mirrored"

// Mirrored is the progress of a mirror that lags.
type Mirrored struct {
	// Backlog is how many revisions it is behind the source; 0 if it keeps up or the rates are not measured yet.
	Backlog int64 `json:"backlog,omitempty"`
	// SourceRate and Rate are the revisions per second that the source and the mirror have recently written.
	SourceRate int64 `json:"sourceRate,omitempty"`
	Rate       int64 `json:"rate,omitempty"`
	// Warning is set if its watch endangers the source.
	Warning string `json:"warning,omitempty"`
}
