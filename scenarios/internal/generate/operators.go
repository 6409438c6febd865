package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// withOperator marks a run in which a further owner forces checkpoints and moves the space, beside the workloads.
const withOperator needs.Feature = "operator"

// The groups of the operator, of a second tab of hers, and of the servers that she has in reserve.
const operatorGroup, oldTabGroup, refugeGroup = "operator", "old-tab", "refuge"

// addOperator gives some runs with checkpoints an operator, and the time for her to act.
func (x *draft) addOperator() {
	if x.Version < 4 || !x.Has(needs.Beacons) || x.hasOldHosts() || !x.OneIn("operator", 4) {
		return
	}
	x.Require(withOperator)
	x.Last(24 * time.Second)
}

// operator writes one story into a scenario. Other faults may defeat any of its steps.
type operator struct {
	*draft
	s  *spec.Scenario
	at time.Duration // how far the story has got
}

// supplyOperator adds one of the operator's stories.
func (x *draft) supplyOperator(s *spec.Scenario) {
	if !x.Has(withOperator) {
		return
	}
	ShortenGaps(s)
	o := &operator{x, s, x.Time("operator", 4*time.Second, 8*time.Second)}
	o.addGroup(spec.Group{Name: operatorGroup, Count: 1, Role: "owner"})
	stories := []func(){o.forcesAndMoves, o.forcesLate, o.forcesAfterLeaving, o.losesNewServers}
	if x.mayLoseAllBeacons() {
		stories = append(stories, o.losesServers)
	}
	needs.Pick(x, "story", stories...)()
}

// mayLoseAllBeacons reports whether no kind needs the beacons for more than storing and voting.
func (x *draft) mayLoseAllBeacons() bool {
	return len(x.beaconGroups()) == 1 && !slices.ContainsFunc([]needs.Feature{needs.Timekeepers, needs.Remote}, x.Has)
}

// forcesAndMoves forces a checkpoint although the voters are well, before, during or after a move.
func (o *operator) forcesAndMoves() {
	refuge := o.addRefuge()
	if o.OneIn("force first", 2) {
		o.do(operatorGroup, "force_checkpoint", nil)
		o.wait(0, 2*time.Second)
	}
	o.do(operatorGroup, "place_space", refuge)
	o.wait(0, 3*time.Second)
	o.do(operatorGroup, "force_checkpoint", needs.Pick(o, "voters", nil, refuge, o.formerBeacons()))
}

// forcesLate has the operator's disk hold a forced checkpoint back while the voters go on.
func (o *operator) forcesLate() {
	when := fault.When{Begin: o.at, End: o.at + o.Time("delay", 2*time.Second, 12*time.Second)}
	o.addFault(&fault.StalledDiskSpec{Who: fault.Who{Groups: []string{operatorGroup}}, When: when})
	o.wait(100*time.Millisecond, time.Second)
	var voters map[string]any
	if o.OneIn("other voters", 2) {
		voters = o.addRefuge()
	}
	o.do(operatorGroup, "force_checkpoint", voters)
}

// forcesAfterLeaving lets the operator resign or leave, while a tab of hers that reaches only the refuge goes on as an owner.
func (o *operator) forcesAfterLeaving() {
	refuge := o.addRefuge()
	o.addGroup(spec.Group{Name: oldTabGroup, Count: 1})
	o.do(oldTabGroup, "sign_in", map[string]any{"seed": operatorGroup})
	cutAt := o.at
	o.wait(100*time.Millisecond, time.Second)
	if o.OneIn("resigns", 2) {
		o.do(operatorGroup, "demote", map[string]any{"who": operatorGroup, "role": "admin"})
	} else {
		o.do(operatorGroup, "revoke", map[string]any{"who": operatorGroup})
	}
	o.wait(0, 4*time.Second)
	o.do(oldTabGroup, "begin_epoch", map[string]any{"epoch": o.Int("epoch", 1, 3)})
	if o.OneIn("removes the people", 2) {
		o.do(oldTabGroup, "revoke", map[string]any{"who": needs.People})
	}
	o.wait(100*time.Millisecond, time.Second)
	o.do(oldTabGroup, "force_checkpoint", refuge)
	o.wait(2*time.Second, 6*time.Second)
	o.addFault(&fault.PartitionSpec{Who: fault.Who{Groups: []string{oldTabGroup, refugeGroup}}, When: fault.When{Begin: cutAt, End: o.at}})
}

// losesNewServers loses the refuge for good during or after the move to it, and forces the space back.
func (o *operator) losesNewServers() {
	o.do(operatorGroup, "place_space", o.addRefuge())
	o.wait(20*time.Millisecond, 1500*time.Millisecond)
	o.lose(refugeGroup)
	o.do(operatorGroup, "force_checkpoint", o.formerBeacons())
}

// losesServers loses the space's beacons for good, perhaps during a move, and forces the space onto the refuge.
func (o *operator) losesServers() {
	o.at = max(o.at, o.Duration-8*time.Second) // after the other faults have had the beacons to act on
	refuge := o.addRefuge()
	if o.OneIn("during a move", 2) {
		o.do(operatorGroup, "place_space", refuge)
		o.wait(20*time.Millisecond, 1500*time.Millisecond)
	}
	o.lose(needs.BeaconGroup)
	o.do(operatorGroup, "force_checkpoint", refuge)
}

func (o *operator) wait(least, most time.Duration) { o.at += o.Time("wait", least, most) }

func (o *operator) do(by, request string, with map[string]any) {
	o.s.Steps = append(o.s.Steps, script.Step{At: o.at, By: by, Do: request, With: with, Reply: []string{"any"}})
}

// lose turns a group off for good, and lets some time pass.
func (o *operator) lose(group string) {
	const within = 20 * time.Millisecond
	when := fault.When{Begin: o.at, End: o.at + within, Lasting: true}
	o.addFault(&fault.PowerLossSpec{Who: fault.Who{Groups: []string{group}}, When: when, Restart: fault.Restart{Least: within}})
	o.wait(time.Second, 5*time.Second)
}

func (o *operator) addFault(f fault.Spec) { o.s.Faults = append(o.s.Faults, spec.Fault{Spec: f}) }

func (o *operator) addGroup(g spec.Group) {
	g.All = true
	o.s.Groups = append(o.s.Groups, g)
	o.s.Nodes += g.Count
}

// addRefuge adds beacons outside the placement, and returns the fields of a request that names them.
func (o *operator) addRefuge() map[string]any {
	count := needs.Pick(o, "refuge", 1, 1, 3)
	o.addGroup(spec.Group{Name: refugeGroup, Count: count, Beacon: true})
	return map[string]any{"beacons": []any{refugeGroup}, "acks": count/2 + 1}
}

// formerBeacons returns the fields of a request that names the first beacons.
func (o *operator) formerBeacons() map[string]any {
	var groups []any
	for _, name := range o.s.Placements[0].On {
		groups = append(groups, name)
	}
	return map[string]any{"beacons": groups}
}
