package generate

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The prefixes of the features that are kinds.
const workPrefix, faultPrefix, strategyPrefix = "workload ", "fault ", "strategy "

// FeaturesOf returns the settings and kinds that a scenario has, sorted.
func FeaturesOf(s *spec.Scenario) (features []string) {
	add := func(feature needs.Feature, present bool) {
		if present {
			features = append(features, string(feature))
		}
	}
	for _, c := range s.Charters {
		add(needs.Sealed, c.Sealed != "")
		add(needs.Delegation, c.Delegation)
		add(needs.Quota, c.Quota != 0)
	}
	add(needs.TwoSpaces, len(s.Spaces) > 1 && s.Node.Shelf == 0)
	add(needs.Beacons, len(s.Placements) > 0)
	add(needs.Spares, len(s.Placements) > 0 && len(s.Placements[0].Spares) > 0)
	add(needs.Signaling, spec.Signaled(s))
	add(needs.Bandwidth, s.Network.Bandwidth)
	add(needs.Rollout, s.Rollout != nil)
	for _, g := range s.Groups {
		add(needs.OldRelease, g.Name != needs.Deployed && (g.Kernel != 0 || g.Build != ""))
		add(needs.Fused, g.Device == "fused")
		if g.Liar != nil {
			features = append(features, strategyPrefix+g.Liar.Kind())
		}
	}
	for _, w := range s.Work {
		features = append(features, workPrefix+w.Kind())
	}
	for _, f := range s.Faults {
		features = append(features, faultPrefix+f.Kind())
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
	for _, kind := range strategyKinds() {
		all = append(all, feature{strategyPrefix + kind, func(x *draft) { x.addStrategy(kind) }, true})
	}
	for _, kind := range faultKindsOf(version) {
		all = append(all, feature{name: faultPrefix + kind, add: func(x *draft) { x.addFault(kind) }})
	}
	for _, kind := range workloadKinds() {
		all = append(all, feature{name: workPrefix + kind, add: func(x *draft) { x.addWork(kind) }})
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
