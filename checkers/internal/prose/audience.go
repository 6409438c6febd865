package prose

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Audiences says who may read the tokens of a ledger. A removal counts for a token once its writer's node had it, and an
// admission whenever it was made. Where the requests leave a doubt, the user may read.
type Audiences struct {
	*memberships
	ledger  *Ledger
	rooms   map[decode.ElementID]*roster
	members map[membersKey]map[decode.Key]bool
}

// membersKey identifies the members of a roster after some of its removals and admissions.
type membersKey struct {
	*roster
	removed, strong string // requests
	late            string // admissions
}

// Circle is who may read a token.
type Circle struct {
	Name string // of what limits it, such as "room"; "" if nothing does
	// Doubt says why a token that may belong to a smaller circle has that of its space.
	Doubt string
	// MayLackRoom says that the writer's node may have taken the token's room for invalidated.
	MayLackRoom bool
	// HasByzantine says that a Byzantine user was in it at some time, and so may have told anyone.
	HasByzantine bool

	writers []decode.Key          // the token's, and the user of that device
	space   map[decode.Key]bool   // nil if anyone may have a role
	scopes  []map[decode.Key]bool // a reader is in one of these too, unless there are none
	namesOf func(decode.Key) []decode.Key
	rosters []*roster // of its space, and of its room

	ignoresDoubt bool // see DespiteDoubt
}

// The values of Circle.Doubt.
const (
	DoubtUnplaced    = "no reply names its container"
	DoubtContested   = "its channel has had several rooms"
	DoubtUnknownRoom = "its writer did not know of the room"
)

// NewAudiences returns the audiences of a ledger, given all requests of its run.
func NewAudiences(l *Ledger, s Setting, order Order, requests []*model.Request) *Audiences {
	return &Audiences{
		memberships: newMemberships(s, order, requests), ledger: l,
		rooms: map[decode.ElementID]*roster{}, members: map[membersKey]map[decode.Key]bool{},
	}
}

// IsPublic reports whether anyone may read.
func (c *Circle) IsPublic() bool { return c.Name == "" }

// Has reports whether an identity may read.
func (c *Circle) Has(who decode.Key) bool {
	switch {
	case c.IsPublic() || slices.Contains(c.writers, who):
		return true
	case c.space != nil && !c.space[who]:
		return false
	}
	return c.scopes == nil || slices.ContainsFunc(c.namesOf(who), func(user decode.Key) bool {
		return slices.ContainsFunc(c.scopes, func(scope map[decode.Key]bool) bool { return scope[user] })
	})
}

// RequestsAbout returns the requests that let an identity into the circle's space or room, or put it out.
func (c *Circle) RequestsAbout(who decode.Key) (requests []*model.Request) {
	names := c.namesOf(who)
	for _, r := range c.rosters {
		for _, x := range r.admissions {
			if x.by != nil && slices.Contains(names, x.user) {
				requests = append(requests, x.by)
			}
		}
		for _, x := range r.removals {
			if slices.Contains(names, x.user) {
				requests = append(requests, x.by)
			}
		}
	}
	return requests
}

// Of returns who may read a token.
func (a *Audiences) Of(t *Token) *Circle { return a.circleOf(t, false, Relaxations{}) }

// Relaxations are changes to the rules, each of which widens some audiences.
type Relaxations struct {
	PublicRoomTitles bool // the whole space may read the title of a private room
	PublicCoursework bool // likewise answers and their feedback
	WeakRemovals     bool // a removal from a room spares what its target adds concurrently, and one from the space ends no membership
	OpenHistory      bool // later members may read what was written under secret history
}

// Relaxed returns who could read a token under relaxed rules.
func (a *Audiences) Relaxed(t *Token, r Relaxations) *Circle { return a.circleOf(t, false, r) }

// DespiteDoubt returns who may read a token if its room counts, although that is contested or was unknown to its writer. The
// doubt remains for what was written before the room.
func (a *Audiences) DespiteDoubt(t *Token) *Circle { return a.circleOf(t, true, Relaxations{}) }

func (a *Audiences) circleOf(t *Token, ignoresDoubt bool, relaxed Relaxations) *Circle {
	c := &Circle{writers: a.namesOf(t.Identity), namesOf: a.namesOf, rosters: []*roster{&a.space}, ignoresDoubt: ignoresDoubt}
	isJoined := a.Joined && isForItsTime(t.Kind) && !relaxed.OpenHistory
	c.space = a.membersOf(&a.space, t, a.space.removals, isJoined)
	switch name := t.Kind.Name; {
	case name == "search":
		a.limit(c, "user", setOf(c.writers))
	case t.Kind.Audience == Coursework:
		if !relaxed.PublicCoursework {
			a.limitToCoursework(c, t)
		}
	case name == "room" && relaxed.PublicRoomTitles:
	case t.Kind.Audience == RoomMembers:
		a.limitToRoom(c, t, isJoined, relaxed.WeakRemovals)
	}
	switch {
	case c.scopes != nil && len(a.Byzantine) > 0: // any of them may have delegated to anyone
		c.space = nil
	case c.scopes == nil && a.Sealed:
		c.Name = "space"
		c.HasByzantine = slices.ContainsFunc(a.Byzantine, func(who decode.Key) bool { return a.space.ever[who] })
	}
	return c
}

// isForItsTime reports whether later members of a space with secret history cannot read a kind.
func isForItsTime(k *Kind) bool {
	return slices.Contains([]string{"thread", "message", "attachment", "file", "comment"}, k.Name)
}

