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

// stream is a transport.TCPConn, by which signaling and TURN pass any NAT. It is no TCP: each write is one segment, which is
// repeated if lost and read in order; there is no congestion control.
type stream struct {
	inbox[[]byte]
	host          *Net
	peer          *stream
	local, remote netip.AddrPort

	written, arrived int            // segments
	early            map[int][]byte // those that wait for another, or for room
	finished         bool           // the empty segment that ends it was written
	rest             []byte         // of the segment being read
	eof              bool
}

// A lost segment is sent again after Linux's least RTO, for half a minute.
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

// ListenTCP listens; only an open host is reached. It fails for another host's address and for a port in use.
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

// DialTCP connects at once, as with TCP Fast Open. It fails unless an open host listens there.
func (n *Net) DialTCP(_ string, local, remote *net.TCPAddr) (transport.TCPConn, error) {
	n.in.mu.Lock()
	defer n.in.mu.Unlock()
	from, err := bind(n, local.AddrPort(), n.listeners)
	if err != nil {
		return nil, err
	}
	to := unmapped(remote.AddrPort())
	peer := n.in.route(to.Addr())
	s := &stream{inbox: newInbox[[]byte](), host: n, local: from, remote: to, early: map[int][]byte{}}
	s.peer = &stream{inbox: newInbox[[]byte](), host: peer, peer: s, local: to, remote: netip.AddrPortFrom(PublicIP(n.id), from.Port()), early: map[int][]byte{}}
	if peer == nil || peer.nat.class != netsim.Open || peer.listeners[to.Port()] == nil || !peer.listeners[to.Port()].put(s.peer) {
		return nil, fmt.Errorf("pionnet: dial %v: connection refused", to)
	}
	return s, nil
}

func (s *stream) Write(b []byte) (int, error) {
	if len(b) == 0 {
		return 0, nil
	}
	return s.segment(slices.Clone(b))
}

func (s *stream) segment(b []byte) (int, error) {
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
	case in.send(s.host.id, s.peer.host.id, b, true, func(b []byte) { s.peer.early[nth] = b; s.peer.reassemble() }):
	case tries > 0:
		in.schedule(in.now()+rto, func() { s.transmit(nth, b, tries-1) })
	default:
		s.finished = true
		s.shut()
		s.peer.shut()
	}
}

// reassemble hands the reader the segments that are next. The lock is held.
func (s *stream) reassemble() {
	for b, here := s.early[s.arrived]; here && s.put(b); b, here = s.early[s.arrived] {
		delete(s.early, s.arrived)
		s.arrived++
	}
}

// Read is for one goroutine at a time.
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
func (s *stream) CloseWrite() error                   { _, err := s.segment(nil); return err }
func (s *stream) LocalAddr() net.Addr                 { return net.TCPAddrFromAddrPort(s.local) }
func (s *stream) RemoteAddr() net.Addr                { return net.TCPAddrFromAddrPort(s.remote) }
func (s *stream) ReadFrom(r io.Reader) (int64, error) { return io.Copy(struct{ io.Writer }{s}, r) }

func (*stream) SetLinger(int) error                    { return transport.ErrNotSupported }
func (*stream) SetKeepAlive(bool) error                { return transport.ErrNotSupported }
func (*stream) SetKeepAlivePeriod(time.Duration) error { return transport.ErrNotSupported }
func (*stream) SetNoDelay(bool) error                  { return transport.ErrNotSupported }
