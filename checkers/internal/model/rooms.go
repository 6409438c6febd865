package model

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// Rooms says who is in which room under charter version 3, for one set of operations. Each question is answered from its
// definition, by recursion over causal pasts.
//
//   - A removal stands if its author removes itself, or was the manager by its own causal past and is not removed at a lower height.
//   - An addition stands if its author was entitled by its causal past, was a member through additions that stand, and is not
//     removed concurrently at the same or a lower height.
//   - A user is a member by an addition that stands and follows all of the user's removals and revocations.
type Rooms struct {
	*roomIndex
	authz     *AuthzResult
	hasEffect func(*Operation) bool // apart from the rooms

	upgrades []*Operation
	verdicts map[sightedChange]bool
	carried  map[*roomHistory][]*roomChange
}

// sightedChange is a change as seen from an operation that knows only its causal past and the lower heights, or from nil, which
// knows all.
type sightedChange struct {
	*roomChange
	from *Operation
}

// Room is one room of a set.
type Room struct {
	*roomHistory
	rooms *Rooms
}

func (s *Space) newRooms(ops []*Operation, authz *AuthzResult, find func(decode.Key) *Operation, isForbidden func(*Operation) bool) *Rooms {
	upgrades := slices.DeleteFunc(slices.Clone(s.Upgrades()), func(u *Operation) bool { return !slices.Contains(ops, u) })
	return &Rooms{
		roomIndex: s.indexRooms(ops, find), authz: authz, upgrades: upgrades,
		hasEffect: func(o *Operation) bool { return !authz.IsVoid(o) && !isForbidden(o) },
		verdicts:  map[sightedChange]bool{}, carried: map[*roomHistory][]*roomChange{},
	}
}

// Rooms returns the rooms as the hosts of a state have them, or nil before charter version 3.
func (k *OpSet) Rooms(s *ReferenceState) *Rooms {
	k.Forbidden(s)
	return s.rooms
}

// applyRooms adds the operations that their rooms refuse to those that the domain rules forbid in a state.
func (k *OpSet) applyRooms(s *ReferenceState, applied func(*Operation) bool) {
	if !feature.RoomRights.InCharter(k.CharterVersion()) {
		return
	}
	byRules := map[*Operation]bool{}
	for _, o := range s.forbidden {
		byRules[o.Operation] = true
	}
	find := func(id decode.Key) *Operation {
		if o := k.Space.byID[id]; o != nil && applied(o) {
			return o
		}
		return nil
	}
	s.rooms = k.Space.newRooms(k.Ops, k.Authz, find, func(o *Operation) bool { return byRules[o] })
	for _, o := range k.Ops {
		if applied(o) && !byRules[o] && s.rooms.Refuses(o) {
			s.forbidden = append(s.forbidden, ForbiddenOp{o, []Breach{{o.Changes()[0], "write that its room does not allow"}}})
		}
	}
}

// Of returns a room, or nil. The receiver may be nil.
func (v *Rooms) Of(id decode.ElementID) *Room {
	if v == nil || v.byID[id] == nil {
		return nil
	}
	return &Room{v.byID[id], v}
}

// Refuses reports whether an operation of the set has no effect because of a room. The receiver may be nil.
func (v *Rooms) Refuses(o *Operation) bool {
	if v == nil {
		return false
	}
	n := v.needsOf(o, v.isOld(o))
	isOutside := func(room *roomHistory) bool { return !v.hasAt(room, o.User, o) }
	isNoManager := func(room *roomHistory) bool { return isOutside(room) || v.managerBefore(room, o) != o.User }
	mayNotDelete := func(room *roomHistory) bool {
		isAbandoned := v.space.follows(o, room.creation.Operation) && v.managerBefore(room, o) == decode.Key{}
		return isNoManager(room) && !(isAbandoned && roleBefore(o, o.User) >= RoleAdmin)
	}
	isBarred := func(rooms []*roomHistory) bool {
		bars := func(room *roomHistory) bool { return v.barsAt(room, o.User, o, nil) }
		return slices.ContainsFunc(rooms, bars) && !slices.ContainsFunc(rooms, func(room *roomHistory) bool { return !isOutside(room) })
	}
	switch {
	case n.impossible:
		return true
	case n.change && (v.changeBy[o] == nil || !v.stands(v.changeBy[o], nil)):
		return true
	case n.scope != nil && v.hasEffect(n.scope.creation.Operation) && isOutside(n.scope):
		return true
	}
	return slices.ContainsFunc(n.membership, isOutside) || slices.ContainsFunc(n.title, isNoManager) ||
		slices.ContainsFunc(n.deletion, mayNotDelete) || slices.ContainsFunc(n.channels, isBarred)
}

func roleBefore(o *Operation, user decode.Key) int {
	return o.Space.admissionOf(o).RoleIn(o.RightsPast)(user)
}

