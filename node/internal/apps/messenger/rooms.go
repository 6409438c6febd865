package messenger

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// position is an element's place in the order of creation, which extends causality and is the same on every replica.
type position struct {
	clock   uint64
	element op.Element
}

func positionOf(s *kit.Space, e op.Element) position { return position{s.Clock(e), e} }

func (p position) compare(q position) int {
	return cmp.Or(cmp.Compare(p.clock, q.clock), bytes.Compare(p.element[:], q.element[:]))
}

// children returns the vertices of some types whose newest relation of a type leads to a parent, in order of creation.
func children(s *kit.Space, parent op.Element, relation string, types ...string) []op.Element {
	var found []position
	for _, e := range s.Sources(parent, relation, types...) {
		if target, _ := s.Target(e, relation); target == parent {
			found = append(found, positionOf(s, e))
		}
	}
	slices.SortFunc(found, position.compare)
	all := make([]op.Element, len(found))
	for i, p := range found {
		all[i] = p.element
	}
	return all
}

// roster is the membership of a room over time. From op.CharterV3 on, the room's rights decide it. Before that, the rules let
// any writer create a RoomMembership, so the roster replays them in order and ignores those that their authors were not
// entitled to make at that point.
type roster struct {
	room    op.Element
	kind    string
	creator op.Key
	manager op.Key   // zero if there is none; without rights, the creator, who is always a member
	members []op.Key // the current ones, the longest-serving first; without rights, in order of their first addition

	rights *rights.Group // nil if the roster is replayed

	changes map[op.Key][]position // alternately an addition and a removal
	log     []membershipChange    // the changes that took effect, in order
}

// membershipChange is an addition to a room, or a removal.
type membershipChange struct {
	position
	user op.Key
	add  bool
}

// rosterOf returns the roster of a live room.
func rosterOf(s *kit.Space, room op.Element) *roster {
	return kit.Memo(s, "roster", room, func() *roster { return readRoster(s, room) })
}

func readRoster(s *kit.Space, room op.Element) *roster {
	if group := s.Room(room); group != nil {
		return rosterByRights(room, group)
	}
	r := newRoster(room, s.OneOf(room, "kind", private, team, guild), s.Creator(room))
	r.replay(s, children(s, room, inRoom, membershipType))
	return r
}

func newRoster(room op.Element, kind string, creator op.Key) *roster {
	return &roster{room: room, kind: kind, creator: creator, manager: creator, changes: map[op.Key][]position{}, members: []op.Key{creator}}
}

func rosterByRights(room op.Element, group *rights.Group) *roster {
	kinds := [...]string{rights.ByManager: private, rights.ByMembers: team, rights.ByAnyone: guild}
	now := group.Now()
	return &roster{room: room, kind: kinds[group.Openness], creator: group.Founder, manager: now.Manager(), members: now.Members(), rights: group}
}

// replay applies RoomMembership vertices, which must be in order of creation.
func (r *roster) replay(s *kit.Space, memberships []op.Element) {
	for _, e := range memberships {
		key := kit.Decode[[]byte](s, e, "user")
		if len(key) == len(op.Key{}) {
			r.apply(s.Creator(e), membershipChange{positionOf(s, e), op.Key(key), kit.Decode[bool](s, e, "member")})
		}
	}
	r.members = slices.DeleteFunc(r.members, func(user op.Key) bool { return !r.has(user) })
}

// clone returns a replayed roster that may be changed.
func (r *roster) clone() *roster {
	c := *r
	c.members, c.log = slices.Clone(r.members), slices.Clip(r.log)
	c.changes = maps.Clone(r.changes)
	for _, user := range r.members {
		c.changes[user] = slices.Clip(r.changes[user])
	}
	return &c
}

