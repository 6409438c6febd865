package pionnet

import (
	"context"
	"net"

	transport3 "github.com/pion/transport/v3"
	"github.com/pion/transport/v5"
)

// V5 returns the host as a Net of pion/transport v5, which current versions of pion/webrtc take. Net itself keeps the
// released signatures of v3.
func (n *Net) V5() transport.Net { return netV5{n} }

// netV5 replaces the methods of Net whose results are types of pion/transport.
type netV5 struct{ *Net }

func (n netV5) ListenUDP(network string, local *net.UDPAddr) (transport.UDPConn, error) {
	return n.Net.ListenUDP(network, local)
}

func (n netV5) DialUDP(network string, local, remote *net.UDPAddr) (transport.UDPConn, error) {
	return n.Net.DialUDP(network, local, remote)
}

func (n netV5) DialTCP(network string, local, remote *net.TCPAddr) (transport.TCPConn, error) {
	return n.Net.DialTCP(network, local, remote)
}

func (n netV5) ListenTCP(network string, local *net.TCPAddr) (transport.TCPListener, error) {
	l, err := n.Net.ListenTCP(network, local)
	if err != nil {
		return nil, err
	}
	return listenerV5{l}, nil
}

func (n netV5) CreateDialer(*net.Dialer) transport.Dialer { return n.Net }

func (n netV5) CreateListenConfig(*net.ListenConfig) transport.ListenConfig {
	return listenConfig{n.Net}
}

func (n netV5) Interfaces() ([]*transport.Interface, error) {
	i, err := n.InterfaceByIndex(1)
	return []*transport.Interface{i}, err
}

func (n netV5) InterfaceByIndex(index int) (*transport.Interface, error) {
	return interfaceV5(n.Net.InterfaceByIndex(index))
}

func (n netV5) InterfaceByName(name string) (*transport.Interface, error) {
	return interfaceV5(n.Net.InterfaceByName(name))
}

// interfaceV5 converts the result of a search for an interface.
func interfaceV5(found *transport3.Interface, err error) (*transport.Interface, error) {
	if err != nil {
		return nil, transport.ErrInterfaceNotFound
	}
	addresses, err := found.Addrs()
	i := transport.NewInterface(found.Interface)
	for _, a := range addresses {
		i.AddAddress(a)
	}
	return i, err
}

type listenerV5 struct{ transport3.TCPListener }

func (l listenerV5) AcceptTCP() (transport.TCPConn, error) { return l.TCPListener.AcceptTCP() }

// listenConfig ignores its context, since listening never blocks.
type listenConfig struct{ host *Net }

func (c listenConfig) Listen(_ context.Context, network, address string) (net.Listener, error) {
	local, err := c.host.ResolveTCPAddr(network, address)
	if err != nil {
		return nil, err
	}
	return c.host.ListenTCP(network, local)
}

func (c listenConfig) ListenPacket(_ context.Context, network, address string) (net.PacketConn, error) {
	return c.host.ListenPacket(network, address)
}
