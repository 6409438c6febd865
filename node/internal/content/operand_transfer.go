package content

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A copy of an operand comes only from the requesters whose jobs wait for it. Workers do not pass it on: they would learn of each
// other, and could not know who may have it. The download has no timeout of its own, since each of those jobs has a lease.

// FetchOperand downloads what is missing of an operand, for as long as it has Requesters.
func (s *Store) FetchOperand(o *Operand) {
	if o.IsComplete() {
		return
	}
	d := s.downloadOf(o.item)
	if !d.running {
		d.start(s.Host.Now())
	}
	s.advance(d)
}

// HasForged reports whether a requester has sent a wrong block during the present download.
func (o *Operand) HasForged(peer step.Addr) bool {
	if o.item.download == nil {
		return false
	}
	x := o.item.download.find(Holder{Addr: peer})
	return x != nil && x.banned
}

// advanceOperand is advance for an operand.
func (s *Store) advanceOperand(d *download) {
	it, now := d.item, s.Host.Now()
	it.verify(s.Host.Effects())
	s.followRequesters(d)
	s.expire(d, now)
	if it.operand.IsComplete() || len(d.sources) == 0 {
		s.saveCopy(it.operand)
		s.end(d)
		s.Tasks.OperandChanged()
		return
	}
	if now >= it.operand.saveAt {
		s.saveCopy(it.operand)
	}
	s.probe(d, now-d.progressAt)
	s.requestChunks(d)
	s.scheduleTick()
}

// followRequesters makes the requesters of a download's operand its sources.
func (s *Store) followRequesters(d *download) {
	requesters := s.Tasks.Requesters(d.item.operand)
	d.sources = slices.DeleteFunc(d.sources, func(x *source) bool {
		isGone := !slices.Contains(requesters, x.Addr)
		x.has = x.has && !isGone // so that expire gives its requests to others
		return isGone
	})
	for _, peer := range requesters {
		s.addStore(d, peer)
	}
}

// onOperandFrame takes a frame about an operand. Only those that move blocks apply to one.
func (s *Store) onOperandFrame(peer step.Addr, path *flow.Path, o *Operand, kind frameKind, rest []byte) {
	it := o.item
	switch {
	case kind == wantBlock && len(rest) == 2:
		number := int(binary.BigEndian.Uint16(rest))
		if it.isChunk(number) && s.servesTo(peer, it) {
			s.Tasks.ChunkWanted(peer, o)
		}
		s.onWant(peer, it.log, it.op, number)
	case kind == hereIs && len(rest) > 2:
		number := int(binary.BigEndian.Uint16(rest))
		cmp.Or(it.pathOfRequest(peer, number), path).Answer(requestKey(it.op, number), s.Host.Now())
		if it.isChunk(number) {
			s.onOperandChunk(peer, o, number-1, rest[2:])
		} else if it.download != nil && it.download.find(Holder{Addr: peer}) != nil {
			s.onBlock(peer, it, number, rest[2:])
		}
	case kind == lacking:
		path.Answer(it.oldestRequest(path, it.op), s.Host.Now())
		if it.download != nil {
			s.onLacking(it.download, Holder{Addr: peer})
		}
	}
	if o.HasForged(peer) {
		s.Tasks.OperandChanged()
	}
}

// isChunk reports whether a block's number is that of a chunk.
func (b *blocks) isChunk(number int) bool { return 1 <= number && number <= len(b.chunks) }

// onOperandChunk takes a chunk. It also keeps one that arrives after its job has ended, which the next job would ask for again.
func (s *Store) onOperandChunk(peer step.Addr, o *Operand, index int, chunk []byte) {
	it := o.item
	if it.list == nil || it.chunks[index] != nil {
		return
	}
	var from *source
	if it.download != nil {
		from = it.download.find(Holder{Addr: peer})
	}
	chunk = s.Interner.Intern(chunk)
	if from != nil {
		s.onChunk(it.download, from, index, chunk)
	} else {
		s.Host.Effects().Cost += op.HashCost(len(chunk))
		if it.put(index, chunk) {
			it.unsaved = append(it.unsaved, index)
			s.saveCopy(o)
		}
	}
	if it.chunks[index] != nil {
		s.Tasks.ChunkArrived(o)
	}
}
