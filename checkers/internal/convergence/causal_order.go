package convergence

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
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
func (c *Checker) checkMonotonicClock(e *sim.Event, o *model.Operation) {
	if o == nil || !o.Honest {
		return
	}
	p, k := c.props.monotonicClock, replicaID{e.Host, decode.ToKey(o.Header.Space)}
	last := c.latestSaved[k]
	if last.Operation == nil || o.Header.Clock > last.Header.Clock {
		p.Check()
		c.latestSaved[k] = savedOp{o, e.Key.At}
		c.count.clockAdvanced++
		return
	}
	excuse := c.excuseForClock(e, o, last)
	switch excuse {
	case c.excuses.namedVersion, c.excuses.lostDisk, c.excuses.fullDisk:
		c.count.clockExcused++
	}
	p.FailUnless(excuse, report.On(e, e.Host).Ops(o.ID, last.ID).Want("more than %d", last.Header.Clock).Got("%d", o.Header.Clock),
		"host %d gave operation %s a logical clock that is not after that of its earlier operation %s", e.Host, o, last)
}

// excuseForClock returns why an operation need not follow its host's earlier write. A clock is one more than those of the parents,
// and writes never wait (VM-9), so a host cannot follow a write that it lacks, or one whose ancestors it lacks.
func (c *Checker) excuseForClock(e *sim.Event, o *model.Operation, last savedOp) *report.Excuse {
	h, t := c.History, c.History.Truth
	isNewChain, hasRestarted := o.Chain != last.Chain, o.Life != last.Life
	lostAt, wasLost := h.DiskLostAt[e.Host]
	isLostSince := wasLost && lostAt >= last.savedAt
	_, wasRefused := h.CommitRefusedAt[e.Host]
	switch {
	case isNewChain && o.At <= last.savedAt:
		return c.excuses.unsavedWrite
	case hasRestarted && h.MayRefuse(e.Host, e.Life, last.Operation):
		return c.excuses.rolledBack
	case isNewChain && c.editsNamedVersion(o):
		return c.excuses.namedVersion
	case t.RestoreUndid(e.Host, last.savedAt, last.savedAt, e.Key.At):
		return c.excuses.lostDisk
	case !hasRestarted:
		return nil
	case isLostSince || t.DiskDamaged(e.Host, 0, e.Key.At):
		return c.excuses.lostDisk
	}
	return c.excuses.fullDisk.If(wasRefused || h.LeftOffDisk[e.Host])
}
