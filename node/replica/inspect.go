package replica

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Queues reports how many own operations are waiting for receipts, and how many receipts this node owes.
func (r *Replica) Queues(report step.Gauge) {
	report("replica.awaiting", len(r.own)+len(r.backlog)+len(r.quorums.undurable()), 0)
	report("replica.owed", len(r.owed), 0)
	report("replica.debts", maxPerKey(r.owed, func(d owedReceipt) step.Conn { return d.conn }), r.cfg.Limits.Of(limits.OwedReceiptsLimit))
}

// Queues reports how many rounds are in progress. A nil Quorums reports nothing.
func (q *Quorums) Queues(report step.Gauge) {
	if q == nil {
		return
	}
	writes := 0
	for _, s := range q.spaces {
		writes = max(writes, s.writes)
	}
	report("quorum.rounds", len(q.rounds), 0)
	report("quorum.writes", writes, q.host.Limits.Of(limits.QuorumWritesLimit))
}

// Queues reports how many requests are waiting. A nil Beacon reports nothing.
func (b *Beacon) Queues(report step.Gauge) {
	if b != nil {
		report("beacon.questions", maxPerKey(b.waiting, func(q pendingAsk) step.Conn { return q.conn }), maxPendingAsks)
	}
}

// Queues reports how many views are waiting for their copies, the unconfirmed bytes per holder, and the cached copies
// that have operations without their parents although no view needs them. A nil Shelf reports nothing.
func (s *Shelf) Queues(report step.Gauge) {
	if s == nil {
		return
	}
	var unconfirmed, incomplete int
	for _, c := range slices.Concat(s.copies, s.kept) {
		for _, w := range c.fetches {
			unconfirmed = max(unconfirmed, w.bytes)
		}
	}
	for _, c := range s.copies {
		if c.Log.Waits() && !slices.ContainsFunc(s.views, func(x pendingView) bool { return slices.Contains(x.copies, c) }) {
			incomplete++
		}
	}
	report("shelf.loans", len(s.views), maxReads)
	report("shelf.unconfirmed-bytes", unconfirmed, maxUnconfirmedBytes)
	report("shelf.copies-with-orphans", incomplete, 0)
}

// Queues reports how many page requests are waiting per connection and space: at most one for the whole and one for a
// subgraph.
func (d *Lender) Queues(report step.Gauge) {
	report("lender.orders", maxPerKey(d.requests, func(x pageRequest) [2]any { return [2]any{x.conn, x.log} }), 2)
}

// maxPerKey returns the largest number of items that share a key.
func maxPerKey[T any, K comparable](list []T, key func(T) K) (n int) {
	counts := map[K]int{}
	for _, x := range list {
		k := key(x)
		counts[k]++
		n = max(n, counts[k])
	}
	return n
}
