package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// pattern is an order of faults and moves that independent choices would seldom produce.
type pattern struct {
	name    string
	apply   func(*stage)
	since   int                 // the first version of the generator that has it, if that is later than FocusedVersion
	prepare func(*focusedDraft) // requires what it needs, before the hosts are known; may be nil
}

// silence is the pattern after whose partner nobody writes, since a later write could hide an error.
const silence = "nobody writes afterwards"

func patterns() []pattern {
	return []pattern{
		{name: "both sides of a cut act", apply: (*stage).cuts},
		{name: "two hosts that are cut apart act", apply: (*stage).pairCut},
		{name: "two users make the same request", apply: (*stage).sameRequests},
		{name: "rights end concurrently with a write", apply: (*stage).endOfRights},
		{name: "a crash follows a cut", apply: (*stage).crashAfterCut},
		{name: "late restart", apply: (*stage).lateRestart},
		{name: lostDiskInRound, apply: (*stage).loseDiskInRound, since: 7, prepare: (*focusedDraft).prepareLostDisk},
	}
}

// Patterns lists the names of the patterns.
func Patterns() (names []string) {
	for _, p := range patterns() {
		names = append(names, p.name)
	}
	return append(names, silence)
}

// drawPatterns returns the patterns of a run. Half of a theme's runs begin with the one that it favours, if the version has that.
func drawPatterns(d needs.Dice, version int, t *theme) []pattern {
	all := slices.DeleteFunc(patterns(), func(p pattern) bool { return p.since > version })
	i := d.Int("pattern", 0, len(all)-1)
	favoured := slices.IndexFunc(all, func(p pattern) bool { return p.name == t.pattern })
	if favoured >= 0 && d.Int("favoured pattern", 0, 1) == 1 {
		i = favoured
	}
	first := all[i]
	switch d.Int("second pattern", 1, 5) {
	case 1:
		return []pattern{first}
	case 2, 3:
		return []pattern{first, {name: silence}}
	}
	return []pattern{first, needs.Pick(d, "pattern", slices.Delete(all, i, i+1)...)}
}

func (x *focusedDraft) hasPattern(name string) bool {
	return slices.ContainsFunc(x.patterns, func(p pattern) bool { return p.name == name })
}

func (x *focusedDraft) preparePatterns() {
	for _, p := range x.patterns {
		if p.prepare != nil {
			p.prepare(x)
		}
	}
}

// stage writes one pattern into a scenario.
type stage struct {
	*focusedDraft
	s     *spec.Scenario
	users []string // the honest groups that write
}

const earliestPattern = 2500 * time.Millisecond // the objects have reached all hosts

func (x *focusedDraft) stageOf(s *spec.Scenario) *stage {
	users := slices.DeleteFunc(x.groupsOf(needs.Writers), func(name string) bool { return groupNamed(s, name).Liar != nil })
	return &stage{x, s, users}
}

func (x *focusedDraft) supplyPatterns(s *spec.Scenario) {
	for _, p := range x.patterns {
		if p.apply != nil {
			p.apply(x.stageOf(s))
		}
	}
	slices.SortStableFunc(s.Steps, func(a, b script.Step) int { return int((a.At - b.At).Milliseconds()) })
	if x.hasPattern(silence) {
		x.focus.Until = x.focus.Phases[len(x.focus.Phases)-1].Begin
	}
}

// period returns a period of some length. Before a silence it ends with the run, which also silences the other workloads.
func (g *stage) period(length time.Duration) fault.When {
	begin := g.s.Duration - length
	if !g.hasPattern(silence) {
		begin = g.Time("begin", earliestPattern, begin)
	}
	return fault.When{Begin: begin, End: begin + length}
}

// cutLength returns the length of a cut. In a slow run, it may outlast the timeout of the links.
func (g *stage) cutLength() time.Duration {
	return g.Time("length of the cut", 1500*time.Millisecond, g.s.Duration/4)
}

