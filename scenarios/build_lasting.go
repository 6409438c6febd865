package scenarios

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/coreprobe"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxProbes is the number of hosts of each space at which the core is asked for service.
const maxProbes = 3

func isProbe(s sim.Script) bool { return s.Kind == coreprobe.Kind }

// outsideCore returns the hosts on which a fault lasts.
func outsideCore(p *sim.Plan) (hosts netsim.HostSet) {
	for _, w := range p.Faults {
		for h := range w.Lasting.All() {
			hosts.Add(h)
		}
	}
	return hosts
}

// serverHosts returns the hosts that a lasting fault never selects at random, so that no quorum depends on the seed.
func (c *layout) serverHosts() (hosts netsim.HostSet) {
	for i := range c.hosts {
		m := &c.hosts[i]
		if m.group.Beacon || spec.Nodeless(m.group) {
			hosts.Add(m.host)
		}
	}
	return hosts
}

// coreOf returns those of some hosts that are honest and in the core.
func (b *builder) coreOf(hosts []sim.HostID, outside netsim.HostSet) []sim.HostID {
	return slices.DeleteFunc(slices.Clone(hosts), func(h sim.HostID) bool { return outside.Has(h) || !b.truth.Hosts[h-1].Honest })
}

// planCore checks that lasting faults leave a core whose hosts can reach each other, and adds its probes to a plan.
func (b *builder) planCore(p *sim.Plan) error {
	outside := outsideCore(p)
	if outside.IsZero() {
		return nil
	}
	if outside.Len() == len(b.layout.hosts) {
		return errors.New("faults: lasting faults select every host; leave some for the core")
	}
	for h := range outside.All() {
		g := b.layout.hosts[h-1].group
		if spec.Nodeless(g) {
			return fmt.Errorf("faults: a lasting fault selects group %q, which the core needs for its connections; let that fault end", g.Name)
		}
	}
	var probes []sim.Script
	for k := range b.layout.spaces {
		sp := &b.layout.spaces[k]
		core := b.coreOf(sp.hosts, outside)
		if !b.linked(sp, core) {
			return fmt.Errorf("faults: in this topology, lasting faults split the core of space %q; add edges, or let a fault end", sp.name)
		}
		probes = append(probes, b.probesOf(k, core)...)
	}
	p.Scripts = append(probes, p.Scripts...) // steps stay last
	return nil
}

// linked reports whether the topology lets some hosts of a space reach each other without any other host.
func (b *builder) linked(sp *space, hosts []sim.HostID) bool {
	if b.truth.Links == nil || len(hosts) == 0 {
		return true
	}
	unreached := netsim.Hosts(hosts[1:]...)
	for queue := []sim.HostID{hosts[0]}; len(queue) > 0; queue = queue[1:] {
		for _, peer := range b.truth.Links(sp.id, queue[0]) {
			if unreached.Has(peer) {
				unreached.Remove(peer)
				queue = append(queue, peer)
			}
		}
	}
	return unreached.IsZero()
}

// probesOf returns the probes of space k. External nodes get none, since their clients end with a write of their own.
func (b *builder) probesOf(k int, core []sim.HostID) (scripts []sim.Script) {
	if spec.External(&b.scenario) {
		return nil
	}
	sp := &b.layout.spaces[k]
	sealed := slices.ContainsFunc(b.scenario.Charters, func(c Charter) bool { return c.Space == sp.name && c.Sealed != "" })
	for _, h := range core {
		m := &b.layout.hosts[h-1]
		hasWriter := !m.group.Beacon && m.group.Role != "" && m.group.Role != "guest"
		if !hasWriter || len(scripts) == maxProbes {
			continue
		}
		probe := coreprobe.Probe{Seed: m.seed, Space: sp.id, Attach: m.group.Kernel >= wire.V5}
		probe.Quorum = b.truth.Spaces[k].Acks > 0 && !sealed && m.group.Kernel >= wire.V3
		scripts = append(scripts, probe.Script(h))
	}
	return scripts
}

// newProbe creates a probe that begins once the core has settled.
func (b *builder) newProbe(s sim.Script) (sim.Person, error) {
	return coreprobe.New(s, b.truth.Calm+b.truth.Settle())
}

// probeTime returns what probes add to the quiescent period: their wait, their local commits and the transfer of a file.
func (b *builder) probeTime() time.Duration {
	t := b.truth
	return t.Settle() + 4*t.Node.DiskStrict + 2*t.Net.Latency + 2*time.Second
}

// withActualEnds returns some windows as the checkers need them: a lasting one is open until the end.
func withActualEnds(windows []sim.Window, end time.Duration) []sim.Window {
	windows = slices.Clone(windows)
	for i := range windows {
		if windows[i].Lasts() {
			windows[i].End = end
		}
	}
	return windows
}

// coreWarnings names the spaces that lasting faults leave without a quorum.
func (b *builder) coreWarnings() (warnings []string) {
	outside := outsideCore(&b.config.Plan)
	if outside.IsZero() || b.truth.External {
		return nil
	}
	for k, sp := range b.truth.Spaces {
		hosts, needed, noun := b.layout.spaces[k].hosts, b.truth.Receipts+1, "replicas"
		if sp.Acks > 0 {
			hosts, needed, noun = sp.Beacons, sp.Acks, "beacons"
		}
		left := len(b.coreOf(hosts, outside))
		if left < needed && slices.ContainsFunc(hosts, outside.Has) {
			warnings = append(warnings, fmt.Sprintf("lasting faults leave space %s %d of the %d %s that a quorum needs, so writes that wait for them need not become durable",
				sp.Name, left, needed, noun))
		}
	}
	return warnings
}
