package realrun

import (
	"errors"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// matchPackets finds the other end of a link by its session description, and makes each packet follow the step that sent it.
func (r *Run) matchPackets(b *Boot, l *link) {
	peer := r.host(l.peer)
	if len(l.received) == 0 {
		return
	}
	// The accepting end knows only which offers it had answered. The right one is that whose dialer sent what arrived.
	var best *link
	var bestMatch match
	recorded := map[string]bool{}
	mayBeCutOff := false // it may be a dial that the end of the peer's recording cuts off
	for _, theirs := range peer.Boots {
		for _, other := range theirs.links {
			shared := slices.IndexFunc(other.offers, func(offer string) bool { return slices.Contains(l.offers, offer) })
			if other.peer != b.Header.Setup.Address || other.dialed == l.dialed || shared < 0 {
				continue
			}
			recorded[other.offers[shared]] = true
			m := matchOf(l, other)
			mayBeCutOff = mayBeCutOff || other.dialed && m.wrong == nil && m.unrecorded > 0
			if best == nil || m.betterThan(bestMatch) {
				best, bestMatch = other, m
			} else if !bestMatch.betterThan(m) {
				bestMatch.pairs = nil // both began alike, and a wrong cause could contradict the true ones
			}
		}
	}
	unrecordedOffer := slices.ContainsFunc(l.offers, func(offer string) bool { return !recorded[offer] })
	// A dialer's offer also fits the peer's later connections, so its own may be one that the peer's recording has lost.
	certain := !unrecordedOffer && !mayBeCutOff && (!l.dialed || bestMatch.packets > 1)
	if best == nil || bestMatch.wrong != nil && !certain {
		peer.Gap = true
		if len(peer.Boots) > 0 {
			r.driver.packetsSkipped += len(l.received)
		}
		return
	}
	r.driver.packets += bestMatch.packets
	r.driver.packetsSkipped += bestMatch.unrecorded
	peer.Gap = peer.Gap || bestMatch.unrecorded > 0
	for _, pair := range bestMatch.pairs {
		pair.receipt.after = append(pair.receipt.after, pair.send)
	}
	if bestMatch.wrong != nil {
		r.driver.wrongPackets = append(r.driver.wrongPackets, wrongPacket{bestMatch.wrong, peer.ID})
	}
}

// match is how the packets that one end received fit those that another sent.
type match struct {
	pairs      []pair
	packets    int     // reliable ones that are what was sent, up to the first that is not
	unrecorded int     // reliable ones that were sent after the sender's recording ends
	wrong      *moment // the first reliable one that was not the next to be sent, or nil
}

type pair struct{ send, receipt *moment }

func (m match) betterThan(other match) bool {
	if m.packets != other.packets {
		return m.packets > other.packets
	}
	return m.wrong == nil && other.wrong != nil
}

func matchOf(receiver, sender *link) (m match) {
	var reliable []message
	firstSent := map[[32]byte]*moment{}
	for _, sent := range slices.Backward(sender.sent) {
		firstSent[sent.hash] = sent.in
	}
	for _, sent := range sender.sent {
		if sent.reliable {
			reliable = append(reliable, sent)
		}
	}
	for _, got := range receiver.received {
		switch {
		case !got.reliable:
			if firstSent[got.hash] != nil {
				m.pairs = append(m.pairs, pair{firstSent[got.hash], got.in})
			}
		case m.packets == len(reliable) && !sender.ended:
			m.unrecorded++
		case m.packets == len(reliable) || reliable[m.packets].hash != got.hash:
			m.wrong = got.in
			return m
		default:
			m.pairs = append(m.pairs, pair{reliable[m.packets].in, got.in})
			m.packets++
		}
	}
	return m
}

// matchOperations makes each use of an operation follow its signing, which packets through unrecorded nodes do not show.
func (r *Run) matchOperations() {
	signed := map[opID]*moment{}
	for _, b := range r.boots() {
		for id, m := range b.authored {
			signed[id] = m
		}
	}
	for _, b := range r.boots() {
		for _, n := range b.applied {
			cause := signed[n.op]
			if cause != nil && cause.boot.Host != b.Host {
				n.in.after = append(n.in.after, cause)
			}
		}
	}
}

// merge orders all steps: each after its causes and after its host's earlier ones, and otherwise by the hosts' wall clocks.
func (r *Run) merge() error {
	var queues [][]*moment
	for _, h := range r.Hosts {
		var steps []*moment
		for _, b := range h.Boots {
			steps = append(steps, b.steps...)
		}
		if len(steps) > 0 {
			queues = append(queues, steps)
		}
	}
	waits := func(cause *moment) bool { return cause.at.N == 0 }
	for at := time.Duration(0); len(queues) > 0; {
		next := -1
		for i, q := range queues {
			if !slices.ContainsFunc(q[0].after, waits) && (next < 0 || q[0].Now.Wall < queues[next][0].Now.Wall) {
				next = i
			}
		}
		if next < 0 {
			return errors.New("the recordings contradict each other: each node waits for a packet that another has yet to send")
		}
		m := queues[next][0]
		at = max(at+1, m.Now.Wall-r.Wall0)
		m.at = sim.Key{At: at, Src: m.boot.Host, N: m.Key.N}
		r.order = append(r.order, m)
		queues[next] = queues[next][1:]
		if len(queues[next]) == 0 {
			queues = slices.Delete(queues, next, next+1)
		}
	}
	return nil
}
