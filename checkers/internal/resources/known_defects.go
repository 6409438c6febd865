package resources

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// bufferDefect returns the known defect that explains an overfull connection, or nil.
func (b *Bounds) bufferDefect(e *sim.Event, l *pipe) *truth.KnownGap {
	if l.unsent-l.unsentTasks > step.SendLimit/2 {
		return nil
	}
	return truth.GapIn(b.truth.Host(e.Host), e.Life, truth.TasksIgnoreCredit)
}

// messageSizeDefect returns the known defect that explains an oversized message, or nil.
func (b *Bounds) messageSizeDefect(e *sim.Event) *truth.KnownGap {
	return truth.GapIn(b.truth.Host(e.Host), e.Life, truth.NoFragmentation)
}
