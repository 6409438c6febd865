package gossip

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// noteHeads records the heads in a partner's frontier or pull. They replace the earlier ones, so nothing is believed for longer than the
// partner advertises it.
func (p *partner) noteHeads(heads wire.IDs) { p.heads = append(p.heads[:0], heads...) }

// Holds reports whether a peer has advertised an entry, or one that follows it. It has then admitted the entry. Only what it has
// said on this link counts, since another may date from before a restart in which it lost the entry.
func (r *Reconciler) Holds(l *overlay.Link, e *journal.Entry) bool {
	s, p := r.shared(l, e.Op.Space)
	if s == nil {
		return false
	}
	stillAgrees := int(p.advertisedCount) >= p.agreedCount // a frontier that agrees may name no heads
	if stillAgrees && int(e.Index) < p.agreedCount {
		return true
	}
	for id := range p.heads.All() {
		head, isKnown := s.log.Number(id)
		if isKnown && (head == e.Index || s.log.Before(e.Index, head)) {
			return true
		}
	}
	return false
}
