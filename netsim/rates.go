package netsim

import "time"

const (
	// SegmentBytes is the data in one packet under Config.Congestion: WebRTC's MTU of 1,200 bytes, less SCTP's headers.
	SegmentBytes = 1172

	segmentHeader = 28 + 37 // bytes of SCTP's headers, and of a DTLS record with AES-GCM
	maxRate       = 1e13    // bit/s
)

// pairLimit limits the rate from each host of one set to each host of another.
type pairLimit struct {
	from, to HostSet
	ps       uint64 // picoseconds per byte
}

func checkRate(name string, rate float64) error {
	if !(rate == 0 || rate >= minRate && rate <= maxRate) {
		return errorf("%s %v bit/s is not in %v..1e13", name, rate, minRate)
	}
	return nil
}

// SetRates gives a host's uplink and downlink their own rates, in bit/s. A rate of 0 stays as it is. It must be called
// after Place and before the first packet departs.
func (n *Network) SetRates(h HostID, up, down float64) error {
	if h < 1 || int(h) > n.hosts {
		return errorf("there is no host %d", h)
	}
	if err := checkRate("up", up); err != nil {
		return err
	}
	if err := checkRate("down", down); err != nil {
		return err
	}
	if up != 0 {
		n.uplinks[h].ps = picosPerByte(up)
		n.upLimited = true
	}
	if down != 0 {
		n.downlinks[h].ps = picosPerByte(down)
		n.downLimited = true
	}
	return nil
}

// LimitPairs limits the rate, in bit/s, from each host of one set to each host of the other. Each pair has that rate
// and a queue to itself, after the sender's uplink. The last limit that matches a pair applies, and a rate of 0 adds none.
// It must be called before the first packet departs.
func (n *Network) LimitPairs(from, to HostSet, rate float64) error {
	if err := checkRate("rate", rate); err != nil || rate == 0 {
		return err
	}
	if n.pairs == nil {
		n.pairs = make([]map[HostID]*link, n.hosts+1)
	}
	n.pairLimits = append(n.pairLimits, pairLimit{from, to, picosPerByte(rate)})
	n.upLimited = true
	return nil
}

// Rates returns the rates of a host's uplink and downlink in bit/s, where 0 means unlimited.
func (n *Network) Rates(h HostID) (up, down float64) {
	return bitsPerSecond(n.uplinks[h].ps), bitsPerSecond(n.downlinks[h].ps)
}

// SlowestRate returns the lowest rate of any uplink, downlink or pair in bit/s, or 0 if all are unlimited. Rules do not count.
func (n *Network) SlowestRate() float64 {
	ps := uint64(0)
	for h := 1; h <= n.hosts; h++ {
		ps = max(ps, n.uplinks[h].ps, n.downlinks[h].ps)
	}
	for _, l := range n.pairLimits {
		ps = max(ps, l.ps)
	}
	return bitsPerSecond(ps)
}

func bitsPerSecond(ps uint64) float64 {
	if ps == 0 {
		return 0
	}
	return 8e12 / float64(ps)
}

// pair returns the link from one host to another, which only the sender modifies. LimitPairs must have been called.
func (n *Network) pair(from, to HostID) *link {
	l := n.pairs[from][to]
	if l != nil {
		return l
	}
	l = &link{}
	for _, limit := range n.pairLimits {
		if limit.from.Has(from) && limit.to.Has(to) {
			l.ps = limit.ps
		}
	}
	if n.pairs[from] == nil {
		n.pairs[from] = map[HostID]*link{}
	}
	n.pairs[from][to] = l
	return l
}

// PathFree returns when the packets that a host has sent to another have left its uplink and the pair's own link.
func (n *Network) PathFree(from, to HostID) time.Duration {
	if n.pairs == nil {
		return n.uplinks[from].free
	}
	return max(n.uplinks[from].free, n.pair(from, to).free)
}

// serialise queues size bytes on a link. It returns when the last byte leaves, or false if the queue is full.
func (n *Network) serialise(l *link, now time.Duration, size int64, ps uint64) (time.Duration, bool) {
	start := max(now, l.free)
	if n.queue != 0 && int64(start-now)*1000 > (n.queue-size)*int64(ps) && start > now {
		return 0, false
	}
	l.free = start + time.Duration(uint64(size)*ps/1000)
	return l.free, true
}

// Congestion returns Config.Congestion.
func (n *Network) Congestion() Congestion { return n.congestion }

// CongestionOf returns the congestion control with which a host sends.
func (n *Network) CongestionOf(h HostID) Congestion {
	if n.congestion == DCSCTP && n.native.Has(h) {
		return SCTPWithoutRestart
	}
	return n.congestion
}

// TabTimeout returns Config.TabTimeout.
func (n *Network) TabTimeout() time.Duration { return n.tabTimeout }

// SharedWindow reports whether unreliable messages wait for the congestion window.
func (n *Network) SharedWindow() bool { return n.sharedWindow }
