package prose

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// rooms holds the requests about rooms.
type rooms struct {
	ofChannel map[decode.ElementID][]*Write // the creations
	naming    map[decode.ElementID][]*Write // by room: the changes of its members, and the requests for its view
}

func newRooms() rooms {
	return rooms{ofChannel: map[decode.ElementID][]*Write{}, naming: map[decode.ElementID][]*Write{}}
}

func (r *rooms) add(w *Write) {
	switch w.Kind {
	case "create_room":
		r.ofChannel[w.element("channel")] = append(r.ofChannel[w.element("channel")], w)
	case "add_room_member", "remove_room_member", roomView().Do:
		r.naming[w.element("room")] = append(r.naming[w.element("room")], w)
	}
}

// Room is what the requests say about the room that a token lies in.
type Room struct {
	Place
	Contested bool // its channel may have had another room
	requests  []*Write
}

// RoomOf returns the room that a token lies in, or that its channel was given at any time. Of several, it is the one for which
// the token was encrypted, or else the first.
func (l *Ledger) RoomOf(t *Token) (r Room, found bool) {
	r.Place, found = t.Within("room")
	if r.Creation == t.Write && t.Op == (decode.Key{}) && t.Signed != nil { // a title without a reply; later requests name its room
		r.Element = firstOf(t.Signed.ID)
	}
	channel, inChannel := t.Within("channel")
	if creations := l.rooms.ofChannel[channel.Element]; inChannel && len(creations) > 0 {
		o := l.history.Ops[t.Op]
		isScope := func(w *Write) bool { return o != nil && o.Private() && o.Sealed.Epoch.Scope == firstOf(w.Op) }
		w := creations[max(slices.IndexFunc(creations, isScope), 0)]
		r.Place, found = Place{Kind: w.creates, Element: firstOf(w.Op), Creation: w}, true
		r.Contested = len(creations) > 1 || w.Op == decode.Key{}
	}
	r.requests = l.rooms.naming[r.Element]
	return r, found
}

// IsClosed reports whether only members may write in the room.
func (r *Room) IsClosed() bool { return r.Creation != nil && r.Creation.text("kind") != "guild" }

// HasRemovals reports whether somebody asked to remove any member. That may also undo the additions that this member made.
func (r *Room) HasRemovals() bool {
	return slices.ContainsFunc(r.requests, func(w *Write) bool { return w.Kind == "remove_room_member" })
}

// Additions returns the requests that add a user to the room.
func (r *Room) Additions(user decode.Key) (additions []*Write) {
	for _, w := range r.requests {
		if w.Kind == "add_room_member" && decode.ToKey(w.fields["user"].Bytes()) == user {
			additions = append(additions, w)
		}
	}
	return additions
}

// WasOpenedBefore reports whether a write's client had asked for the room's view, and so knew of the room.
func (r *Room) WasOpenedBefore(later *Write) bool {
	return slices.ContainsFunc(r.requests, func(w *Write) bool {
		return w.FirstStatus == step.Shown && w.Host == later.Host && w.Life == later.Life && w.RepliedAt < later.At
	})
}

// IsRemoved reports whether anybody asked to remove a place.
func (l *Ledger) IsRemoved(p Place) bool {
	return slices.ContainsFunc(l.changes[groupOf(p.Element)], func(c change) bool { return c.effect == removes })
}

// MayHaveLostCreator reports whether somebody asked to remove the room's creator, or to change that user's role. Under charter
// version 3 another member may then manage it.
func (l *Ledger) MayHaveLostCreator(r *Room) bool {
	removesCreator := func(w *Write) bool {
		return w.Kind == "remove_room_member" && decode.ToKey(w.fields["user"].Bytes()) == r.Creator()
	}
	return l.Users.changes[r.Creator()] != nil || slices.ContainsFunc(r.requests, removesCreator)
}

// Added returns the users whom somebody asked to add to the room, in that order.
func (r *Room) Added() (users []decode.Key) {
	for _, w := range r.requests {
		if w.Kind == "add_room_member" {
			users = append(users, decode.ToKey(w.fields["user"].Bytes()))
		}
	}
	return users
}

// mayHaveInherited reports whether a user may have come to manage the room whose title a token is.
func (l *Ledger) mayHaveInherited(user decode.Key, t *Token) bool {
	room, _ := l.RoomOf(t)
	return t.Kind.Name == "room" && l.MayHaveLostCreator(&room) && len(room.Additions(user)) > 0
}

// MayHaveByzantineHeir reports whether a Byzantine user may have come to manage the room whose title a token is.
func (l *Ledger) MayHaveByzantineHeir(t *Token) bool {
	return slices.ContainsFunc(l.Byzantine(), func(user decode.Key) bool { return l.mayHaveInherited(user, t) })
}

// holdersOf returns the places whose removal takes a token along. In a space with a trash, those end with the room for which its
// message or thread was encrypted. Only the operation says which that is, since a node may not have known of the channel's room.
func (l *Ledger) holdersOf(t *Token) []Place {
	last := len(t.Places) - 1
	if last == 0 || t.Places[last].Kind.Name != "channel" {
		return t.Places
	}
	o := l.history.Ops[t.Places[last-1].Op()]
	if o == nil || !o.Private() || !l.history.SpaceByID[t.Space].HasTrash() {
		return t.Places
	}
	room := l.placeOf(l.kinds["room"], o.Sealed.Epoch.Scope)
	if room.Creation != nil && room.Creation.element("channel") != t.Places[last].Element {
		return t.Places
	}
	return append(slices.Clip(t.Places), room)
}
