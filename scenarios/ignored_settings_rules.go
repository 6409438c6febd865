package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/excuses"
	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// settingRules returns the rule of each key of --set that something can override or leave unused.
// TestEverySettingTakesEffectOrWarns compares them with real runs.
func settingRules() map[string]settingRule {
	return map[string]settingRule{
		"bandwidth":     ignoredBandwidth,
		"congestion":    ignoredCongestion,
		"transport":     ignoredTransport,
		"unreliable":    ignoredUnreliable,
		"latency":       ignoredLatency,
		"kernel":        ignoredRelease,
		"fanout":        ignoredFanout,
		"page":          ignoredPage,
		"limits":        ignoredLimits,
		"strategy":      ignoredBroadcast,
		"timeout":       ignoredBroadcast,
		"threshold":     ignoredThreshold,
		"idontwant":     ignoredIDontWant,
		"mesh":          ignoredMesh,
		"mesh-low":      ignoredMesh,
		"mesh-high":     ignoredMeshLimit,
		"mesh-lazy":     ignoredMesh,
		"heartbeat":     ignoredGossipSub,
		"flood-publish": ignoredGossipSub,
		"validation":    ignoredValidation,
		"device":        ignoredDevice,
		"senders":       ignoredSenders,
		"every":         ignoredInterval,
		spec.ChecksKey:  ignoredChecks,
		excuses.Key:     ignoredExcuses,
	}
}

// ignoredBandwidth follows the order of setRates.
func ignoredBandwidth(b *builder, value string) IgnoredSetting {
	on, err := quantity.Bool(value)
	isRate := err != nil
	if !isRate && !on {
		return IgnoredSetting{}
	}
	network := &b.written.Network
	var want Rate // 0 stands for the usual rate
	if isRate {
		want = Rate{Up: network.Up, Down: network.Down}
	}
	var missed settingReach
	differs := func(own, want BitRate) bool { return own != 0 && own != want }
	for i := range b.layout.hosts {
		g := b.layout.hosts[i].group
		site := b.ratesOfSite(g.Site)
		missesUp := differs(cmp.Or(g.Up, site.Up, network.Up), want.Up)
		missesDown := differs(cmp.Or(g.Down, site.Down, network.Down), want.Down)
		missed.add("group "+g.Name, missesUp || missesDown, !missesUp || !missesDown)
	}
	for _, r := range b.scenario.Rates {
		missed.add("site "+r.Site, r.Site != "" && (differs(r.Up, want.Up) || differs(r.Down, want.Down)), false)
	}
	x := missed.because("the scenario's own up and down come first")
	x.Overridden = x.Overridden && isRate // with on, the rates are finite as asked
	return x
}

// ratesOfSite returns what Scenario.Rates gives the hosts at a site.
func (b *builder) ratesOfSite(name string) (rates Rate) {
	for _, r := range b.scenario.Rates {
		if name != "" && strings.EqualFold(r.Site, name) {
			rates = Rate{Up: cmp.Or(r.Up, rates.Up), Down: cmp.Or(r.Down, rates.Down)}
		}
	}
	return rates
}

func ignoredCongestion(b *builder, _ string) IgnoredSetting {
	n := &b.scenario.Network
	if n.Granularity == spec.ByPackets && !spec.CarriesPackets(n) {
		return inPart("granularity: packets needs congestion control with the transport " + spec.WebRTC)
	}
	if n.KeepWindow && spec.CongestionOf(n) != netsim.SCTPWithoutRestart {
		return inPart("keep-window needs the transport " + spec.RFC4960)
	}
	return IgnoredSetting{}
}

const congestionIsOff = "congestion control is off; add --set congestion=on"

func ignoredUnreliable(b *builder, _ string) IgnoredSetting {
	if !b.scenario.Network.Congestion {
		return overridden(congestionIsOff)
	}
	return IgnoredSetting{}
}

func ignoredTransport(b *builder, _ string) IgnoredSetting {
	if !b.scenario.Network.Congestion {
		return overridden(congestionIsOff)
	}
	if n := &b.scenario.Network; n.Granularity == spec.ByPackets && !spec.CarriesPackets(n) {
		return inPart("granularity: packets needs the transport " + spec.WebRTC)
	}
	return IgnoredSetting{}
}

