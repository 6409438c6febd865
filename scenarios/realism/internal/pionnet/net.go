package pionnet

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"strings"

	"github.com/pion/transport/v3"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// Net is one host's transport.Net; see also V5. It has one interface with one IPv4 address, supports UDP and TCP, and has no DNS.
type Net struct {
	in        *Internet
	id        netsim.HostID
	ip        netip.Addr
	nat       nat
	sockets   map[uint16]*socket
	listeners map[uint16]*listener
	ports     uint16 // counter from which ephemeral ports are chosen
}

var _ transport.Net = (*Net)(nil)

const (
	interfaceName  = "eth0"
	firstEphemeral = 49152 // RFC 6335
	ephemerals     = 1<<16 - firstEphemeral
)

// bind fills in a local address, choosing an ephemeral port if none is given. The port must not be in taken. The caller
// holds the lock.
func bind[T any](n *Net, want netip.AddrPort, taken map[uint16]*T) (netip.AddrPort, error) {
	if ip := want.Addr().Unmap(); ip.IsValid() && !ip.IsUnspecified() && ip != n.ip {
		return want, fmt.Errorf("pionnet: bind %v: host %d has the address %v", want, n.id, n.ip)
	}
	for range ephemerals {
		n.ports++
		if port := cmp.Or(want.Port(), firstEphemeral+n.ports%ephemerals); taken[port] == nil {
			return netip.AddrPortFrom(n.ip, port), nil
		}
	}
	return want, fmt.Errorf("pionnet: bind %v: address in use", want)
}

// unmapped converts an IPv4-mapped IPv6 address, as package net produces, to plain IPv4.
func unmapped(a netip.AddrPort) netip.AddrPort { return netip.AddrPortFrom(a.Addr().Unmap(), a.Port()) }

// ListenPacket is ListenUDP with a string address.
func (n *Net) ListenPacket(network, address string) (net.PacketConn, error) {
	a, err := n.ResolveUDPAddr(network, address)
	if err != nil {
		return nil, err
	}
	return n.ListenUDP(network, a)
}

// Dial is DialTCP or DialUDP with a string address.
func (n *Net) Dial(network, address string) (net.Conn, error) {
	a, err := netip.ParseAddrPort(address)
	switch {
	case err != nil:
		return nil, err
	case strings.HasPrefix(network, "tcp"):
		return n.DialTCP(network, nil, net.TCPAddrFromAddrPort(a))
	case strings.HasPrefix(network, "udp"):
		return n.DialUDP(network, nil, net.UDPAddrFromAddrPort(a))
	}
	return nil, net.UnknownNetworkError(network)
}

// CreateDialer returns n itself. The dialer's options are ignored.
func (n *Net) CreateDialer(*net.Dialer) transport.Dialer { return n }

// ResolveIPAddr parses a literal address.
func (*Net) ResolveIPAddr(_, address string) (*net.IPAddr, error) {
	ip, err := netip.ParseAddr(address)
	return &net.IPAddr{IP: ip.AsSlice()}, err
}

// ResolveUDPAddr parses a literal address and port.
func (*Net) ResolveUDPAddr(_, address string) (*net.UDPAddr, error) {
	a, err := netip.ParseAddrPort(address)
	return net.UDPAddrFromAddrPort(a), err
}

// ResolveTCPAddr parses a literal address and port.
func (*Net) ResolveTCPAddr(_, address string) (*net.TCPAddr, error) {
	a, err := netip.ParseAddrPort(address)
	return net.TCPAddrFromAddrPort(a), err
}

// Interfaces returns the host's only interface.
func (n *Net) Interfaces() ([]*transport.Interface, error) {
	i, err := n.InterfaceByIndex(1)
	return []*transport.Interface{i}, err
}

// InterfaceByIndex returns the host's interface, whose index is 1.
func (n *Net) InterfaceByIndex(index int) (*transport.Interface, error) {
	if index != 1 {
		return nil, transport.ErrInterfaceNotFound
	}
	i := transport.NewInterface(net.Interface{Index: 1, MTU: 1500, Name: interfaceName, Flags: net.FlagUp})
	i.AddAddress(&net.IPNet{IP: n.ip.AsSlice(), Mask: net.CIDRMask(32, 32)})
	return i, nil
}

// InterfaceByName returns the host's interface, whose name is eth0.
func (n *Net) InterfaceByName(name string) (*transport.Interface, error) {
	if name != interfaceName {
		return nil, transport.ErrInterfaceNotFound
	}
	return n.InterfaceByIndex(1)
}
