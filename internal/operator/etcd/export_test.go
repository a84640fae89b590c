package etcd

// DigestsInParts is [Pool.Digests] with another duration for each part.
var DigestsInParts = (*Pool).digests
