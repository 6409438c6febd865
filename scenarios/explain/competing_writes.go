package explain

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Limits on the contested values of a story, and on the writes to each.
const (
	maxSlots  = 2
	maxWrites = 4
)

// slot is a value for which writes compete: a register, the ends of a relation, a member of a set, or an entry of a map.
type slot struct {
	element   op.Element
	code      op.Code // of the mutation that writes it
	prop, key string
}

// write is a mutation of a slot.
type write struct {
	*op.Mutation
	in *op.Operation
}

// slotOf returns what a mutation competes for, if anything.
func slotOf(m *op.Mutation) (slot, bool) {
	switch m.Code {
	case op.Register, op.Metadata, op.Move, op.Assign:
		return slot{m.Element, m.Code, m.Prop, ""}, true
	case op.SetAdd, op.SetRemove:
		return slot{m.Element, op.SetAdd, m.Prop, string(m.Value)}, true
	case op.MapPut, op.MapRemove:
		return slot{m.Element, op.MapPut, m.Prop, m.Key}, true
	}
	return slot{}, false
}

func (s slot) lastWriterWins() bool {
	return s.code == op.Register || s.code == op.Metadata || s.code == op.Move
}

func (s slot) String() string {
	name := cmp.Or(s.prop, "the ends")
	if s.code == op.MapPut {
		name += "." + s.key
	}
	return name + " of element " + shortBytes(s.element[:])
}

func (x write) removes() bool { return x.Code == op.SetRemove || x.Code == op.MapRemove }

// addCompetingWrites adds the writes to the values that the violation is about, and says which must win and why.
func (w *storyBuilder) addCompetingWrites(ops *operations, differ *Differ) {
	writes := map[slot][]write{}
	var contested []slot
	concerns := w.concernsViolation(differ)
	for _, o := range slices.Backward(ops.byStamp()) {
		for i := range slices.Backward(o.Mutations) {
			x := write{&o.Mutations[i], o}
			s, competes := slotOf(x.Mutation)
			if !competes || !w.signedInTime(o) {
				continue
			}
			writes[s] = append(writes[s], x)
			if concerns(x) && !slices.Contains(contested, s) {
				contested = append(contested, s)
			}
		}
	}
	contested = slices.DeleteFunc(contested, func(s slot) bool { return len(writes[s]) < 2 })
	for _, s := range contested[:min(len(contested), maxSlots)] {
		w.addContest(ops, s, writes[s])
	}
}

// concernsViolation returns a test for the writes that point to the wrong value: those where states differ, or else those of
// the violation's operations, or else those to an element that its request names.
func (w *storyBuilder) concernsViolation(differ *Differ) func(write) bool {
	request := w.t.request(w.s.requestHost, w.s.request)
	switch {
	case differ != nil && differ.about.prop != "":
		return func(x write) bool {
			return x.Prop == differ.about.prop && bytes.Equal(x.Element[:], differ.about.element)
		}
	case len(w.s.ops) > 0 || request == nil:
		return func(x write) bool { return w.s.index(x.in.ID) >= 0 }
	}
	return func(x write) bool { // a query has the id in hex
		return bytes.Contains(request.body, x.Element[:]) || bytes.Contains(request.body, []byte(x.Element.String()))
	}
}

// addContest describes the writes to one slot, which are in descending order.
func (w *storyBuilder) addContest(ops *operations, s slot, writes []write) {
	w.conclude("value", "%s has %d writes; at %s:", s, len(writes), w.x.hosts.name(w.failingHost()))
	var later []write // those with effect so far
	for i, x := range writes {
		fate := w.whyWithoutEffect(x.in)
		hasEffect := fate == ""
		shown := i < maxWrites || w.s.index(x.in.ID) >= 0 || hasEffect && len(later) == 0
		if shown {
			w.addRelated(x.in)
			w.conclude("value", "%s %s", w.describeWrite(x), cmp.Or(fate, ops.fateOf(x, s, later)))
		}
		if hasEffect {
			later = append(later, x)
		}
	}
}

// whyWithoutEffect says why an operation has no effect at the failing host, or returns "".
func (w *storyBuilder) whyWithoutEffect(o *op.Operation) string {
	switch {
	case w.appliedIn(w.failingHost(), o.ID) < 0:
		return "has not been applied"
	case w.t.state.invalidated[o.ID]:
		return "is invalidated"
	}
	return ""
}

// fateOf says what the rules of its type make of a write, given the effective writes that rank above it.
func (ops *operations) fateOf(x write, s slot, later []write) string {
	if !s.lastWriterWins() {
		dot := op.DotOf(x.in.ID, x.Index)
		i := slices.IndexFunc(later, func(y write) bool { return slices.Contains(y.Dots, dot) })
		switch {
		case x.removes():
			return "affects only the writes that its author had seen"
		case i >= 0:
			return "is superseded by " + shortID(later[i].in.ID) + ", whose author had seen it"
		}
		return "must stay: no write supersedes it"
	}
	if len(later) == 0 && ops.mayBeCapped(x.in) {
		return "wins, unless a checkpoint caps its time, which a fast clock has set"
	}
	if len(later) == 0 {
		return "must win"
	}
	switch winner := later[0].in; {
	case winner == x.in:
		return "loses to a later mutation of the same operation"
	case ops.precedes(x.in, winner):
		return "loses: the winner causally follows it"
	case ops.times[winner] != ops.times[x.in]:
		return "loses: the two are concurrent, so the later time wins"
	case winner.Clock == x.in.Clock:
		return "loses: the two are concurrent with equal Lamport clocks, so the greater id wins"
	}
	return "loses: the two are concurrent, so the greater Lamport clock wins, whatever the time of writing"
}

func (w *storyBuilder) describeWrite(x write) string {
	what := brief(x.Value)
	switch {
	case x.removes():
		what = "the removal"
	case x.Code == op.Move:
		what = shortBytes(x.From[:]) + " -> " + shortBytes(x.To[:])
	}
	return fmt.Sprintf("%s%s, in %s with Lamport clock %d,", what, w.byAuthor(x.in), shortID(x.in.ID), x.in.Clock)
}
