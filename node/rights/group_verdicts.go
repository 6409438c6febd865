package rights

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The manager of a group is its longest-serving member who may write in the space. As admission does in a space, the causal
// past of an event alone decides whether its author was the manager, or was barred from joining. The verdicts of lower
// heights are fixed for that too.

// Doubt makes the next Settle ask again which entries are forbidden.
func (g *Groups) Doubt() { g.doubtful = true }

// Settle decides the events that are new, or that the space now sees differently. Call it after each entry, and before any
// question about a group.
func (g *Groups) Settle() Revised {
	g.followOuter()
	for _, x := range g.unsettled {
		x.settle()
	}
	g.unsettled = g.unsettled[:0]
	revised := g.revised
	g.revised = Revised{}
	if revised.Any {
		g.revision++
	}
	return revised
}

// followOuter unsettles the groups whose events have gained or lost their effect in the space, or have another height.
func (g *Groups) followOuter() {
	f, was := &g.outer.effect, g.seen
	g.seen = outerState{evaluated: f.done, revision: f.revision}
	if g.outer.checkpoints != nil {
		g.seen.latest = g.outer.checkpoints.Now().Latest
	}
	hasFlipped := was.evaluated != f.done && len(f.changed) > 0
	if !g.doubtful && !hasFlipped && was.revision == f.revision && was.latest == g.seen.latest {
		return
	}
	g.doubtful = false
	if was.latest != nil && !g.seen.latest.Extends(was.latest) {
		g.revised.Any, g.revised.Everyone = true, true
	}
	for n := range g.events {
		e := &g.events[n]
		before := e.outerVerdict
		e.outerVerdict = g.outerVerdictOn(e)
		if e.outerVerdict == before {
			// A removal that stays uncovered no longer opposes the writes that a new checkpoint covers.
			g.revised.Any = g.revised.Any || was.latest != g.seen.latest && e.group != nil && e.removes() && e.height == uncovered
			continue
		}
		lowest := min(before.height, e.height)
		if e.kind == departure {
			for _, held := range g.seats[e.user] {
				held.group.unsettle(lowest, true)
			}
			continue
		}
		e.group.unsettle(lowest, true)
		if e.removes() {
			g.revised.Users = append(g.revised.Users, e.user)
		}
	}
}

// unsettle marks the verdicts from a height on as doubtful, and if the causal past of an event may look different now, also
// whether they were allowed.
func (x *Group) unsettle(height uint64, pastsChange bool) {
	if !x.isUnsettled {
		x.isUnsettled, x.from = true, height
		x.unsettled = append(x.unsettled, x)
	}
	x.from = min(x.from, height)
	if !pastsChange {
		return
	}
	for _, n := range x.numbers {
		if e := &x.events[n]; e.height >= height {
			e.allowed = maybe
		}
	}
}

// settle decides the doubtful events, one height after another.
func (x *Group) settle() {
	x.isUnsettled = false
	x.revised.Any = true
	due := slices.DeleteFunc(slices.Clone(x.numbers), func(n uint32) bool { return x.events[n].height < x.from })
	slices.SortStableFunc(due, func(a, b uint32) int { return cmp.Compare(x.events[a].height, x.events[b].height) })
	for len(due) > 0 {
		height := x.events[due[0]].height
		count := 1
		for count < len(due) && x.events[due[count]].height == height {
			count++
		}
		x.settleHeight(height, due[:count])
		due = due[count:]
	}
}

func (x *Group) settleHeight(height uint64, numbers []uint32) {
	var decided *resolution
	if height == 0 {
		decided = x.carryOver(numbers)
	} else {
		for _, n := range numbers { // parents first
			if e := &x.events[n]; e.allowed == maybe {
				e.allowed = no
				if x.isAllowed(e) {
					e.allowed = yes
				}
			}
		}
		decided = x.decideWithin(height, x.all)
	}
	for _, n := range numbers {
		x.setVerdict(n, decided.void.has(n))
	}
}

func (g *Groups) setVerdict(n uint32, void bool) {
	if g.verdicts.void.has(n) == void {
		return
	}
	if void {
		g.verdicts.void.set(n)
	} else {
		g.verdicts.void.unset(n)
	}
	e := &g.events[n]
	isNew := e.entry == g.inner.count-1
	if e.kind != departure {
		g.revised.Events = append(g.revised.Events, e.entry)
	}
	switch {
	case isNew && e.kind != ousting && e.kind != leaving: // no write follows it yet
	case e.kind == founding:
		g.revised.Everyone = true
	default:
		g.revised.Users = append(g.revised.Users, e.user)
	}
}

