package sizing

// A scan reads keys in pages of about PageBytes, and starts with FirstPageKeys because their size is unknown.
const PageBytes, FirstPageKeys = 4 << 20, 8

// NextPageKeys returns the limit for the next page, from the keys and the bytes of a page that was not empty. It has a ceiling,
// because the member loads all values of a page, and small values may be followed by large ones.
func NextPageKeys(keys, bytes, ceiling int) int {
	return min(max(1, keys*PageBytes/max(bytes, 1)), ceiling)
}
