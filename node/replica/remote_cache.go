package replica

import (
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Source describes a space that a node may read but does not replicate: its genesis and where to fetch it.
type Source struct {
	Space   op.SpaceID
	Genesis []byte
	Holders []step.Addr // replicas other than beacons
	Beacons []step.Addr // asked before Holders

	Priority Priority
	Keepers  []step.Addr // replicas of Priority
}

// ShelfConfig is what a Shelf needs from its node.
type ShelfConfig struct {
	Links   Links
	Store   *op.Store
	Signer  journal.Signer
	Random  *rand.Rand
	Sources []Source // read-only
	Quota   int      // bytes of operations that stay cached while no view needs them

	KnowsUpgrades bool // the node's release admits the upgrade of a charter
}

// Shelf fetches the remote spaces that a view needs (REP-4) and keeps the copies in an in-memory LRU cache. A priority
// subgraph is fetched only from keepers and beacons, because two colluding holders could strip the body from any
// operation.
type Shelf struct {
	cfg    ShelfConfig
	copies []*Copy // least recently used first
	kept   []*Copy // a Keeper's copies, which do not count against the quota
	views  []pendingView
	asks   uint64
}

// pendingView is a view request that is waiting for its copies.
type pendingView struct {
	copies []*Copy
	since  time.Duration
	show   func(copies []*Copy, fresh bool)
}

// hedgeDelay is how long to wait for a page before asking one more holder (a hedged request; Dean and Barroso, "The
// tail at scale", CACM 2013).
const hedgeDelay = timing.Hedge

// singleHolderTimeout is how long a view waits for a second holder, unless one is still sending. After that, a single
// holder is trusted for a whole space, and a priority subgraph is shown as stale.
const singleHolderTimeout = roundTimeout * 3 / 4

// ErrUninvited is returned for a space that is not a Source.
var ErrUninvited = errors.New("this node has no invitation to the space")

// NewShelf returns an empty cache.
func NewShelf(cfg ShelfConfig) *Shelf { return &Shelf{cfg: cfg} }

// Borrow brings the copies of the spaces up to date and then calls show, exactly once. If the holders of a space do not
// answer in time, show gets whatever was fetched. If priority is set, spaces that have a priority subgraph are limited to it.
func (s *Shelf) Borrow(spaces []op.SpaceID, priority bool, now time.Duration, show func(copies []*Copy, fresh bool)) error {
	x := pendingView{since: now, show: show}
	for _, id := range spaces {
		c, err := s.takeCopy(id, priority)
		if err != nil {
			return err
		}
		c.wanted = now
		c.forgetOlderHolders()
		x.copies, s.copies = append(x.copies, c), append(s.copies, c)
	}
	if len(s.views) >= maxReads && len(x.copies) > 0 { // a view of local spaces does not wait
		show(x.copies, false)
	} else {
		s.views = append(s.views, x)
	}
	return nil
}

// source returns the Source of a space, or the zero value.
func (s *Shelf) source(id op.SpaceID) (from Source) {
	if i := slices.IndexFunc(s.cfg.Sources, func(x Source) bool { return x.Space == id }); i >= 0 {
		from = s.cfg.Sources[i]
	}
	return from
}

// HasPriority reports whether a space has a priority subgraph.
func (s *Shelf) HasPriority(id op.SpaceID) bool { return len(s.source(id).Priority) > 0 }

// rotateHolders concatenates lists of holders, rotating each by a random amount to spread the load.
func (s *Shelf) rotateHolders(lists ...[]step.Addr) (all []step.Addr) {
	for _, list := range lists {
		at := s.cfg.Random.IntN(max(len(list), 1))
		all = slices.Concat(all, list[at:], list[:at])
	}
	return all
}

// takeCopy removes a copy from the cache and returns it, or creates a new one.
func (s *Shelf) takeCopy(id op.SpaceID, priority bool) (c *Copy, err error) {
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
	if c, err = s.newCopy(id, part); err == nil {
		c.holders = s.rotateHolders(first, then)
	}
	return c, err
}

// newCopy returns a copy that contains only the genesis.
func (s *Shelf) newCopy(id op.SpaceID, part Priority) (c *Copy, err error) {
	genesis := s.source(id).Genesis
	c = &Copy{Rights: rights.New(), Part: part, bytes: len(genesis), freshAsOf: never}
	c.journal = journal.New(journal.Config{Store: s.cfg.Store}, c.Rights, s.cfg.Signer)
	if c.Log, err = c.journal.Found(genesis); err != nil {
		return nil, err
	}
	var boot step.Boot
	for i := range boot.Entropy {
		boot.Entropy[i] = byte(s.cfg.Random.Uint32())
	}
	c.Rights.Admitted(c.Log, c.journal.Boot(&boot, &c.discard)[0])
	c.discard.Reset()
	return c, nil
}

// Supply handles a requested page. A holder that sends an inadmissible operation is dropped, so its claim that nothing
// is left does not count.
func (s *Shelf) Supply(l *overlay.Link, f *wire.Supply, now time.Duration, out *step.Effects) {
	for _, c := range slices.Concat(s.copies, s.kept) {
		i := slices.IndexFunc(c.fetches, func(w *holderFetch) bool { return w.asking && w.conn == l.Conn && w.number == f.Number })
		if i < 0 {
			continue
		}
		c.fetches[i].older = s.cfg.KnowsUpgrades && !feature.Upgrades.InProtocol(l.Version)
		switch w, before := c.fetches[i], c.bytes; {
		case !s.receivePage(c, w, f.Ops, out):
			n := out.Note(step.NoteDropped)
			n.Peer, n.Text = l.Peer, "a page that does not verify"
			c.dropFetch(w)
		case f.Next == 0:
			if w.endedAt < c.wanted {
				c.hedgeAt = now
			}
			if w.asking, w.moreAt, w.endedAt = false, never, w.askedAt; !f.Behind {
				w.currentAt = w.askedAt
			}
		default:
			if w.moreAt = now; c.bytes > before && c.Part == nil { // a subgraph needs a second holder from the start
				c.hedgeAt = now + hedgeDelay
			}
			s.requestPage(c, w, l, f.Next, now, out)
		}
		c.admitConfirmed(out)
		c.erase()
		c.updateFreshness()
	}
}

// receivePage passes the operations of a page to a copy and reports whether all were valid.
func (s *Shelf) receivePage(c *Copy, w *holderFetch, ops [][]byte, out *step.Effects) bool {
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
		if !c.receive(w, o, out) {
			return false
		}
	}
	return true
}

