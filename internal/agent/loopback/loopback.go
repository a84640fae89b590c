// Package loopback finds addresses for processes that are started by this one.
package loopback

import (
	"errors"
	"fmt"
	"net/netip"
	"syscall"
)

// Reserve is an address on 127.0.0.1 for a process that is yet to listen there, now or again later. Until the release the kernel gives
// its port to nobody who asks for any port: a socket is bound to it, without listening. Who asks for this very port still gets it, if
// both allow that an address is reused, as Go and libuv do for whatever listens.
func Reserve() (address string, release func(), err error) {
	// The lock keeps a child process from inheriting the socket. Not every system has SOCK_CLOEXEC.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		return "", nil, fmt.Errorf("reserving a port on 127.0.0.1: %w", err)
	}
	syscall.CloseOnExec(socket)
	release = func() { _ = syscall.Close(socket) }
	localhost := [4]byte{127, 0, 0, 1}
	err = errors.Join(
		syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1),
		syscall.Bind(socket, &syscall.SockaddrInet4{Addr: localhost}),
	)
	bound, asked := syscall.Getsockname(socket)
	at, ok := bound.(*syscall.SockaddrInet4)
	if err = errors.Join(err, asked); err != nil || !ok {
		release()
		return "", nil, fmt.Errorf("reserving a port on 127.0.0.1: %w", err)
	}
	return netip.AddrPortFrom(netip.AddrFrom4(localhost), uint16(at.Port)).String(), release, nil //nolint:gosec // It is a port.
}
