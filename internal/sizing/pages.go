package sizing

const (
	// PageBytes is the approximate size of a page of keys in a scan.
	PageBytes = 4 << 20
	// FirstPageKeys is the limit for the first page, when the size of the values is unknown.
	FirstPageKeys = 8
)

// NextPageKeys returns the limit for the next page, from the keys and the bytes of a page that was not empty. It has a ceiling,
// because the member loads all values of a page, and small values may be followed by large ones.
func NextPageKeys(keys, bytes, ceiling int) int {
	return min(max(1, keys*PageBytes/max(bytes, 1)), ceiling)
}
