package compat

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// foldBudget bounds the operations that are folded at one sample to find what two schemas define alike. There is no
// bound at the end.
const foldBudget = 5000

// skipUnstable is the reason for not blaming the releases for a difference that also shows within one of them.
const skipUnstable = "replicas of one release differ"

// answer is what one release derives from a set of operations, as one of its nodes reported it.
type answer struct {
	release             *release
	host                sim.HostID
	void, rights, state []byte
	reference           *model.ReferenceState
}

// checkReplicas compares the releases that have the same set of operations. A set's answers are kept for as long as a
// replica has it, so a network that upgrades all at once is compared with itself before. Replicas of one release are
// compared by other checkers.
func (c *Checker) checkReplicas(s *model.Snapshot, v sim.View, budget int) {
	earlier := c.answers
	c.answers = map[*model.OpSet][]*answer{}
	for _, k := range s.Replicas {
		if k.Set == nil {
			continue
		}
		known, seen := c.answers[k.Set]
		if !seen {
			known = earlier[k.Set]
			c.answers[k.Set] = known
		}
		r := c.hosts[k.Host].release
		if len(known) == 0 && k.Set.Holders < 2 || slices.ContainsFunc(known, func(a *answer) bool { return a.release == r }) {
			continue
		}
		a := c.ask(v, k)
		if a == nil {
			c.props.sameState.Skip(skipNoAnswer)
			continue
		}
		for _, other := range known {
			(&comparison{c, s, v, k.Set, other, a}).run(&budget)
		}
		c.answers[k.Set] = append(known, a)
	}
}

// ask returns what a replica derives, or nil if it does not say.
func (c *Checker) ask(v sim.View, k model.Replica) *answer {
	a := &answer{release: c.hosts[k.Host].release, host: k.Host}
	for _, x := range [...]struct {
		query string
		into  *[]byte
	}{{step.InspectVoid, &a.void}, {step.InspectRights, &a.rights}, {step.InspectState, &a.state}} {
		b, ok := model.InspectSpace(v, k.Host, x.query, k.Space.ID)
		if !ok {
			return nil
		}
		*x.into = bytes.Clone(b)
	}
	a.reference = k.Set.StateSeenBy(c.History.SignedIn(k.Host), k.Release, a.void)
	return a
}

// comparison is of two releases on one set of operations.
type comparison struct {
	*Checker
	snapshot *model.Snapshot
	view     sim.View
	set      *model.OpSet
	a, b     *answer
}

func (x *comparison) where() report.Violation {
	return report.At(x.snapshot.At, x.a.host, x.b.host).Space(x.set.Space.ID)
}

// run compares what follows from the set. Roles and state follow from the invalidated operations, so they are compared
// only if those agree.
func (x *comparison) run(budget *int) {
	x.compared.replicas++
	if !x.compareInvalidated() {
		x.props.sameRights.Skip("invalidated operations differ")
		x.props.sameState.Skip("invalidated operations differ")
		return
	}
	x.compareRights()
	x.compareStates(budget)
}

// unstable reports whether a replica with the same set and reference answers otherwise than its own release did.
func (x *comparison) unstable(differs func(a, b *answer) bool) bool {
	for _, k := range x.snapshot.Replicas {
		for _, a := range [...]*answer{x.a, x.b} {
			if k.Set != x.set || x.hosts[k.Host].release != a.release {
				continue
			}
			if other := x.ask(x.view, k); other != nil && differs(a, other) {
				return true
			}
		}
	}
	return false
}

func (x *comparison) compareInvalidated() (same bool) {
	p := x.props.sameInvalidation
	differs := func(a, b *answer) bool { return !bytes.Equal(a.void, b.void) }
	switch {
	case !differs(x.a, x.b):
		p.Check()
		return true
	case x.unstable(differs):
		p.Skip(skipUnstable)
		return false
	}
	p.Check()
	for _, pair := range [...][2]*answer{{x.a, x.b}, {x.b, x.a}} {
		others := slices.Collect(slices.Chunk(pair[1].void, len(decode.Key{})))
		for id := range slices.Chunk(pair[0].void, len(decode.Key{})) {
			if !slices.ContainsFunc(others, func(other []byte) bool { return bytes.Equal(id, other) }) {
				p.Fail(x.where().Ops(decode.ToKey(id)), "%s invalidates %s that %s lets take effect, such as %s",
					pair[0].release, describeKind(x.History.Ops[decode.ToKey(id)]), pair[1].release, decode.ShortID(decode.ToKey(id)))
				return false
			}
		}
	}
	p.Fail(x.where(), "%s and %s list the invalidated operations in different ways", x.a.release, x.b.release)
	return false
}

