package snapshot

import (
	"errors"
	"testing"
)

// diskUser counts what one agent has written to a shared disk.
type diskUser struct {
	free *int64
	used int64
}

func (u *diskUser) Write(p []byte) (int, error) {
	*u.free, u.used = *u.free-int64(len(p)), u.used+int64(len(p))
	return len(p), nil
}

func TestDiskGuard_LetsAsManyAgentsFinishAsFitAboveTheThreshold(t *testing.T) {
	const capacity, size = 256 << 20, 95 << 20
	free, finished := int64(capacity), 0
	guards := map[*diskUser]*diskGuard{}
	for range 3 {
		user := &diskUser{free: &free}
		guards[user] = &diskGuard{to: user, free: func() (int64, error) { return free, nil }, floor: free - spare(free, capacity), expected: size}
	}
	for chunk := make([]byte, 1<<20); len(guards) > 0; {
		for user, guard := range guards {
			_, err := guard.Write(chunk)
			switch {
			case free < capacity*15/100:
				t.Fatalf("only %d MiB are free", free>>20)
			case errors.Is(err, ErrNoScratch):
				free += user.used
				delete(guards, user)
			case user.used == size:
				finished++
				delete(guards, user)
			}
		}
	}
	if finished != 2 {
		t.Errorf("%d agents have finished, want 2", finished)
	}
}
