package convergence

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// savedOp is a host's own operation and the time at which it reached the disk.
type savedOp struct {
	*model.Operation
	savedAt time.Duration
}

// checkCausalOrder checks that a host has applied the parents of an operation that it applies (I5).
func (c *Checker) checkCausalOrder(e *sim.Event, o *model.Operation) {
	p := c.props.causalOrder
	if o != nil && !o.Honest || !c.History.Truth.Host(e.Host).Honest {
		return
	}
	if o == nil {
		p.Skip(skipUnknownOps)
		return
	}
	p.Check()
	c.count.appliedInOrder++
	for _, parent := range o.KnownParents {
		if !c.History.HasApplied(e.Host, parent) {
			p.Fail(report.On(e, e.Host).Ops(o.ID, parent.ID),
				"host %d applied operation %s before its parent %s", e.Host, o, parent)
		}
	}
}

// checkMonotonicClock checks that a host's logical clock never goes back, whatever its wall clock does and however
// often it restarts, so that no write loses to an earlier write of the same host (I6).
//
// A clock is one more than those of the parents, and writes never wait (VM-9). So a new chain is excused if:
//   - another client signed in and began it before the earlier write was saved;
//   - the host has gone back to a release that refuses the earlier write;
//   - it begins with an edit of an older version;
//   - the host restarted, and its disk may have lost, refused or had no room for the earlier write or one of that write's ancestors.
func (c *Checker) checkMonotonicClock(e *sim.Event, o *model.Operation) {
	if o == nil || !o.Honest {
		return
	}
	p, k := c.props.monotonicClock, replicaID{e.Host, decode.ToKey(o.Header.Space)}
	last, r := c.latestSaved[k], c.History.RequestOf(o)
	_, refused := c.History.CommitRefusedAt[e.Host]
	_, lost := c.History.DiskLostAt[e.Host]
	switch {
	case last.Operation == nil || o.Header.Clock > last.Header.Clock:
		p.Check()
		c.latestSaved[k] = savedOp{o, e.Key.At}
		c.count.clockAdvanced++
	case o.Chain != last.Chain && o.At <= last.savedAt:
		p.Skip("earlier write not yet saved")
	case o.Life != last.Life && c.History.MayRefuse(e.Host, e.Life, last.Operation):
		p.Skip(truth.SkipRetired)
	case o.Chain != last.Chain && r != nil && r.Version != nil:
		p.Skip("edit of a named version")
		c.count.clockExcused++
	case c.History.Truth.RestoreUndid(e.Host, last.savedAt, last.savedAt, e.Key.At),
		o.Life != last.Life && (refused || lost || c.History.LeftOffDisk[e.Host] || c.History.Truth.DiskDamaged(e.Host, 0, e.Key.At)):
		p.Skip(skipDiskFault)
		c.count.clockExcused++
	default:
		p.Check()
		p.Fail(report.On(e, e.Host).Ops(o.ID, last.ID).Want("more than %d", last.Header.Clock).Got("%d", o.Header.Clock),
			"host %d gave operation %s a logical clock that is not after that of its earlier operation %s", e.Host, o, last)
	}
}
