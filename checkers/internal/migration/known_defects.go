package migration

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// deletionDefect returns the known defect that explains why a host deleted the last copy of an operation in a boot, or nil.
func (c *Checker) deletionDefect(h sim.HostID, life uint32, o *model.Operation) *truth.KnownGap {
	if len(o.Payloads) == 0 {
		return nil
	}
	return truth.GapIn(c.History.Truth.Host(h), life, truth.DiscardsPayloads)
}
