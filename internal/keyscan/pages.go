// Package keyscan reads all keys of an etcd in pages, and computes their digest.
package keyscan

import clientv3 "go.etcd.io/etcd/client/v3"

const (
	// FirstKey is the lowest key.
	FirstKey = "\x00"
	// BeyondAll is the range end that etcd interprets as "no upper limit".
	BeyondAll = "\x00"
)

// cheapCount is how many keys etcd counts in less time than another request takes.
const cheapCount = 1024

// Pages divides a range of keys into requests. For each request, etcd up to 3.6 counts all keys up to the end of the requested range,
// so a scan that always requests the whole remainder takes quadratic time. Pages instead requests a range that is about twice as
// wide as the previous page, unless the previous range has few keys left.
type Pages struct {
	// From is the first key of the next request.
	From string

	// end is the end of the whole range.
	end string
	// The next request covers the keys that share the first common bytes of From, and span values of the byte after those.
	common, span int
	// kept is the end of the previous request, if the next one has the same.
	kept string
}

// NewPages starts at the first key of a range. Without an end, the range is a single key.
func NewPages(from, end string) *Pages { return &Pages{From: from, end: end, span: 256} }

// End returns the end of the next request.
func (p *Pages) End() string {
	if p.kept != "" {
		return p.kept
	}
	if end := rangeEnd(p.From, p.common, p.span); end != BeyondAll && (p.end == BeyondAll || end < p.end) {
		return end
	}
	return p.end
}

// Advance moves past a page, and reports whether another request is needed.
func (p *Pages) Advance(page *clientv3.GetResponse) bool {
	end := p.End()
	switch p.kept = ""; {
	case page.More && page.Count <= cheapCount:
		p.From, p.kept = string(page.Kvs[len(page.Kvs)-1].Key)+"\x00", end
	case page.More:
		last := string(page.Kvs[len(page.Kvs)-1].Key)
		p.common = commonPrefix(p.From, last)
		p.span = 2 * (1 + byteAt(last, p.common) - byteAt(p.From, p.common))
		p.From = last + "\x00"
	case end == p.end:
		return false
	case len(end) == p.common+1: // The request was too narrow to fill a page, so the next one has the rest of the prefix.
		p.From, p.span = end, 256
	default: // No key with this prefix is left, so the scan continues with a shorter prefix.
		p.From, p.common, p.span = end, len(end)-1, 4
	}
	return true
}

// rangeEnd returns the end of the range that starts at from, shares its first common bytes, and covers span values of the next byte.
func rangeEnd(from string, common, span int) string {
	next := byteAt(from, common) + span
	if next > 255 {
		return clientv3.GetPrefixRangeEnd(from[:common])
	}
	return from[:common] + string([]byte{byte(next)}) //nolint:gosec // next is at most 255.
}

// byteAt returns the byte of a key at an index, or 0 if the key is shorter.
func byteAt(key string, at int) int {
	if at < len(key) {
		return int(key[at])
	}
	return 0
}

// commonPrefix returns the length of the longest common prefix of two keys.
func commonPrefix(a, b string) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
