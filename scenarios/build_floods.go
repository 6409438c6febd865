package scenarios

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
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

// overload is the time in which some hosts may do nothing but validate a flood.
type overload struct {
	hosts      netsim.HostSet
	begin, end time.Duration
}

// findOverload returns the overload of a plan, which has no hosts if there is none.
//
// A flooder's operations are valid, and the next honest write follows them. So each replica must spend node.validation on every one
// before it can apply that write, in whatever order it works. A fault may postpone that work, and a flooder repeats it after a boot.
// The deadlines already allow for a second of it.
func (b *builder) findOverload(p *sim.Plan) (o overload) {
	validation := b.truth.Node.Validation
	if validation == 0 {
		return o
	}
	var faultsEnd, longest, lastFlood time.Duration
	for _, w := range p.Faults {
		faultsEnd = max(faultsEnd, min(w.End, p.Calm))
	}
	o.begin = p.Calm
	load := make([]time.Duration, len(b.layout.hosts))
	for _, author := range b.layout.hosts {
		ops, first, last := floodedWrites(author)
		if ops == 0 {
			continue
		}
		boots := 1
		for _, w := range p.Faults {
			if fault.Hosts(w).Has(author.host) {
				boots++
				lastFlood = max(lastFlood, faultsEnd+last)
			}
		}
		o.begin, lastFlood = min(o.begin, first), max(lastFlood, last)
		for i, h := range b.layout.hosts {
			for _, space := range author.spaces {
				if h.host != author.host && slices.Contains(h.spaces, space) {
					load[i] += time.Duration(boots*ops) * validation
				}
			}
		}
	}
	for i, h := range b.layout.hosts {
		if load[i] > time.Second {
			o.hosts.Add(h.host)
			longest = max(longest, load[i])
		}
	}
	if longest > 0 {
		o.end = max(lastFlood, faultsEnd) + longest
	}
	return o
}

// addOverload lets the checkers treat the hosts that validate a flood like frozen tabs, whose inputs queue up in the same way.
func (b *builder) addOverload(p *sim.Plan) {
	o, t := b.findOverload(p), b.truth
	if o.hosts.IsZero() {
		return
	}
	t.Calm = max(t.Calm, o.end)
	t.Faults = append(slices.Clip(t.Faults), sim.Window{Kind: "frozen-tab", Begin: o.begin, End: o.end})
	t.Reach = append(t.Reach, checkers.Cut{Begin: o.begin, End: o.end, Parts: func(a, b sim.HostID) bool { return o.hosts.Has(a) || o.hosts.Has(b) }})
}

// floodedWrites is Flooder.Writes for a host, or zeros if that is no flooder.
func floodedWrites(h hostInfo) (ops int, first, last time.Duration) {
	if h.absent || h.group.Liar == nil {
		return 0, 0, 0
	}
	flooder, isFlooder := h.group.Liar.Spec.(*byzantine.Flooder)
	if !isFlooder {
		return 0, 0, 0
	}
	return flooder.Writes()
}
