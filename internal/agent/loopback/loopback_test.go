package loopback_test

import (
	"errors"
	"net"
	"syscall"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/loopback"
)

// Of 500 reserved ports, none is given to others who ask for any port 2,000 times: without the reservation it would be dozens.
func TestReservedPortsAreGivenToNobodyElse(t *testing.T) {
	reserved := map[string]bool{}
	for range 500 {
		address, release, err := loopback.Reserve()
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(release)
		reserved[address] = true
	}
	if len(reserved) != 500 {
		t.Errorf("only %d of 500 addresses differ", len(reserved))
	}
	for range 2000 {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		if reserved[listener.Addr().String()] {
			t.Errorf("%s was reserved, and is given to somebody else", listener.Addr())
		}
		_ = listener.Close()
	}
}

// Whoever it is reserved for can listen there, end, and listen again.
func TestAReservedPortCanBeListenedTo(t *testing.T) {
	address, release, err := loopback.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	if _, err := net.Dial("tcp", address); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("before anybody listens: %v", err)
	}
	for range 2 {
		listener, err := net.Listen("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		connection, err := net.Dial("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		accepted, err := listener.Accept()
		if err != nil {
			t.Fatal(err)
		}
		_ = accepted.Close()
		_ = connection.Close()
		_ = listener.Close()
	}
}
