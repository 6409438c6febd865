package messenger

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights/secrets"
)

// Privacy tells a node which writes belong to a closed room, that is a private or a team room, and who is in it. A room stays
// closed after its deletion, since its channel lives on. The next write follows the node's pending operations, so their rooms
// and memberships count too.
type Privacy struct {
	Space   *kit.Space
	Pending []*op.Operation // decrypted
}

// PrivacyAtRest returns a Privacy that shares the rosters of the views. The graph must have applied the whole log.
func PrivacyAtRest(h module.Host, log *journal.Log, pending []*op.Operation) Privacy {
	return Privacy{kit.ReadAs(h, log, appName), pending}
}

// ScopeOf returns the scope in which a draft that changes no private element belongs: that of the first closed room into
// which one of its relations leads, or the user's own for a search. It is zero if there is none.
func (p Privacy) ScopeOf(d *op.Draft) op.Scope {
	for i := range d.Mutations {
		m := &d.Mutations[i]
		if m.Code == op.CreateNode && m.Type == searchType {
			return op.ScopeOfUser(p.Space.Me)
		}
		if m.Code != op.CreateRelation {
			continue
		}
		scope := p.scopeAround(m.To)
		if !scope.IsZero() {
			return scope
		}
	}
	return op.Scope{}
}

// HasPrivateTitle reports whether an element is a room whose title is for its members only: a private one, from op.CharterV3 on.
func (p Privacy) HasPrivateTitle(e op.Element) bool {
	if !feature.PrivateTitles.InCharter(p.Space.CharterVersion()) {
		return false
	}
	r := p.rosterEverOf(e)
	return r != nil && r.kind == private
}

// scopeAround returns the scope of the closed room that an element is or lies in, or zero.
func (p Privacy) scopeAround(e op.Element) op.Scope {
	s := p.Space
	v, visible := s.Graph(e).Get(e)
	if !visible {
		return op.Scope{}
	}
	if !v.Created.Scope.IsZero() {
		return v.Created.Scope
	}
	var room op.Element
	switch s.TypeOf(e) {
	case roomType:
		room = e
	case callType, fileType:
		room = lastTarget(s, e, inRoom)
	case channelType:
		room = p.roomEverOf(e)
	case messageType, "Thread":
		room = p.roomEverOf(lastTarget(s, e, inChannel))
	}
	r := p.rosterEverOf(room)
	if r == nil || r.kind == guild {
		return op.Scope{}
	}
	return op.Scope(room)
}

// lastTarget returns the target of an element's newest relation of a type, even a deleted one, or zero.
func lastTarget(s *kit.Space, e op.Element, relation string) op.Element {
	edges := s.AllOut(e, relation)
	if len(edges) == 0 {
		return op.Element{}
	}
	return edges[len(edges)-1].Vertex
}

// roomEverOf returns the room of a channel: the live one, else a pending one, else the newest deleted one, else zero.
func (p Privacy) roomEverOf(channel op.Element) (room op.Element) {
	s := p.Space
	live, found := roomOfChannel(s, channel)
	if found {
		return live
	}
	for _, o := range p.Pending {
		if createsRoom(o) && relatedTo(o, talksIn) == channel {
			return op.ElementOf(o.ID, 0)
		}
	}
	g := s.Graph(channel)
	for _, relation := range g.Incoming(channel, talksIn) {
		v, _ := g.Get(relation)
		if s.WasA(v.From, roomType) && s.Creator(v.From) == s.Creator(channel) {
			room = v.From
		}
	}
	return room
}

// createsRoom reports whether one of the node's own operations creates a room, and does not just give it its title.
func createsRoom(o *op.Operation) bool { return o.Kind == "create_room" && o.Scope.IsZero() }

// CreatesPrivateRoom reports whether an operation creates a private room as its first element, whatever its effect.
func CreatesPrivateRoom(o *op.Operation) bool {
	return createsRoom(o) && written[string](o, "kind") == private
}

// rosterEverOf returns the roster of a live, deleted or pending room without its pending changes, or nil.
func (p Privacy) rosterEverOf(room op.Element) *roster {
	s := p.Space
	if s.TypeOf(room) == roomType {
		return rosterOf(s, room)
	}
	if s.WasA(room, roomType) {
		if group := s.Room(room); group != nil {
			return rosterByRights(room, group)
		}
		r := newRoster(room, kindAtCreation(s.InitialText(room, "kind")), s.Creator(room))
		memberships := s.Sources(room, inRoom, membershipType)
		slices.SortFunc(memberships, func(a, b op.Element) int { return positionOf(s, a).compare(positionOf(s, b)) })
		r.replay(s, slices.DeleteFunc(memberships, func(e op.Element) bool { return lastTarget(s, e, inRoom) != room }))
		return r
	}
	for _, o := range p.Pending {
		if createsRoom(o) && room == op.ElementOf(o.ID, 0) {
			return newRoster(room, written[string](o, "kind"), s.Me)
		}
	}
	return nil
}

