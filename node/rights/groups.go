package rights

import (
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A group is some of a space's users, such as the members of a room. Its founding and its additions are grants, and its
// removals are revokes, which are decided like those of the space: a removal wins over a concurrent addition of its target,
// voids what the target did concurrently, and leaves alone what an earlier checkpoint covers.
//
// Three things differ. These are ordinary writes, which a replica may be unable to read, so they decide effect and never
// admission. A group has no admin but a manager, who follows from its members (group_verdicts.go). And a revoke in the space
// is also a departure from every group.

// Openness says who may add members to a group.
type Openness uint8

const (
	ByManager Openness = iota
	ByMembers
	ByAnyone // users also add themselves, unless the manager has removed them
)

// uncovered is the height of an entry that no checkpoint covers.
const uncovered = math.MaxUint64

// Groups holds the groups of one space. Its getters accept a nil receiver.
type Groups struct {
	outer     *index
	inner     *space // its rights operations are the events, and its identities the seats
	forbidden func(entry uint32) bool

	events     []groupEvent // by their numbers in inner
	all        bitset       // the numbers of all events
	verdicts   resolution   // only its void set is used
	byID       map[op.Element]*Group
	byEntry    map[uint32]uint32   // the events other than departures
	seats      map[op.Key][]seat   // of each user
	departures map[op.Key][]uint32 // likewise

	seen      outerState
	doubtful  bool     // forbidden may have changed
	unsettled []*Group // those whose events have changed since Settle
	revised   Revised  // so far
	revision  uint64
	parents   []uint32 // scratch space
}

// Group is one group.
type Group struct {
	Founder  op.Key
	Openness Openness

	*Groups
	founding uint32
	numbers  []uint32          // of its events and of its users' departures, ascending
	users    []op.Key          // all that its events name, in the order of arrival
	seatOf   map[op.Key]uint32 // their identity numbers in inner
	carried  []uint32          // the changes from before an upgrade that took effect, by clock and id

	isUnsettled bool
	from        uint64 // if it is unsettled: the lowest height whose verdicts may be wrong
}

// seat is a user's identity in one group.
type seat struct {
	group  *Group
	number uint32
}

type eventKind uint8

const (
	founding eventKind = iota
	addition           // by another user
	joining
	ousting // a removal by another user
	leaving
	departure // a revoke in the space, for one of its targets
)

// groupEvent is a change of one user's membership.
type groupEvent struct {
	kind         eventKind
	entry        uint32
	group        *Group // nil for a departure
	author, user op.Key
	revoke       removal // in the space, for a departure

	outerVerdict
	allowed   ternary // by its own causal past; maybe until that is decided
	ancestors bitset  // of a removal: the entries in its causal past; nil until they are needed
}

// outerVerdict is what the space says about an event.
type outerVerdict struct {
	height uint64 // 0 in the causal past of an upgrade
	void   bool
}

// outerState changes whenever an outerVerdict may.
type outerState struct {
	evaluated int
	revision  uint64
	latest    *finality.Point
}

// Revised says which writes may have another standing in a group than before.
type Revised struct {
	Any      bool     // some verdict or height has changed
	Events   []uint32 // the entries of the events that became void or valid
	Users    []op.Key // whose writes
	Everyone bool
}

// NewGroups returns the groups of a space, without any. forbidden reports whether an entry has no effect for a reason
// other than the rights.
func (r *Rights) NewGroups(l *journal.Log, forbidden func(entry uint32) bool) *Groups {
	return &Groups{
		outer: r.indexOf(l), inner: newSpace(nil), forbidden: forbidden, byID: map[op.Element]*Group{},
		byEntry: map[uint32]uint32{}, seats: map[op.Key][]seat{}, departures: map[op.Key][]uint32{},
	}
}

// Of returns a group, or nil.
func (g *Groups) Of(id op.Element) *Group {
	if g == nil {
		return nil
	}
	return g.byID[id]
}

// Users returns all that the group's events name, in an order that is specific to this node. The caller must not modify them.
func (x *Group) Users() []op.Key { return x.users }

// Revision returns a number that changes whenever an answer about a group may have changed, unless the space's Roster says so.
func (g *Groups) Revision() uint64 {
	if g == nil {
		return 0
	}
	return g.revision
}

// Follow indexes the entries up to and including one, which the rights have evaluated. It reports whether that is the last one
// indexed, and not yet an event. Only then may it be passed to Found or Change.
func (g *Groups) Follow(entry uint32) (isOpen bool) {
	s, log := g.inner, g.outer.log
	for s.count <= entry {
		next := run{from: s.count}
		if len(g.events) > 0 {
			g.parents = log.AppendCauses(g.parents[:0], log.Entry(s.count))
			next.set = s.sets.join(s.runs, g.parents)
		}
		s.runs.add(next)
		s.count++
		g.addDepartures(next.from)
	}
	_, isEvent := g.byEntry[entry]
	return entry == s.count-1 && !isEvent
}

func (g *Groups) addDepartures(entry uint32) {
	k := g.outer.runs.of(entry).rightsOp
	if k == 0 {
		return
	}
	r := &g.outer.rightsOps[k-1]
	if r.kind != kindRevoke || r.keeps != None {
		return
	}
	for _, x := range r.targets {
		user := g.outer.identities[x].key
		// As a demotion, it ends grants and opposes nothing: the space has decided on its target's concurrent operations.
		n := g.add(groupEvent{kind: departure, entry: entry, user: user, revoke: removal{k - 1, x}}, opSummary{kind: kindRecall, keeps: Guest}, None)
		g.departures[user] = append(g.departures[user], n)
		for _, held := range g.seats[user] {
			held.group.attach(held.number, n)
		}
	}
}

// Found records that an entry founds a group, with its user as the first member.
func (g *Groups) Found(entry uint32, id op.Element, openness Openness) *Group {
	user := *g.outer.log.User(g.outer.log.Entry(entry))
	x := &Group{Founder: user, Openness: openness, Groups: g, founding: uint32(len(g.events)), seatOf: map[op.Key]uint32{}}
	g.byID[id] = x
	x.record(groupEvent{kind: founding, entry: entry, author: user, user: user})
	return x
}

// Change records that an entry adds a user to a group, or removes one. It ignores an entry that does not follow the founding.
func (x *Group) Change(entry uint32, user op.Key, add bool) {
	if !x.pastOf(entry).has(x.founding) {
		return
	}
	e := groupEvent{entry: entry, author: *x.outer.log.User(x.outer.log.Entry(entry)), user: user}
	switch own := e.author == user; {
	case add && own:
		e.kind = joining
	case add:
		e.kind = addition
	case own:
		e.kind = leaving
	default:
		e.kind = ousting
	}
	x.record(e)
}

// record adds an event of the group. Like a recall, a removal stays valid whatever happens to its author in the group:
// otherwise a manager who leaves could bring back those whom it has removed.
func (x *Group) record(e groupEvent) {
	e.group = x
	summary, required := opSummary{kind: kindGrant, author: x.seat(e.author)}, None
	target := x.seat(e.user)
	if e.kind == addition {
		required = Member
	}
	if e.removes() {
		summary.kind = kindRecall
	}
	n := x.add(e, summary, required)
	x.byEntry[e.entry] = n
	x.attach(target, n)
}

func (e *groupEvent) removes() bool { return e.kind >= ousting }

// add numbers an event of the last indexed entry.
func (g *Groups) add(e groupEvent, summary opSummary, required Role) uint32 {
	s, n, o := g.inner, uint32(len(g.events)), g.outer.log.Op(e.entry)
	summary.clock, summary.id = o.Clock, o.ID
	last := &s.runs[len(s.runs)-1]
	s.rightsOps = appendTight(s.rightsOps, rightsOp{opSummary: summary, at: e.entry, past: last.set, requiredRole: required})
	if with := s.sets.add(last.set, n); last.from == e.entry {
		last.set = with
	} else {
		s.runs = appendTight(s.runs, run{from: e.entry, set: with})
	}
	e.outerVerdict, e.allowed = g.outerVerdictOn(&e), maybe
	g.events = appendTight(g.events, e)
	g.all.set(n)
	g.verdicts.void.set(n) // until it is settled
	return n
}

// seat returns a user's identity number in the group, and assigns one if there is none.
func (x *Group) seat(user op.Key) uint32 {
	number, seated := x.seatOf[user]
	if seated {
		return number
	}
	number = uint32(len(x.inner.identities))
	x.inner.mention(number).key = user
	x.seatOf[user] = number
	x.users = append(x.users, user)
	x.seats[user] = append(x.seats[user], seat{x, number})
	for _, n := range x.departures[user] {
		x.attach(number, n)
	}
	return number
}

// attach makes an event count for one of the group's seats.
func (x *Group) attach(seat, n uint32) {
	p, e := &x.inner.identities[seat], &x.events[n]
	if e.removes() {
		p.revokes = append(p.revokes, n)
	} else {
		p.grants = append(p.grants, roleGrant{n, Member})
	}
	at, _ := slices.BinarySearch(x.numbers, n)
	x.numbers = slices.Insert(x.numbers, at, n)
	x.unsettle(e.height, e.height != uncovered)
}

func (g *Groups) pastOf(entry uint32) bitset { return g.inner.sets.all[g.inner.runs.of(entry).set] }

// heightOf returns that of the first checkpoint that covers an entry.
func (g *Groups) heightOf(entry uint32) uint64 {
	if g.outer.log.Inherited(entry) {
		return 0
	}
	p := g.outer.covering(entry)
	if p == nil {
		return uncovered
	}
	return p.Height
}

func (g *Groups) outerVerdictOn(e *groupEvent) outerVerdict {
	v := outerVerdict{height: g.heightOf(e.entry)}
	if e.kind != departure {
		v.void = g.outer.effect.voided.has(e.entry) || g.forbidden(e.entry)
		return v
	}
	v.void = g.outer.effect.resolution.effective(e.revoke) != yes
	if v.height == 0 { // the older rules gave rooms back to a user who returned
		hadReturned := func(upgrade uint32) bool { return g.outer.roleBefore(upgrade, e.user) != None }
		v.void = v.void || slices.ContainsFunc(g.outer.log.Upgrades(), hadReturned)
	}
	return v
}

// roleBefore returns the role that an entry's causal past gives an identity, as admission sees it.
func (b *index) roleBefore(entry uint32, identity op.Key) Role {
	x, numbered := b.numberOf(identity)
	if !numbered {
		return b.founderRole(identity)
	}
	return b.roleBy(x, *b.claimIn(b.runs.of(entry).set, None))
}
