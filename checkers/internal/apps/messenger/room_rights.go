package messenger

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// rightsOf returns who may do what in a room under charter version 3, or nil.
func rightsOf(s *apps.Scene, room apps.ID) *model.Room {
	return s.Graph.Set.Rooms(s.Graph.State).Of(room)
}

// managerOf returns who manages a live room, or zero.
func managerOf(s *apps.Scene, room apps.ID) decode.Key {
	if r := rightsOf(s, room); r != nil {
		return r.Manager()
	}
	return s.Creator(room)
}

// mayChange reports whether the scene's user may add a user to a room, or remove one.
func mayChange(s *apps.Scene, room apps.ID, user decode.Key, add bool) bool {
	r := rightsOf(s, room)
	switch {
	case r == nil:
		return entitled(s, room, membersOf(s, room), s.User, user, add)
	case add && s.Graph.Set.Authz.UserOf(user) != user:
		return false
	case r.Manager() == s.User:
		return true
	case !add:
		return user == s.User
	case user == s.User:
		return r.Kind == model.GuildRoom && !r.Bars(user)
	}
	return r.Kind != model.PrivateRoom && r.Has(s.User)
}

func notManager(s *apps.Scene, f apps.Values) string {
	return unless(managerOf(s, f.Element("room")) == s.User, "the user does not manage the room")
}

func mayNotDelete(s *apps.Scene, f apps.Values) string {
	if managerOf(s, f.Element("room")) == (decode.Key{}) && s.Role >= model.RoleAdmin {
		return ""
	}
	return notManager(s, f)
}

// hiddenChannels returns the channels of the closed rooms that the user may not read, or that are deleted.
func hiddenChannels(s *apps.Scene) []apps.ID {
	return apps.Where(s.All("Channel"), func(channel apps.ID) bool {
		if roomOfChannel(s, channel) != (apps.ID{}) {
			return concealed(s, channel)
		}
		return slices.ContainsFunc(s.Graph.Incoming(channel, "talks_in"), func(relation apps.ID) bool {
			room := s.Graph.Source(relation)
			r := rightsOf(s, room)
			return r != nil && s.DeletedType(room) == "Room" && r.Creator() == s.Creator(channel) && r.Kind != model.GuildRoom
		})
	})
}

// saysCreateRoom expects one operation, or for a private room of charter version 3 one without the title and a private one with it.
func saysCreateRoom(w *apps.Write) (why, skip string) {
	channel := apps.Mutation{model.CreateRelation, "talks_in", 0, apps.Field("channel")}
	switch {
	case apps.As[string](w.Fields["kind"]) != model.PrivateRoom || w.Op.Space.MayBeBeforeUpgrade(w.Op):
		return apps.Creates("Room", []string{"title", "kind"}, channel)(w)
	case w.Op != w.Request.Sequel:
		return apps.Creates("Room", []string{"kind"}, channel)(w)
	}
	room := model.ElementOf(w.Request.Signed, 0)
	if !isPrivateIn(w.Op, room) {
		return "it shows the title of a private room to others than its members", ""
	}
	return apps.Mutations(apps.Mutation{model.SetRegister, room[:], "title", apps.Field("title")})(w)
}

// saysRenameRoom expects the title of a private room of charter version 3 in a private operation.
func saysRenameRoom(w *apps.Write) (why, skip string) {
	room := apps.As[apps.ID](w.Fields["room"])
	isPrivateKind := func(c model.Change) bool {
		return c.Element == room && c.Name == "kind" && apps.As[string](c.Value) == model.PrivateRoom
	}
	creation := w.History.Ops[apps.CreatorOf(room[:])]
	mustBePrivate := creation != nil && !w.Op.Space.MayBeBeforeUpgrade(w.Op) && slices.ContainsFunc(creation.Changes(), isPrivateKind)
	if mustBePrivate && !isPrivateIn(w.Op, room) {
		return "it shows the title of a private room to others than its members", ""
	}
	return apps.Sets("room", "title")(w)
}

func isPrivateIn(o *model.Operation, room apps.ID) bool {
	return o.Private() && o.Sealed.Epoch.Scope == room
}
