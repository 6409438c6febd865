package gossip

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/gossip/setdiff"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const (
	supplyPacks = 4  // frames of operations that are sent before the asker must ask on
	spellPulls  = 16 // pulls that one neighbour is served in a spell of syncWait

	gentleBytes = 768 // of operations in the first frame of a gentle pull; each next may have a quarter more, as in TCP's slow start
)

// supplier serves the pulls over one link, one at a time.
type supplier struct {
	*supply
	sketch setdiff.Sketch // under the neighbour's salt
}

// supply is the supplier's end of a session. It has a decoder, or a search, or knows what is left to send.
type supply struct {
	wire.Session
	upto         uint32
	ours, theirs uint32        // operations at either end when it began
	active       time.Duration // when it last went on

	decoder *setdiff.Decoder
	need    int // cells that were asked for, in all
	search  *setdiff.Search
	left    []uint32 // entries, ascending: causes first
	packs   int      // that may be sent before the asker asks on
	room    int      // bytes of operations in the next
}

// asked begins a session in place of any other, with the first tier.
func (s *reconciling) asked(p *partner, f *wire.Pull) {
	if p.supplier == nil {
		p.supplier = &supplier{}
	}
	x, n := p.supplier, uint32(s.log.Count())
	p.renew(s.now)
	x.supply = &supply{Session: f.Session, upto: min(f.Upto, n), ours: n, theirs: f.Count, active: s.now, room: packBytes}
	if f.Gently || s.now < s.gently {
		x.room = gentleBytes
	}
	if p.served++; p.served > spellPulls {
		s.finish(p, wire.Refused)
		return
	}
	if lacks, ok := s.log.Beyond(f.Heads, f.Count); ok {
		s.found(p, lacks)
		return
	}
	if x.sketch.Salt != f.Salt {
		x.sketch = setdiff.Sketch{Salt: f.Salt}
	}
	x.decoder = &setdiff.Decoder{Gap: int64(n) - int64(f.Count)}
	s.askCells(p)
}

// serving is the supplier of a session that is under way, or nil.
func (s *reconciling) serving(p *partner, session wire.Session) *supplier {
	x := p.supplier
	if x == nil || x.supply == nil || x.Session != session {
		return nil
	}
	x.active = s.now
	return x
}

// askCells goes on with the second tier, unless that takes too many cells, or more than to name all that the asker has.
func (s *reconciling) askCells(p *partner) {
	x := p.supplier
	if need := x.decoder.Need(); need <= int64(min(wire.MaxCells, x.theirs)) {
		x.need = int(need)
		s.send(p, &wire.Progress{Session: x.Session, State: wire.NeedCells, Cells: uint32(need)})
	} else {
		s.fallBack(p)
	}
}

func (s *reconciling) cells(p *partner, f *wire.Cells) {
	x := s.serving(p, f.Session)
	if x == nil {
		return
	}
	if x.decoder == nil || x.decoder.Len()+len(f.Cells) != x.need {
		s.finish(p, wire.Refused)
		return
	}
	ours, hashed := x.sketch.Cells(s.log, x.ours, x.decoder.Len(), x.need)
	if s.charge(hashed); !x.decoder.Add(ours, f.Cells) {
		s.askCells(p)
	} else if lacks, ok := x.decoder.Ours(s.log, x.ours, x.sketch.Salt); ok {
		s.found(p, lacks)
	} else {
		s.fallBack(p)
	}
}

// fallBack begins the third tier.
func (s *reconciling) fallBack(p *partner) {
	x := p.supplier
	x.decoder, x.search = nil, setdiff.NewSearch(setdiff.Sort(s.log, x.upto, x.sketch.Salt), x.theirs)
	s.charge(x.upto)
	s.askRanges(p)
}

func (s *reconciling) askRanges(p *partner) {
	x := p.supplier
	if ranges := x.search.Ranges(); len(ranges) > 0 {
		s.send(p, &wire.Ranges{Session: x.Session, Ranges: ranges})
		return
	}
	slices.Sort(x.search.Ours)
	s.found(p, x.search.Ours)
}

func (s *reconciling) fingerprints(p *partner, f *wire.Fingerprints) {
	switch x := s.serving(p, f.Session); {
	case x == nil:
	case x.search != nil && x.search.Take(f.Prints):
		s.askRanges(p)
	default:
		s.finish(p, wire.Refused)
	}
}

// found begins to send the entries that the asker lacks, which are ascending.
func (s *reconciling) found(p *partner, lacks []uint32) {
	x := p.supplier
	x.decoder, x.search, x.packs = nil, nil, supplyPacks
	x.left = slices.DeleteFunc(lacks, func(i uint32) bool { return i >= x.upto })
	s.pour(p)
}

func (s *reconciling) resume(p *partner, f *wire.Resume) {
	if x := s.serving(p, f.Session); x != nil && len(x.left) > 0 {
		x.packs = supplyPacks
		s.pour(p)
	}
}

// Drained goes on supplying over a link that has credit again.
func (r *Reconciler) Drained(l *overlay.Link, now time.Duration, out *step.Effects) {
	r.now, r.out = now, out
	for _, space := range l.Shared {
		s, p := r.shared(l, space)
		if s == nil {
			continue
		}
		if s.grant(p); p.supplier != nil && p.supplier.supply != nil && p.supplier.packs > 0 {
			s.pour(p)
		}
	}
}

// pour sends packs as far as the link's credit goes. Nobody draws more than one copy of a log in a spell, and no honest peer wants
// to unless it lost what it was sent: it is told that there is more, gets none, and turns to another.
func (s *reconciling) pour(p *partner) {
	x := p.supplier
	for p.renew(s.now); len(x.left) > 0 && x.packs > 0 && p.drawn < s.log.Count() && p.link.Roomy(); x.room = min(x.room+x.room/4, packBytes) {
		if x.room >= pushBytes { // all smaller ones together are less than one pack
			x.packs--
		}
		var ops []*op.Operation
		size := 0
		for _, i := range x.left[:min(len(x.left), packOps, s.log.Count()-p.drawn)] {
			if size += len(s.log.Op(i).Bytes); size > x.room && len(ops) > 0 {
				break
			}
			ops = append(ops, s.log.Op(i))
		}
		x.left, x.active = x.left[len(ops):], s.now
		p.drawn += len(ops)
		b := ops[0].Bytes
		if len(ops) > 1 {
			b = s.g.journal.Pack(ops, s.out)
		}
		s.send(p, &wire.Push{Space: s.log.ID, Ops: [][]byte{b}})
	}
	if len(x.left) == 0 {
		s.finish(p, wire.Done)
	} else if x.packs == 0 || p.drawn >= s.log.Count() {
		x.packs = 0
		s.send(p, &wire.Progress{Session: x.Session, State: wire.More})
	}
}

func (s *reconciling) finish(p *partner, state uint8) {
	s.send(p, &wire.Progress{Session: p.supplier.Session, State: state})
	p.supplier.supply = nil
}