// apply makes a change if its author is entitled to it.
func (r *roster) apply(author op.Key, c membershipChange) {
	if !r.permits(author, c.user, c.add) || r.has(c.user) == c.add {
		return
	}
	if !slices.Contains(r.members, c.user) {
		r.members = append(r.members, c.user)
	}
	r.changes[c.user] = append(r.changes[c.user], c.position)
	r.log = append(r.log, c)
}

// has reports whether a user is a member.
func (r *roster) has(user op.Key) bool {
	if r.rights != nil {
		return r.rights.Now().Has(user)
	}
	return user == r.creator || len(r.changes[user])%2 == 1
}

// admits reports whether a user may read the room.
func (r *roster) admits(user op.Key) bool { return r.kind == guild || r.has(user) }

// counts reports whether the creator of an element was a member when it created the element.
func (r *roster) counts(s *kit.Space, e op.Element) bool {
	author := s.Creator(e)
	if r.rights != nil {
		return r.rights.At(s.Entry(e)).Has(author)
	}
	earlier, _ := slices.BinarySearchFunc(r.changes[author], positionOf(s, e), position.compare)
	return author == r.creator || earlier%2 == 1
}

// permits reports whether an author may add or remove a user.
func (r *roster) permits(author, user op.Key, add bool) bool {
	switch {
	case user == r.creator && r.rights == nil:
		return false
	case author == r.manager:
		return true
	case !add:
		return author == user
	}
	return r.kind != private && r.has(author) || r.kind == guild && author == user && !r.bars(user)
}

// managerOrNull returns the manager as views show it.
func (r *roster) managerOrNull() *op.Key {
	if r.manager == (op.Key{}) {
		return nil
	}
	return &r.manager
}

// bars reports whether the manager has removed a user, who then cannot join unaided.
func (r *roster) bars(user op.Key) bool { return r.rights != nil && r.rights.Now().Bars(user) }

// contents returns the calls or the files that members have put into a room.
func (r *roster) contents(s *kit.Space, vertexType string) []op.Element {
	return slices.Clone(kit.Memo(s, vertexType, r.room, func() []op.Element {
		r := rosterOf(s, r.room) // inside the memo, which depends on it
		return slices.DeleteFunc(children(s, r.room, inRoom, vertexType), func(e op.Element) bool { return !r.counts(s, e) })
	}))
}

// roomOfChannel returns the room whose conversation a channel is: the oldest by the channel's creator that names it.
func roomOfChannel(s *kit.Space, channel op.Element) (op.Element, bool) {
	room := kit.Memo(s, "room of channel", channel, func() op.Element {
		for _, room := range children(s, channel, talksIn, roomType) {
			if s.Creator(room) == s.Creator(channel) {
				return room
			}
		}
		return op.Element{}
	})
	return room, room != op.Element{}
}

// channelOf returns the channel of a room, unless that is deleted or belongs to another room.
func channelOf(s *kit.Space, room op.Element) (op.Element, bool) {
	channel, named := s.Target(room, talksIn, channelType)
	owner, _ := roomOfChannel(s, channel)
	return channel, named && owner == room
}

// enclosing returns the roster of the room that a live element is or lies in, or nil.
func enclosing(s *kit.Space, e op.Element) *roster {
	room, found := e, true
	switch s.TypeOf(e) {
	case roomType:
	case callType, fileType:
		room, found = s.Target(e, inRoom, roomType)
	case channelType:
		room, found = roomOfChannel(s, e)
	case messageType, "Thread":
		channel, _ := s.Target(e, inChannel, channelType)
		room, found = roomOfChannel(s, channel)
	default:
		return nil
	}
	if !found {
		return nil
	}
	return rosterOf(s, room)
}

// hidden reports whether an element lies in a room that the user may not read.
func hidden(s *kit.Space, e op.Element) bool {
	r := enclosing(s, e)
	return r != nil && !r.admits(s.Me)
}

// readable returns the roster of the room of a message, a call or a file, if that counts there and the user may read it.
func readable(s *kit.Space, e op.Element, vertexType string) *roster {
	if s.TypeOf(e) != vertexType {
		return nil
	}
	if r := enclosing(s, e); r != nil && r.admits(s.Me) && r.counts(s, e) {
		return r
	}
	return nil
}

