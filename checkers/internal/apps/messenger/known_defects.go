package messenger

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// defectOfGhost returns the known defect by which a host, in a boot, lists a join whose own host has crashed, or nil.
func (o *presenceOracle) defectOfGhost(j *join, viewer sim.HostID, life uint32) *truth.KnownGap {
	ofJoiner := truth.GapIn(o.History.Truth.Host(j.Host), j.Life, truth.GhostsInCalls)
	ofViewer := truth.GapIn(o.History.Truth.Host(viewer), life, truth.GhostsInCalls)
	return cmp.Or(ofJoiner, ofViewer)
}
