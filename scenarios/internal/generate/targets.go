package generate

import (
	"reflect"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// This file chooses where and when faults hit, from version 3 on.

// chooseTarget returns the hosts of a fault: a share of all hosts, or any group.
func (x *draft) chooseTarget() fault.Who {
	if x.OneIn("one group", 2) {
		return fault.Who{Groups: x.Hosts(needs.AnyGroup)}
	}
	return fault.Who{Share: x.Percent("share", 20, 60)}
}

// addAimedFaults gives faults of their own to the groups that run code which other hosts lack: launchers, migrations and the
// duties of a beacon. Most are faults of the disk, which holds that code's state. Those of the network reach these groups anyway.
func (x *draft) addAimedFaults() {
	groups := x.changingGroups()
	if x.Has(needs.Beacons) {
		groups = append(groups, needs.BeaconGroup)
	}
	for _, group := range groups {
		if x.OneIn("spared", 3) {
			continue
		}
		kind := needs.Pick(x, "aimed fault", "full-disk", "full-disk", "full-disk", "full-disk", "stalled-disk", "bad-disk", "power-loss", "torn-step")
		x.try(func(x *draft) { x.addFaultAt(kind, fault.Who{Groups: []string{group}}) })
	}
}

// resolveTargets chooses a group for each fault that may hit any. Half of them hit the same one, so that they meet there.
func (x *draft) resolveTargets(s *spec.Scenario) {
	common := x.pickTarget(s)
	for _, f := range x.faults {
		if !hitsAnyGroup(f) {
			continue
		}
		groups := slices.Clone(common)
		if x.OneIn("another group", 2) {
			groups = x.pickTarget(s)
		}
		setField(f, "Groups", groups)
	}
}

// pickTarget returns any group. A fault may find nothing to disturb at hosts that do not write, so the owners then share it.
func (x *draft) pickTarget(s *spec.Scenario) []string {
	name := needs.Pick(x, "group", s.Groups...).Name
	isPlaced := name == needs.BeaconGroup && x.Has(needs.Beacons)
	if isPlaced || slices.Contains(x.groupsOf(needs.Writers), name) {
		return []string{name}
	}
	return []string{name, needs.Owners}
}

func hitsAnyGroup(f fault.Spec) bool {
	groups := reflect.ValueOf(f).Elem().FieldByName("Groups")
	return groups.IsValid() && slices.Contains(groups.Interface().([]string), string(needs.AnyGroup))
}

// fitDuration leaves time for signaling that a kind has required, and stretches the faults of devices over a run that has
// become longer since they were added. Its jobs come later too.
func (x *draft) fitDuration() {
	if x.Has(needs.Signaling) {
		x.Last(signalingTime)
	}
	const recovery = 4 * time.Second
	for _, f := range x.faults {
		switch f := f.(type) {
		case *fault.GPULossSpec:
			f.End = max(f.End, x.Duration-recovery)
		case *fault.PoisonedModelSpec:
			f.End = max(f.End, x.Duration-recovery)
		}
	}
}

// outlastFaults lengthens a run that is valid only if some work gets through, if its faults may leave no time for that.
func (x *draft) outlastFaults() {
	var disturbed time.Duration
	for _, f := range x.faults {
		when := periodOf(f)
		disturbed += when.End - when.Begin
	}
	needsPeers := x.hasJobs() || slices.Contains(x.Work, "move") || x.Has(needs.PeerUpdates)
	if needsPeers && disturbed > x.Duration/2 {
		x.Duration += 10 * time.Second
		x.fitDuration()
	}
}