func errNoAccess(field string) error {
	return step.DenyNotFound.Errorf("%s is not in a room that you may read", field)
}

// requireMember denies a request by a user who is not a member of a room. The roster is nil if there is no such room.
func requireMember(s *kit.Space, r *roster) error {
	if r == nil || !r.has(s.Me) {
		return step.DenyAppRule.Errorf("only a member of the room may do this: join it with add_room_member, or ask a member to add you")
	}
	return nil
}

// createRoom leaves the title of a private room to a second, private operation, from op.CharterV3 on.
func createRoom(s *kit.Space, a kit.Args, d *kit.Draft) error {
	channel := a.Element("channel")
	if _, taken := roomOfChannel(s, channel); taken || s.Creator(channel) != s.Me {
		return step.DenyAppRule.Errorf("channel must be one that you created and that has no room: make one with create_channel")
	}
	room := d.Create(roomType)
	if a.Text("kind") == private && feature.PrivateTitles.InCharter(s.CharterVersion()) {
		d.Sequel = func(first op.ID, sequel *kit.Draft) { sequel.SetGiven(op.ElementOf(first, 0), a, "title") }
	} else {
		d.SetGiven(room, a, "title")
	}
	d.SetGiven(room, a, "kind")
	d.Relate(room, talksIn, channel)
	return nil
}

func renameRoom(s *kit.Space, a kit.Args, d *kit.Draft) error {
	r := rosterOf(s, a.Element("room"))
	if r.manager != s.Me {
		return errNotManager(r, "rename it")
	}
	d.SetGiven(r.room, a, "title")
	return nil
}

func deleteRoom(s *kit.Space, a kit.Args, d *kit.Draft) error {
	r := rosterOf(s, a.Element("room"))
	isAbandoned := r.manager == op.Key{}
	if r.manager != s.Me && !(isAbandoned && s.Role >= op.Admin) {
		return errNotManager(r, "delete it")
	}
	d.Delete(r.room)
	return nil
}

func errNotManager(r *roster, action string) error {
	if r.rights == nil {
		return step.DenyAppRule.Errorf("only the creator of the room can %s", action)
	}
	return step.DenyAppRule.Errorf("only the room's manager, its longest-serving member, can %s", action)
}

func changeMembership(add bool) func(*kit.Space, kit.Args, *kit.Draft) error {
	return func(s *kit.Space, a kit.Args, d *kit.Draft) error {
		r, user := rosterOf(s, a.Element("room")), a.Identity("user")
		err := checkChange(s, r, user, add)
		if err != nil {
			return err
		}
		change := d.Create(membershipType)
		d.SetGiven(change, a, "user")
		d.Set(change, "member", add)
		d.Relate(change, inRoom, r.room)
		if r.rights != nil {
			d.About = lastOf(r.rights.History().Changes, op.MaxDeps/2)
		}
		return nil
	}
}

// checkChange denies a change of members that the user may not make, or that changes nothing.
func checkChange(s *kit.Space, r *roster, user op.Key, add bool) error {
	isPermitted := r.permits(s.Me, user, add)
	switch {
	case !isPermitted && r.rights == nil:
		return step.DenyAppRule.Errorf("you may not change this user's membership; the room's creator may, except its own")
	case !isPermitted && add && user == s.Me && r.bars(user):
		return step.DenyAppRule.Errorf("you were removed from this room, so only a member can add you again")
	case !isPermitted:
		return errNotManager(r, "change this user's membership")
	case r.has(user) == add:
		return step.DenyNoChange.Errorf("user already has this membership")
	case add && r.rights != nil && s.Roster().User(user) != user:
		return step.DenyAppRule.Errorf("user is a linked device, which is in the rooms of its user: add that user")
	}
	return nil
}
