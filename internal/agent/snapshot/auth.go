package snapshot

import (
	"bytes"
	"encoding/binary"
	"errors"

	"go.etcd.io/bbolt"
)

// Names in etcd's database (server/storage/schema/auth.go). The hash of the key space does not cover this bucket.
var (
	authBucket      = []byte("auth")
	authEnabledKey  = []byte("authEnabled")
	authRevisionKey = []byte("authRevision")
)

// ErrProtected reports that data was not restored because it requires authentication.
var ErrProtected = errors.New("the data requires authentication")

// adaptAuth applies the authentication settings of a restore to a database.
func (r restoration) adaptAuth(tx *bbolt.Tx) error {
	if err := raiseAuthRevision(tx, r.auth.Revision, r.auth.KeptRevision); err != nil {
		return err
	}
	auth := tx.Bucket(authBucket)
	switch {
	case auth == nil || !bytes.Equal(auth.Get(authEnabledKey), []byte{1}):
	case r.auth.Disable:
		if r.authDisabled != nil {
			r.authDisabled()
		}
		return auth.Put(authEnabledKey, []byte{0})
	case r.auth.Refuse:
		return ErrProtected
	}
	return nil
}

// raiseAuthRevision raises the revision of users and roles to at least floor, unless it equals a kept one
// other than 0. etcd rejects a JWT with a lower revision.
//
// The low bits of the old revision are added. A member that has yet to apply a change of users from its WAL must
// reach the same revision as the others, because each member decides on its own whether a write is permitted.
func raiseAuthRevision(tx *bbolt.Tx, floor, kept uint64) error {
	const lowBits = 1<<20 - 1
	if floor == 0 {
		return nil
	}
	auth, err := tx.CreateBucketIfNotExists(authBucket)
	if err != nil {
		return err
	}
	var old uint64
	if value := auth.Get(authRevisionKey); len(value) == 8 {
		old = binary.BigEndian.Uint64(value)
	}
	if old >= floor || old == kept && kept != 0 {
		return nil
	}
	return auth.Put(authRevisionKey, binary.BigEndian.AppendUint64(nil, floor+old&lowBits))
}
