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

// Copy is a space as it was fetched. It has a journal of its own: a holder can leave out what is newest, and forge nothing. So it is
// up to date when two have said that nothing is left.
//
// Nor does anything prove that a bare operation is outside a priority subgraph. So it is admitted when two have sent it bare, or one
// whole, and until then waits with its holder, as does all that follows it.
type Copy struct {
	Log    *journal.Log
	Rights *rights.Rights
	Part   Priority

	journal   *journal.Journal
	quiet     step.Effects // of that journal, which has neither disk nor voice
	bytes     int
	fresh     time.Duration // it has all that two holders had at this time
	wanted    time.Duration // how fresh it is to become
	holders   []step.Addr
	turn      int           // of the holder who is asked next
	hedge     time.Duration // when that is
	witnesses []*witness
}

// never is before all times.
const never = time.Duration(-1)

// admit tells whether an operation is in the copy now.
func (c *Copy) admit(peer step.Addr, o *op.Operation, out *step.Effects) bool {
	for _, e := range c.journal.ReceiveOpened(c.Log, peer, o, &c.quiet) {
		c.Rights.Admitted(c.Log, e)
		c.bytes += len(e.Op.Bytes)
	}
	out.Cost += c.quiet.Cost
	c.quiet.Reset()
	return c.Log.Has(o)
}

// take admits an operation that a holder sent, or has it wait. It tells whether an honest holder may have sent it.
func (c *Copy) take(w *witness, o *op.Operation, out *step.Effects) bool {
	if c.Part == nil || len(c.holders) == 1 || c.Log.Has(o) || w.sent[o.ID] == nil && c.sure(w, o) {
		return c.admit(w.addr, o, out)
	}
	return w.claim(o)
}

// sure tells whether an operation need not wait: its causes are admitted, and it is whole or another holder sent it bare too.
func (c *Copy) sure(from *witness, o *op.Operation) bool {
	seconds := func(w *witness) bool { return w != from && w.sent[o.ID] != nil && w.sent[o.ID].Body == nil }
	return c.Log.Holds(o.Deps) && (o.Seq == 1 || c.Log.Holds([]op.ID{o.Prev})) && (o.Body != nil || slices.ContainsFunc(c.witnesses, seconds))
}

// settle admits what need wait no longer, and forgets who sent what is refused then.
func (c *Copy) settle(out *step.Effects) {
	for before := -1; before < c.Log.Count(); {
		before = c.Log.Count()
		for _, w := range slices.Clone(c.witnesses) {
			w.release(func(o *op.Operation) bool {
				if !c.Log.Has(o) && c.sure(w, o) && !c.admit(w.addr, o, out) {
					c.dismiss(w)
				}
				return c.Log.Has(o)
			})
		}
	}
}

func (c *Copy) dismiss(w *witness) {
	c.witnesses, c.hedge = slices.DeleteFunc(c.witnesses, func(x *witness) bool { return x == w }), 0
}

// refresh takes the holders' words. The two who made the copy fresh are the first to be asked the next time.
func (c *Copy) refresh() {
	slices.SortStableFunc(c.witnesses, func(a, b *witness) int { return cmp.Compare(b.word(), a.word()) })
	if n := min(2, len(c.holders)); len(c.witnesses) >= n && c.witnesses[n-1].word() > c.fresh {
		c.fresh, c.witnesses = c.witnesses[n-1].word(), c.witnesses[:n]
	}
}

// ask goes back to those who answered before, and on to one more holder when its turn has come. While an operation waits, all are asked
// again then: one who lacked it may have it now.
func (c *Copy) ask(now time.Duration) {
	again, asked := now >= c.hedge && c.waits(), 0
	for _, w := range c.witnesses {
		if !w.asking && (again || w.ended < c.wanted) {
			w.asking, w.conn, asked = true, 0, asked+1
		}
	}
	if asked > 1 && !again {
		c.hedge = now + hedgeWait
	}
	if now < c.hedge {
		return
	}
	c.hedge = now + hedgeWait
	for range c.holders {
		next := c.holders[c.turn%len(c.holders)]
		if c.turn++; !slices.ContainsFunc(c.witnesses, func(w *witness) bool { return w.addr == next }) {
			c.witnesses = append(c.witnesses, newWitness(next))
			return
		}
	}
}

// waits tells whether any operation does.
func (c *Copy) waits() bool {
	return slices.ContainsFunc(c.witnesses, func(w *witness) bool { return len(w.claims) > 0 })
}

// lone tells whether a holder has sent its last page since some time, and none has been heard since who has more.
func (c *Copy) lone(since time.Duration) bool {
	return slices.ContainsFunc(c.witnesses, func(w *witness) bool { return w.ended >= since }) &&
		!slices.ContainsFunc(c.witnesses, func(w *witness) bool { return w.more >= since })
}

// credit admits to another copy all that this one has, and what waits here on one holder's word: whole, where anybody sent it so.
func (c *Copy) credit(to *Copy, out *step.Effects) {
	for _, e := range c.Log.Entries {
		to.admit(0, e.Op, out)
	}
	for _, w := range c.witnesses {
		for _, x := range w.claims {
			for _, other := range c.witnesses {
				if o := other.sent[x.op.ID]; o != nil && o.Body != nil {
					x.op = o
				}
			}
			to.admit(w.addr, x.op, out)
		}
	}
}
