//go:build !wasm

package relay

import (
	"bytes"
	"errors"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/pion/turn/v5"
)

// The relayed addresses have ports from this range. They are numbers only: no socket is bound to them.
const (
	firstPort = 49152
	portCount = 16384
)

// backlog is how many packets may wait for a client. Further ones are dropped, as by a router.
const backlog = 512

// exchange passes packets between allocations, in memory. It implements turn.RelayAddressGenerator.
type exchange struct {
	ip netip.Addr

	mu    sync.RWMutex
	ports map[netip.AddrPort]*port
	next  int // ports are reused as late as possible
}

func newExchange(ip netip.Addr) *exchange {
	return &exchange{ip: ip, ports: map[netip.AddrPort]*port{}}
}

func (e *exchange) Validate() error { return nil }

func (e *exchange) AllocateConn(turn.AllocateConnConfig) (net.Conn, error) {
	return nil, errors.ErrUnsupported
}

func (e *exchange) AllocateListener(turn.AllocateListenerConfig) (net.Listener, net.Addr, error) {
	return nil, nil, errors.ErrUnsupported
}

func (e *exchange) AllocatePacketConn(turn.AllocateListenerConfig) (net.PacketConn, net.Addr, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for range portCount {
		at := netip.AddrPortFrom(e.ip, uint16(firstPort+e.next))
		e.next = (e.next + 1) % portCount
		if e.ports[at] == nil {
			p := &port{exchange: e, at: at, inbox: make(chan packet, backlog), closed: make(chan struct{})}
			e.ports[at] = p
			return p, p.LocalAddr(), nil
		}
	}
	return nil, nil, errors.New("all relayed addresses are in use")
}

type packet struct {
	from  netip.AddrPort
	bytes []byte
}

// port is one relayed address. It implements net.PacketConn, without deadlines.
type port struct {
	exchange *exchange
	at       netip.AddrPort
	inbox    chan packet
	closed   chan struct{}
}

func (p *port) ReadFrom(b []byte) (int, net.Addr, error) {
	select {
	case got := <-p.inbox:
		return copy(b, got.bytes), net.UDPAddrFromAddrPort(got.from), nil
	case <-p.closed:
		return 0, nil, net.ErrClosed
	}
}

// WriteTo drops a packet for any address that is not relayed.
func (p *port) WriteTo(b []byte, to net.Addr) (int, error) {
	target := p.exchange.find(to)
	if target == nil {
		return len(b), nil
	}
	select {
	case target.inbox <- packet{p.at, bytes.Clone(b)}:
	default:
	}
	return len(b), nil
}

func (e *exchange) find(address net.Addr) *port {
	udp, ok := address.(*net.UDPAddr)
	if !ok {
		return nil
	}
	at := udp.AddrPort()
	e.mu.RLock()
	defer e.mu.RUnlock()
	return e.ports[netip.AddrPortFrom(at.Addr().Unmap(), at.Port())]
}

func (p *port) Close() error {
	e := p.exchange
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.ports[p.at] == p {
		delete(e.ports, p.at)
		close(p.closed)
	}
	return nil
}

func (p *port) LocalAddr() net.Addr              { return net.UDPAddrFromAddrPort(p.at) }
func (p *port) SetDeadline(time.Time) error      { return errors.ErrUnsupported }
func (p *port) SetReadDeadline(time.Time) error  { return errors.ErrUnsupported }
func (p *port) SetWriteDeadline(time.Time) error { return errors.ErrUnsupported }
