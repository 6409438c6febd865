package replica

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Copy is a fetched copy of a remote space. It has its own journal, so a holder (a node that replicates the space) can
// omit the newest operations but cannot forge any. The copy is therefore up to date once two holders have said that
// nothing is left.
//
// Nothing proves that a bare operation (one without its body) lies outside a priority subgraph. It is admitted only
// once two holders have sent it bare, or one has sent it whole. Until then it is unconfirmed, as is everything that
// follows it.
type Copy struct {
	Log    *journal.Log
	Rights *rights.Rights
	Part   Priority

	journal    *journal.Journal
	discard    step.Effects // effects of that journal, which has no disk and emits no notes
	bytes      int
	freshAsOf  time.Duration // it has everything that two holders had at this time
	wanted     time.Duration // the freshness required
	holders    []step.Addr
	nextHolder int           // index of the holder to ask next
	hedgeAt    time.Duration // when to ask it
	fetches    []*holderFetch
}

// never is earlier than any time.
const never = time.Duration(-1)

// admit offers an operation to the copy's journal and reports whether the copy now has it.
func (c *Copy) admit(peer step.Addr, o *op.Operation, out *step.Effects) bool {
	for _, e := range c.journal.ReceiveOpened(c.Log, peer, o, &c.discard) {
		c.Rights.Admitted(c.Log, e)
		c.bytes += len(e.Op.Bytes)
	}
	out.Cost += c.discard.Cost
	c.discard.Reset()
	return c.Log.Has(o)
}

// erase drops the payloads that the copy's checkpoints have erased.
func (c *Copy) erase() {
	for _, i := range c.Rights.Erasures(c.Log).TakeErased() {
		c.journal.Erase(c.Log, c.Log.Entry(i), &c.discard)
	}
	c.discard.Reset()
}

// receive admits an operation that a holder sent, or keeps it as unconfirmed. It reports whether an honest holder could
// have sent it.
func (c *Copy) receive(w *holderFetch, o *op.Operation, out *step.Effects) bool {
	if c.Part == nil || len(c.holders) == 1 || c.Log.Has(o) || w.sent[o.ID] == nil && c.confirmed(w, o) {
		return c.admit(w.addr, o, out)
	}
	return w.addUnconfirmed(o)
}

// confirmed reports whether an operation can be admitted: its parents are, and it is whole or another holder also sent
// it bare.
func (c *Copy) confirmed(from *holderFetch, o *op.Operation) bool {
	confirms := func(w *holderFetch) bool { return w != from && w.sent[o.ID] != nil && w.sent[o.ID].Body == nil }
	return c.Log.Holds(o.Deps) && (o.Seq == 1 || c.Log.Holds([]op.ID{o.Prev})) && (o.Body != nil || slices.ContainsFunc(c.fetches, confirms))
}

// admitConfirmed admits the operations that have become confirmed, and drops any holder whose operation is then
// refused.
func (c *Copy) admitConfirmed(out *step.Effects) {
	for before := -1; before < c.Log.Count(); {
		before = c.Log.Count()
		for _, w := range slices.Clone(c.fetches) {
			w.release(func(o *op.Operation) bool {
				if !c.Log.Has(o) && c.confirmed(w, o) && !c.admit(w.addr, o, out) {
					c.dropFetch(w)
				}
				return c.Log.Has(o)
			})
		}
	}
}

func (c *Copy) dropFetch(w *holderFetch) {
	c.fetches, c.hedgeAt = slices.DeleteFunc(c.fetches, func(x *holderFetch) bool { return x == w }), 0
}

// updateFreshness advances freshAsOf from the holders' responses. The two holders that made the copy fresh are the
// first to be asked next time.
func (c *Copy) updateFreshness() {
	c.discountOlderHolders()
	slices.SortStableFunc(c.fetches, func(a, b *holderFetch) int { return cmp.Compare(b.completeAsOf(), a.completeAsOf()) })
	if n := c.selectWitnesses(); len(c.fetches) >= n && c.fetches[n-1].completeAsOf() > c.freshAsOf {
		c.freshAsOf, c.fetches = c.fetches[n-1].completeAsOf(), c.fetches[:n]
	}
}