// ignoredLatency reports what fitTraces does.
func ignoredLatency(b *builder, _ string) IgnoredSetting {
	if got := b.scenario.Network.Latency; got != b.written.Network.Latency {
		return overridden(fmt.Sprintf("a trace with more agents than writers gets a latency of %v; set near and far instead", got))
	}
	return IgnoredSetting{}
}

func ignoredRelease(b *builder, _ string) IgnoredSetting {
	isAnother := func(r *release) bool { return r.Compiled || r.Protocol != b.scenario.Node.Kernel }
	return b.nodesMissed(isAnother).because("other builds are chosen for its nodes")
}

func ignoredFanout(b *builder, _ string) IgnoredSetting {
	node, peers := b.written.Node, len(b.layout.hosts)-1
	fixed := node.Membership.Active
	node.Membership.Active = 0
	neighbours := spec.MembershipOf(node).Active
	pushing := b.nodesMissed(lacksBroadcast) // they push to that many, however many neighbours they have
	isExternal := spec.External(&b.scenario)
	if isExternal {
		neighbours = node.Fanout
	}
	fixedBy := overridden
	if len(pushing.names) > 0 {
		fixedBy = inPart
	}
	isAtFloor := !isExternal && node.Strategy != "gossipsub" && neighbours > node.Fanout+1
	switch {
	case !pushing.reached:
	case b.topology != nil:
		return fixedBy("the topology fixes a node's neighbours")
	case fixed != 0 && fixed != neighbours:
		return fixedBy(fmt.Sprintf("node.membership.active gives a node %s", plural.Count(fixed, "neighbour")))
	case neighbours > peers:
		return inPart(fmt.Sprintf("it asks for %d neighbours, and a node has only %s", neighbours, plural.Count(peers, "peer")))
	case isAtFloor:
		return inPart(fmt.Sprintf("a node keeps at least %d neighbours, which is node.receipts + 2", neighbours))
	case node.Strategy == "gossipsub" && neighbours > 3*node.Fanout:
		return inPart(fmt.Sprintf("a node keeps at least %d neighbours, for its mesh", neighbours))
	case node.Strategy == "gossipsub" && neighbours < 3*node.Fanout:
		return inPart(fmt.Sprintf("a node keeps at most %d neighbours", neighbours))
	}
	return IgnoredSetting{}
}

func ignoredPage(b *builder, _ string) IgnoredSetting {
	readsAtOnce := func(r *release) bool { return r.Protocol < wire.V4 }
	x := b.nodesMissed(readsAtOnce).because("node releases before 4 read their disks at once")
	mayRestart := len(b.config.Plan.Faults) > 0 || b.scenario.Rollout != nil
	if !x.Overridden && !mayRestart {
		return unused("no fault of the scenario restarts a host, and a first boot reads an empty disk")
	}
	return x
}

func ignoredLimits(b *builder, value string) IgnoredSetting {
	if len(spec.LoweredLimits(b.scenario.Node)) == 0 {
		return IgnoredSetting{}
	}
	x := b.nodesMissed(func(r *release) bool { return r.Compiled }).because("compiled builds keep their limits")
	if x.Why != "" || !strings.Contains(value, "broadcast_leaders:") {
		return x
	}
	if x = b.onlyForStrategy("plumtree"); x.Why != "" {
		x = IgnoredSetting{Why: "broadcast_leaders limits only the strategy plumtree", Partly: strings.Contains(value, ",")}
	}
	return x
}

func lacksBroadcast(r *release) bool { return r.Protocol < wire.V3 }

func ignoredBroadcast(b *builder, _ string) IgnoredSetting {
	return b.nodesMissed(lacksBroadcast).because("node releases before 3 have no broadcast strategies")
}

// onlyForStrategy is the rule for a parameter of one built-in strategy, which a custom one of the same name replaces.
func (b *builder) onlyForStrategy(name string) IgnoredSetting {
	if !b.runsBuiltinStrategy(name) {
		running := spec.BroadcastFigures(b.scenario.Node).Strategy
		return overridden(fmt.Sprintf("only the built-in strategy %s reads it, and the nodes run %s", name, running))
	}
	return IgnoredSetting{}
}

func (b *builder) runsBuiltinStrategy(name string) bool {
	isCustom := b.settings.Strategies[name] != nil || b.scenario.Extensions().Strategies[name] != nil
	return spec.BroadcastFigures(b.scenario.Node).Strategy == name && !isCustom
}

