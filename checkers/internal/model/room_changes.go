package model

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// The kinds of room.
const (
	PrivateRoom = "private"
	TeamRoom    = "team"
	GuildRoom   = "guild"
)

// roomSchema is the first whose operations create rooms.
const roomSchema = 4

// roomChange is an attempt to create a room, to add a user to one, or to remove one.
type roomChange struct {
	*Operation
	user decode.Key
	adds bool
}

// roomHistory is a room with all attempts to change its members that follow its creation.
type roomHistory struct {
	ID, Channel decode.ElementID
	Kind        string
	creation    *roomChange
	changes     []*roomChange // with the creation, parents first
	naming      map[decode.Key][]*roomChange
}

// Creator returns the user who created the room.
func (h *roomHistory) Creator() decode.Key { return h.creation.user }

// roomIndex holds the rooms that some operations create.
type roomIndex struct {
	space     *Space
	byID      map[decode.ElementID]*roomHistory
	ofChannel map[decode.ElementID][]*roomHistory
	changeBy  map[*Operation]*roomChange
	roomOf    map[*Operation]*roomHistory // of those changes
	find      func(decode.Key) *Operation // nil for an operation that is not there to be read
}

// roomFacts is what an operation says about rooms, in any set.
type roomFacts struct {
	vertex    *roomVertex // that its first mutation creates, or nil
	mutations []int       // the indexes of those that may need something of a room
}

// roomVertex is a decoded Room or RoomMembership.
type roomVertex struct {
	kind   string           // of a room; "" for a change of members
	target decode.ElementID // the channel of a room, or the room of a change
	user   []byte
	adds   bool
}

func (s *Space) roomFactsOf(o *Operation) (f roomFacts) {
	switch own := ElementOf(o, 0); s.roomVertexAt(o, 0) {
	case "Room":
		f.vertex = &roomVertex{kind: PrivateRoom, target: o.targetOf(own, "talks_in")}
		if kind := valueOf[string](o, own, "kind"); kind == TeamRoom || kind == GuildRoom {
			f.vertex.kind = kind
		}
	case "RoomMembership":
		f.vertex = &roomVertex{target: o.targetOf(own, "in_room"), user: valueOf[[]byte](o, own, "user"), adds: valueOf[bool](o, own, "member")}
	}
	for i, c := range o.Changes() {
		changesOlder := decode.Key(c.Element[:32]) != o.ID
		places := c.Code == CreateRelation && (c.Name == "in_room" || c.Name == "in_channel" || c.Name == "attached_to")
		if changesOlder || places || c.Code == MoveRelation || s.roomVertexAt(o, i) != "" {
			f.mutations = append(f.mutations, i)
		}
	}
	return f
}

// indexRooms indexes the operations among some that find returns.
func (s *Space) indexRooms(ops []*Operation, find func(decode.Key) *Operation) *roomIndex {
	x := &roomIndex{
		space: s, find: find, byID: map[decode.ElementID]*roomHistory{}, ofChannel: map[decode.ElementID][]*roomHistory{},
		changeBy: map[*Operation]*roomChange{}, roomOf: map[*Operation]*roomHistory{},
	}
	var relevant []*Operation
	for _, o := range ops {
		if s.factsOf(o).rooms.vertex != nil && find(o.ID) != nil {
			relevant = append(relevant, o)
		}
	}
	slices.SortFunc(relevant, func(a, b *Operation) int { return a.Index - b.Index })
	for _, o := range relevant {
		own, v := ElementOf(o, 0), o.facts.rooms.vertex
		if v.kind != "" {
			room := &roomHistory{ID: own, Channel: v.target, Kind: v.kind, naming: map[decode.Key][]*roomChange{}}
			room.creation = x.add(room, &roomChange{o, o.User, true})
			x.byID[own] = room
			x.ofChannel[room.Channel] = append(x.ofChannel[room.Channel], room)
			continue
		}
		room := x.byID[v.target]
		if room != nil && len(v.user) == len(decode.Key{}) && s.follows(o, room.creation.Operation) {
			x.add(room, &roomChange{o, decode.Key(v.user), v.adds})
		}
	}
	return x
}

func (x *roomIndex) add(room *roomHistory, c *roomChange) *roomChange {
	room.changes = append(room.changes, c)
	room.naming[c.user] = append(room.naming[c.user], c)
	x.changeBy[c.Operation], x.roomOf[c.Operation] = c, room
	return c
}

// roomVertexAt returns "Room" or "RoomMembership" if a mutation of an operation creates that, and otherwise "".
func (s *Space) roomVertexAt(o *Operation, i int) string {
	changes := o.Changes()
	if i >= len(changes) || changes[i].Code != CreateNode {
		return ""
	}
	name := changes[i].Name
	if name != "Room" && name != "RoomMembership" || s.vocabulary.SchemaOf(o.Kind) < roomSchema {
		return ""
	}
	return name
}

// follows reports whether an operation has another in its causal past. It keeps that past.
func (s *Space) follows(later, earlier *Operation) bool {
	if earlier.Index >= later.Index {
		return false
	}
	past, isKnown := s.roomPasts[later]
	if !isKnown {
		past = slices.Clone(s.PastOf(later)[:later.Index/64+1])
		if s.roomPasts == nil {
			s.roomPasts = map[*Operation]container.Bitset{}
		}
		s.roomPasts[later] = past
	}
	return past.Has(earlier.Index)
}

