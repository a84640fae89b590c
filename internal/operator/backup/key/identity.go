package key

import (
	"slices"
	"strings"

	"filippo.io/age"
)

// hybridIdentityPrefix starts a post-quantum key, which is valid in the file but never matches a recipient.
const hybridIdentityPrefix = "AGE-SECRET-KEY-PQ-1"

// matchIdentities reports whether a file of private keys has one for any of the recipients. age rejects a file with an invalid line, so it also
// returns the number of the first such line, or 0. It drops age's errors, which can quote parts of a key.
func matchIdentities(identities string, recipients []string) (matches bool, invalidLine int) {
	for i, line := range strings.Split(identities, "\n") {
		if line == "" || strings.HasPrefix(line, "#") || strings.HasPrefix(line, hybridIdentityPrefix) {
			continue
		}
		identity, err := age.ParseX25519Identity(line)
		if err != nil {
			return false, i + 1
		}
		matches = matches || slices.Contains(recipients, identity.Recipient().String())
	}
	return matches, 0
}