func (x *comparison) compareRights() {
	p := x.props.sameRights
	differs := func(a, b *answer) bool { return !bytes.Equal(a.rights, b.rights) }
	switch {
	case !differs(x.a, x.b):
		p.Check()
		return
	case x.unstable(differs):
		p.Skip(skipUnstable)
		return
	}
	p.Check()
	var a, b map[decode.Key]uint8
	if x.History.WideCBOR.Unmarshal(x.a.rights, &a) == nil && x.History.WideCBOR.Unmarshal(x.b.rights, &b) == nil {
		for _, who := range append(decode.SortedKeys(a), decode.SortedKeys(b)...) {
			if a[who] != b[who] {
				p.Fail(x.where(), "from the same %d operations, %s makes identity %s %s and %s makes it %s",
					x.set.Size(), x.a.release, decode.ShortID(who), roleName(a[who]), x.b.release, roleName(b[who]))
				return
			}
		}
	}
	p.Fail(x.where(), "%s and %s list the roles in different ways", x.a.release, x.b.release)
}

func roleName(role uint8) string {
	names := [...]string{"an outsider", "a guest", "a member", "an admin", "an owner", "the holder of an unknown role"}
	return names[min(int(role), len(names)-1)]
}

// compareStates compares the two states wherever their reference states agree. The references differ in what only one
// schema defines or only one host can decrypt, and nowhere else, even if this build has changed what they compute.
func (x *comparison) compareStates(budget *int) {
	p := x.props.sameState
	if bytes.Equal(x.a.state, x.b.state) {
		p.Check()
		return
	}
	if why := x.fold(budget); why != "" {
		p.Skip(why)
		return
	}
	if bytes.Equal(x.a.state, x.a.reference.Want) && bytes.Equal(x.b.state, x.b.reference.Want) {
		p.Check()
		return
	}
	d, err := diffStates(x.History.WideCBOR, [2][]byte{x.a.state, x.b.state}, [2][]byte{x.a.reference.Want, x.b.reference.Want})
	switch {
	case err != nil:
		p.Skip("state not decoded")
	case d == nil:
		p.Check()
	case x.unstable(func(a, b *answer) bool { return a.reference == b.reference && !bytes.Equal(a.state, b.state) }):
		p.Skip(skipUnstable)
	default:
		p.Check()
		where, cause := x.where().Diverged(), "the same operations"
		if o := x.lastWriter(d); o != nil {
			where, cause = where.Ops(o.ID), "the same "+describeKind(o)
		}
		p.Fail(where, "from %s, %s and %s derive %s", cause, x.a.release, x.b.release, d)
	}
}

// fold computes both reference states, or returns why it does not.
func (x *comparison) fold(budget *int) (why string) {
	if len(x.set.Invalid) > 0 {
		return "replica has invalid operations"
	}
	for _, s := range [...]*model.ReferenceState{x.a.reference, x.b.reference} {
		if s.Want != nil {
			continue
		}
		if *budget -= len(x.set.Ops); *budget < 0 {
			return "state not folded"
		}
		if x.set.Fold(s) != nil {
			return "replica has invalid operations"
		}
	}
	return ""
}

// lastWriter returns the operation with the highest clock among those that change what differs, or nil.
func (x *comparison) lastWriter(d *stateDiff) (last *model.Operation) {
	for _, o := range x.set.Ops {
		touches := func(c model.Change) bool { return c.Element == d.element && (d.name == "" || c.Name == d.name) }
		if (last == nil || o.Header.Clock > last.Header.Clock) && slices.ContainsFunc(o.Changes(), touches) {
			last = o
		}
	}
	return last
}
