package replica

import (
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Lender gives pages of the spaces that a node holds to the shelves of others (REP-4), within the credit of their links.
type Lender struct{ orders []order }

// order is a Fetch that is not answered yet. A connection has two for each space at most: of the whole, and of a part.
type order struct {
	wire.Fetch
	conn   step.Conn
	log    *journal.Log
	behind bool
}

// Fetch takes a wish for a page.
func (d *Lender) Fetch(l *overlay.Link, f *wire.Fetch, held []*journal.Log) {
	for _, log := range held {
		if log.Genesis == f.Genesis {
			d.take(order{*f, l.Conn, log, false})
		}
	}
}

func (d *Lender) take(x order) {
	x.Chains, x.Types = slices.Clone(x.Chains), slices.Clone(x.Types)
	d.orders = append(slices.DeleteFunc(d.orders, func(o order) bool {
		return o.conn == x.conn && o.log == x.log && (len(o.Types) == 0) == (len(x.Types) == 0)
	}), x)
}

// Advance sends what there is credit for; call it after every input.
func (d *Lender) Advance(links Links, out *step.Effects) {
	d.orders = slices.DeleteFunc(d.orders, func(x order) bool {
		l := links.Link(x.conn)
		if l == nil || !l.Roomy() {
			return l == nil
		}
		links.Send(l, step.Reliable, x.page(), out)
		return true
	})
}

func (x *order) page() *wire.Supply {
	page, size := &wire.Supply{Number: x.Number, Behind: x.behind}, 0
	for _, e := range x.log.Since(x.Chains, 0, math.MaxInt, math.MaxInt) {
		if size >= step.SendCredit {
			page.Next = e.Index
			break
		}
		if e.Index >= x.From { // tips cannot tell how much of a forked chain was sent
			b := Priority(x.Types).bytes(x.log, e.Op)
			page.Ops, size = append(page.Ops, b), size+len(b)
		}
	}
	return page
}
