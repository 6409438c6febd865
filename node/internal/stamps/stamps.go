package stamps

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Tolerance is how far an author's clock may be ahead of the voters'. All nodes must agree on it.
const Tolerance = 10 * time.Second

// Checkpoints returns the index of a log's checkpoints, or nil if there is none.
type Checkpoints func(*journal.Log) *finality.Index

// Applies reports whether a log's charter orders by time.
func Applies(log *journal.Log) bool { return feature.OrderByTime.InCharter(log.Charter().Version) }

// table holds the times of one log.
type table struct {
	log         *journal.Log
	checkpoints Checkpoints
	tip         *finality.Point // whose chain the times follow; nil without checkpoints
	times       []int64         // by entry, for a prefix of the log; never negative
	parents     []uint32        // scratch
}

// TimesOf returns the times of a log's operations, or nil if its charter orders by clocks alone.
func TimesOf(log *journal.Log, checkpoints Checkpoints) graph.Times {
	if !Applies(log) {
		return nil
	}
	t := &table{log: log, checkpoints: checkpoints}
	t.Update()
	return t
}

// Of implements graph.Times.
func (t *table) Of(o *op.Operation) int64 {
	entry, stored := t.log.Number(o.ID)
	if !stored {
		return 0
	}
	for int(entry) >= len(t.times) {
		t.times = append(t.times, t.derive(uint32(len(t.times))))
	}
	return t.times[entry]
}

// derive returns the time of an entry whose parents have theirs.
func (t *table) derive(entry uint32) int64 {
	own := t.claim(entry)
	if t.tip != nil {
		covering := t.checkpoints(t.log).CoveringUnder(t.tip, entry)
		if covering != nil && isAhead(own, covering) {
			own = max(covering.TimeMS+Tolerance.Milliseconds(), 0)
		}
	}
	t.parents = t.log.AppendCauses(t.parents[:0], t.log.Entry(entry))
	for _, parent := range t.parents {
		own = max(own, t.times[parent])
	}
	return own
}

// claim returns the time that an entry states. The genesis and certificates state none: every write follows them, and
// nothing may come to cover them. Nor does an operation of an earlier charter version, so an upgrade reorders nothing.
func (t *table) claim(entry uint32) int64 {
	o := t.log.Op(entry)
	if entry == 0 || o.Certified != nil || t.log.BeforeUpgrade(entry) {
		return 0
	}
	return max(o.WallMS, 0)
}

// isAhead reports whether a checkpoint caps a time, which is not negative. It cannot overflow.
func isAhead(timeMS int64, p *finality.Point) bool { return timeMS-Tolerance.Milliseconds() > p.TimeMS }

// Update implements graph.Times. It follows all admitted certificates, also those that the node has yet to apply, so that a
// boot derives each time once. With right clocks it costs only a look at each newly covered entry.
func (t *table) Update() (changed []op.ID) {
	index := t.checkpoints(t.log)
	if index == nil || index.Added().Latest == t.tip {
		return nil
	}
	before := t.tip
	t.tip = index.Added().Latest
	for entry := t.firstAffected(before); int(entry) < len(t.times); entry++ {
		now := t.derive(entry)
		if now != t.times[entry] {
			t.times[entry] = now
			changed = append(changed, t.log.Op(entry).ID)
		}
	}
	return changed
}

// firstAffected returns an entry before which no time has changed since the tip was another.
func (t *table) firstAffected(before *finality.Point) uint32 {
	if before == nil || !t.tip.Extends(before) {
		return 0
	}
	first := uint32(len(t.times))
	for p := t.tip; p != before; p = p.Parent {
		i := slices.IndexFunc(p.Covered, func(entry uint32) bool { return isAhead(t.claim(entry), p) })
		if i >= 0 {
			first = min(first, p.Covered[i])
		}
	}
	return first
}

// Union is the times of several spaces, some of which may be nil.
type Union []graph.Times

// Of implements graph.Times.
func (u Union) Of(o *op.Operation) (timeMS int64) {
	for _, times := range u {
		if times != nil {
			timeMS = max(timeMS, times.Of(o))
		}
	}
	return timeMS
}

// Update implements graph.Times.
func (u Union) Update() (changed []op.ID) {
	for _, times := range u {
		if times != nil {
			changed = append(changed, times.Update()...)
		}
	}
	return changed
}
