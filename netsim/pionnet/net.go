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

// Net is the transport.Net of one host: one interface with one IPv4 address, UDP and TCP, and no names.
type Net struct {
	in        *Internet
	id        netsim.HostID
	ip        netip.Addr
	nat       nat
	sockets   map[uint16]*socket
	listeners map[uint16]*listener
	ports     uint16 // ephemeral ones handed out
}

var _ transport.Net = (*Net)(nil)

const (
	interfaceName  = "eth0"
	firstEphemeral = 49152 // RFC 6335
	ephemerals     = 1<<16 - firstEphemeral
)

// bind completes a local address whose port must be free among some. The lock is held.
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

// unmapped is an address in the form of IPv4, which package net does not keep.
func unmapped(a netip.AddrPort) netip.AddrPort { return netip.AddrPortFrom(a.Addr().Unmap(), a.Port()) }

// ListenPacket is ListenUDP for an address in text.
func (n *Net) ListenPacket(network, address string) (net.PacketConn, error) {
	a, err := n.ResolveUDPAddr(network, address)
	if err != nil {
		return nil, err
	}
	return n.ListenUDP(network, a)
}

// Dial is DialTCP or DialUDP for an address in text.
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

// CreateDialer gives the host itself: no option of a dialer is heeded.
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

// Interfaces lists the one that there is.
func (n *Net) Interfaces() ([]*transport.Interface, error) {
	i, err := n.InterfaceByIndex(1)
	return []*transport.Interface{i}, err
}

// InterfaceByIndex knows interface 1.
func (n *Net) InterfaceByIndex(index int) (*transport.Interface, error) {
	if index != 1 {
		return nil, transport.ErrInterfaceNotFound
	}
	i := transport.NewInterface(net.Interface{Index: 1, MTU: 1500, Name: interfaceName, Flags: net.FlagUp})
	i.AddAddress(&net.IPNet{IP: n.ip.AsSlice(), Mask: net.CIDRMask(32, 32)})
	return i, nil
}

// InterfaceByName knows eth0.
func (n *Net) InterfaceByName(name string) (*transport.Interface, error) {
	if name != interfaceName {
		return nil, transport.ErrInterfaceNotFound
	}
	return n.InterfaceByIndex(1)
}
