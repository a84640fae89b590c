package task

import "time"

// MirrorLag is how far a mirror may lag behind its source while its pod is ready.
const MirrorLag = 5 * time.Second
