package membership

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// splitDefect returns the known defect that has cut a host off from the largest part of an overlay, or nil.
func (o *Overlay) splitDefect(inside, outside sim.HostID) *truth.KnownGap {
	return cmp.Or(o.conns.Stalls.DefectOfPolls(outside), o.probeDefect(inside, outside))
}

// probeDefect returns the known defect by which one of two distant hosts gives up on the other's answer to a probe, or nil.
func (o *Overlay) probeDefect(a, b sim.HostID) *truth.KnownGap {
	for _, release := range slices.Concat(truth.ReleasesOf(o.truth.Host(a)), truth.ReleasesOf(o.truth.Host(b))) {
		gap := truth.GapOf(release, truth.DropsDistantPeers)
		if gap != nil && o.truth.Net.Between != nil && 2*o.truth.Net.Between(a, b) > o.truth.Views.Answer {
			return gap
		}
	}
	return nil
}