// kindAtCreation returns the kind that a text stands for. As in views, an unknown one is private.
func kindAtCreation(text string) string {
	if text == team || text == guild {
		return text
	}
	return private
}

// Audience implements secrets.Rosters. It has the users of a scope, and their linked devices.
func (p Privacy) Audience(scope op.Scope) secrets.Audience {
	a := p.usersOf(scope)
	roster := p.Space.Roster()
	withDevices := func(users []op.Key) (keys []op.Key) {
		for _, user := range users {
			if roster.User(user) == user { // else it has become another user's device since it was added
				keys = append(append(keys, user), roster.Devices(user)...)
			}
		}
		return keys
	}
	a.Members, a.Former = withDevices(a.Members), withDevices(a.Former)
	return a
}

func (p Privacy) usersOf(scope op.Scope) secrets.Audience {
	user, personal := scope.User()
	if personal {
		return secrets.Audience{Members: []op.Key{user}}
	}
	r := p.rosterEverOf(op.Element(scope))
	switch {
	case r == nil:
		return secrets.Audience{}
	case r.rights == nil:
		return p.replayedAudience(r.clone())
	}
	history := r.rights.History()
	a := secrets.Audience{Members: slices.Clone(r.members), Former: history.Users, Changes: history.Changes, Removals: history.Removals}
	for _, c := range p.pendingChanges(r.room) {
		a.Changes = append(a.Changes, c.element.Op())
		a.Members = slices.DeleteFunc(a.Members, func(member op.Key) bool { return member == c.user })
		if c.add {
			a.Members = append(a.Members, c.user)
		} else {
			a.Removals = append(a.Removals, c.element.Op())
		}
	}
	return a
}

// replayedAudience returns the audience of a room without rights, whose roster it modifies.
func (p Privacy) replayedAudience(r *roster) (a secrets.Audience) {
	for _, c := range p.pendingChanges(r.room) {
		r.apply(p.Space.Me, c)
	}
	a.Members = slices.DeleteFunc(r.members, func(user op.Key) bool { return !r.has(user) })
	a.Changes = []op.ID{r.room.Op()}
	for _, c := range r.log {
		a.Changes = append(a.Changes, c.element.Op())
		if !c.add {
			a.Former = append(a.Former, c.user)
			a.Removals = append(a.Removals, c.element.Op())
		}
	}
	return a
}

func (p Privacy) pendingChanges(room op.Element) (all []membershipChange) {
	for _, o := range p.Pending {
		if ChangesAudience(o) && relatedTo(o, inRoom) == room {
			at := position{o.Clock, op.ElementOf(o.ID, 0)}
			all = append(all, membershipChange{at, op.Key(written[[]byte](o, "user")), written[bool](o, "member")})
		}
	}
	return all
}

// hiddenChannels returns the live channels that are no conversation of the user's: those of closed rooms of which it is no
// member, or that are deleted.
func hiddenChannels(s *kit.Space) []op.Element {
	return slices.DeleteFunc(s.All(channelType), func(channel op.Element) bool {
		return !kit.Memo(s, "is hidden", channel, func() bool {
			if _, isLive := roomOfChannel(s, channel); isLive {
				return hidden(s, channel)
			}
			return slices.ContainsFunc(s.AllIn(channel, talksIn), func(x kit.Edge) bool {
				isOwn := s.WasA(x.Vertex, roomType) && s.Creator(channel) == s.Creator(x.Vertex)
				return isOwn && s.InitialText(x.Vertex, "kind") != guild
			})
		})
	})
}

// ChangesAudience reports whether an operation is of a kind that adds a member to a room or removes one.
func ChangesAudience(o *op.Operation) bool {
	return o.Kind == "add_room_member" || o.Kind == "remove_room_member"
}

// RoomOfChange returns the scope of the room whose members such an operation changes.
func RoomOfChange(o *op.Operation) op.Scope { return op.Scope(relatedTo(o, inRoom)) }

// relatedTo returns the target of the first relation of a type that an operation creates, or zero.
func relatedTo(o *op.Operation, relation string) (target op.Element) {
	for i := range o.Mutations {
		m := &o.Mutations[i]
		if m.Code == op.CreateRelation && m.Type == relation {
			target = cmp.Or(target, m.To)
		}
	}
	return target
}

// written returns the value that one of the node's own operations writes to a register.
func written[T any](o *op.Operation, prop string) (value T) {
	for i := range o.Mutations {
		m := &o.Mutations[i]
		if m.Code == op.Register && m.Prop == prop {
			_ = cbor.Unmarshal(m.Value, &value) // the node encoded it from a validated field
		}
	}
	return value
}
