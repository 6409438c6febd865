package rights

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Standpoint is a group as an operation finds it. It is valid until the next Settle.
type Standpoint struct {
	group    *Group
	past     bitset      // the events that the operation follows
	verdicts *resolution // on those
	entry    uint32
	height   uint64

	isNext  bool // it will follow all entries, and entry is unused
	isAlone bool // concurrent removals do not count
}

// Now returns the standpoint of an operation that follows all evaluated ones.
func (x *Group) Now() Standpoint {
	return Standpoint{group: x, past: x.all, verdicts: &x.verdicts, height: uncovered, isNext: true, isAlone: true}
}

// At returns the standpoint of an entry that Follow has indexed.
func (x *Group) At(entry uint32) Standpoint {
	return Standpoint{group: x, past: x.pastOf(entry), verdicts: &x.verdicts, entry: entry, height: x.heightOf(entry)}
}

// alone returns the standpoint without what is concurrent with it at its own height.
func (p Standpoint) alone() Standpoint {
	if !p.isAlone {
		p.verdicts, p.isAlone = p.group.decideWithin(p.height, p.past), true
	}
	return p
}

// FollowsFounding reports whether the operation's author knew of the group.
func (p Standpoint) FollowsFounding() bool { return p.past.has(p.group.founding) }

// Has reports whether a user is a member: by a valid addition that the operation follows, and without a concurrent removal.
func (p Standpoint) Has(user op.Key) bool {
	x := p.group
	if p.height == 0 {
		return x.wasMember(user, p.entry)
	}
	seat, seated := x.seatOf[user]
	if !seated {
		return false
	}
	role, _ := x.inner.role(seat, p.past, p.verdicts)
	return role == Member && !slices.ContainsFunc(x.inner.identities[seat].revokes, p.isOpposedBy)
}

// isOpposedBy reports whether a removal is valid, concurrent with the operation, and not of a later checkpoint.
func (p Standpoint) isOpposedBy(n uint32) bool {
	e := &p.group.events[n]
	if p.isAlone || e.kind == departure || p.past.has(n) || e.height > p.height || p.verdicts.valid(n) != yes {
		return false
	}
	return p.entry != e.entry && !p.group.precedes(p.entry, e)
}

// precedes reports whether an entry is in the causal past of a removal.
func (g *Groups) precedes(entry uint32, e *groupEvent) bool {
	if entry > e.entry {
		return false
	}
	if e.ancestors == nil { // many entries ask about several removals in turn, which the log's own cache does not serve
		log := g.outer.log
		e.ancestors.set(e.entry)
		for i := e.entry; i > 0; i-- {
			if !e.ancestors.has(i) {
				continue
			}
			g.parents = log.AppendCauses(g.parents[:0], log.Entry(i))
			for _, parent := range g.parents {
				e.ancestors.set(parent)
			}
		}
	}
	return e.ancestors.has(entry)
}

// hasFinalRemoval reports whether an earlier checkpoint covers a removal of a user that the operation does not follow.
func (p Standpoint) hasFinalRemoval(user op.Key) bool {
	x := p.group
	return slices.ContainsFunc(x.inner.identities[x.seatOf[user]].revokes, func(n uint32) bool {
		return x.events[n].height < p.height && p.isOpposedBy(n)
	})
}

// Bars reports whether the manager has removed a user, and the operation follows no addition since.
func (p Standpoint) Bars(user op.Key) bool {
	x := p.group
	seat, seated := x.seatOf[user]
	if !seated {
		return false
	}
	holder := &x.inner.identities[seat]
	return slices.ContainsFunc(holder.revokes, func(n uint32) bool {
		if x.events[n].kind != ousting {
			return false
		}
		lifts := func(g roleGrant) bool {
			return p.past.has(g.op) && p.verdicts.valid(g.op) == yes && x.inner.sets.all[x.inner.rightsOps[g.op].past].has(n)
		}
		return p.isOpposedBy(n) || p.past.has(n) && p.verdicts.valid(n) == yes && !slices.ContainsFunc(holder.grants, lifts)
	})
}

// Members returns the members by the operation's causal past, the longest-serving first: by the height, clock and id of the
// first addition that no removal has ended.
func (p Standpoint) Members() []op.Key {
	p = p.alone()
	x, s := p.group, p.group.inner
	bySeniority := func(a, b uint32) int {
		return cmp.Or(cmp.Compare(x.events[a].height, x.events[b].height), s.rightsOps[a].compare(&s.rightsOps[b]))
	}
	var additions []uint32
	for _, user := range x.users {
		seat := x.seatOf[user]
		var own []uint32
		for _, g := range s.identities[seat].grants {
			counts := p.past.has(g.op) && p.verdicts.valid(g.op) == yes
			if counts && s.survives(seat, Member, p.past, s.sets.all[s.rightsOps[g.op].past], p.verdicts) == yes {
				own = append(own, g.op)
			}
		}
		if own != nil {
			additions = append(additions, slices.MinFunc(own, bySeniority))
		}
	}
	slices.SortFunc(additions, bySeniority)
	members := make([]op.Key, len(additions))
	for i, n := range additions {
		members[i] = x.events[n].user
	}
	return members
}

// Manager returns the longest-serving member who may write in the space, or the zero key.
func (p Standpoint) Manager() op.Key {
	for _, user := range p.Members() {
		if p.RoleInSpace(user) >= Member {
			return user
		}
	}
	return op.Key{}
}

// RoleInSpace returns the role that the operation's causal past gives a user in the space.
func (p Standpoint) RoleInSpace(user op.Key) Role {
	if p.isNext {
		return Roster{p.group.outer}.Role(user)
	}
	return p.group.outer.roleBefore(p.entry, user)
}

// IsManagedBy reports whether the user of an operation is the manager, and is not removed concurrently.
func (p Standpoint) IsManagedBy(user op.Key) bool { return p.Has(user) && p.isManagedBy(user) }

// isManagedBy reports whether the user of an operation is the manager by its causal past.
func (p Standpoint) isManagedBy(user op.Key) bool {
	x := p.group
	if user == x.Founder && !p.isNext && p.FollowsFounding() { // the usual case, which needs no resolution
		founded := x.pastOf(x.events[x.founding].entry)
		isNews := func(n uint32) bool { return p.past.has(n) && !founded.has(n) }
		if !slices.ContainsFunc(x.inner.identities[x.seatOf[user]].revokes, isNews) {
			return true
		}
	}
	return p.Manager() == user
}
