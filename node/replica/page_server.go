package replica

import (
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Lender serves pages of a node's spaces to other nodes' Shelf caches (REP-4), as far as their links have credit.
type Lender struct{ requests []pageRequest }

// pageRequest is an unanswered Fetch. A connection has at most two per space: one for the whole and one for a subgraph.
type pageRequest struct {
	wire.Fetch
	conn   step.Conn
	log    *journal.Log
	behind bool
}

// Fetch queues a request for a page.
func (d *Lender) Fetch(l *overlay.Link, f *wire.Fetch, held []*journal.Log) {
	for _, log := range held {
		if log.Genesis == f.Genesis {
			d.enqueue(pageRequest{*f, l.Conn, log, false})
		}
	}
}

func (d *Lender) enqueue(x pageRequest) {
	x.Chains, x.Types = slices.Clone(x.Chains), slices.Clone(x.Types)
	d.requests = append(slices.DeleteFunc(d.requests, func(o pageRequest) bool {
		return o.conn == x.conn && o.log == x.log && (len(o.Types) == 0) == (len(x.Types) == 0)
	}), x)
}

// Advance sends the pages for which there is credit; call it after every input.
func (d *Lender) Advance(links Links, out *step.Effects) {
	d.requests = slices.DeleteFunc(d.requests, func(x pageRequest) bool {
		l := links.Link(x.conn)
		if l == nil || !l.Roomy() {
			return l == nil
		}
		links.Send(l, step.Reliable, x.page(), out)
		return true
	})
}

func (x *pageRequest) page() *wire.Supply {
	page, size := &wire.Supply{Number: x.Number, Behind: x.behind}, 0
	for _, e := range x.log.Since(x.Chains, 0, math.MaxInt, math.MaxInt) {
		if size >= step.SendCredit {
			page.Next = e.Index
			break
		}
		if e.Index >= x.From { // tips cannot show how much of a forked chain was sent
			b := Priority(x.Types).bytes(x.log, e.Op)
			page.Ops, size = append(page.Ops, b), size+len(b)
		}
	}
	return page
}
