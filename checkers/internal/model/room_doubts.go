package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// roomsAtEnd returns the rooms for a reader of all of a space's operations, or nil before charter version 3.
func (s *Space) roomsAtEnd() *Rooms {
	if !feature.RoomRights.InCharter(s.CharterVersion()) {
		return nil
	}
	v := s.invalidations()
	if v.rooms == nil {
		v.rooms = s.newRooms(s.StoredOps(), v.all, s.findApplicable, s.AlwaysForbidden)
	}
	return v.rooms
}

// roomDoubt asks what a host may have concluded about rooms by a time, whichever operations it had. Any attempt to remove a
// user counts, and only the creator is certainly a manager.
type roomDoubt struct {
	*roomIndex
	by      time.Duration
	certain map[*roomChange]bool
}

// MayBeRefusedByRoom reports whether some host may have treated an operation as invalidated by a room, at or before a time.
func (o *Operation) MayBeRefusedByRoom(by time.Duration) bool {
	rooms := o.Space.roomsAtEnd()
	if rooms == nil || len(rooms.byID) == 0 || rooms.isOld(o) {
		return false
	}
	d := &roomDoubt{roomIndex: rooms.roomIndex, by: by}
	n := rooms.needsOf(o, false)
	mayBeOutside := func(room *roomHistory) bool { return !d.isMember(room, o) }
	mayBeNoManager := func(room *roomHistory) bool { return !d.isManager(room, o) }
	mayBar := func(room *roomHistory) bool { return d.mayBeBarred(room, o) && !d.isMember(room, o) }
	switch {
	case n.impossible:
		return true
	case n.change && (rooms.changeBy[o] == nil || !d.stands(rooms.changeBy[o])):
		return true
	case n.scope != nil && mayBeOutside(n.scope):
		return true
	}
	return slices.ContainsFunc(n.membership, mayBeOutside) || slices.ContainsFunc(slices.Concat(n.title, n.deletion), mayBeNoManager) ||
		slices.ContainsFunc(slices.Concat(n.channels...), mayBar)
}

// mayPrecede reports whether an operation may have existed by the time, and does not follow another.
func (d *roomDoubt) mayPrecede(r, o *Operation) bool {
	return r != o && (!r.Honest || r.At <= d.by || d.space.follows(o, r)) && !d.space.follows(r, o)
}

func (d *roomDoubt) mayBeBarred(room *roomHistory, o *Operation) bool {
	return slices.ContainsFunc(room.naming[o.User], func(r *roomChange) bool { return !r.adds && r.User != o.User && d.mayPrecede(r.Operation, o) })
}

// lasts reports whether nothing may have ended an addition before an operation of its user.
func (d *roomDoubt) lasts(a *roomChange, o *Operation) bool {
	mayEnd := func(r *Operation) bool { return d.mayPrecede(r, o) && !d.space.follows(a.Operation, r) }
	return !slices.ContainsFunc(d.roomOf[a.Operation].naming[a.user], func(r *roomChange) bool { return !r.adds && mayEnd(r.Operation) }) &&
		!slices.ContainsFunc(d.space.revokes[a.user], func(r *RightsOp) bool { return r.Remainder.Role == 0 && d.space.follows(o, r.Op) && mayEnd(r.Op) })
}

func (d *roomDoubt) isMember(room *roomHistory, o *Operation) bool {
	return slices.ContainsFunc(room.naming[o.User], func(a *roomChange) bool {
		return a.adds && d.space.follows(o, a.Operation) && d.lasts(a, o) && d.stands(a)
	})
}

func (d *roomDoubt) isManager(room *roomHistory, o *Operation) bool {
	c := room.creation
	return o.User == c.user && d.space.follows(o, c.Operation) && d.lasts(c, o) && d.stands(c)
}

// stands reports whether a change has certainly had effect.
func (d *roomDoubt) stands(c *roomChange) bool {
	stands, isKnown := d.certain[c]
	if !isKnown {
		stands = c.Honest && !c.mayLackRights(d.by) && d.isEntitled(c)
		if d.certain == nil {
			d.certain = map[*roomChange]bool{}
		}
		d.certain[c] = stands
	}
	return stands
}

func (d *roomDoubt) isEntitled(c *roomChange) bool {
	o, room := c.Operation, d.roomOf[c.Operation]
	isOwn := c.user == o.User
	switch {
	case c == room.creation:
		return true
	case isOwn && c.adds:
		mayOppose := func(r *roomChange) bool {
			return !r.adds && d.mayPrecede(r.Operation, o) && !d.space.follows(o, r.Operation)
		}
		isOpen := room.Kind == GuildRoom && d.stands(room.creation)
		return isOpen && !d.mayBeBarred(room, o) && !slices.ContainsFunc(room.naming[c.user], mayOppose)
	case isOwn:
		return d.stands(room.creation)
	case c.adds && room.Kind != PrivateRoom:
		return d.isMember(room, o)
	}
	return d.isManager(room, o)
}