// decideWithin returns the resolution over the group's events below a height, whose verdicts stay, and some of that height.
func (x *Group) decideWithin(height uint64, some bitset) *resolution {
	var fixed resolution
	var set, refused bitset
	for _, n := range x.numbers {
		switch e := &x.events[n]; {
		case e.height < height:
			set.set(n)
			fixed.set.set(n)
			if x.verdicts.void.has(n) {
				fixed.void.set(n)
			}
		case e.height == height && some.has(n):
			set.set(n)
			if e.void || e.kind != departure && e.allowed != yes {
				refused.set(n)
			}
		}
	}
	return x.inner.decide(set, refused, fixed)
}

// isAllowed reports whether an event's causal past gives its author what it needs beyond membership.
func (x *Group) isAllowed(e *groupEvent) bool {
	if e.kind == founding || e.kind == departure {
		return true
	}
	if x.events[x.founding].void {
		return false
	}
	at := x.before(e)
	switch {
	case e.kind == leaving, e.kind == addition && x.Openness != ByManager:
		return true
	case e.kind == joining:
		return x.Openness == ByAnyone && !at.alone().Bars(e.user)
	}
	return at.isManagedBy(e.author) && !at.hasFinalRemoval(e.author)
}

// before returns the standpoint of an event, without the event itself.
func (x *Group) before(e *groupEvent) Standpoint {
	at := x.At(e.entry)
	at.past = x.inner.sets.all[x.inner.rightsOps[x.byEntry[e.entry]].past]
	return at
}

// carryOver decides the events in the causal past of an upgrade as charter versions 1 and 2 did: one after another by clock and
// id, with a founder who manages the group and cannot leave it. So that no older removal outlasts an addition that had undone
// it, only the last one of a former member stays valid.
func (x *Group) carryOver(numbers []uint32) *resolution {
	order := slices.Clone(numbers)
	slices.SortFunc(order, func(a, b uint32) int { return x.inner.rightsOps[a].compare(&x.inner.rightsOps[b]) })
	decided, members, lastRemoval := &resolution{}, map[op.Key]bool{x.Founder: true}, map[op.Key]uint32{}
	x.carried = nil
	for _, n := range order {
		e := &x.events[n]
		isChange := e.kind != founding && e.kind != departure
		if e.void || isChange && (x.events[x.founding].void || !x.wasPermitted(e, members)) {
			decided.void.set(n)
			continue
		}
		if !isChange {
			continue
		}
		x.carried = append(x.carried, n)
		members[e.user] = !e.removes()
		if e.removes() {
			lastRemoval[e.user] = n
		} else if undone, wasRemoved := lastRemoval[e.user]; wasRemoved {
			decided.void.set(undone)
		}
	}
	return decided
}

// wasPermitted reports whether charter versions 1 and 2 let a change take effect among some members.
func (x *Group) wasPermitted(e *groupEvent, members map[op.Key]bool) bool {
	switch {
	case e.user == x.Founder || members[e.user] != e.removes():
		return false
	case e.author == x.Founder || e.kind == leaving:
		return true
	case e.kind == addition:
		return x.Openness != ByManager && members[e.author]
	}
	return e.kind == joining && x.Openness == ByAnyone
}

// wasMember reports whether charter versions 1 and 2 took a user for a member at an entry.
func (x *Group) wasMember(user op.Key, entry uint32) bool {
	o := x.outer.log.Op(entry)
	at := rightsOp{opSummary: opSummary{clock: o.Clock, id: o.ID}}
	member := user == x.Founder
	for _, n := range x.carried {
		if e := &x.events[n]; e.user == user && x.inner.rightsOps[n].compare(&at) < 0 {
			member = !e.removes()
		}
	}
	return member
}

// IsValid reports whether an entry is an event of a group, and takes effect.
func (g *Groups) IsValid(entry uint32) bool {
	if g == nil {
		return false
	}
	n, isEvent := g.byEntry[entry]
	return isEvent && !g.verdicts.void.has(n)
}

// Exists reports whether the group's founding takes effect.
func (x *Group) Exists() bool { return !x.verdicts.void.has(x.founding) }

// History is what has happened to a group's members.
type History struct {
	Users    []op.Key // all who were ever validly added
	Changes  []op.ID  // the founding and the valid changes, parents first
	Removals []op.ID  // those of Changes that removed a member
}

// History returns the group's. The order of its lists is specific to this node and must not leave it.
func (x *Group) History() (h History) {
	for _, n := range x.numbers {
		e, id := &x.events[n], x.inner.rightsOps[n].id
		if e.kind == departure || x.verdicts.void.has(n) {
			continue
		}
		h.Changes = append(h.Changes, id)
		if e.removes() {
			h.Removals = append(h.Removals, id)
		} else {
			h.Users = append(h.Users, e.user)
		}
	}
	return h
}
