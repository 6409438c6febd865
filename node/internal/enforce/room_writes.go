package enforce

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// The types of Messenger and Chat that the rules of rooms name.
const (
	roomType       = "Room"
	membershipType = "RoomMembership"
	talksIn        = "talks_in"
	inRoom         = "in_room"
	inChannel      = "in_channel"
	attachedTo     = "attached_to"

	roomSchema = 4 // what an older kind creates under these names is an ordinary element
)

// roomCheck decides whether the rooms allow one write. These need the following of their author:
//   - a private operation in a room's scope, a call and a file: that it is a member;
//   - a room's title and its deletion: that it is the manager. A room without one is deleted by an admin of the space;
//   - a message, a thread or an attachment, and a change of one: that the manager of the channel's room has not removed it.
//     Whoever has never joined a guild room, or has left it, may write in its channel.
type roomCheck struct {
	*roomState
	module.Write
	facts module.Facts
	scope op.Scope
	entry uint32

	isDraft      bool
	isOld        bool // an upgrade follows it
	needsManager bool // a result
}

func (c *roomCheck) at(room *rights.Group) rights.Standpoint {
	if c.isDraft {
		return room.Now()
	}
	return room.At(c.entry)
}

func (c *roomCheck) allows() bool {
	// The messages of a room whose creation is invalidated stay in its channel, for those who have their keys.
	if room := c.groups.Of(op.Element(c.scope)); room != nil && room.Exists() && !c.isOld {
		if at := c.at(room); at.FollowsFounding() && !at.Has(*c.Author) {
			return false
		}
	}
	for i := range c.Mutations {
		if !c.allowsMutation(i) {
			return false
		}
	}
	return true
}

func (c *roomCheck) allowsMutation(i int) bool {
	m := &c.Mutations[i]
	switch {
	case m.Code == op.Delete, m.Code == op.Register && m.Prop == "title":
		if decided, allowed := c.allowsManaging(m); decided {
			return allowed
		}
	case c.isOld:
	case roomVertexAt(&c.Write, i) != "":
		return i == 0 && (m.Type == roomType || c.groups.IsValid(c.entry))
	case m.Code == op.CreateRelation && m.Type == inRoom && c.createsCallOrFile(m.From):
		room := c.groups.Of(m.To)
		return room == nil || c.at(room).Has(*c.Author)
	}
	return c.isOld || c.groups == nil || !c.isBarredFrom(c.channelOf(m))
}

func (c *roomCheck) createsCallOrFile(e op.Element) bool {
	if e.Op() != c.ID || int(e.Index()) >= len(c.Mutations) {
		return false
	}
	m := &c.Mutations[e.Index()]
	return m.Code == op.CreateNode && (m.Type == "CallSession" || m.Type == "SharedFile")
}

// allowsManaging decides on a deletion or a title, if that is a room's. The domain rules leave those to any writer.
func (c *roomCheck) allowsManaging(m *op.Mutation) (decided, allowed bool) {
	if m.Element.Op() == c.ID {
		return false, false
	}
	room := c.groups.Of(m.Element)
	if room != nil && !c.isOld {
		c.needsManager = true
		at := c.at(room)
		isAbandoned := m.Code == op.Delete && at.FollowsFounding() && at.RoleInSpace(*c.Author) >= op.Admin && at.Manager() == op.Key{}
		return true, isAbandoned || at.IsManagedBy(*c.Author)
	}
	if op.Scope(m.Element) == c.scope { // see op.Retitled
		c.facts.Lookup(m.Element.Op()) // so that it is checked again if that arrives
		return true, false
	}
	creation, known := c.facts.Lookup(m.Element.Op())
	isRoom := known && roomVertexAt(&creation, int(m.Element.Index())) == roomType
	if isRoom && !c.isOld && m.Element.Index() == 0 { // a replay finds a creation that comes later in the log, so it is concurrent
		return true, false
	}
	return isRoom, isRoom && *creation.Author == *c.Author
}

// channelOf returns the channel in which a mutation writes, or zero. A deletion writes nothing.
func (c *roomCheck) channelOf(m *op.Mutation) op.Element {
	subject := m.Element
	switch m.Code {
	case op.CreateNode, op.Delete:
		return op.Element{}
	case op.Move:
		return m.To
	case op.CreateRelation:
		if m.Type == inChannel {
			return m.To
		}
		if m.Type != attachedTo {
			return op.Element{}
		}
		subject = m.To
	}
	if subject.Op() == c.ID {
		return op.Element{}
	}
	creation, _ := c.facts.Lookup(subject.Op())
	return targetOf(&creation, subject, inChannel)
}

// isBarredFrom reports whether the author was removed from a room of a channel, and is in no other.
func (c *roomCheck) isBarredFrom(channel op.Element) bool {
	if channel == (op.Element{}) || len(c.ofChannel[channel]) == 0 {
		return false
	}
	creation, known := c.facts.Lookup(channel.Op())
	isOwn := func(room *rights.Group) bool { return known && room.Founder == *creation.Author }
	bars := func(room *rights.Group) bool { return isOwn(room) && c.at(room).Bars(*c.Author) }
	has := func(room *rights.Group) bool { return isOwn(room) && c.at(room).Has(*c.Author) }
	return slices.ContainsFunc(c.ofChannel[channel], bars) && !slices.ContainsFunc(c.ofChannel[channel], has)
}

// roomVertexAt returns the type of the room or the change of members that a mutation creates, or "".
func roomVertexAt(w *module.Write, i int) string {
	if i >= len(w.Mutations) {
		return ""
	}
	m := &w.Mutations[i]
	if m.Code != op.CreateNode || m.Type != roomType && m.Type != membershipType {
		return ""
	}
	if schema, _ := op.SchemaOf(w.Kind); schema < roomSchema {
		return ""
	}
	return m.Type
}

// targetOf returns the target of the last relation of a type that a write creates from an element, or zero.
func targetOf(w *module.Write, from op.Element, relation string) (target op.Element) {
	for i := range w.Mutations {
		if m := &w.Mutations[i]; m.Code == op.CreateRelation && m.From == from && m.Type == relation {
			target = m.To
		}
	}
	return target
}

// written returns the last value that a write gives a register, or the zero value if that is no T.
func written[T any](w *module.Write, e op.Element, prop string) (value T) {
	var encoded []byte
	for i := range w.Mutations {
		if m := &w.Mutations[i]; m.Code == op.Register && m.Element == e && m.Prop == prop {
			encoded = m.Value
		}
	}
	var decoded T
	if cbor.Unmarshal(encoded, &decoded) != nil {
		return value
	}
	return decoded
}
