package task

import "cmp"

const (
	// A reader may make a member load 1/memoryShare of its memory, and at least minBudget bytes. The member's heap grows
	// by up to four times as much.
	memoryShare, minBudget = 8, 16 << 20
	// pageShare is that share for a scan, in which the garbage of one page adds to the next.
	pageShare = 10
	// defaultRequest is etcd's default for max-request-bytes.
	defaultRequest = 1536 << 10
	// unlimitedMemory is the least that a scan assumes of a member without a limit. It allows 64 keys by default.
	unlimitedMemory = 960 << 20
)

// Memory determines how much a reader may make a member load. The sizes are in bytes.
type Memory struct {
	// Limit is the lowest memory limit of the members, or 0 if they have none.
	Limit int64 `json:"limit,omitempty"`
	// Quota is their quota if they have no limit.
	Quota int64 `json:"quota,omitempty"`
	// Request is their max-request-bytes, or 0 for etcd's default.
	Request int64 `json:"request,omitempty"`
}

// Budget returns how many bytes a member can afford to load for one reader. Without a limit, it has the assumed memory.
func (m Memory) Budget(assumed int64) int64 {
	return max(cmp.Or(m.Limit, assumed)/memoryShare, minBudget)
}

// PageBytes returns the budget for a page of keys.
func (m Memory) PageBytes() int64 {
	return max(cmp.Or(m.Limit, max(m.Quota, unlimitedMemory))/pageShare, minBudget)
}

// PageKeys returns how many keys fit into that budget if each is as large as a request. A lower max-request-bytes than
// the default does not count, because the data may be older than that setting.
func (m Memory) PageKeys() int64 {
	return max(m.PageBytes()/max(m.Request, defaultRequest), 1)
}
