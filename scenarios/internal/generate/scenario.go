package generate

import (
	"reflect"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// noShare is a required share of durable writes that is too small to matter. Zero would select the default.
const noShare = 1e-12

// checkerNames is computed once, since it builds every checker.
var checkerNames = sync.OnceValue(checkers.Names)

// scenario supplies what the kinds need.
func (x *draft) scenario() spec.Scenario {
	s := spec.Scenario{Name: "generated", About: spec.GeneratedAbout, Duration: x.Duration, Spaces: []string{mainSpace}}
	s.Sample = x.Duration / 4
	s.Network = x.network()
	s.Node = x.node()
	if x.Version >= 5 {
		x.tune(&s)
	}
	if x.Has(needs.TwoSpaces) || x.Has(needs.Remote) {
		s.Spaces = append(s.Spaces, secondSpace)
	}
	x.supplyGroups(&s)
	x.supplyCharters(&s)
	for _, supply := range []struct {
		needed bool
		supply func(*spec.Scenario)
	}{
		{x.Has(needs.Beacons) || x.Has(needs.Timekeepers), x.supplyBeacons},
		{x.Has(needs.Signaling), x.supplySignaling},
		{x.Has(needs.OldRelease), x.supplyOldHosts},
		{x.Has(needs.Rollout), x.supplyRollout},
		{x.Has(needs.Restored), x.supplyRestored},
	} {
		if supply.needed {
			supply.supply(&s)
		}
	}
	if x.Version >= 3 {
		x.resolveTargets(&s)
	}
	for _, f := range x.faults {
		s.Faults = append(s.Faults, spec.Fault{Spec: f})
	}
	for _, w := range x.work {
		x.expandParts(reflect.ValueOf(w).Elem())
		s.Work = append(s.Work, spec.Work{Spec: w})
	}
	if x.Version >= 7 && slices.ContainsFunc(s.Work, hasTasks) && x.OneIn("rounded products", 6) {
		s.Groups[1].Rounding = needs.Pick(x, "rounding of products", gpu.Roundings()...)
	}
	for _, g := range s.Groups {
		s.Nodes += g.Count
	}
	s.Groups[1].Count = 0 // the people take the remaining hosts
	if x.Version >= FocusedVersion {
		s.WarnByDefault()
	}
	RelaxDurability(&s)
	for _, name := range checkerNames() {
		if !slices.Contains(alwaysBusy(), name) {
			s.Waive = append(s.Waive, spec.Waiver{Checker: name, Why: "a generated scenario need not give it anything to check"})
		}
	}
	return s
}

func hasTasks(w spec.Work) bool { return w.Kind() == "tasks" || w.Kind() == "compute" }

// RelaxDurability requires no share of durable writes of a generated scenario that has faults or Byzantine nodes.
func RelaxDurability(s *spec.Scenario) {
	hasAttackers := slices.ContainsFunc(s.Groups, func(g spec.Group) bool { return g.Liar != nil })
	if spec.HasFaults(s) || hasAttackers {
		s.Durable, s.DurableWhy = noShare, "in so small a run, one restart of an author can cost most of the replies"
	}
}

// alwaysBusy lists the checkers that must have something to check in every generated run. A sweep reports the properties of the
// others that none of its runs has reached.
func alwaysBusy() []string { return []string{"convergence", "delivery", "durability"} }

// supplyGroups adds the owners, the people, and the groups that the kinds have asked for.
func (x *draft) supplyGroups(s *spec.Scenario) {
	people := x.People + x.optionalHosts("people", 0, 1)
	if x.Version >= 3 && x.hasJobs() && !x.Has(needs.WillingWorkers) {
		people = max(people, 4) // a quorum of three remains if one of them declines
	}
	if !x.compact && x.OneIn("crowd", 12) {
		crowd := x.Int("crowd", 4, 20)
		if x.Version >= 3 && x.Has(needs.WillingWorkers) { // as workers, they would leave no job to the faulty ones
			x.Add(needs.Group{Name: "bystanders", Role: "member", Count: crowd, Parts: []needs.Part{needs.Writers}})
		} else {
			people += crowd
		}
	}
	wanted := x.Groups
	x.Groups = nil
	s.Groups = []spec.Group{
		x.group(needs.Group{Name: needs.Owners, Role: "owner", Count: x.optionalHosts("owners", 1, 2), Parts: []needs.Part{needs.Writers, needs.Requesters}}),
		x.group(needs.Group{Name: needs.People, Role: "member", Count: people, Parts: []needs.Part{needs.Writers, needs.Workers}}),
	}
	if x.Version >= 5 && !x.Has(needs.WillingWorkers) && x.OneIn("workers submit tasks", 3) {
		x.Groups[1].Parts = append(x.Groups[1].Parts, needs.Requesters)
	}
	s.Groups[0].Spaces = nil // owners replicate every space
	s.Groups[1].Device = needs.Pick(x, "device", "laptop", "phone")
	if x.Has(needs.Fused) {
		s.Groups[1].Device = "fused"
	} else if x.Has(needs.SlowDevices) {
		s.Groups[1].Device = "hidden"
	}
	s.Groups[1].Index = x.OneIn("index", 3)
	for _, g := range wanted {
		s.Groups = append(s.Groups, x.group(g))
	}
	if x.strategy != nil {
		g := x.group(*x.Attackers)
		g.Liar = &spec.Liar{Spec: x.strategy}
		s.Groups = append(s.Groups, g)
	}
}

// group records a group's parts, and returns it as a scenario has it.
func (x *draft) group(g needs.Group) spec.Group {
	x.Groups = append(x.Groups, g)
	switch g.Seat {
	case needs.Beacon, needs.Spare:
		return spec.Group{Name: g.Name, Count: g.Count, Beacon: true, All: true}
	case needs.Service:
		return spec.Group{Name: g.Name, Count: g.Count, Signaling: true}
	}
	peers := spec.Group{Name: g.Name, Count: g.Count, Role: g.Role, Device: "laptop", All: true}
	switch {
	case g.Seat == needs.Visitor:
		peers.Spaces = []string{secondSpace}
	case x.Has(needs.Remote):
		peers.Spaces = []string{mainSpace}
	}
	return peers
}

// expandParts replaces the name of a part that begins one of a spec's lists of groups.
func (x *draft) expandParts(spec reflect.Value) {
	for i := range spec.NumField() {
		field := spec.Field(i)
		if !field.CanSet() {
			continue
		}
		if field.Kind() == reflect.Struct {
			x.expandParts(field)
		}
		names, _ := field.Interface().([]string)
		if len(names) > 0 && names[0] != "" && names[0][0] == '@' {
			field.Set(reflect.ValueOf(append(x.groupsOf(needs.Part(names[0])), names[1:]...)))
		}
	}
}

func (x *draft) groupsOf(part needs.Part) (names []string) {
	for _, g := range x.Groups {
		if slices.Contains(g.Parts, part) {
			names = append(names, g.Name)
		}
	}
	return names
}
