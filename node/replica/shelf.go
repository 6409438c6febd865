package replica

import (
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Source is a space that a node may read and does not hold: its founding operation, and who holds it.
type Source struct {
	Space   op.SpaceID
	Genesis []byte
	Holders []step.Addr // that are no beacons
	Beacons []step.Addr // which are asked before them

	Priority Priority
	Keepers  []step.Addr // of that
}

// ShelfConfig is what a Shelf needs of its node.
type ShelfConfig struct {
	Links   Links
	Store   *op.Store
	Signer  journal.Signer
	Random  *rand.Rand
	Sources []Source // never changed
	Quota   int      // bytes of operations that are kept while no view needs them
}

// Shelf fetches the spaces that a view needs from whoever holds them (REP-4), and keeps the copies in memory within a quota, the least
// recently used giving way. A priority subgraph comes from beacons alone, for two who lend it could make any operation bare.
type Shelf struct {
	cfg    ShelfConfig
	copies []*Copy // the least recently used first
	kept   []*Copy // by a Keeper, beside the quota
	loans  []loan
	asks   uint64
}

// loan is a view that waits for its copies.
type loan struct {
	copies []*Copy
	since  time.Duration
	show   func(copies []*Copy, fresh bool)
}

// hedgeWait is after how long without a page one more holder is asked (Dean and Barroso, "The tail at scale", CACM 2013).
const hedgeWait = time.Second

// loneWait is after how long a view waits for no second holder, unless one is sending. The one is believed then of a whole space; a
// priority subgraph is shown as stale.
const loneWait = patience * 3 / 4

// ErrUninvited is the answer about a space that is no Source.
var ErrUninvited = errors.New("this node has no invitation to the space")

// NewShelf has no copy yet.
func NewShelf(cfg ShelfConfig) *Shelf { return &Shelf{cfg: cfg} }

// Borrow brings copies up to date, and calls show once: with them, or, where no holder of one answered in time, with what there is.
// With priority they are of the priority subgraphs, where spaces have one.
func (s *Shelf) Borrow(spaces []op.SpaceID, priority bool, now time.Duration, show func(copies []*Copy, fresh bool)) error {
	x := loan{since: now, show: show}
	for _, id := range spaces {
		c, err := s.take(id, priority)
		if err != nil {
			return err
		}
		c.wanted = now
		x.copies, s.copies = append(x.copies, c), append(s.copies, c)
	}
	if len(s.loans) >= maxReads {
		show(x.copies, false)
	} else {
		s.loans = append(s.loans, x)
	}
	return nil
}

// source is zero for a space that is none.
func (s *Shelf) source(id op.SpaceID) (from Source) {
	if i := slices.IndexFunc(s.cfg.Sources, func(x Source) bool { return x.Space == id }); i >= 0 {
		from = s.cfg.Sources[i]
	}
	return from
}

// HasPriority tells whether a space has a priority subgraph.
func (s *Shelf) HasPriority(id op.SpaceID) bool { return len(s.source(id).Priority) > 0 }

// turned joins lists of holders, each from a drawn one on, so that they share the load.
func (s *Shelf) turned(lists ...[]step.Addr) (all []step.Addr) {
	for _, list := range lists {
		at := s.cfg.Random.IntN(max(len(list), 1))
		all = slices.Concat(all, list[at:], list[:at])
	}
	return all
}

// take takes a copy off the shelf, or makes an empty one.
func (s *Shelf) take(id op.SpaceID, priority bool) (c *Copy, err error) {
	from := s.source(id)
	part, first, then := from.Priority, from.Keepers, from.Beacons
	if !priority || len(part) == 0 {
		part, first, then = nil, from.Beacons, from.Holders
	}
	if i := slices.IndexFunc(s.copies, func(c *Copy) bool { return c.Log.ID == id && slices.Equal(c.Part, part) }); i >= 0 {
		c = s.copies[i]
		s.copies = slices.Delete(s.copies, i, i+1)
		return c, nil
	}
	if len(from.Beacons)+len(then) == 0 {
		return nil, ErrUninvited
	}
	if c, err = s.blank(id, part); err == nil {
		c.holders = s.turned(first, then)
	}
	return c, err
}

// blank makes a copy that has the founding operation alone.
func (s *Shelf) blank(id op.SpaceID, part Priority) (c *Copy, err error) {
	genesis := s.source(id).Genesis
	c = &Copy{Rights: rights.New(), Part: part, bytes: len(genesis), fresh: never}
	c.journal = journal.New(journal.Config{Store: s.cfg.Store}, c.Rights, s.cfg.Signer)
	if c.Log, err = c.journal.Found(genesis); err != nil {
		return nil, err
	}
	var boot step.Boot
	for i := range boot.Entropy {
		boot.Entropy[i] = byte(s.cfg.Random.Uint32())
	}
	c.Rights.Admitted(c.Log, c.journal.Boot(&boot, &c.quiet)[0])
	c.quiet.Reset()
	return c, nil
}

// Supply takes a page that was asked for. Whoever brings what cannot be admitted is not believed that it was all.
func (s *Shelf) Supply(l *overlay.Link, f *wire.Supply, now time.Duration, out *step.Effects) {
	for _, c := range slices.Concat(s.copies, s.kept) {
		i := slices.IndexFunc(c.witnesses, func(w *witness) bool { return w.asking && w.conn == l.Conn && w.number == f.Number })
		if i < 0 {
			continue
		}
		switch w, before := c.witnesses[i], c.bytes; {
		case !s.open(c, w, f.Ops, out):
			n := out.Note(step.NoteDropped)
			n.Peer, n.Text = l.Peer, "a page that does not verify"
			c.dismiss(w)
		case f.Next == 0:
			if w.ended < c.wanted {
				c.hedge = now
			}
			if w.asking, w.more, w.ended = false, never, w.asked; !f.Behind {
				w.current = w.asked
			}
		default:
			if w.more = now; c.bytes > before && c.Part == nil { // of a part, a second holder is needed from the start
				c.hedge = now + hedgeWait
			}
			s.page(c, w, l, f.Next, now, out)
		}
		c.settle(out)
		c.refresh()
	}
}

// open gives a copy the operations of a page, and tells whether all were sound.
func (s *Shelf) open(c *Copy, w *witness, ops [][]byte, out *step.Effects) bool {
	open := s.cfg.Store.Open
	if c.Part != nil {
		open = s.cfg.Store.OpenPart
	}
	for _, b := range ops {
		o, err := open(b)
		if out.Cost += op.CostLookup; err != nil {
			out.Cost += op.OpenCost(len(b), false)
			return false
		}
		if !c.take(w, o, out) {
			return false
		}
	}
	return true
}

// Advance does what has become possible; call it after every input. It tells whether it is to be called within Pace.
func (s *Shelf) Advance(now time.Duration, out *step.Effects) (waits bool) {
	s.loans = slices.DeleteFunc(s.loans, func(x loan) bool {
		over, fresh := true, true
		for _, c := range x.copies {
			switch {
			case c.fresh >= x.since:
			case now >= x.since+loneWait && c.lone(x.since):
				fresh = fresh && c.Part == nil
			default:
				over, fresh = false, false
				s.fetch(c, now, out)
			}
		}
		if over = over || now >= x.since+patience; over {
			x.show(s.credited(x, out), fresh)
		}
		return over
	})
	for _, c := range s.kept {
		if c.fresh < c.wanted {
			s.fetch(c, now, out)
		}
	}
	s.evict()
	return len(s.loans) > 0
}

// credited are the copies of a loan. One that is stale for want of a second word is shown with all that was sent, and stays as it is.
func (s *Shelf) credited(x loan, out *step.Effects) []*Copy {
	for i, c := range x.copies {
		if c.fresh < x.since && c.waits() {
			x.copies[i], _ = s.blank(c.Log.ID, c.Part) // which did not fail for c
			c.credit(x.copies[i], out)
		}
	}
	return x.copies
}

// fetch asks the holders whose turn has come, as soon as they are reached.
func (s *Shelf) fetch(c *Copy, now time.Duration, out *step.Effects) {
	c.ask(now)
	for _, w := range c.witnesses {
		if !w.asking {
			continue
		}
		if l := s.cfg.Links.Reach(w.addr, out); l != nil && s.cfg.Links.Link(w.conn) == nil && l.Version >= wire.V3 && l.Roomy() {
			s.page(c, w, l, 0, now, out)
		}
	}
}

func (s *Shelf) page(c *Copy, w *witness, l *overlay.Link, from uint32, now time.Duration, out *step.Effects) {
	s.asks++
	w.conn, w.number, w.asked = l.Conn, s.asks, now
	s.cfg.Links.Send(l, step.Reliable, &wire.Fetch{Genesis: c.Log.Genesis, Number: w.number, From: from, Types: c.Part, Chains: w.tips(c.Log.Tips())}, out)
}

// evict keeps, of the copies for which no view waits, the most recently used that fit the quota; none in which a holder left
// operations without their causes, for their bytes are not counted.
func (s *Shelf) evict() {
	room := s.cfg.Quota
	for i, c := range slices.Backward(s.copies) {
		if slices.ContainsFunc(s.loans, func(x loan) bool { return slices.Contains(x.copies, c) }) {
			continue
		}
		c.witnesses = slices.DeleteFunc(c.witnesses, func(w *witness) bool { return w.asking || len(w.claims) > 0 })
		if c.Log.Waits() || c.bytes > room {
			s.copies = slices.Delete(s.copies, i, i+1)
		} else {
			room -= c.bytes
		}
	}
}

// Copies are those that are kept or being fetched.
func (s *Shelf) Copies() []*Copy { return s.copies }
