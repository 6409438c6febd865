package netsim

import "time"

// RateLimit limits the rate from each host of one set to each host of another, below that of the sender's uplink.
type RateLimit struct {
	From, To HostSet
	Rate     float64 // bit/s
	Cause    int     // of the rule; 0 for a limit of LimitPairs
}

// RateLimits returns the limits of LimitPairs and of the active rules.
func (n *Network) RateLimits() (limits []RateLimit) {
	for _, l := range n.pairLimits {
		limits = append(limits, RateLimit{l.from, l.to, bitsPerSecond(l.ps), 0})
	}
	for i := range n.slots {
		if s := &n.slots[i]; s.ps != 0 {
			limits = append(limits, RateLimit{n.hostsOf(n.from, i), n.hostsOf(n.to, i), bitsPerSecond(s.ps), s.cause})
		}
	}
	return limits
}

// hostsOf returns the hosts that have a slot's bit in Network.from or Network.to.
func (n *Network) hostsOf(masks []uint64, slot int) HostSet {
	var hosts []HostID
	for h := 1; h <= n.hosts; h++ {
		if masks[h*n.words+slot/64]&(1<<(slot%64)) != 0 {
			hosts = append(hosts, HostID(h))
		}
	}
	return Hosts(hosts...)
}

// HeaderBytes returns the bytes that a link adds to a message or to a part of one.
func (n *Network) HeaderBytes(size int) int {
	if n.congestion == NoCongestion {
		return int(n.header)
	}
	return segmentsOf(size) * int(n.header)
}

// AckBytes returns the bytes with which a host acknowledges a message under congestion control.
func (n *Network) AckBytes(size int) int { return (segmentsOf(size) + 1) / 2 * int(n.header) }

// UplinkTime returns how long some bytes, headers included, occupy a host's uplink at the rate of its latest packet.
func (n *Network) UplinkTime(h HostID, bytes int) time.Duration {
	return time.Duration(uint64(bytes) * n.uplinks[h].rate / 1000)
}
