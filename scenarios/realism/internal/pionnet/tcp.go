package pionnet

import (
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"time"

	"github.com/pion/transport/v3"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// stream is a transport.TCPConn, which lets signaling and TURN traffic pass any NAT. It is not real TCP: each write is
// one segment, retransmitted if lost and read in order, and there is no congestion control.
type stream struct {
	inbox[[]byte]
	host          *Net
	peer          *stream
	local, remote netip.AddrPort

	written, arrived int            // segment counts
	buffered         map[int][]byte // segments waiting for an earlier one, or for room in the inbox
	finished         bool           // the empty segment that ends the stream has been written
	rest             []byte         // unread part of the current segment
	eof              bool
}

// A lost segment is retransmitted at Linux's minimum RTO, for up to 30 seconds.
const (
	rto     = 200 * time.Millisecond
	retries = 150
)

// listener is a transport.TCPListener.
type listener struct {
	inbox[*stream]
	host  *Net
	local netip.AddrPort
}

// ListenTCP opens a listener, which is reachable only on an open host. It fails if the address belongs to another host
// or the port is in use.
func (n *Net) ListenTCP(_ string, local *net.TCPAddr) (transport.TCPListener, error) {
	n.in.mu.Lock()
	defer n.in.mu.Unlock()
	at, err := bind(n, local.AddrPort(), n.listeners)
	if err != nil {
		return nil, err
	}
	l := &listener{newInbox[*stream](), n, at}
	n.listeners[at.Port()] = l
	return l, nil
}

func (l *listener) Addr() net.Addr            { return net.TCPAddrFromAddrPort(l.local) }
func (l *listener) Accept() (net.Conn, error) { return l.AcceptTCP() }

func (l *listener) AcceptTCP() (transport.TCPConn, error) {
	s, err := l.take()
	if err != nil {
		return nil, err
	}
	return s, nil
}

func (l *listener) Close() error {
	l.host.in.mu.Lock()
	defer l.host.in.mu.Unlock()
	if l.host.listeners[l.local.Port()] == l {
		delete(l.host.listeners, l.local.Port())
	}
	l.shut()
	return nil
}

// DialTCP connects immediately, as with TCP Fast Open. It fails unless an open host is listening at remote.
func (n *Net) DialTCP(_ string, local, remote *net.TCPAddr) (transport.TCPConn, error) {
	n.in.mu.Lock()
	defer n.in.mu.Unlock()
	from, err := bind(n, local.AddrPort(), n.listeners)
	if err != nil {
		return nil, err
	}
	to := unmapped(remote.AddrPort())
	peer := n.in.route(to.Addr())
	s := &stream{inbox: newInbox[[]byte](), host: n, local: from, remote: to, buffered: map[int][]byte{}}
	s.peer = &stream{inbox: newInbox[[]byte](), host: peer, peer: s, local: to, remote: netip.AddrPortFrom(PublicIP(n.id), from.Port()), buffered: map[int][]byte{}}
	if peer == nil || peer.nat.class != netsim.Open || peer.listeners[to.Port()] == nil || !peer.listeners[to.Port()].put(s.peer) {
		return nil, fmt.Errorf("pionnet: dial %v: connection refused", to)
	}
	return s, nil
}

func (s *stream) Write(b []byte) (int, error) {
	if len(b) == 0 {
		return 0, nil
	}
	return s.writeSegment(slices.Clone(b))
}

func (s *stream) writeSegment(b []byte) (int, error) {
	s.host.in.mu.Lock()
	defer s.host.in.mu.Unlock()
	if s.finished {
		return 0, net.ErrClosed
	}
	s.transmit(s.written, b, retries)
	s.written, s.finished = s.written+1, len(b) == 0
	return len(b), nil
}

func (s *stream) transmit(nth int, b []byte, tries int) {
	in := s.host.in
	switch {
	case in.send(s.host.id, s.peer.host.id, b, true, func(b []byte) { s.peer.buffered[nth] = b; s.peer.reassemble() }):
	case tries > 0:
		in.schedule(in.now()+rto, func() { s.transmit(nth, b, tries-1) })
	default:
		s.finished = true
		s.shut()
		s.peer.shut()
	}
}

// reassemble passes in-order segments to the reader. The caller holds the lock.
func (s *stream) reassemble() {
	for b, here := s.buffered[s.arrived]; here && s.put(b); b, here = s.buffered[s.arrived] {
		delete(s.buffered, s.arrived)
		s.arrived++
	}
}

// Read must not be called concurrently.
func (s *stream) Read(b []byte) (n int, err error) {
	if len(s.rest) == 0 && !s.eof {
		if s.rest, err = s.take(); err != nil {
			return 0, err
		}
		s.eof = len(s.rest) == 0
		s.host.in.mu.Lock()
		s.reassemble()
		s.host.in.mu.Unlock()
	}
	if s.eof {
		return 0, io.EOF
	}
	n = copy(b, s.rest)
	s.rest = s.rest[n:]
	return n, nil
}

func (s *stream) Close() error                        { s.shut(); return s.CloseWrite() }
func (s *stream) CloseRead() error                    { s.shut(); return nil }
func (s *stream) CloseWrite() error                   { _, err := s.writeSegment(nil); return err }
func (s *stream) LocalAddr() net.Addr                 { return net.TCPAddrFromAddrPort(s.local) }
func (s *stream) RemoteAddr() net.Addr                { return net.TCPAddrFromAddrPort(s.remote) }
func (s *stream) ReadFrom(r io.Reader) (int64, error) { return io.Copy(struct{ io.Writer }{s}, r) }

func (*stream) SetLinger(int) error                    { return transport.ErrNotSupported }
func (*stream) SetKeepAlive(bool) error                { return transport.ErrNotSupported }
func (*stream) SetKeepAlivePeriod(time.Duration) error { return transport.ErrNotSupported }
func (*stream) SetNoDelay(bool) error                  { return transport.ErrNotSupported }
