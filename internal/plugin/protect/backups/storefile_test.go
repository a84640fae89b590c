package backups

import (
	"slices"
	"testing"

	"filippo.io/age"
)

func TestPublicKeys_AcceptPastedKeys(t *testing.T) {
	key, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	for i, content := range []string{key.String() + " \n", "  # created\n\t" + key.String(), "\ufeff" + key.String() + "\r\n \r\n", key.String() + "\u00a0"} {
		if got := PublicKeys([]byte(content)); !slices.Equal(got, []string{key.Recipient().String()}) {
			t.Errorf("file %d: got the public keys %v", i, got)
		}
	}
}