// isOld reports whether an upgrade follows an operation.
func (v *Rooms) isOld(o *Operation) bool {
	return slices.ContainsFunc(v.upgrades, func(u *Operation) bool { return v.space.follows(u, o) })
}

func (v *Rooms) height(o *Operation) int {
	switch {
	case o == nil:
		return math.MaxInt
	case v.isOld(o):
		return -1
	}
	return v.authz.Chain.Height(o)
}

// knows reports whether an operation follows another. nil follows all.
func (v *Rooms) knows(o, earlier *Operation) bool { return o == nil || v.space.follows(o, earlier) }

func (v *Rooms) stands(c *roomChange, from *Operation) bool {
	if !c.adds || v.height(c.Operation) < v.height(from) {
		from = nil // the verdict is the same
	}
	key := sightedChange{c, from}
	stands, isKnown := v.verdicts[key]
	if !isKnown {
		stands = v.decide(c, from)
		v.verdicts[key] = stands
	}
	return stands
}

func (v *Rooms) decide(c *roomChange, from *Operation) bool {
	o, room := c.Operation, v.roomOf[c.Operation]
	isOwn := c.user == o.User
	switch {
	case !v.hasEffect(o) || !v.hasEffect(room.creation.Operation):
		return false
	case c == room.creation:
		return true
	case v.isOld(o):
		return v.standsAfterUpgrade(room, c)
	case !c.adds && isOwn:
		return true
	case !c.adds:
		isFinalRemoval := func(r *roomChange) bool { return v.height(r.Operation) < v.height(o) && v.opposes(r, o, nil) }
		return v.managerBefore(room, o) == o.User && !slices.ContainsFunc(room.naming[o.User], isFinalRemoval)
	case slices.ContainsFunc(room.naming[o.User], func(r *roomChange) bool { return v.opposes(r, o, from) }):
		return false
	case isOwn:
		return room.Kind == GuildRoom && !v.barsAt(room, c.user, o, o)
	}
	return v.seniorAddition(room, o.User, o, from) != nil && (room.Kind != PrivateRoom || v.managerBefore(room, o) == o.User)
}

// opposes reports whether a change is a removal that stands against a concurrent operation of its target.
func (v *Rooms) opposes(r *roomChange, o, from *Operation) bool {
	if r.adds || o == nil || v.height(r.Operation) > v.height(o) || !v.space.areConcurrent(r.Operation, o) {
		return false
	}
	isSeen := v.height(r.Operation) < v.height(from) || v.knows(from, r.Operation)
	return isSeen && v.stands(r, nil)
}

// seniorAddition returns the first addition by which the causal past of an operation makes a user a member, or nil.
func (v *Rooms) seniorAddition(room *roomHistory, user decode.Key, o, from *Operation) (first *roomChange) {
	for _, a := range room.naming[user] {
		if !a.adds || !v.knows(o, a.Operation) || !v.stands(a, from) {
			continue
		}
		ends := func(r *Operation) bool { return v.knows(o, r) && !v.space.follows(a.Operation, r) }
		isRemoved := slices.ContainsFunc(room.naming[user], func(r *roomChange) bool { return !r.adds && ends(r.Operation) && v.stands(r, nil) })
		hasGone := slices.ContainsFunc(v.space.revokes[user], func(r *RightsOp) bool { return ends(r.Op) && v.endsMemberships(r, user) })
		if !isRemoved && !hasGone && (first == nil || v.bySeniority(a, first) < 0) {
			first = a
		}
	}
	return first
}

// endsMemberships reports whether a revocation ends a user's. One from before the upgrade does not if the user was back by then.
func (v *Rooms) endsMemberships(r *RightsOp, user decode.Key) bool {
	if r.Remainder.Role > 0 || !v.authz.RightsOps.Has(r.Number) || !v.authz.binds(r, user) {
		return false
	}
	return !v.isOld(r.Op) || !slices.ContainsFunc(v.upgrades, func(u *Operation) bool { return roleBefore(u, user) > 0 })
}

func (v *Rooms) bySeniority(a, b *roomChange) int {
	return cmp.Or(cmp.Compare(v.height(a.Operation), v.height(b.Operation)), byClock(a.Operation, b.Operation))
}

func byClock(a, b *Operation) int {
	return cmp.Or(cmp.Compare(a.Header.Clock, b.Header.Clock), bytes.Compare(a.ID[:], b.ID[:]))
}

// membersBefore returns the members by the causal past of an operation alone, or of all, the longest-serving first.
func (v *Rooms) membersBefore(room *roomHistory, o *Operation) (members []decode.Key) {
	var additions []*roomChange
	for _, c := range room.changes {
		if c.adds && v.seniorAddition(room, c.user, o, o) == c {
			additions = append(additions, c)
		}
	}
	slices.SortFunc(additions, v.bySeniority)
	for _, c := range additions {
		members = append(members, c.user)
	}
	return members
}