func (s *Space) areConcurrent(a, b *Operation) bool {
	return a != b && !s.follows(a, b) && !s.follows(b, a)
}

// targetOf returns the target of the last relation of a type that an operation creates from an element, or zero.
func (o *Operation) targetOf(from decode.ElementID, relation string) (target decode.ElementID) {
	changes := o.Changes()
	for i := range changes {
		if c := &changes[i]; c.Code == CreateRelation && c.Name == relation && c.From == from {
			target = c.To
		}
	}
	return target
}

// valueOf returns the last value that an operation gives a register, or the zero value if that is no T.
func valueOf[T any](o *Operation, e decode.ElementID, prop string) (value T) {
	for _, c := range o.Changes() {
		if c.Code != SetRegister || c.Element != e || c.Name != prop {
			continue
		}
		var decoded, zero T
		if cbor.Unmarshal(c.Value, &decoded) != nil {
			decoded = zero
		}
		value = decoded
	}
	return value
}

// setsTitleOfScope reports whether a private operation of charter version 3 only sets the title of the element that is its scope.
func (o *Operation) setsTitleOfScope() bool {
	changes := o.Changes()
	if len(changes) != 1 || o.Space.MayBeBeforeUpgrade(o) {
		return false
	}
	return changes[0].Code == SetRegister && changes[0].Name == "title" && changes[0].Element == o.Sealed.Epoch.Scope
}

// roomNeeds is what an operation needs of its user in rooms.
type roomNeeds struct {
	scope      *roomHistory     // membership, if the room's creation has effect
	membership []*roomHistory   // of the rooms of its calls and files
	title      []*roomHistory   // to be their manager
	deletion   []*roomHistory   // likewise, or an admin if they have none
	channels   [][]*roomHistory // the rooms of each channel in which it writes: to be barred from none, or a member of one
	change     bool             // it is a change of members, which must stand
	impossible bool
}

// needsOf returns what an operation needs. Under the older rules, isOld, only its creator manages a room.
func (x *roomIndex) needsOf(o *Operation, isOld bool) (n roomNeeds) {
	var scope decode.ElementID
	if o.Private() {
		scope = o.Sealed.Epoch.Scope
		if room := x.byID[scope]; room != nil && !isOld && x.space.follows(o, room.creation.Operation) {
			n.scope = room
		}
	}
	for _, i := range x.space.factsOf(o).rooms.mutations {
		c := o.Changes()[i]
		isManaging := c.Code == DeleteElement || c.Code == SetRegister && c.Name == "title"
		if isManaging && decode.Key(c.Element[:32]) != o.ID {
			x.addManaging(&n, o, c, scope, isOld)
		}
		if isOld {
			continue
		}
		switch creates := x.space.roomVertexAt(o, i); {
		case creates != "" && i > 0:
			n.impossible = true
		case creates == "RoomMembership":
			n.change = true
		case c.Code == CreateRelation && c.Name == "in_room" && x.byID[c.To] != nil && o.createsCallOrFile(c.From):
			n.membership = append(n.membership, x.byID[c.To])
		case len(x.ofChannel) > 0:
			if rooms := x.roomsOfChannel(x.channelOf(o, c)); rooms != nil {
				n.channels = append(n.channels, rooms)
			}
		}
	}
	return n
}

func (x *roomIndex) addManaging(n *roomNeeds, o *Operation, c Change, scope decode.ElementID, isOld bool) {
	room, creation := x.byID[c.Element], x.find(decode.Key(c.Element[:32]))
	switch {
	case room != nil && !isOld && c.Code == DeleteElement:
		n.deletion = append(n.deletion, room)
	case room != nil && !isOld:
		n.title = append(n.title, room)
	case c.Element == scope:
		n.impossible = true
	case creation != nil && x.space.roomVertexAt(creation, int(c.Element[32])) == "Room":
		n.impossible = n.impossible || creation.User != o.User
	}
}

func (o *Operation) createsCallOrFile(e decode.ElementID) bool {
	return slices.ContainsFunc(o.Changes(), func(c Change) bool {
		return c.Code == CreateNode && c.Element == e && (c.Name == "CallSession" || c.Name == "SharedFile")
	})
}

// channelOf returns the channel into which a change puts something, or in which the element that it changes or attaches to
// was created. It is zero for a deletion.
func (x *roomIndex) channelOf(o *Operation, c Change) (none decode.ElementID) {
	subject := c.Element
	switch {
	case c.Code == MoveRelation, c.Code == CreateRelation && c.Name == "in_channel":
		return c.To
	case c.Code == CreateRelation && c.Name == "attached_to":
		subject = c.To
	case c.Code <= DeleteElement:
		return none
	}
	creation := x.find(decode.Key(subject[:32]))
	if creation == nil || creation == o {
		return none
	}
	return creation.targetOf(subject, "in_channel")
}

// roomsOfChannel returns the rooms that a channel's creator has made for it.
func (x *roomIndex) roomsOfChannel(channel decode.ElementID) (rooms []*roomHistory) {
	for _, room := range x.ofChannel[channel] {
		creation := x.find(decode.Key(channel[:32]))
		if creation != nil && creation.User == room.Creator() {
			rooms = append(rooms, room)
		}
	}
	return rooms
}
