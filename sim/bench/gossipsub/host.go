//go:build libp2p

package gossipsub

import (
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	blankhost "github.com/libp2p/go-libp2p/p2p/host/blank"
	"github.com/libp2p/go-libp2p/p2p/host/eventbus"
	"github.com/libp2p/go-libp2p/p2p/host/peerstore/pstoremem"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"github.com/libp2p/go-libp2p/p2p/protocol/identify"
	libp2pquic "github.com/libp2p/go-libp2p/p2p/transport/quic"
	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	"github.com/multiformats/go-multiaddr"
	"github.com/quic-go/quic-go"
)

// setUpTimeout replaces the 5 s that libp2p allows a dial of a private address and the identify protocol. The slowest
// links need more.
const setUpTimeout = time.Minute

// simHost is the least libp2p host that pubsub runs on: QUIC and the identify protocol. It has no resource manager,
// connection manager, NAT traversal or metrics, which would add to the CPU time.
type simHost struct {
	host.Host
	parts []io.Closer // in order of creation
}

// newHost starts a host whose only transport is the given endpoint of the simulated network.
func newHost(endpoint net.PacketConn) (*simHost, error) {
	addr := endpoint.LocalAddr().(*net.UDPAddr)
	secret := sha256.Sum256(addr.IP)
	key, err := crypto.UnmarshalEd25519PrivateKey(ed25519.NewKeyFromSeed(secret[:]))
	if err != nil {
		return nil, err
	}
	id, err := peer.IDFromPrivateKey(key)
	if err != nil {
		return nil, err
	}
	peers, err := pstoremem.NewPeerstore()
	if err != nil {
		return nil, err
	}
	if err := peers.AddPrivKey(id, key); err != nil {
		return nil, err
	}
	conns, err := quicreuse.NewConnManager(quic.StatelessResetKey(secret), quic.TokenGeneratorKey(secret),
		quicreuse.OverrideSourceIPSelector(func() (quicreuse.SourceIPSelector, error) { return sourceIP(addr.IP), nil }),
		quicreuse.OverrideListenUDP(func(_ string, want *net.UDPAddr) (net.PacketConn, error) {
			if !want.IP.Equal(addr.IP) {
				return nil, fmt.Errorf("host %v has no endpoint at %v", addr, want)
			}
			return endpoint, nil
		}))
	if err != nil {
		return nil, err
	}
	transport, err := libp2pquic.NewTransport(key, conns, nil, nil, &network.NullResourceManager{})
	if err != nil {
		return nil, err
	}
	bus := eventbus.NewBus()
	s, err := swarm.NewSwarm(id, peers, bus, swarm.WithDialTimeoutLocal(setUpTimeout))
	if err != nil {
		return nil, err
	}
	if err := s.AddTransport(transport); err != nil {
		return nil, err
	}
	if err := s.Listen(multiaddr.StringCast(fmt.Sprintf("/ip4/%s/udp/%d/quic-v1", addr.IP, addr.Port))); err != nil {
		return nil, err
	}
	h := blankhost.NewBlankHost(s, blankhost.WithEventBus(bus))
	ids, err := identify.NewIDService(h, identify.WithTimeout(setUpTimeout))
	if err != nil {
		return nil, err
	}
	ids.Start()
	return &simHost{h, []io.Closer{peers, conns, h, ids}}, nil
}

// Close stops all goroutines of the host, as a synctest bubble requires. It returns the first error.
func (h *simHost) Close() (first error) {
	for _, part := range slices.Backward(h.parts) {
		if err := part.Close(); first == nil {
			first = err
		}
	}
	return first
}

// sourceIP makes a host dial from the address at which it listens, without reading the machine's routing table.
type sourceIP net.IP

func (ip sourceIP) PreferredSourceIPForDestination(*net.UDPAddr) (net.IP, error) {
	return net.IP(ip), nil
}
