package pionnet

import (
	"math"
	"net/netip"
	"slices"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// nat translates and filters one host's datagrams (RFC 4787). It is independent of netsim.Direct, which it is used to
// validate. Mappings never expire.
type nat struct {
	class    netsim.NAT
	mappings []mapping // indexed by public port minus firstMapped
}

type mapping struct {
	local  uint16
	remote netip.AddrPort          // reduced to the part that mapping depends on
	sentTo map[netip.AddrPort]bool // reduced to the part that filtering depends on
}

const firstMapped = 20000

// outbound returns the public port through which a datagram leaves, or false if it is dropped.
func (n *nat) outbound(local uint16, to netip.AddrPort) (public uint16, ok bool) {
	if n.class == netsim.Open || n.class == netsim.UDPBlocked {
		return local, n.class == netsim.Open
	}
	maps, filters := n.class.Behaviour()
	i := slices.IndexFunc(n.mappings, func(m mapping) bool { return m.local == local && m.remote == endpointKey(to, maps) })
	if i < 0 {
		if i = len(n.mappings); firstMapped+i > math.MaxUint16 {
			return 0, false
		}
		n.mappings = append(n.mappings, mapping{local, endpointKey(to, maps), map[netip.AddrPort]bool{}})
	}
	n.mappings[i].sentTo[endpointKey(to, filters)] = true
	return uint16(firstMapped + i), true
}

// inbound returns the local port that a datagram reaches, or false if it is filtered out.
func (n *nat) inbound(public uint16, from netip.AddrPort) (local uint16, ok bool) {
	i := int(public) - firstMapped
	if i < 0 || i >= len(n.mappings) {
		return public, n.class == netsim.Open
	}
	_, filters := n.class.Behaviour()
	return n.mappings[i].local, n.mappings[i].sentTo[endpointKey(from, filters)]
}

// endpointKey reduces an endpoint to the part that the NAT's behaviour depends on.
func endpointKey(a netip.AddrPort, d netsim.Dependence) netip.AddrPort {
	return [...]netip.AddrPort{netsim.OnAddress: netip.AddrPortFrom(a.Addr(), 0), netsim.OnAddressAndPort: a}[d]
}