// selectWitnesses returns how many of the sorted fetches must vouch for the copy. Those are two, and it moves a holder that
// would show an upgrade among them. Older holders alone suffice only if the space has no others.
func (c *Copy) selectWitnesses() int {
	updated := slices.IndexFunc(c.fetches, func(w *holderFetch) bool { return !c.mayMissUpgrade(w) })
	if updated < 0 {
		return len(c.holders)
	}
	if updated > 1 {
		c.fetches[1], c.fetches[updated] = c.fetches[updated], c.fetches[1]
	}
	return min(2, len(c.holders))
}

// mayMissUpgrade reports whether a holder could be behind an upgrade without knowing it. A keeper would know, since it could
// no longer catch up with the beacons.
func (c *Copy) mayMissUpgrade(w *holderFetch) bool {
	return w.older && c.Part == nil || c.isLeftBehind(w)
}

// isLeftBehind reports whether a holder's release refuses what the copy's space has written since its upgrade.
func (c *Copy) isLeftBehind(w *holderFetch) bool {
	return w.older && c.Log.Charter().Version >= op.CharterV3
}

// discountOlderHolders keeps the holders that an upgrade has left behind from vouching for the copy.
func (c *Copy) discountOlderHolders() {
	for _, w := range c.fetches {
		if c.isLeftBehind(w) {
			w.currentAt = never
		}
	}
}

// maxOlderHolders bounds the older holders that are asked again for each view.
const maxOlderHolders = 8

// forgetOlderHolders drops the older holders beyond that bound. The search for an updated one goes on with the next.
func (c *Copy) forgetOlderHolders() {
	older := 0
	c.fetches = slices.DeleteFunc(c.fetches, func(w *holderFetch) bool {
		if !w.older || w.asking {
			return false
		}
		older++
		return older > maxOlderHolders
	})
}

// scheduleFetches selects the holders to ask: those that answered before, and one more when the hedge timer expires. If
// an operation is unconfirmed then, all are asked again, since a holder that lacked it may have it by now.
func (c *Copy) scheduleFetches(now time.Duration) {
	again, asked := now >= c.hedgeAt && c.hasUnconfirmed(), 0
	for _, w := range c.fetches {
		if !w.asking && (again || w.endedAt < c.wanted) {
			w.asking, w.conn, asked = true, 0, asked+1
		}
	}
	if asked > 1 && !again {
		c.hedgeAt = now + hedgeDelay
	}
	if now < c.hedgeAt {
		return
	}
	c.hedgeAt = now + hedgeDelay
	for range c.holders {
		next := c.holders[c.nextHolder%len(c.holders)]
		if c.nextHolder++; !slices.ContainsFunc(c.fetches, func(w *holderFetch) bool { return w.addr == next }) {
			c.fetches = append(c.fetches, newHolderFetch(next))
			return
		}
	}
}

// hasUnconfirmed reports whether any operation is waiting for confirmation.
func (c *Copy) hasUnconfirmed() bool {
	return slices.ContainsFunc(c.fetches, func(w *holderFetch) bool { return len(w.unconfirmed) > 0 })
}

// hasSingleResponse reports whether some holder has sent its last page since the given time, and none has said since
// then that it has more.
func (c *Copy) hasSingleResponse(since time.Duration) bool {
	return slices.ContainsFunc(c.fetches, func(w *holderFetch) bool { return w.endedAt >= since && !c.mayMissUpgrade(w) }) &&
		!slices.ContainsFunc(c.fetches, func(w *holderFetch) bool { return w.moreAt >= since })
}

// copyWithUnconfirmed admits to another copy everything that this one has, plus its unconfirmed operations, using the
// whole form of each if any holder sent it.
func (c *Copy) copyWithUnconfirmed(to *Copy, out *step.Effects) {
	for _, e := range c.Log.Entries {
		to.admit(0, e.Op, out)
	}
	for _, w := range c.fetches {
		for _, x := range w.unconfirmed {
			for _, other := range c.fetches {
				if o := other.sent[x.op.ID]; o != nil && o.Body != nil {
					x.op = o
				}
			}
			to.admit(w.addr, x.op, out)
		}
	}
}
