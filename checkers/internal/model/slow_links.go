package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// slowLink records when one direction of a host's slow link was saturated. A node then holds back what it would send on any of its
// connections, so no message in flight shows the wait. The properties about backlogs and repeats bound what it may fill the link with.
type slowLink struct {
	freeAt    time.Duration // when all that was sent has passed
	saturated []truth.Pause
}

// HasSlowLinks reports whether any host of a run has a slow link.
func HasSlowLinks(t *truth.Truth) bool {
	for i := range t.Hosts {
		if HasSlowLink(t, sim.HostID(i+1)) {
			return true
		}
	}
	return false
}

// HasSlowLink reports whether a host's link is slow in either direction.
func HasSlowLink(t *truth.Truth, h sim.HostID) bool {
	if t.Net.Rates == nil {
		return false
	}
	up, down := t.Net.Rates(h)
	return isSlow(up) || isSlow(down)
}

func isSlow(rate float64) bool { return rate > 0 && rate <= truth.SlowRate }

// loadLinks queues a message on its sender's uplink and its receiver's downlink.
func (s *Stalls) loadLinks(h sim.HostID, out *step.Send, now time.Duration) {
	if s.truth.Net.Rates == nil || int(h) >= len(s.uplinks) {
		return
	}
	up, _ := s.truth.Net.Rates(h)
	s.load(&s.uplinks[h], up, len(out.Bytes), now)
	if c := s.conns.Get(h, out.Conn); c != nil && c.Peer != 0 && int(c.Peer) < len(s.downlinks) {
		_, down := s.truth.Net.Rates(c.Peer)
		s.load(&s.downlinks[c.Peer], down, len(out.Bytes), now)
	}
}

// load queues a message on a link with a rate in bit/s, if that is slow.
func (s *Stalls) load(l *slowLink, rate float64, bytes int, now time.Duration) {
	const headers, longQueue = 113, 250 * time.Millisecond
	if !isSlow(rate) {
		return
	}
	l.freeAt = max(l.freeAt, now) + time.Duration(float64(bytes+headers)*8e9/rate)
	if l.freeAt-now < longQueue {
		return
	}
	until := l.freeAt + s.truth.Node.Retry // what was held back goes with the next retry at the latest
	if last := len(l.saturated) - 1; last >= 0 && now <= l.saturated[last].End {
		l.saturated[last].End = until
		return
	}
	l.saturated = append(l.saturated, truth.Pause{Begin: now, End: until})
}

func (l *slowLink) wasSaturated(from, to time.Duration) bool {
	for _, p := range slices.Backward(l.saturated) {
		if p.Begin <= to {
			return p.End >= from
		}
	}
	return false
}

// WasSaturatedDuring reports whether a host's slow link was saturated in a period. A node sees only round trips, so it cannot
// tell in which direction.
func (s *Stalls) WasSaturatedDuring(h sim.HostID, from, to time.Duration) bool {
	return s.uplinks[h].wasSaturated(from, to) || s.downlinks[h].wasSaturated(from, to)
}

// noticedDelay is the least delay of a message that can make an answer seem late.
const noticedDelay = 200 * time.Millisecond

// marginOf returns by how much the latency between two hosts is below the network's.
func (s *Stalls) marginOf(a, b sim.HostID) time.Duration {
	if s.truth.Net.Between == nil {
		return 0
	}
	return max(s.truth.Net.Latency-s.truth.Net.Between(a, b), 0)
}

// HasDistantPeer reports whether a host has had a link with a round trip of over a second. Until its first probe there is answered,
// a node cannot tell that from a queue.
func (s *Stalls) HasDistantPeer(h sim.HostID) bool {
	const distant = 500 * time.Millisecond
	return slices.ContainsFunc(s.Peers(h), func(peer sim.HostID) bool { return s.truth.Net.Latency-s.marginOf(h, peer) > distant })
}

// SeemedSlow reports whether a host may have taken a link for a slow one in a period. A node sees only late answers, so it cannot
// tell retransmissions, a distant peer, a throttled one or one that drops its requests from a queue.
func (s *Stalls) SeemedSlow(h sim.HostID, from, to time.Duration) bool {
	stalled := func(peer sim.HostID) bool { return s.longestStall(h, peer, from, to) > 0 }
	return s.dropsFrom <= to || s.HasDistantPeer(h) || slices.ContainsFunc(s.Peers(h), stalled)
}

