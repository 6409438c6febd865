package scenarios

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// addFloodedDownlinks takes the hosts out of the core whose downlinks a hoarder can fill for longer than a connection stays silent.
// Without congestion control it sends all its orphans before the first have arrived. They stay in the downlink's queue, which has
// no limit, even if the node disconnects it.
func (b *builder) addFloodedDownlinks(net *netsim.Network) {
	if b.scenario.Network.Congestion {
		return
	}
	t := b.truth
	var flooded netsim.HostSet
	hoarders := slices.DeleteFunc(slices.Clone(b.layout.hosts), func(h hostInfo) bool { return floodBytes(h) == 0 })
	for _, h := range b.layout.hosts {
		bytes := 0
		for _, hoarder := range hoarders {
			if slices.ContainsFunc(hoarder.spaces, func(space int) bool { return slices.Contains(h.spaces, space) }) {
				bytes += floodBytes(hoarder)
			}
		}
		if bytes == 0 || !t.Hosts[h.host-1].Honest {
			continue
		}
		if _, down := net.Rates(h.host); down > 0 && time.Duration(8e9*float64(bytes)/down) > t.Node.LongestSilence {
			flooded.Add(h.host)
		}
	}
	if flooded.IsZero() {
		return
	}
	t.Faults = append(slices.Clip(t.Faults), sim.Window{Kind: "hold", End: t.End, Lasting: flooded})
	t.Reach = append(t.Reach, checkers.Cut{End: t.End, Parts: func(a, b sim.HostID) bool { return flooded.Has(a) || flooded.Has(b) }})
}

// floodBytes returns the total size of the large orphans that a host pushes to each neighbour.
func floodBytes(h hostInfo) int {
	if h.absent || h.group.Liar == nil {
		return 0
	}
	hoarder, isHoarder := h.group.Liar.Spec.(*byzantine.Hoarder)
	if !isHoarder {
		return 0
	}
	return hoarder.FloodBytes()
}
