package durability

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// noteAsked records that the author's request for a receipt reached a host.
func (p *trackedOp) noteAsked(of sim.HostID, at time.Duration) {
	if p.asked == nil {
		p.asked = map[sim.HostID]time.Duration{}
	}
	p.asked[of] = at
	if w := p.source(of); w != nil && w.askedAt == 0 {
		w.askedAt = at
	}
}

// checkReceiptRequests checks that an author which waits for receipts asks its neighbours in turn and starts over once
// it has asked them all, so that each lasting neighbour is asked within a round (REP-3). A neighbour that has answered
// need not be asked; one that was only asked must be, as it may have crashed before it wrote anything. Time in which a
// fault separates the two does not count; faults of other hosts are no excuse.
func (d *Checker) checkReceiptRequests(author sim.HostID, until time.Duration) {
	d.checkReceiptRequestsFor(author, d.peers[author].awaiting, until)
}

func (d *Checker) checkReceiptRequestsFor(author sim.HostID, awaiting []*trackedOp, until time.Duration) {
	peers := &d.peers[author]
	most, round := d.askInterval(author)
	for _, p := range awaiting {
		for _, peer := range slices.Sorted(maps.Keys(peers.since)) {
			from, askable := d.askable(p, peer)
			handshakeAt, both := d.peers[peer].since[author]
			if !askable || !both || slices.ContainsFunc(p.receipts, func(r receipt) bool { return r.host == peer && r.to == author }) {
				continue
			}
			since := d.History.Truth.UndisturbedSince(author, peer, max(p.saved, from, handshakeAt, p.asked[peer]), until)
			var excuse *report.Excuse
			switch {
			case until-since <= round:
				d.askablePeers++
				d.props.receiptRequests.Check()
				continue
			case d.History.Conns.Stalls.SeemedSlow(author, since, until): // it then sends its writes in order, to few neighbours
				excuse = d.props.excuses.stalled
			case until <= d.repeatDue(p, peer):
				excuse = d.props.excuses.queued
			default:
				d.askablePeers++
			}
			d.props.receiptRequests.FailUnless(excuse, report.At(since, author, peer).Ops(p.op.ID).
				Want("at most %v with %d neighbours", round, most).Got("%v", until-since),
				"host %d needed receipts for operation %s, saved at %v, and did not ask its neighbour host %d from %v to %v",
				author, p.op, p.saved, peer, since, until)
		}
	}
}

// repeatDue returns when a repeated request must reach a neighbour whose last one may be queued: with the first retry after
// the author's pause. It is 0 if the author may not pause.
func (d *Checker) repeatDue(p *trackedOp, peer sim.HostID) time.Duration {
	t, author := d.History.Truth, p.op.Host
	asked, wasAsked := p.asked[peer]
	if !wasAsked || !truth.Speaks(t.Host(author), 5, d.History.Lives[author]) || !truth.Speaks(t.Host(peer), 5, d.History.Lives[peer]) {
		return 0
	}
	return asked + (queuedRetries+1)*(t.Node.Retry+t.Node.StepCPU) + t.Net.Latency
}

// askInterval returns the most neighbours that an author has had at once, and the time within which it must ask each.
// From node release 3 on most of its connections do not lead to neighbours, and it starts the next attempt without
// waiting for the previous one to end.
func (d *Checker) askInterval(author sim.HostID) (most int, within time.Duration) {
	t, peers := d.History.Truth, &d.peers[author]
	tries := func(n int) int { return 2 + (n+t.Receipts-1)/max(t.Receipts, 1) }
	if truth.Speaks(t.Host(author), 3, d.History.Lives[author]) {
		return peers.maxActive, time.Duration(tries(peers.maxActive)-1)*(t.Node.Retry+t.Node.StepCPU) + t.Promise(1)
	}
	return peers.maxPeers, t.Promise(tries(peers.maxPeers))
}
