package membership

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// splitDefect returns the known defect that has cut a host off from the largest part of an overlay, or nil.
func (o *Overlay) splitDefect(space decode.Key, inside, outside sim.HostID) *truth.KnownGap {
	return cmp.Or(o.conns.Stalls.DefectOfPolls(outside), o.probeDefect(inside, outside), o.cliqueDefect(space, outside))
}

// probeDefect returns the known defect by which one of two distant hosts gives up on the other's answer to a probe, or nil.
func (o *Overlay) probeDefect(a, b sim.HostID) *truth.KnownGap {
	if o.truth.Net.Between == nil {
		return nil
	}
	switch roundTrip := 2 * o.truth.Net.Between(a, b); {
	case roundTrip > o.truth.Views.Answer:
		return o.defectOfAny(truth.DropsDistantPeers, a, b)
	case o.truth.Net.Loss > 0 && 3*roundTrip > o.truth.Views.Answer: // a retransmission waits for two
		return o.defectOfAny(truth.DropsAfterOneLoss, a, b)
	}
	return nil
}

// cliqueDefect returns the known defect that keeps a host's part of an overlay to itself, or nil. Every host there must have it,
// since one without it would merge the parts. None may be searching: each lacks one neighbour at most, and some lack none.
func (o *Overlay) cliqueDefect(space decode.Key, first sim.HostID) *truth.KnownGap {
	part, hasFullView := []sim.HostID{first}, false
	for i := 0; i < len(part); i++ {
		h := part[i]
		neighbours, _ := o.hosts[h].degree(space)
		if neighbours < o.slotsOf(h)-1 || o.defectOfAny(truth.StaysInCliques, h) == nil {
			return nil
		}
		hasFullView = hasFullView || neighbours >= o.slotsOf(h)
		for _, x := range o.hosts[h].entries {
			if x.space == space && !slices.Contains(part, x.peer) {
				part = append(part, x.peer)
			}
		}
	}
	if !hasFullView {
		return nil
	}
	return o.defectOfAny(truth.StaysInCliques, first)
}

// defectOfAny returns a defect if a release that one of the hosts runs has it, or nil.
func (o *Overlay) defectOfAny(defect truth.Gap, hosts ...sim.HostID) *truth.KnownGap {
	for _, h := range hosts {
		for _, release := range truth.ReleasesOf(o.truth.Host(h)) {
			if gap := truth.GapOf(release, defect); gap != nil {
				return gap
			}
		}
	}
	return nil
}
