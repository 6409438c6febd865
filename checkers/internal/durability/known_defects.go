package durability

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// evictionDefect returns the known defect that explains why an event's host denied a request instead of evicting, or nil.
func (d *Checker) evictionDefect(e *sim.Event, denial fullDiskDenial) *truth.KnownGap {
	switch {
	case denial.spaceReturnsLate:
		return d.reserveDefect(e)
	case denial.retryWasRefused:
		return truth.GapIn(d.History.Truth.Host(e.Host), e.Life, truth.EvictsOnlyOnce)
	}
	return nil
}

// reserveDefect returns the known defect by which an event's host has kept no reserve for its user's writes, or nil.
func (d *Checker) reserveDefect(e *sim.Event) *truth.KnownGap {
	return truth.GapIn(d.History.Truth.Host(e.Host), e.Life, truth.NoStorageBudget)
}

// rollbackDefect returns the known defect of a later boot of an operation's author that refused it, or nil.
func (d *Checker) rollbackDefect(o *model.Operation) *truth.KnownGap {
	isAdmissible := d.History.Resolve(o) && o.RefuseReason == ""
	if !isAdmissible || o.BeforeUpgrade() && !o.IsUpgrade() {
		return nil
	}
	return d.History.GapAfter(o, truth.SkipsRefusedWrites)
}
