package confidentiality

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// rooms follows, from users' requests, which rooms are closed and what was written in them.
type rooms struct {
	byElement map[decode.ElementID]*room // by the room's own element and by its channel
	byOp      map[decode.Key]*roomWrite  // the writes that were signed
	byRequest map[model.RequestID]*roomWrite
	writes    []*roomWrite // in order

	shownMember map[membership]time.Duration // when a view first said so

}

func newRooms() rooms {
	return rooms{
		byElement: map[decode.ElementID]*room{}, byOp: map[decode.Key]*roomWrite{}, byRequest: map[model.RequestID]*roomWrite{},
		shownMember: map[membership]time.Duration{},
	}
}

// room is a room that an honest host created.
type room struct {
	id, channel decode.ElementID
	kind        string
	created     *model.Operation
	contested   bool // its channel has had another room too

	changes []roomChange // filled in at the end
}

// membership is a user's place in a room, as one boot of a host shows it.
type membership struct {
	room *room
	host sim.HostID
	life uint32
	user decode.Key
}

// roomWrite is a request to write in a closed room, or to save a search.
type roomWrite struct {
	*model.Request
	room   *room            // nil for a search, which only its user may read
	parent *roomWrite       // the write that created the element which it names, unless that is the room or its channel
	signed *model.Operation // nil if it was denied

	hasCanary bool
	leak      string // describes the first place where its canary was found
	leakedAt  report.Violation
	shownTo   []disclosure
}

// isEncryptedForRoom reports whether a signed write has the scope of its room. A link may have that of its other end instead.
func (w *roomWrite) isEncryptedForRoom() bool {
	return w.signed.Private() && w.signed.Sealed.Epoch.Scope == w.room.id
}

// placeField returns the field by which a request names the place of what it writes, or "".
func placeField(request string) string {
	switch request {
	case "send_message", "create_thread":
		return "channel"
	case "edit_message", "add_reaction", "add_attachment":
		return "message"
	case "start_call", "offer_file":
		return "room"
	case "join_call":
		return "call"
	case "post_hint":
		return "about"
	case "add_link":
		return "from"
	}
	return ""
}

// roomWriteOf records a request if it writes in a closed room, and returns that or nil.
func (c *Checker) roomWriteOf(r *model.Request) *roomWrite {
	w := &roomWrite{Request: r}
	if r.Kind != "save_room_search" {
		field := placeField(r.Kind)
		if field == "" || len(c.rooms.byElement) == 0 {
			return nil
		}
		place := apps.As[apps.Values](r.Body).Element(field)
		w.room = c.rooms.byElement[place]
		w.parent = c.rooms.byOp[decode.Key(place[:32])]
		if w.parent != nil {
			w.room = w.parent.room
		}
		if w.room == nil || w.room.kind == "guild" {
			return nil
		}
	}
	c.rooms.byRequest[r.RequestID] = w
	c.rooms.writes = append(c.rooms.writes, w)
	return w
}

// followRooms records an operation that an honest host has just signed.
func (c *Checker) followRooms(o *model.Operation) {
	if o == nil || c.History.RequestOf(o) == nil {
		return
	}
	r := c.History.RequestOf(o)
	w := c.rooms.byRequest[r.RequestID]
	if w != nil {
		w.signed = o
		c.rooms.byOp[o.ID] = w
	}
	if r.Kind != "create_room" || o == r.Sequel {
		return
	}
	fields := apps.As[apps.Values](r.Body)
	made := &room{id: model.ElementOf(o, 0), channel: fields.Element("channel"), kind: fields.Text("kind"), created: o}
	earlier := c.rooms.byElement[made.channel]
	if earlier != nil {
		earlier.contested = true
		made.contested = true
	}
	c.rooms.byElement[made.id] = made
	c.rooms.byElement[made.channel] = made
}

// followRoomReply records that a user was shown to be in a room.
func (c *Checker) followRoomReply(e *sim.Event, reply *step.Reply) {
	r := c.History.RequestByID[model.RequestID{Host: e.Host, ID: reply.Request}]
	if r == nil || r.Kind != "view_room" || reply.Status != step.Shown {
		return
	}
	view := apps.As[apps.Values](reply.Body)
	m := membership{c.rooms.byElement[view.Element("room")], e.Host, e.Life, c.History.SignedIn(e.Host)}
	_, seen := c.rooms.shownMember[m]
	if m.room != nil && !seen && apps.As[bool](view["member"]) {
		c.rooms.shownMember[m] = e.Key.At
	}
}