func setOf(users []decode.Key) map[decode.Key]bool {
	set := map[decode.Key]bool{}
	for _, who := range users {
		set[who] = true
	}
	return set
}

// limit lets only some users read, and their devices.
func (a *Audiences) limit(c *Circle, name string, users map[decode.Key]bool) {
	c.Name, c.scopes = name, append(c.scopes, users)
	a.noteByzantine(c, users)
}

func (a *Audiences) noteByzantine(c *Circle, users map[decode.Key]bool) {
	isThere := func(who decode.Key) bool { return users[who] }
	c.HasByzantine = c.HasByzantine || slices.ContainsFunc(a.Byzantine, isThere)
	for _, who := range a.Byzantine { // it may have accepted a link
		c.HasByzantine = c.HasByzantine || slices.ContainsFunc(a.offers[who], isThere)
	}
}

// limitToCoursework lets the learner, the teacher and the owners read an answer or its feedback.
func (a *Audiences) limitToCoursework(c *Circle, t *Token) {
	submission, _ := t.Within("submission")
	course, _ := t.Within("course")
	if submission.Creation == nil || course.Creation == nil {
		c.Doubt = DoubtUnplaced
		return
	}
	a.limit(c, "coursework", setOf(slices.Concat(a.namesOf(submission.Creator()), a.namesOf(course.Creator()))))
	a.limit(c, "coursework", a.membersOf(&a.owners, t, a.owners.removals, false))
	a.noteByzantine(c, a.owners.ever)
}

// limitToRoom lets the members of a closed room read what lies in it. With mayReturn its roster is that of the old charters.
func (a *Audiences) limitToRoom(c *Circle, t *Token, isJoined, mayReturn bool) {
	room, inRoom := a.ledger.RoomOf(t)
	if !inRoom || !room.IsClosed() || t.Kind.Name == "room" && room.Kind() != "private" {
		return
	}
	isUnaware := func(w *Write) bool { return w != room.Creation && !a.order.Knew(w.Request, room.Creation.Request) }
	isEarlier := func(w *Write) bool { return w != room.Creation && a.order.Precedes(w.Request, room.Creation.Request) }
	switch {
	case c.ignoresDoubt && !slices.ContainsFunc(t.Makers(), isEarlier):
	case room.Contested:
		c.Doubt = DoubtContested
		return
	case slices.ContainsFunc(t.Makers(), isUnaware):
		c.Doubt = DoubtUnknownRoom
		return
	}
	if a.rooms[room.Element] == nil {
		a.rooms[room.Element] = a.ofRoom(&room)
	}
	r := a.rooms[room.Element]
	c.rosters = append(c.rosters, r)
	var removals []removal
	for _, x := range r.removals {
		isOld := mayReturn || a.order.CharterVersion(x.by) < a.order.CharterVersion(t.Request)
		x.overrules, x.endsConcurrent = x.overrules && !isOld, !isOld
		if !isOld || !x.ofSpace {
			removals = append(removals, x)
		}
	}
	a.limit(c, "room", a.membersOf(r, t, removals, isJoined))
	a.noteByzantine(c, r.ever)
	isKnown := func(challenge *model.Request) bool { return a.order.Precedes(challenge, t.Request) }
	c.MayLackRoom = t.Kind.Name != "room" && !a.standsAgainst(room.Creation.Request, model.RoleMember, isKnown)
}

// Makers returns a token's write, and the creation of the message that it changes or adds to.
func (t *Token) Makers() []*Write {
	message, _ := t.Within("message")
	if message.Creation == nil || message.Creation == t.Write {
		return []*Write{t.Write}
	}
	return []*Write{t.Write, message.Creation}
}

// membersOf returns who may be in a roster after those of some removals that a token's writer knew of. With isJoined,
// admissions that follow the token do not count.
func (a *Audiences) membersOf(r *roster, t *Token, removals []removal, isJoined bool) map[decode.Key]bool {
	known := slices.DeleteFunc(slices.Clone(removals), func(x removal) bool { return !a.order.Knew(t.Request, x.by) })
	counts := func(x *admission) bool { return !isJoined || x.by == nil || !a.order.Precedes(t.Request, x.by) }
	var removed, strong, late container.Bitset
	for _, x := range known {
		removed.Add(x.by.Index)
		if x.endsConcurrent {
			strong.Add(x.by.Index)
		}
	}
	for i := 0; isJoined && i < len(r.admissions); i++ {
		if !counts(&r.admissions[i]) {
			late.Add(i)
		}
	}
	key := membersKey{r, string(removed.AppendKey(nil)), string(strong.AppendKey(nil)), string(late.AppendKey(nil))}
	if a.members[key] == nil {
		a.members[key] = r.members(a.order, known, counts)
	}
	return a.members[key]
}

// Kind returns "private", "team" or "guild", or "" if the room's creation is not known.
func (r *Room) Kind() string {
	if r.Creation == nil {
		return ""
	}
	return r.Creation.text("kind")
}

// TextsOf returns the prose in a request, by the fields that FieldsOf gives for it.
func TextsOf(r *model.Request, fields []string) (texts []string) {
	w := &Write{Request: r, fields: entriesOf(r.Body)}
	for _, field := range fields {
		texts = append(texts, textsOf(w, field)...)
	}
	return texts
}

// MayBePrivate reports whether a kind can have a smaller audience than its space.
func (k *Kind) MayBePrivate() bool {
	return k.Audience == RoomMembers || k.Audience == Coursework || k.Name == "search"
}
