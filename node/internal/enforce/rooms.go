package enforce

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// From op.CharterV3 on, each room is a rights.Group, and a write has no effect unless the group allows it (room_writes.go).
// That is a third thing on which a verdict depends. It is no domain rule, since those never look at other values.

// roomState holds the rooms of a space.
type roomState struct {
	groups    *rights.Groups // nil until there is a room
	ofChannel map[op.Element][]*rights.Group

	refused   map[uint32]bool // the entries that a room does not allow
	unsettled []uint32        // those of them that no checkpoint covered when they were checked, ascending
	managing  []uint32        // the entries that need a manager, ascending

	changedMembers bool // with the last entry
}

// Rooms returns the rooms of the space. It is nil before op.CharterV3, and may be without any room.
func (f *Enforcer) Rooms() *rights.Groups { return f.rooms.groups }

// RefusedByRoom reports whether a room does not allow an entry, which is then Forbidden.
func (f *Enforcer) RefusedByRoom(index uint32) bool { return f.rooms.refused[index] }

// ChangedMembers reports whether the last entry has made a change of a room's members valid or void.
func (f *Enforcer) ChangedMembers() bool { return f.rooms.changedMembers }

// reviewRooms takes the next entry, the earlier ones whose domain rules were checked again, and whether that changed any
// verdict. It returns the entries on which the rooms have another verdict now.
func (f *Enforcer) reviewRooms(e *journal.Entry, rechecked []uint32, anyChanged bool) (changed []uint32) {
	if !feature.RoomRights.InCharter(f.space.Log.Charter().Version) {
		return nil
	}
	r := &f.rooms
	f.recordRoomEvent(e)
	due := append(rechecked, e.Index)
	if r.groups != nil {
		if anyChanged {
			r.groups.Doubt()
		}
		revised := r.groups.Settle()
		r.changedMembers = len(revised.Events) > 0
		due = append(due, f.dueAfter(revised, e)...)
	}
	if e.Op.Certified != nil {
		due = append(due, r.unsettled...)
		r.unsettled = nil
	}
	for _, i := range due {
		if f.checkRooms(i) {
			changed = append(changed, i)
		}
	}
	return changed
}

// recordRoomEvent passes an entry to the groups, which begin with the first room.
func (f *Enforcer) recordRoomEvent(e *journal.Entry) {
	r := &f.rooms
	w, applies := f.write(e.Index)
	creates := ""
	if applies {
		creates = roomVertexAt(&w, 0)
	}
	if r.groups == nil && creates == roomType {
		r.groups = f.space.Rights.NewGroups(f.space.Log, func(i uint32) bool { return f.forbidden[i] })
		r.ofChannel = map[op.Element][]*rights.Group{}
	}
	if r.groups == nil || !r.groups.Follow(e.Index) {
		return
	}
	own := op.ElementOf(w.ID, 0)
	switch creates {
	case roomType:
		channel := targetOf(&w, own, talksIn)
		room := r.groups.Found(e.Index, own, opennessOf(written[string](&w, own, "kind")))
		r.ofChannel[channel] = append(r.ofChannel[channel], room)
	case membershipType:
		room, user := r.groups.Of(targetOf(&w, own, inRoom)), written[[]byte](&w, own, "user")
		if room != nil && len(user) == len(op.Key{}) {
			room.Change(e.Index, op.Key(user), written[bool](&w, own, "member"))
		}
	}
}

// opennessOf returns who adds members to a kind of room. An unknown kind is private.
func opennessOf(kind string) rights.Openness {
	switch kind {
	case "team":
		return rights.ByMembers
	case "guild":
		return rights.ByAnyone
	}
	return rights.ByManager
}

// dueAfter returns the entries, up to the latest, whose verdict may follow what the groups have revised.
func (f *Enforcer) dueAfter(revised rights.Revised, latest *journal.Entry) []uint32 {
	if !revised.Any {
		return nil
	}
	due, log := slices.Concat(revised.Events, f.rooms.managing), f.space.Log
	if !revised.Everyone && len(revised.Users) == 0 {
		return due
	}
	users := map[op.Key]bool{}
	for _, user := range revised.Users {
		users[user] = true
	}
	for _, e := range log.Entries[:latest.Index] {
		if revised.Everyone || users[*log.User(e)] {
			due = append(due, e.Index)
		}
	}
	return due
}

// checkRooms computes the rooms' verdict on an entry, and reports whether that changed.
func (f *Enforcer) checkRooms(index uint32) (changed bool) {
	r := &f.rooms
	w, applies := f.write(index)
	if !applies {
		return false
	}
	f.current = index
	c := roomCheck{
		roomState: r, Write: w, facts: (*entryFacts)(f), scope: f.space.Plain.Op(index).Scope, entry: index,
		isOld: f.space.Log.Inherited(index),
	}
	refused := !c.allows()
	if c.needsManager {
		r.managing = insert(r.managing, index)
	}
	checkpoints := f.space.Rights.Checkpoints(f.space.Log)
	if refused && checkpoints != nil && checkpoints.Covering(index) == nil {
		r.unsettled = insert(r.unsettled, index)
	}
	if refused == r.refused[index] {
		return false
	}
	if r.refused == nil {
		r.refused = map[uint32]bool{}
	}
	r.refused[index] = refused
	return true
}

// BarsDraft reports whether a draft writes in the channel of a room whose manager has removed a user. The requests of rooms
// check the rest themselves, and a private write needs a member.
func (f *Enforcer) BarsDraft(d *op.Draft, user op.Key) bool {
	if f.rooms.groups == nil {
		return false
	}
	w := module.Write{Kind: d.Kind, Mutations: d.Mutations, Author: &user}
	c := roomCheck{roomState: &f.rooms, Write: w, facts: draftFacts{Enforcer: f, user: user}, isDraft: true}
	return slices.ContainsFunc(d.Mutations, func(m op.Mutation) bool { return c.isBarredFrom(c.channelOf(&m)) })
}

// Deciders returns the users whose changes of rooms can decide whether an entry has effect. Whoever is not among them can gain a
// say only through a change by one of them.
func (f *Enforcer) Deciders(index uint32) (users []op.Key) {
	w, applies := f.write(index)
	if !applies {
		return nil
	}
	c := roomCheck{roomState: &f.rooms, Write: w, facts: draftFacts{Enforcer: f}}
	rooms := []*rights.Group{c.groups.Of(op.Element(f.space.Plain.Op(index).Scope))}
	for i := range w.Mutations {
		m := &w.Mutations[i]
		channel := c.channelOf(m)
		rooms = append(rooms, c.groups.Of(m.Element), c.groups.Of(m.To))
		rooms = append(rooms, c.ofChannel[channel]...)
		if creation, known := c.facts.Lookup(channel.Op()); known { // who may have given it a room that the node cannot read
			users = append(users, *creation.Author)
		}
	}
	for _, room := range rooms {
		if room != nil {
			users = append(users, room.Users()...)
		}
	}
	return users
}
