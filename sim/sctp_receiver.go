package sim

import (
	"cmp"
	"slices"
)

// sctpReceiver puts messages together, and decides when to acknowledge their chunks (RFC 9260, section 6.2). Each channel
// has its own order, so a lost unreliable chunk holds up the cumulative acknowledgement, but no message.
type sctpReceiver struct {
	next  uint64   // the first chunk that is missing
	held  []uint64 // later ones that have arrived, ascending
	ackAt int64    // notDue if all are acknowledged

	partial   []partialMessage
	delivered uint64         // number of reliable messages
	ready     []*wireMessage // reliable ones that are complete, but wait for an earlier one; ascending

	hasData bool // more than the confirmation has arrived
}

// partialMessage is a message of which only some chunks have arrived.
type partialMessage struct {
	message *wireMessage
	bytes   int
}

// receive takes a packet's chunks. It returns the messages that can be delivered, and the bytes that had arrived before.
func (r *sctpReceiver) receive(now int64, p *wirePacket) (complete []*wireMessage, duplicates int) {
	if len(p.chunks) == 0 && p.forward == 0 {
		return nil, 0
	}
	isFirst, isSecond, hadGap := !r.hasData, r.ackAt != notDue, len(r.held) > 0
	r.hasData = r.hasData || len(p.chunks) > 0 && p.chunks[len(p.chunks)-1].message.kind != evConfirm
	urgent := p.prompt || isFirst || isSecond || hadGap
	if p.forward != 0 {
		urgent = urgent || p.forward <= r.next // the sender may have missed an acknowledgement
		r.skipTo(p.forward)
	}
	for _, x := range p.chunks {
		i, isHeld := slices.BinarySearch(r.held, x.tsn)
		if x.tsn < r.next || isHeld {
			duplicates += x.bytes
			urgent = true
			continue
		}
		r.held = slices.Insert(r.held, i, x.tsn)
		switch {
		case !r.completes(x):
		case x.message.isUnreliable():
			complete = append(complete, x.message)
		default:
			i, _ := slices.BinarySearchFunc(r.ready, x.message.order, func(m *wireMessage, order uint64) int { return cmp.Compare(m.order, order) })
			r.ready = slices.Insert(r.ready, i, x.message)
		}
	}
	for ; len(r.held) > 0 && r.held[0] == r.next; r.next++ {
		r.held = popFront(r.held)
	}
	for ; len(r.ready) > 0 && r.ready[0].order == r.delivered; r.delivered++ {
		complete = append(complete, r.ready[0])
		urgent = urgent || r.ready[0].kind == evClose // it ends the association, so no timer could send the acknowledgement
		r.ready = popFront(r.ready)
	}
	r.ackAt = now + ackDelay
	if urgent || len(r.held) > 0 {
		r.ackAt = now
	}
	return complete, duplicates
}

// completes records a new chunk, and reports whether its message lacks no other.
func (r *sctpReceiver) completes(x dataChunk) bool {
	size := len(x.message.body.bytes)
	if x.bytes == size {
		return true
	}
	i := slices.IndexFunc(r.partial, func(m partialMessage) bool { return m.message == x.message })
	if i < 0 {
		r.partial = append(r.partial, partialMessage{x.message, x.bytes})
		return false
	}
	r.partial[i].bytes += x.bytes
	if r.partial[i].bytes < size {
		return false
	}
	r.partial = slices.Delete(r.partial, i, i+1)
	return true
}

// skipTo stops waiting for the chunks before the given one, which the sender has abandoned (RFC 3758, section 3.6).
func (r *sctpReceiver) skipTo(tsn uint64) {
	r.next = max(r.next, tsn)
	for len(r.held) > 0 && r.held[0] < r.next {
		r.held = popFront(r.held)
	}
	r.partial = slices.DeleteFunc(r.partial, func(m partialMessage) bool { return m.message.firstTSN < tsn })
}

// maxGapBlocks is the most that dcSCTP reports in one acknowledgement.
const maxGapBlocks = 20

func (r *sctpReceiver) sack() *sack {
	s := &sack{next: r.next}
	for _, tsn := range r.held {
		switch n := len(s.blocks); {
		case n > 0 && s.blocks[n-1].end == tsn:
			s.blocks[n-1].end++
		case n == maxGapBlocks:
			return s
		default:
			s.blocks = append(s.blocks, tsnRange{tsn, tsn + 1})
		}
	}
	return s
}