// managerBefore returns the first of membersBefore who may write in the space, or zero.
func (v *Rooms) managerBefore(room *roomHistory, o *Operation) decode.Key {
	role := v.authz.RoleIn(v.authz.RightsOps)
	if o != nil {
		role = v.space.admissionOf(o).RoleIn(o.RightsPast)
	}
	if v.seniorAddition(room, room.Creator(), o, o) == room.creation && role(room.Creator()) >= RoleMember {
		return room.Creator() // nobody is more senior
	}
	for _, user := range v.membersBefore(room, o) {
		if role(user) >= RoleMember {
			return user
		}
	}
	return decode.Key{}
}

// hasAt reports whether a user is a member for an operation, or for nil now.
func (v *Rooms) hasAt(room *roomHistory, user decode.Key, o *Operation) bool {
	if o != nil && v.isOld(o) {
		return slices.Contains(oldMembers(room, v.carriedOver(room), o), user)
	}
	isOpposed := slices.ContainsFunc(room.naming[user], func(r *roomChange) bool { return v.opposes(r, o, nil) })
	return !isOpposed && v.seniorAddition(room, user, o, nil) != nil
}

// barsAt reports whether, for an operation or for nil now, another has removed a user whom nobody has added since.
func (v *Rooms) barsAt(room *roomHistory, user decode.Key, o, from *Operation) bool {
	return slices.ContainsFunc(room.naming[user], func(r *roomChange) bool {
		if r.adds || r.User == user {
			return false
		}
		if !v.knows(o, r.Operation) {
			return from == nil && v.opposes(r, o, nil)
		}
		lifts := func(a *roomChange) bool {
			return a.adds && v.knows(o, a.Operation) && v.space.follows(a.Operation, r.Operation) && v.stands(a, from)
		}
		return v.stands(r, nil) && !slices.ContainsFunc(room.naming[user], lifts)
	})
}

// standsAfterUpgrade reports whether a change from before the upgrade took effect, and is no removal that was undone by then.
func (v *Rooms) standsAfterUpgrade(room *roomHistory, c *roomChange) bool {
	carried := v.carriedOver(room)
	i := slices.Index(carried, c)
	return i >= 0 && (c.adds || !slices.ContainsFunc(carried[i+1:], func(later *roomChange) bool { return later.user == c.user }))
}

// carriedOver returns the changes from before the upgrade that took effect by the older rules, in their order.
func (v *Rooms) carriedOver(room *roomHistory) []*roomChange {
	carried, isKnown := v.carried[room]
	if isKnown {
		return carried
	}
	for _, c := range slices.SortedFunc(slices.Values(room.changes[1:]), func(a, b *roomChange) int { return byClock(a.Operation, b.Operation) }) {
		if !v.isOld(c.Operation) || !v.hasEffect(c.Operation) {
			continue
		}
		members := oldMembers(room, carried, c.Operation)
		if c.adds != slices.Contains(members, c.user) && MayChangeOldRoom(room.Kind, room.Creator(), members, c.User, c.user, c.adds) {
			carried = append(carried, c)
		}
	}
	v.carried[room] = carried
	return carried
}

// oldMembers returns the members after those of some changes that precede an operation by clock and id.
func oldMembers(room *roomHistory, changes []*roomChange, o *Operation) []decode.Key {
	members := []decode.Key{room.Creator()}
	for _, c := range changes {
		if byClock(c.Operation, o) >= 0 {
			break
		}
		members = slices.DeleteFunc(members, func(user decode.Key) bool { return user == c.user })
		if c.adds {
			members = append(members, c.user)
		}
	}
	return members
}

// MayChangeOldRoom reports whether charter versions 1 and 2 let an author add a user to a room with some members, or remove one.
func MayChangeOldRoom(kind string, creator decode.Key, members []decode.Key, author, user decode.Key, add bool) bool {
	switch {
	case user == creator:
		return false
	case author == creator:
		return true
	case !add:
		return author == user
	}
	return kind != PrivateRoom && slices.Contains(members, author) || kind == GuildRoom && author == user
}

// Members returns the members, the longest-serving first.
func (r *Room) Members() []decode.Key { return r.rooms.membersBefore(r.roomHistory, nil) }

// Manager returns the longest-serving member who may write in the space, or zero.
func (r *Room) Manager() decode.Key { return r.rooms.managerBefore(r.roomHistory, nil) }

// Has reports whether a user is a member.
func (r *Room) Has(user decode.Key) bool { return r.rooms.hasAt(r.roomHistory, user, nil) }

// HadAuthor reports whether the user of an operation made it as a member.
func (r *Room) HadAuthor(o *Operation) bool { return r.rooms.hasAt(r.roomHistory, o.User, o) }

// Bars reports whether the manager has removed a user whom nobody has added since.
func (r *Room) Bars(user decode.Key) bool { return r.rooms.barsAt(r.roomHistory, user, nil, nil) }
