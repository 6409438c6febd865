package replica

import "github.com/lifegraph-os/lgos-sim/node/step"

// Queues tells how many own operations wait for receipts, and how many receipts are owed.
func (r *Replica) Queues(tell step.Gauge) {
	tell("replica.awaiting", len(r.own)+len(r.former)+len(r.quorums.undurable()), 0)
	tell("replica.owed", len(r.debts), 0)
	tell("replica.debts", most(r.debts, func(d debt) step.Conn { return d.conn }), maxDebts)
}

// Queues tells how many rounds are under way; a node without beacons has none.
func (q *Quorums) Queues(tell step.Gauge) {
	if q == nil {
		return
	}
	writes := 0
	for _, s := range q.spaces {
		writes = max(writes, s.writes)
	}
	tell("quorum.rounds", len(q.rounds), 0)
	tell("quorum.writes", writes, maxWrites)
}

// Queues tells how many questions wait; a node that is no beacon has none.
func (b *Beacon) Queues(tell step.Gauge) {
	if b != nil {
		tell("beacon.questions", most(b.waiting, func(q question) step.Conn { return q.conn }), maxQuestions)
	}
}

// Queues tells how many views wait for their copies; a node that has fetched nothing has none.
func (s *Shelf) Queues(tell step.Gauge) {
	if s != nil {
		tell("shelf.loans", len(s.loans), maxReads)
	}
}

// Queues tells how many wishes for a page of one space wait: one of the whole, and one of a part.
func (d *Lender) Queues(tell step.Gauge) {
	tell("lender.orders", most(d.orders, func(x order) [2]any { return [2]any{x.conn, x.log} }), 2)
}

// most counts those of a list that have the commonest key.
func most[T any, K comparable](list []T, key func(T) K) (n int) {
	counts := map[K]int{}
	for _, x := range list {
		k := key(x)
		counts[k]++
		n = max(n, counts[k])
	}
	return n
}