func ignoredThreshold(b *builder, value string) IgnoredSetting {
	return cmp.Or(b.onlyForStrategy("plumtree"), ignoredBroadcast(b, value))
}

func ignoredIDontWant(b *builder, value string) IgnoredSetting {
	neverSends := func(r *release) bool { return lacksBroadcast(r) || r.Compiled && r.Protocol < wire.V5 }
	x := b.nodesMissed(neverSends).because("builds before v0.3 and node releases before 3 send no IDONTWANT")
	return cmp.Or(b.onlyForStrategy("gossipsub"), x)
}

// ignoredGossipSub is the rule for the parameters that came with node.Config.Heartbeat.
func ignoredGossipSub(b *builder, _ string) IgnoredSetting {
	hasFixed := func(r *release) bool { return lacksBroadcast(r) || r.lacksSetting("Heartbeat") }
	x := b.nodesMissed(hasFixed).because("builds up to v0.6 and node releases before 3 lack that parameter")
	return cmp.Or(b.onlyForStrategy("gossipsub"), x)
}

// mostNeighbours returns how many neighbours a node can have in a space.
func (b *builder) mostNeighbours() int {
	return min(spec.MembershipOf(b.scenario.Node).Active, len(b.layout.hosts)-1)
}

func ignoredMesh(b *builder, value string) IgnoredSetting {
	x := ignoredGossipSub(b, value)
	if size, _ := quantity.Int(value); x.Why == "" && size > b.mostNeighbours() {
		return inPart("a node has at most " + plural.Count(b.mostNeighbours(), "neighbour"))
	}
	return x
}

func ignoredMeshLimit(b *builder, value string) IgnoredSetting {
	x := ignoredGossipSub(b, value)
	if size, _ := quantity.Int(value); x.Why == "" && size > b.mostNeighbours() {
		return unused("no mesh can reach it, since a node has at most " + plural.Count(b.mostNeighbours(), "neighbour"))
	}
	return x
}

func ignoredValidation(b *builder, _ string) IgnoredSetting {
	return b.nodesMissed(func(r *release) bool { return r.lacksSetting("Validation") }).because("builds up to v0.6 lack that parameter")
}

func ignoredDevice(b *builder, _ string) IgnoredSetting {
	hasDevice := func(m hostInfo) bool { return m.group.Device != "" }
	switch {
	case !slices.ContainsFunc(b.layout.hosts, hasDevice):
		return unused("the groups with a device have no hosts")
	case b.onlyEdits() && len(b.layout.byzantineCounts()) == 0:
		return unused("the scenario runs no compute jobs")
	}
	return IgnoredSetting{}
}

// soleBroadcasts returns the workload of a scenario that has the keys of broadcasts.
func (b *builder) soleBroadcasts() *workload.Broadcasts {
	if len(b.scenario.Work) == 0 {
		return &workload.Broadcasts{}
	}
	return b.scenario.Work[0].Spec.(*workload.Broadcasts)
}

func ignoredSenders(b *builder, _ string) IgnoredSetting {
	work, hosts := b.soleBroadcasts(), 0
	for i := range b.layout.hosts {
		if slices.Contains(work.Groups, b.layout.hosts[i].group.Name) {
			hosts++
		}
	}
	if work.Senders > hosts {
		return inPart("the groups that broadcast have only " + plural.Count(hosts, "host"))
	}
	return IgnoredSetting{}
}

func ignoredInterval(b *builder, _ string) IgnoredSetting {
	if b.soleBroadcasts().Operations == 1 {
		return unused("there is only one broadcast")
	}
	return IgnoredSetting{}
}

func ignoredChecks(b *builder, _ string) IgnoredSetting {
	if len(b.scenario.Steps)+len(b.scenario.Assert) == 0 {
		return unused("the scenario has no steps or assertions")
	}
	return IgnoredSetting{}
}

func ignoredExcuses(b *builder, value string) IgnoredSetting {
	ids, err := excuses.Add(nil, value)
	if err != nil { // it is none
		return IgnoredSetting{}
	}
	var missed settingReach
	for _, id := range ids {
		checker, _, _ := strings.Cut(id, "/")
		missed.add(checker, !b.runsChecker(checker), b.runsChecker(checker))
	}
	x := missed.because("it names checkers that do not join this run")
	x.Overridden = false
	return x
}
