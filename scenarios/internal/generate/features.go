package generate

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// The prefixes of the features that are kinds.
const WorkPrefix, FaultPrefix, strategyPrefix = "workload ", "fault ", "strategy "

// Setting is a feature that a host has throughout a run.
type Setting struct {
	Feature string
	Serves  bool // the host offers it to those that connect
	Attacks bool // it is a strategy, and so acts on the host's peers too
}

// SettingsOf returns the settings of a group's hosts.
func SettingsOf(s *spec.Scenario, g spec.Group) (all []Setting) {
	add := func(feature needs.Feature, present bool) {
		if present {
			all = append(all, Setting{Feature: string(feature), Serves: feature == needs.Beacons || feature == needs.Spares})
		}
	}
	if g.Liar != nil {
		all = append(all, Setting{Feature: strategyPrefix + g.Liar.Kind(), Attacks: true})
	}
	add(needs.Signaling, spec.Signaled(s))
	add(needs.Bandwidth, s.Network.Bandwidth)
	if spec.Nodeless(&g) {
		return all
	}
	for _, c := range s.Charters {
		if len(g.Spaces) == 0 || slices.Contains(g.Spaces, c.Space) {
			add(needs.Sealed, c.Sealed != "")
			add(needs.Delegation, c.Delegation)
			add(needs.Quota, c.Quota != 0)
		}
	}
	for _, p := range s.Placements {
		add(needs.Beacons, slices.Contains(p.On, g.Name))
		add(needs.Spares, slices.Contains(p.Spares, g.Name))
	}
	hasLauncher := s.Rollout != nil && (len(s.Rollout.Groups) == 0 || slices.Contains(s.Rollout.Groups, g.Name))
	add(needs.Rollout, hasLauncher)
	add(needs.OldRelease, !hasLauncher && (g.Kernel != 0 || g.Build != ""))
	add(needs.TwoSpaces, len(s.Spaces) > 1 && s.Node.Shelf == 0 && g.All && len(g.Spaces) != 1)
	add(needs.Fused, g.Device == "fused")
	return all
}

// FeaturesOf returns the settings and kinds that a scenario has, sorted.
func FeaturesOf(s *spec.Scenario) (features []string) {
	for _, g := range s.Groups {
		for _, setting := range SettingsOf(s, g) {
			features = append(features, setting.Feature)
		}
	}
	for _, w := range s.Work {
		features = append(features, WorkPrefix+w.Kind())
	}
	for _, f := range s.Faults {
		features = append(features, FaultPrefix+f.Kind())
	}
	slices.Sort(features)
	return slices.Compact(features)
}

// feature is a setting or a kind, with the way to add it to a draft.
type feature struct {
	name       string
	add        func(*draft)
	isStrategy bool
}

// allFeatures lists the features in the order in which the generator adds them.
func allFeatures(version int) (all []feature) {
	for _, s := range settings() {
		all = append(all, feature{name: string(s.feature), add: func(x *draft) { x.addSetting(s.feature) }})
	}
	for _, kind := range strategyKindsOf(version) {
		all = append(all, feature{strategyPrefix + kind, func(x *draft) { x.addStrategy(kind) }, true})
	}
	for _, kind := range faultKindsOf(version) {
		all = append(all, feature{name: FaultPrefix + kind, add: func(x *draft) { x.addFault(kind) }})
	}
	for _, kind := range workloadKinds() {
		all = append(all, feature{name: WorkPrefix + kind, add: func(x *draft) { x.addWork(kind) }})
	}
	if version >= 3 {
		all = append(all, feature{name: WorkPrefix + "finality", add: func(x *draft) { x.addWork("finality") }})
		all = append(all, feature{name: WorkPrefix + "turnover", add: func(x *draft) { x.addWork("turnover") }})
		all = append(all, feature{name: WorkPrefix + "membership", add: func(x *draft) { x.addWork("membership") }})
		all = append(all, feature{name: WorkPrefix + upgradeKind, add: func(x *draft) { x.addWork(upgradeKind) }})
	}
	if version >= 4 {
		all = append(all, feature{name: WorkPrefix + contestsKind, add: func(x *draft) { x.addWork(contestsKind) }})
	}
	if version >= crosslinksVersion {
		all = append(all, feature{name: WorkPrefix + crosslinksKind, add: func(x *draft) { x.addWork(crosslinksKind) }})
	}
	if version >= 3 { // any run can have them
		all = append(all, feature{name: WorkPrefix + "races", add: func(*draft) {}})
	}
	return all
}

// Pairs returns the pairs of features that a generated scenario can have, each sorted. It has at most one strategy.
func Pairs(version int) (pairs [][2]string) {
	const attempts = 8 // some variants of a kind may conflict
	all, d := allFeatures(version), Stream{sim.Seed(1).Stream("pairs")}
	for i, a := range all {
		for _, b := range all[i+1:] {
			for attempt := 0; attempt < attempts && !(a.isStrategy && b.isStrategy); attempt++ {
				x := newDraft(d, version)
				if x.try(a.add) && x.try(b.add) {
					pairs = append(pairs, [2]string{min(a.name, b.name), max(a.name, b.name)})
					break
				}
			}
		}
	}
	return pairs
}

// FaultsAfter lists the kinds of faults that are newer than a version of the generator.
func FaultsAfter(version int) []string {
	known := faultKindsOf(version)
	return slices.DeleteFunc(fault.Kinds(), func(kind string) bool { return slices.Contains(known, kind) })
}
