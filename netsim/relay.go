package netsim

import (
	"slices"
	"time"
)

// DepartVia is Depart for a packet that a relay forwards: it meets the latency, luck and rules of both links. The relay's own
// bandwidth is unbounded, so that only the sender's uplink is touched.
func (n *Network) DepartVia(now time.Duration, p Packet, relay HostID, buf []Arrival) []Arrival {
	in, on := p, p
	in.To, in.N = relay, p.N+uint32(keyed(0, uint64(p.From), uint64(p.To))) // a link carries the packets of many pairs
	on.From, on.N, on.forwarded = relay, in.N, true
	start := len(buf)
	buf = n.Depart(now, in, buf)
	end := len(buf)
	for _, first := range buf[start:end] {
		if first.Lost != Kept {
			buf = append(buf, first)
			continue
		}
		i := len(buf)
		for buf = n.Depart(first.At, on, buf); i < len(buf); i++ {
			a := &buf[i]
			a.Extra, a.Bit = a.Extra+first.Extra, max(a.Bit, first.Bit)
			if a.Cause == 0 && a.Lost == Kept {
				a.Cause, a.Bent = first.Cause, first.Bent
			}
		}
	}
	return slices.Delete(buf, start, end)
}
