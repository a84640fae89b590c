package etcd

import (
	"crypto/tls"
	"net"
	"testing"
	"time"
)

// TestWhoWasLeftIsForgotten: nothing is kept of a member that was left alone, its credentials least of all, once it has another address or is gone.
func TestWhoWasLeftIsForgotten(t *testing.T) {
	pool := NewPool()
	watcher := NewWatcher(pool, func(string) {})
	at := func(address string) Endpoint {
		return Endpoint{Member: "demo-1", Address: address, Credentials: &Credentials{Version: "1"}, Login: &Login{Version: "1"}}
	}
	for _, others := range [][]Endpoint{{at("https://10.0.0.1:2379")}, {at("https://10.0.0.2:2379")}, nil} {
		pool.SetCredentials(others)
		watcher.Watch("default/demo", nil, others...)
		if len(pool.credentials) != len(others) || len(pool.sessions) != len(others) {
			t.Errorf("there are %d members, and credentials for %d and logins at %d", len(others), len(pool.credentials), len(pool.sessions))
		}
	}
}

// TestAnAddressPassesOn: the pod of another cluster is given the address of one that is gone, and is found there first. It is reached by its own credentials.
func TestAnAddressPassesOn(t *testing.T) {
	nobody, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = nobody.Close() })
	pool := NewPool()
	t.Cleanup(pool.Close)
	watcher := NewWatcher(pool, func(string) {})
	member := Endpoint{Member: "demo-0", Address: "https://" + nobody.Addr().String(), Credentials: &Credentials{Version: "1", TLS: func() (*tls.Config, error) {
		return &tls.Config{MinVersion: tls.VersionTLS12}, nil
	}}}
	for _, cluster := range []string{"default/earlier", "default/demo"} {
		watcher.Watch(cluster, nil, member)
	}
	pool.SetCredentials([]Endpoint{member})
	watcher.Watch("default/earlier", nil)
	if pool.credentials[member.Address] == nil {
		t.Error("its credentials went with the member that had the address before")
	}
	watcher.Watch("default/demo", nil)
	if pool.credentials[member.Address] != nil {
		t.Error("its credentials are kept although it is gone")
	}
	// Somebody asks before its credentials are known again.
	without, _, err := pool.client(member.Address)
	if err != nil {
		t.Fatal(err)
	}
	pool.SetCredentials([]Endpoint{member})
	if with, _, err := pool.client(member.Address); err != nil || with == without {
		t.Errorf("it is still talked to without credentials: %v", err)
	}
}

// TestAPanicWhileAMemberIsWatched: the operator looks after all others, and watches the member anew at the next round.
func TestAPanicWhileAMemberIsWatched(t *testing.T) {
	watcher := NewWatcher(&Pool{}, func(string) {}) // It has no place for a connection.
	member := Endpoint{Member: "demo-0", Address: "http://127.0.0.1:1"}
	watched := func() bool {
		watcher.mu.Lock()
		defer watcher.mu.Unlock()
		return watcher.watches["default/demo"][member.Address] != nil
	}
	watcher.Watch("default/demo", []Endpoint{member})
	for limit := time.Now().Add(time.Minute); watched(); time.Sleep(time.Millisecond) {
		if time.Now().After(limit) {
			t.Fatal("it is taken for watched")
		}
	}
	watcher.pool = NewPool()
	t.Cleanup(watcher.pool.Close)
	t.Cleanup(watcher.Close)
	if watcher.Watch("default/demo", []Endpoint{member}); !watched() {
		t.Error("it is not watched any more")
	}
}
