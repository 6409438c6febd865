package pionnet

import (
	"net"
	"net/netip"
	"os"
	"sync"
	"time"

	"github.com/pion/transport/v3"
	"github.com/pion/transport/v3/deadline"
)

// inbox is the receive queue of a socket, stream or listener. Writes never block, and the buffer size is fixed.
type inbox[T any] struct {
	items    chan T
	closed   chan struct{}
	shut     func()
	deadline *deadline.Deadline
}

func newInbox[T any]() inbox[T] {
	closed := make(chan struct{})
	return inbox[T]{make(chan T, 1024), closed, sync.OnceFunc(func() { close(closed) }), deadline.New()}
}

// put enqueues an item, and returns false if the queue is full.
func (b *inbox[T]) put(item T) bool {
	select {
	case b.items <- item:
	case <-b.closed:
	default:
		return false
	}
	return true
}

func (b *inbox[T]) take() (item T, err error) {
	select {
	case item = <-b.items:
		return item, nil
	case <-b.closed:
		return item, net.ErrClosed
	case <-b.deadline.Done():
		return item, os.ErrDeadlineExceeded
	}
}

func (b *inbox[T]) SetDeadline(t time.Time) error     { b.deadline.Set(t); return nil }
func (b *inbox[T]) SetReadDeadline(t time.Time) error { return b.SetDeadline(t) }
func (*inbox[T]) SetWriteDeadline(time.Time) error    { return nil }
func (*inbox[T]) SetReadBuffer(int) error             { return transport.ErrNotSupported }
func (*inbox[T]) SetWriteBuffer(int) error            { return transport.ErrNotSupported }

// socket is a transport.UDPConn.
type socket struct {
	inbox[datagram]
	host          *Net
	local, remote netip.AddrPort // remote is zero unless the socket was dialled
}

type datagram struct {
	from  netip.AddrPort
	bytes []byte
}

// ListenUDP opens a socket. It fails if the address belongs to another host or the port is in use.
func (n *Net) ListenUDP(network string, local *net.UDPAddr) (transport.UDPConn, error) {
	return n.DialUDP(network, local, nil)
}

// DialUDP is ListenUDP for a socket that receives from one peer only.
func (n *Net) DialUDP(_ string, local, remote *net.UDPAddr) (transport.UDPConn, error) {
	n.in.mu.Lock()
	defer n.in.mu.Unlock()
	at, err := bind(n, local.AddrPort(), n.sockets)
	if err != nil {
		return nil, err
	}
	s := &socket{newInbox[datagram](), n, at, unmapped(remote.AddrPort())}
	n.sockets[at.Port()] = s
	return s, nil
}

// WriteToUDP sends a datagram through the host's NAT, the link and the receiver's NAT. A dropped datagram is not an
// error.
func (s *socket) WriteToUDP(b []byte, addr *net.UDPAddr) (int, error) {
	n, to := s.host, unmapped(addr.AddrPort())
	n.in.mu.Lock()
	defer n.in.mu.Unlock()
	if n.sockets[s.local.Port()] != s {
		return 0, net.ErrClosed
	}
	port, leaves := n.nat.outbound(s.local.Port(), to)
	if peer := n.in.route(to.Addr()); leaves && peer != nil {
		from := netip.AddrPortFrom(PublicIP(n.id), port)
		n.in.send(n.id, peer.id, b, false, func(b []byte) {
			local, enters := peer.nat.inbound(to.Port(), from)
			if r := peer.sockets[local]; enters && r != nil && (!r.remote.IsValid() || r.remote == from) {
				r.put(datagram{from, b})
			}
		})
	}
	return len(b), nil
}

func (s *socket) ReadFromUDP(b []byte) (int, *net.UDPAddr, error) {
	d, err := s.take()
	return copy(b, d.bytes), net.UDPAddrFromAddrPort(d.from), err
}

func (s *socket) Close() error {
	s.host.in.mu.Lock()
	defer s.host.in.mu.Unlock()
	if s.host.sockets[s.local.Port()] != s {
		return net.ErrClosed
	}
	delete(s.host.sockets, s.local.Port())
	s.shut()
	return nil
}

func (s *socket) LocalAddr() net.Addr                      { return net.UDPAddrFromAddrPort(s.local) }
func (s *socket) ReadFrom(b []byte) (int, net.Addr, error) { return s.ReadFromUDP(b) }
func (s *socket) Write(b []byte) (int, error)              { return s.WriteTo(b, s.RemoteAddr()) }

// RemoteAddr returns nil for a socket without a peer, as package net does. A TURN client drops what comes from another address.
func (s *socket) RemoteAddr() net.Addr {
	if !s.remote.IsValid() {
		return nil
	}
	return net.UDPAddrFromAddrPort(s.remote)
}

func (s *socket) Read(b []byte) (int, error) {
	n, _, err := s.ReadFromUDP(b)
	return n, err
}

func (s *socket) ReadMsgUDP(b, _ []byte) (n, oob, flags int, from *net.UDPAddr, err error) {
	n, from, err = s.ReadFromUDP(b)
	return n, 0, 0, from, err
}

func (s *socket) WriteTo(b []byte, addr net.Addr) (int, error) {
	to, ok := addr.(*net.UDPAddr)
	if !ok {
		return 0, transport.ErrNotUDPAddress
	}
	return s.WriteToUDP(b, to)
}

func (s *socket) WriteMsgUDP(b, _ []byte, to *net.UDPAddr) (n, oob int, err error) {
	n, err = s.WriteToUDP(b, to)
	return n, 0, err
}
