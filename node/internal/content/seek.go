package content

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A seek floods a space in search of content that no known holder supplies. Each host that has it pinned sends the origin
// block 0.
type seek struct {
	Origin step.Addr
	Hops   uint8 // that it may still take
}

// Limits of seeks.
const (
	seekHops        = 12
	seekInterval    = 3 * time.Second // between those of one download
	seekMemory      = 2 * time.Second // a repetition within this time is not forwarded
	maxSeeks        = 256             // that a node forwards within seekMemory
	maxSeeksPerPeer = 32              // of those, from one peer
)

type seenSeek struct {
	op           op.ID
	origin, from step.Addr
	at           time.Duration
}

func (s *Store) beginSeek(it *item) {
	self := s.Host.Address()
	if self != 0 {
		s.forwardSeek(self, it.log, it.op, seek{self, seekHops})
	}
}

func (s *Store) onSeek(peer step.Addr, log *journal.Log, id op.ID, x seek) {
	if x.Origin == s.Host.Address() || !s.admitSeek(seenSeek{id, x.Origin, peer, s.Host.Now()}) {
		return
	}
	it := s.find(log, id)
	if it != nil && it.Pins != 0 && s.serves(it) {
		s.send(x.Origin, log, frame(hereIs, id, uint16(0), it.list))
	}
	if it != nil && it.Pins != 0 && it.Notice.releases() && hasTrash(log) { // the origin may know of a restoration
		s.send(x.Origin, log, it.Notice.frame(id))
	}
	if x.Hops > 0 {
		s.forwardSeek(peer, log, id, seek{x.Origin, min(x.Hops, seekHops) - 1})
	}
}

// admitSeek remembers a seek, and reports whether it is new and within the limits.
func (s *Store) admitSeek(x seenSeek) bool {
	s.seeks = slices.DeleteFunc(s.seeks, func(old seenSeek) bool { return x.at >= old.at+seekMemory })
	fromPeer := 0
	for _, old := range s.seeks {
		if old.op == x.op && old.origin == x.origin {
			return false
		}
		if old.from == x.from {
			fromPeer++
		}
	}
	if len(s.seeks) >= maxSeeks || fromPeer >= maxSeeksPerPeer {
		return false
	}
	s.seeks = append(s.seeks, x)
	return true
}

func (s *Store) forwardSeek(from step.Addr, log *journal.Log, id op.ID, x seek) {
	body := frame(seeking, id, x)
	for _, peer := range s.Host.ContentNeighbours(log) {
		if peer != from && peer != x.Origin {
			s.send(peer, log, body)
		}
	}
}