// HadLaggingPeer reports whether a peer of a host has been so late that the host may still act on that. A node remembers it for
// twice its longest wait, since an idle link does not show whether the peer has caught up.
func (s *Stalls) HadLaggingPeer(h sim.HostID, from, to time.Duration) bool {
	const lag = time.Second
	since := from - 2*s.truth.Node.LongestWait
	return slices.ContainsFunc(s.Peers(h), func(peer sim.HostID) bool { return s.longestStall(h, peer, since, to) >= lag })
}

func (s *Stalls) longestStall(h, peer sim.HostID, from, to time.Duration) (longest time.Duration) {
	f := s.flows[h][peer]
	for _, p := range slices.Concat(s.Between(h, peer, to), f.delays, f.back.delays) {
		if p.Begin <= to && p.End >= from {
			longest = max(longest, p.End-p.Begin)
		}
	}
	return longest
}

// TimesOnLink returns how long some bytes take on a host's uplink, and on its downlink. A link without a rate takes no time.
func TimesOnLink(t *truth.Truth, h sim.HostID, bytes int) (up, down time.Duration) {
	if t.Net.Rates == nil {
		return 0, 0
	}
	upRate, downRate := t.Net.Rates(h)
	return TimeAtRate(bytes, upRate), TimeAtRate(bytes, downRate)
}

// TimeAtRate returns how long some bytes take at a rate in bit/s. The rate 0 is unlimited.
func TimeAtRate(bytes int, rate float64) time.Duration {
	if rate <= 0 {
		return 0
	}
	return time.Duration(float64(bytes) * 8e9 / rate)
}

// RateUnderLoss returns the bit/s to which loss limits a host that has a connection to every possible peer. It returns 0 if that is
// more than a slow link carries.
func RateUnderLoss(t *truth.Truth, h sim.HostID) (total float64) {
	if t.Net.RateUnderLoss == nil {
		return 0
	}
	for i := range t.Hosts {
		total += t.Net.RateUnderLoss(h, sim.HostID(i+1))
		if total > truth.SlowRate {
			return 0
		}
	}
	return total
}

// RelayTime returns for how long a space's operations so far keep the slow uplinks busy through which a fixed topology leads them. No
// other path can take that load, whoever has written or awaits an operation. It is 0 if nodes find their own peers, or if
// fast links lead around the slow ones, as they do in a ring with one phone.
func (b *History) RelayTime(space decode.Key) (total time.Duration) {
	const copies = 2 // as for any backlog on a slow link
	t := b.Truth.Truth
	if t.Links == nil || !b.needsSlowRelays(space) {
		return 0
	}
	for i := range t.Hosts {
		h := sim.HostID(i + 1)
		if !HasSlowLink(t, h) || len(t.Links(space, h)) < 2 {
			continue
		}
		bytes := 0
		for _, id := range decode.SortedKeys(b.Ops) {
			if o := b.Ops[id]; decode.ToKey(o.Header.Space) == space {
				bytes += len(o.Bytes)
			}
		}
		up, _ := TimesOnLink(t, h, copies*bytes*(len(t.Links(space, h))-1))
		total += up
	}
	return total
}

// needsSlowRelays reports whether some hosts of a fixed topology are connected only through slow ones. A host that is Byzantine, or
// outside the core, is no way around those.
func (b *History) needsSlowRelays(space decode.Key) bool {
	t := b.Truth
	hosts := t.HostsOf(space)
	isFastRelay := func(h sim.HostID) bool { return !HasSlowLink(t.Truth, h) && t.Serves(h) }
	if !slices.ContainsFunc(hosts, func(h sim.HostID) bool { return HasSlowLink(t.Truth, h) }) {
		return false
	}
	first := slices.IndexFunc(hosts, isFastRelay)
	if first < 0 {
		return true
	}
	reached := map[sim.HostID]bool{hosts[first]: true}
	for todo := []sim.HostID{hosts[first]}; len(todo) > 0; todo = todo[1:] {
		for _, peer := range t.Links(space, todo[0]) {
			if !reached[peer] && isFastRelay(peer) {
				todo = append(todo, peer)
			}
			reached[peer] = true
		}
	}
	return len(reached) < len(hosts)
}
