package generate

import (
	"reflect"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// The groups that exist only to be left outside the core.
const outsiderGroup, outsideBeaconGroup = "outsider", "outside-beacon"

// maxLastingHosts limits the runs with lasting faults, whose retries and longer quiescent period cost time on every host.
const maxLastingHosts = 24

// supplyLastingFaults leaves a beacon, some peers or both faulty to the very end of some runs. The core keeps its quorum.
func (x *draft) supplyLastingFaults(s *spec.Scenario) {
	if s.Nodes > maxLastingHosts || slices.ContainsFunc(s.Gaps, func(g spec.Gap) bool { return g.Length == dayGap }) {
		return
	}
	peersOneIn := 14
	if toleratesBeaconLoss(s) && x.OneIn("lasting fault of a beacon", 4) {
		x.addLastingFault(s, x.splitOffBeacon(s, outsideBeaconGroup))
		peersOneIn = 3
	}
	if x.OneIn("lasting fault of peers", peersOneIn) {
		x.addLastingFault(s, x.chooseOutsiders(s))
	}
}

func groupNamed(s *spec.Scenario, name string) *spec.Group {
	return &s.Groups[slices.IndexFunc(s.Groups, func(g spec.Group) bool { return g.Name == name })]
}

// toleratesBeaconLoss reports whether the main space needs a majority of three or more beacons, none Byzantine or failing.
func toleratesBeaconLoss(s *spec.Scenario) bool {
	return slices.ContainsFunc(s.Placements, func(p spec.Placement) bool { return len(p.On) == 1 && p.Beacons >= 3 && p.Acks == 0 })
}

// splitOffBeacon moves the first or the last beacon of the placement to a group of its own, whose name it returns.
func (x *draft) splitOffBeacon(s *spec.Scenario, name string) string {
	others := groupNamed(s, needs.BeaconGroup)
	others.Count--
	addHostLike(s, *others, name)
	on := slices.Insert(slices.Clone(s.Placements[0].On), x.Int("position", 0, 1), name)
	s.Placements[0].On = on
	for i := range s.Charters {
		if len(s.Charters[i].Timekeepers) > 0 {
			s.Charters[i].Timekeepers = on
		}
	}
	return name
}

func addHostLike(s *spec.Scenario, g spec.Group, name string) {
	g.Name = name
	g.Count = 1
	s.Groups = append(s.Groups, g)
}

// chooseOutsiders returns the owners, or a new member who does what the people do. Either way the run gets one more host, so
// that at least three replicas stay in the core.
func (x *draft) chooseOutsiders(s *spec.Scenario) string {
	s.Nodes++
	if x.OneIn("owners outside the core", 4) {
		return needs.Owners
	}
	addHostLike(s, *groupNamed(s, needs.People), outsiderGroup)
	for _, w := range s.Work {
		for _, name := range []string{"Groups", "Workers", "Lenders"} {
			field := reflect.ValueOf(w.Spec).Elem().FieldByName(name)
			if !field.IsValid() {
				continue
			}
			groups, _ := field.Interface().([]string)
			if slices.Contains(groups, needs.People) {
				setField(w.Spec, name, append(slices.Clip(groups), outsiderGroup))
			}
		}
	}
	return outsiderGroup
}

// addLastingFault adds a fault that begins once the workloads and the other faults have had time to act on a group.
func (x *draft) addLastingFault(s *spec.Scenario, group string) {
	who := fault.Who{Groups: []string{group}}
	earliest := s.Duration / 4
	if group == needs.Owners {
		earliest = s.Duration * 2 / 3
	}
	when := fault.When{Begin: x.Time("begin", earliest, s.Duration-time.Second), End: s.Duration, Lasting: true}
	f := needs.Pick[fault.Spec](x, "lasting fault",
		&fault.OneWaySpec{Who: who, When: when},
		&fault.OneWaySpec{Who: who, When: when, Inward: true},
		&fault.PartitionSpec{Who: who, When: when},
		&fault.PartialSpec{Who: who, When: when, To: []string{needs.People}},
		&fault.PowerLossSpec{Who: who, When: when, Restart: fault.Restart{Least: when.End - when.Begin}},
		&fault.FullDiskSpec{Who: who, When: when},
	)
	s.Faults = append(s.Faults, spec.Fault{Spec: f})
}
