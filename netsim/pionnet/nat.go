package pionnet

import (
	"math"
	"net/netip"
	"slices"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// nat translates and filters one host's datagrams (RFC 4787). It knows nothing of netsim.Direct, which it is there to check.
// Mappings never expire.
type nat struct {
	class    netsim.NAT
	mappings []mapping // by public port, from firstMapped
}

type mapping struct {
	local  uint16
	remote netip.AddrPort          // as far as mapping depends on it
	sentTo map[netip.AddrPort]bool // as far as filtering does
}

const firstMapped = 20000

// outbound gives the public port by which a datagram leaves, if it does.
func (n *nat) outbound(local uint16, to netip.AddrPort) (public uint16, ok bool) {
	if n.class == netsim.Open || n.class == netsim.UDPBlocked {
		return local, n.class == netsim.Open
	}
	maps, filters := n.class.Behaviour()
	i := slices.IndexFunc(n.mappings, func(m mapping) bool { return m.local == local && m.remote == seen(to, maps) })
	if i < 0 {
		if i = len(n.mappings); firstMapped+i > math.MaxUint16 {
			return 0, false
		}
		n.mappings = append(n.mappings, mapping{local, seen(to, maps), map[netip.AddrPort]bool{}})
	}
	n.mappings[i].sentTo[seen(to, filters)] = true
	return uint16(firstMapped + i), true
}

// inbound gives the local port that a datagram reaches, if any.
func (n *nat) inbound(public uint16, from netip.AddrPort) (local uint16, ok bool) {
	i := int(public) - firstMapped
	if i < 0 || i >= len(n.mappings) {
		return public, n.class == netsim.Open
	}
	_, filters := n.class.Behaviour()
	return n.mappings[i].local, n.mappings[i].sentTo[seen(from, filters)]
}

// seen is the part of an endpoint that a NAT looks at.
func seen(a netip.AddrPort, d netsim.Dependence) netip.AddrPort {
	return [...]netip.AddrPort{netsim.OnAddress: netip.AddrPortFrom(a.Addr(), 0), netsim.OnAddressAndPort: a}[d]
}
