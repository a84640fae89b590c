package snapshot

import clientv3 "go.etcd.io/etcd/client/v3"

// FirstPageKeys is how many keys are requested while their size is unknown.
const FirstPageKeys = 8

// beyondAll is the end of a range without an end.
const beyondAll = "\x00"

// Pages divides a range of keys into requests. For each page, etcd up to 3.6 counts all keys up to the end of the requested range.
// Each request therefore covers about as much as the previous page needed, so that the cost does not grow quadratically.
type Pages struct {
	// From is the first key of the next request.
	From string

	end          string
	common, span int
}

// NewPages starts at the first key of a range. Without an end, the range is a single key.
func NewPages(from, end string) *Pages { return &Pages{From: from, end: end, span: 256} }

// End returns the end of the next request.
func (p *Pages) End() string {
	if end := rangeEnd(p.From, p.common, p.span); end != beyondAll && (p.end == beyondAll || end < p.end) {
		return end
	}
	return p.end
}

// Advance moves past a page, and reports whether another request is needed.
func (p *Pages) Advance(page *clientv3.GetResponse) bool {
	switch end := p.End(); {
	case page.More:
		last := string(page.Kvs[len(page.Kvs)-1].Key)
		p.common = commonPrefix(p.From, last)
		p.span = 2 * (1 + byteAt(last, p.common) - byteAt(p.From, p.common))
		p.From = last + "\x00"
	case end == p.end:
		return false
	case len(end) == p.common+1: // The page had few keys, and more may follow with this prefix.
		p.From, p.span = end, 2*p.span
	default:
		p.From, p.common, p.span = end, len(end)-1, 1
	}
	return true
}

// rangeEnd is where the keys end that have the first bytes of a key in common, and whose next byte is less than a span further.
func rangeEnd(from string, common, span int) string {
	next := byteAt(from, common) + span
	if next > 255 {
		return clientv3.GetPrefixRangeEnd(from[:common])
	}
	return from[:common] + string([]byte{byte(next)}) //nolint:gosec // It is none above 255.
}

// byteAt is a byte of a key, which comes before all others if it is that short.
func byteAt(key string, at int) int {
	if at < len(key) {
		return int(key[at])
	}
	return 0
}

// commonPrefix is how many bytes two keys begin with that are the same.
func commonPrefix(a, b string) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
