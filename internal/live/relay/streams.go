//go:build !wasm

package relay

import (
	"net"
	"net/netip"
	"sync"
	"time"
)

// How long a client's TCP connection may be silent, and may block a write. A client with an allocation refreshes it within
// ten minutes.
const (
	idleTimeout  = 11 * time.Minute
	writeTimeout = 10 * time.Second
)

// streams is the relay's TCP listener. pion neither times its connections out nor closes them when it stops.
type streams struct {
	net.Listener
	local netip.AddrPort

	mu   sync.Mutex
	open map[*stream]bool
}

func newStreams(l net.Listener, local netip.AddrPort) *streams {
	return &streams{Listener: l, local: local, open: map[*stream]bool{}}
}

func (l *streams) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	s := &stream{Conn: conn, owner: l}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open[s] = true
	return s, nil
}

func (l *streams) closeAll() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for s := range l.open {
		s.Conn.Close()
	}
}

type stream struct {
	net.Conn
	owner *streams
}

// LocalAddr has the IP of the relayed addresses; see datagrams.LocalAddr.
func (s *stream) LocalAddr() net.Addr { return net.TCPAddrFromAddrPort(s.owner.local) }

func (s *stream) Read(b []byte) (int, error) {
	s.SetReadDeadline(time.Now().Add(idleTimeout))
	return s.Conn.Read(b)
}

// Write closes the connection after a failure, since a part of a message would break the framing.
func (s *stream) Write(b []byte) (int, error) {
	s.SetWriteDeadline(time.Now().Add(writeTimeout))
	n, err := s.Conn.Write(b)
	if err != nil {
		s.Close()
	}
	return n, err
}

func (s *stream) Close() error {
	s.owner.mu.Lock()
	delete(s.owner.open, s)
	s.owner.mu.Unlock()
	return s.Conn.Close()
}