func (g *stage) addFault(f fault.Spec) { g.s.Faults = append(g.s.Faults, spec.Fault{Spec: f}) }

// separate cuts the links between two sets of groups, unless one is empty.
func (g *stage) separate(one, other []string, when fault.When) {
	if len(one) > 0 && len(other) > 0 {
		g.addFault(&fault.PartialSpec{Who: fault.Who{Groups: one}, To: other, When: when})
	}
}

// act has each user of some groups make a few moves within a period. Sometimes they come in a burst, so that a node gets a request
// while it still saves the one before.
func (g *stage) act(groups []string, when fault.When) {
	moves := g.Int("moves", 1, max(2, 8/len(groups)))
	if g.OneIn("burst", 4) {
		moves, when = max(moves, 2), g.instantIn(when)
	}
	g.focus.Phases = append(g.focus.Phases, workload.Phase{Groups: groups, Begin: when.Begin, End: when.End, Moves: moves})
}

// someUsers returns at least one group of users, and leaves at least one out.
func (g *stage) someUsers(among []string) (some []string) {
	chosen := g.Int("side", 1, 1<<len(among)-2)
	for i, name := range among {
		if chosen&(1<<i) != 0 {
			some = append(some, name)
		}
	}
	return some
}

// cut separates some users from the other hosts, and returns their groups.
func (g *stage) cut(when fault.When) []string {
	side := g.someUsers(g.users)
	who := fault.Who{Groups: side}
	if g.Has(needs.Beacons) && g.OneIn("with the beacons", 3) {
		who.Groups = append(slices.Clip(side), needs.BeaconGroup)
	}
	g.addFault(needs.Pick[fault.Spec](g, "cut",
		&fault.PartitionSpec{Who: who, When: when},
		&fault.PartitionSpec{Who: who, When: when},
		&fault.PartitionSpec{Who: who, When: when},
		&fault.OfflineSpec{Who: who, When: when},
		&fault.OneWaySpec{Who: who, When: when, Inward: g.OneIn("inward", 2)},
	))
	return side
}

// cuts has all users act during one to three cuts in a row, each with other sides, so that hosts learn of things in different orders.
func (g *stage) cuts() {
	count, length := needs.Pick(g, "cuts", 1, 1, 2, 3), g.cutLength()
	begin := g.period(time.Duration(count) * length).Begin
	for range count {
		when := fault.When{Begin: begin, End: begin + length}
		g.cut(when)
		g.act(g.users, when)
		begin = when.End
	}
}

// pairCut separates two users, whose work then reaches each other only through third hosts.
func (g *stage) pairCut() {
	one := needs.Pick(g, "host", g.users...)
	other := needs.Pick(g, "other host", without(g.users, one)...)
	when := g.period(g.cutLength())
	g.separate([]string{one}, []string{other}, when)
	g.act([]string{one, other}, when)
	g.act([]string{one, other}, g.instantIn(when))
}

// instantIn returns a part of a period that is too short for a write to reach another host.
func (g *stage) instantIn(when fault.When) fault.When {
	const length = 4 * time.Millisecond
	begin := g.Time("instant", when.Begin, when.End-length)
	return fault.When{Begin: begin, End: begin + length}
}

// sameRequests has other users repeat writes before those can reach them.
func (g *stage) sameRequests() {
	g.s.Work = append(g.s.Work, spec.Work{Spec: &workload.Races{Groups: g.users, Operations: g.Int("races", 6, 16), Same: !g.OneIn("any races", 4)}})
	g.act(g.users, g.instantIn(g.period(time.Second)))
}

