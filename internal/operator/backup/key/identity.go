package key

import (
	"bytes"
	"crypto/ecdh"
	"slices"
	"strings"
)

// The operator does not link the age library, which only agents need. These are the prefixes of its keys (https://age-encryption.org/v1).
const identityPrefix, hybridIdentityPrefix, recipientPrefix = "AGE-SECRET-KEY-", "AGE-SECRET-KEY-PQ-1", "age"

// matchIdentities reports whether a file of private keys has one for any of the recipients. age rejects a file with an invalid line, so it also
// returns the number of the first such line, or 0.
func matchIdentities(identities string, recipients []string) (matches bool, invalidLine int) {
	for i, line := range strings.Split(identities, "\n") {
		if line == "" || strings.HasPrefix(line, "#") || strings.HasPrefix(line, hybridIdentityPrefix) {
			continue
		}
		private, err := ecdh.X25519().NewPrivateKey(decodeBech32(line, identityPrefix))
		if err != nil {
			return false, i + 1
		}
		matches = matches || slices.ContainsFunc(recipients, func(recipient string) bool {
			return bytes.Equal(decodeBech32(recipient, recipientPrefix), private.PublicKey().Bytes())
		})
	}
	return matches, 0
}

// decodeBech32 returns the data in a text with the given prefix, or nil if the text is invalid (https://github.com/bitcoin/bips/blob/master/bip-0173.mediawiki).
func decodeBech32(text, prefix string) (data []byte) {
	const alphabet, checksumLength = "qpzry9x8gf2tvdw0s3jn54khce6mua7l", 6
	encoded, found := strings.CutPrefix(text, prefix+"1")
	if !found || text != strings.ToLower(text) && text != strings.ToUpper(text) {
		return nil
	}
	checksum := 1
	add := func(value int) {
		top := checksum >> 25
		checksum = checksum&0x1ffffff<<5 ^ value
		for bit, generator := range [...]int{0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3} {
			checksum ^= top >> bit & 1 * generator
		}
	}
	for _, c := range strings.ToLower(prefix) + "\x00" {
		add(int(c) >> 5)
	}
	for _, c := range strings.ToLower(prefix) {
		add(int(c) & 31)
	}
	buffer, bits := 0, 0
	for i, c := range strings.ToLower(encoded) {
		value := strings.IndexRune(alphabet, c)
		if value < 0 {
			return nil
		}
		if add(value); i >= len(encoded)-checksumLength {
			continue
		}
		if buffer, bits = (buffer<<5|value)&0xfff, bits+5; bits >= 8 {
			bits -= 8
			data = append(data, byte(buffer>>bits&0xff))
		}
	}
	if checksum != 1 {
		return nil
	}
	return data
}
