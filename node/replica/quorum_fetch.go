package replica

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// CatchUp calls done once this node has all that a quorum of a space's beacons held when they were asked. That includes every
// operation that was durable before. If it does not get that far in time, failed is called instead.
func (q *Quorums) CatchUp(id op.SpaceID, now time.Duration, done, failed func()) error {
	r := &round{space: q.space(id), topic: wire.TopicHeads, failed: failed}
	r.done = func([]step.Addr, *step.Effects) { done() }
	return q.request(r, now)
}