// Advance does any work that has become possible; call it after every input. It reports whether it must be called again
// within Pace.
func (s *Shelf) Advance(now time.Duration, out *step.Effects) (waits bool) {
	s.views = slices.DeleteFunc(s.views, func(x pendingView) bool {
		over, fresh := true, true
		for _, c := range x.copies {
			switch {
			case c.freshAsOf >= x.since:
			case now >= x.since+singleHolderTimeout && c.hasSingleResponse(x.since):
				fresh = fresh && c.Part == nil
			default:
				over, fresh = false, false
				s.fetch(c, now, out)
			}
		}
		if over = over || now >= x.since+roundTimeout; over {
			x.show(s.copiesToShow(x, out), fresh)
		}
		return over
	})
	for _, c := range s.kept {
		if c.freshAsOf < c.wanted {
			s.fetch(c, now, out)
		}
	}
	s.evict()
	return len(s.views) > 0
}

// copiesToShow returns the copies for a view. A copy that is stale for lack of a second holder is replaced by a
// temporary one that includes the unconfirmed operations. The cached copy is unchanged.
func (s *Shelf) copiesToShow(x pendingView, out *step.Effects) []*Copy {
	for i, c := range x.copies {
		if c.freshAsOf < x.since && c.hasUnconfirmed() {
			x.copies[i], _ = s.newCopy(c.Log.ID, c.Part) // cannot fail, since it succeeded for c
			c.copyWithUnconfirmed(x.copies[i], out)
		}
	}
	return x.copies
}

// fetch requests pages from the scheduled holders as soon as they are connected.
func (s *Shelf) fetch(c *Copy, now time.Duration, out *step.Effects) {
	c.scheduleFetches(now)
	for _, w := range c.fetches {
		if !w.asking {
			continue
		}
		if l := s.cfg.Links.Reach(w.addr, out); l != nil && s.cfg.Links.Link(w.conn) == nil && l.Version >= wire.V3 && l.Roomy() {
			s.requestPage(c, w, l, 0, now, out)
		}
	}
}

func (s *Shelf) requestPage(c *Copy, w *holderFetch, l *overlay.Link, from uint32, now time.Duration, out *step.Effects) {
	s.asks++
	w.conn, w.number, w.askedAt = l.Conn, s.asks, now
	s.cfg.Links.Send(l, step.Reliable, &wire.Fetch{Genesis: c.Log.Genesis, Number: w.number, From: from, Types: c.Part, Chains: w.tips(c.Log.Tips())}, out)
}

// evict keeps, of the copies that no view is waiting for, the most recently used that fit the quota. It drops any copy
// in which a holder left operations without their parents, because those bytes are not counted.
func (s *Shelf) evict() {
	room := s.cfg.Quota
	for i, c := range slices.Backward(s.copies) {
		if slices.ContainsFunc(s.views, func(x pendingView) bool { return slices.Contains(x.copies, c) }) {
			continue
		}
		c.fetches = slices.DeleteFunc(c.fetches, func(w *holderFetch) bool { return w.asking || len(w.unconfirmed) > 0 })
		if c.Log.Waits() || c.bytes > room {
			s.copies = slices.Delete(s.copies, i, i+1)
		} else {
			room -= c.bytes
		}
	}
}

// Copies returns the copies that are cached or being fetched.
func (s *Shelf) Copies() []*Copy { return s.copies }