// endOfRights has the owner revoke or demote a user who writes meanwhile. Other hosts may apply those writes before they learn of that.
func (g *stage) endOfRights() {
	others := without(g.users, needs.Owners)
	writers := slices.DeleteFunc(slices.Clone(others), func(name string) bool { return groupNamed(g.s, name).Role == "" })
	if len(writers) == 0 { // all wait for a grant
		writers = others
	}
	author := needs.Pick(g, "author", writers...)
	when := g.period(g.cutLength())
	bystanders := without(others, author)
	switch g.Int("cut off", 0, 4) {
	case 0:
		when = g.instantIn(when)
	case 1:
		g.addFault(&fault.PartitionSpec{Who: fault.Who{Groups: []string{author}}, When: when})
	default:
		g.addFault(&fault.PartitionSpec{Who: fault.Who{Groups: others}, When: when})
	}
	if len(bystanders) > 0 && g.OneIn("others act", 2) {
		g.act(bystanders, when)
	}
	g.act([]string{author}, when)

	at := g.Time("end of the rights", when.Begin, when.End-time.Millisecond)
	canDemote := !g.hasOldHosts() && !slices.Contains(g.Work, upgradeKind) && g.charter != 1
	if canDemote && g.OneIn("demotion", 3) {
		g.ownerAsks(at, "demote", map[string]any{"who": author, "role": "guest"})
	} else {
		g.ownerAsks(at, "revoke", map[string]any{"who": author})
	}
	if !g.hasPattern(silence) && g.OneIn("admitted again", 3) {
		g.ownerAsks(g.Time("return", at, g.s.Duration-time.Millisecond), "grant", map[string]any{"who": author, "role": "member"})
	}
}

func (g *stage) ownerAsks(at time.Duration, request string, with map[string]any) {
	g.s.Steps = append(g.s.Steps, script.Step{At: at, By: needs.Owners, Do: request, With: with, Reply: []string{"any"}})
}

// crashAfterCut crashes one side of a cut just before it heals, or while the sides merge their work.
func (g *stage) crashAfterCut() {
	const toMerge = 2 * time.Second
	whole := g.period(g.cutLength() + toMerge)
	apart := fault.When{Begin: whole.Begin, End: whole.End - toMerge}
	crashing := g.cut(apart)
	g.act(g.users, apart)
	if g.OneIn("other side", 3) {
		crashing = without(g.users, crashing...)
	}
	begin := apart.End + g.Time("crash", -time.Second, time.Second)
	g.crash(crashing, fault.When{Begin: begin, End: begin + time.Second})
	if g.OneIn("low thresholds", 3) {
		g.lowerThresholds(g.s)
	}
}

// crash restarts the hosts of some groups once within a period of a second.
func (g *stage) crash(groups []string, when fault.When) {
	who, downtime := fault.Who{Groups: groups}, fault.Restart{Least: 50 * time.Millisecond, Most: 400 * time.Millisecond}
	g.addFault(needs.Pick[fault.Spec](g, "crash",
		&fault.TabCrashSpec{Who: who, When: when, Restart: downtime},
		&fault.PowerLossSpec{Who: who, When: when, Restart: downtime},
	))
}

// lateRestart lets all users work apart. Some then merge their work and restart from their disks, and only then do the others return.
func (g *stage) lateRestart() {
	const toMergeAndSave, toRestart = 3 * time.Second, time.Second
	absent := []string{needs.Pick(g, "absent", g.users...)}
	if len(g.users) > 3 && g.OneIn("two absent", 2) {
		absent = append(absent, needs.Pick(g, "absent", without(g.users, absent...)...))
	}
	present := without(g.users, absent...)
	timeApart := g.cutLength()
	timeTogether := g.Time("time together", toMergeAndSave, max(toMergeAndSave, g.s.Duration/4))
	whole := g.period(timeApart + timeTogether + 2*toRestart)
	apart := fault.When{Begin: whole.Begin, End: whole.Begin + timeApart}
	g.addFault(&fault.OfflineSpec{Who: fault.Who{Groups: absent}, When: whole})
	if len(present) > 1 {
		g.addFault(&fault.OfflineSpec{Who: fault.Who{Groups: present}, When: apart})
	}
	g.act(g.users, apart)
	restart := apart.End + timeTogether
	g.crash(present, fault.When{Begin: restart, End: restart + toRestart})
	if !g.OneIn("usual thresholds", 6) {
		g.lowerThresholds(g.s)
	}
}
