package durability

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// wished notes that an author's wish for a receipt came to a host.
func (p *promise) wished(of sim.HostID, at time.Duration) {
	if p.asked == nil {
		p.asked = map[sim.HostID]time.Duration{}
	}
	p.asked[of] = at
}

// unasked judges that an author which waits for receipts asks its neighbours in turn, and begins anew once it asked all: a
// neighbour that it keeps hears of it within a round (REP-3). Whoever answered need not be asked; who was asked before may have
// crashed before it wrote anything. What happens while a fault comes between the two is not held against it; others may be away.
func (d *Checker) unasked(author sim.HostID, until time.Duration) {
	d.unaskedFor(author, d.near[author].waits, until)
}

func (d *Checker) unaskedFor(author sim.HostID, waits []*promise, until time.Duration) {
	near := &d.near[author]
	most, round := d.round(author)
	for _, p := range waits {
		for _, peer := range slices.Sorted(maps.Keys(near.since)) {
			from, askable := d.askable(p, peer)
			greeted, both := d.near[peer].since[author]
			if !askable || !both || slices.ContainsFunc(p.receipts, func(r receipt) bool { return r.host == peer && r.to == author }) {
				continue
			}
			since := d.Truth.UndisturbedSince(author, peer, max(p.saved, from, greeted, p.asked[peer]), until)
			if d.asking++; until-since > round {
				d.Fail(since, "", "host %d waits for receipts for its operation %s since %v, and from %v to %v it did not ask host %d, its neighbour; with %d neighbours it is to ask each within %v",
					author, p.op, p.saved, since, until, peer, most, round)
			}
		}
	}
}

// round gives how many neighbours an author has had at once, and within what time it asks each. From kernel 3 on most of its links
// lead to no neighbour, and a try may last longer than the wait for the next, which does not wait for it.
func (d *Checker) round(author sim.HostID) (most int, within time.Duration) {
	t, near := d.Truth, &d.near[author]
	tries := func(n int) int { return 2 + (n+t.Receipts-1)/max(t.Receipts, 1) }
	if truth.Speaks(t.Host(author), 3, d.Lives[author]) {
		return near.mostChosen, time.Duration(tries(near.mostChosen)-1)*(t.Node.Retry+t.Node.StepCPU) + t.Promise(1)
	}
	return near.most, t.Promise(tries(near.most))
}
