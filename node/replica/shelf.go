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
// recently used giving way. A copy has a journal of its own: a holder can leave out what is newest, and forge nothing. So it is up to
// date when two have said that nothing is left. A priority subgraph comes from beacons alone, for who lends it could make any operation bare.
type Shelf struct {
	cfg    ShelfConfig
	copies []*Copy // the least recently used first
	kept   []*Copy // by a Keeper, beside the quota
	loans  []loan
	asks   uint64
	quiet  step.Effects // of the copies' journals, which have neither disk nor voice
}

// Copy is a space as it was fetched.
type Copy struct {
	Log    *journal.Log
	Rights *rights.Rights
	Part   Priority

	journal *journal.Journal
	bytes   int
	fresh   time.Duration // it has all that two holders had at this time; -1 is never
	word    fetch         // the latest to which the answer was that nothing is left
	wanted  time.Duration // how fresh it is to become
	holders []step.Addr
	turn    int           // of the holder who is asked next
	hedge   time.Duration // when that is
	fetches []fetch
}

// fetch is a holder who is being asked.
type fetch struct {
	holder step.Addr
	conn   step.Conn // 0 while no page is on its way
	number uint64
	asked  time.Duration
}

// loan is a view that waits for its copies.
type loan struct {
	copies []*Copy
	since  time.Duration
	show   func(copies []*Copy, fresh bool)
}

// hedgeWait is after how long without a page one more holder is asked (Dean and Barroso, "The tail at scale", CACM 2013).
const hedgeWait = time.Second

// loneWait is after how long one holder is believed, where no other answers.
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
	c = &Copy{Rights: rights.New(), Part: part, bytes: len(from.Genesis), fresh: -1, word: fetch{asked: -1}, holders: s.turned(first, then)}
	c.journal = journal.New(journal.Config{Store: s.cfg.Store}, c.Rights, s.cfg.Signer)
	if c.Log, err = c.journal.Found(from.Genesis); err != nil {
		return nil, err
	}
	var boot step.Boot
	for i := range boot.Entropy {
		boot.Entropy[i] = byte(s.cfg.Random.Uint32())
	}
	c.Rights.Admitted(c.Log, c.journal.Boot(&boot, &s.quiet)[0])
	s.quiet.Reset()
	return c, nil
}

// Supply takes a page that was asked for. Whoever brings what cannot be admitted is not believed that it was all.
func (s *Shelf) Supply(l *overlay.Link, f *wire.Supply, now time.Duration, out *step.Effects) {
	for _, c := range slices.Concat(s.copies, s.kept) {
		i := slices.IndexFunc(c.fetches, func(x fetch) bool { return x.conn == l.Conn && x.number == f.Number })
		if i < 0 {
			continue
		}
		switch x, before := &c.fetches[i], c.bytes; {
		case !s.admit(c, l.Peer, f.Ops, out):
			n := out.Note(step.NoteDropped)
			n.Peer, n.Text = l.Peer, "a page that does not verify"
			c.fetches, c.hedge = slices.Delete(c.fetches, i, i+1), now
		case f.Next == 0:
			c.exhausted(i, now)
		default:
			if c.bytes > before {
				c.hedge = now + hedgeWait
			}
			s.page(c, x, l, f.Next, now, out)
		}
	}
}

// exhausted takes a holder's word that nothing is left. The two who made a copy fresh are the first to be asked the next time.
func (c *Copy) exhausted(i int, now time.Duration) {
	other := c.fetches[i]
	c.fetches, c.hedge = slices.Delete(c.fetches, i, i+1), now
	if other.asked >= c.word.asked {
		c.word, other = other, c.word
	}
	if len(c.holders) == 1 {
		c.fresh = c.word.asked
	} else if other.holder != c.word.holder && other.asked > c.fresh {
		c.fresh, c.turn = other.asked, slices.Index(c.holders, other.holder)
	}
	if c.fresh >= c.wanted {
		c.fetches = nil
	}
}

// admit tells whether all operations are in a copy now.
func (s *Shelf) admit(c *Copy, peer step.Addr, ops [][]byte, out *step.Effects) bool {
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
		for _, e := range c.journal.ReceiveOpened(c.Log, peer, o, &s.quiet) {
			c.Rights.Admitted(c.Log, e)
			c.bytes += len(e.Op.Bytes)
		}
		out.Cost += s.quiet.Cost
		s.quiet.Reset()
		if !c.Log.Has(o) {
			return false
		}
	}
	return true
}

// Advance does what has become possible; call it after every input. It tells whether it is to be called within Pace.
func (s *Shelf) Advance(now time.Duration, out *step.Effects) (waits bool) {
	s.loans = slices.DeleteFunc(s.loans, func(x loan) bool {
		fresh := true
		for _, c := range x.copies {
			if lone := c.word.asked >= x.since && now >= x.since+loneWait; !lone && c.fresh < x.since {
				fresh = false
				s.fetch(c, now, out)
			}
		}
		over := fresh || now >= x.since+patience
		if over {
			x.show(x.copies, fresh)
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

// fetch asks the holders whose turn has come, as soon as they are reached.
func (s *Shelf) fetch(c *Copy, now time.Duration, out *step.Effects) {
	if c.word.holder != 0 && c.word.asked < c.wanted {
		c.ask(c.word.holder)
	}
	if now >= c.hedge {
		if c.holders[c.turn%len(c.holders)] == c.word.holder {
			c.turn++
		}
		c.ask(c.holders[c.turn%len(c.holders)])
		c.turn, c.hedge = c.turn+1, now+hedgeWait
	}
	for i := range c.fetches {
		x := &c.fetches[i]
		if l := s.cfg.Links.Reach(x.holder, out); l != nil && s.cfg.Links.Link(x.conn) == nil && l.Version >= wire.V3 && l.Roomy() {
			s.page(c, x, l, 0, now, out)
		}
	}
}

func (c *Copy) ask(holder step.Addr) {
	if !slices.ContainsFunc(c.fetches, func(x fetch) bool { return x.holder == holder }) {
		c.fetches = append(c.fetches, fetch{holder: holder})
	}
}

func (s *Shelf) page(c *Copy, x *fetch, l *overlay.Link, from uint32, now time.Duration, out *step.Effects) {
	s.asks++
	x.conn, x.number, x.asked = l.Conn, s.asks, now
	tips := c.Log.Tips() // of chains that are left out, all comes again
	s.cfg.Links.Send(l, step.Reliable, &wire.Fetch{Genesis: c.Log.Genesis, Number: x.number, From: from, Types: c.Part, Chains: tips[:min(len(tips), wire.MaxChains-1)]}, out)
}

// evict keeps, of the copies for which no view waits, the most recently used that fit the quota; none in which a holder left
// operations without their causes, for their bytes are not counted.
func (s *Shelf) evict() {
	room := s.cfg.Quota
	for i, c := range slices.Backward(s.copies) {
		if slices.ContainsFunc(s.loans, func(x loan) bool { return slices.Contains(x.copies, c) }) {
			continue
		}
		if c.fetches = nil; c.Log.Waits() || c.bytes > room {
			s.copies = slices.Delete(s.copies, i, i+1)
		} else {
			room -= c.bytes
		}
	}
}

// Copies are those that are kept or being fetched.
func (s *Shelf) Copies() []*Copy { return s.copies }
