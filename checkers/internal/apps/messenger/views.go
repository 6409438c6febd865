package messenger

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

func tail[T any](s *apps.Scene, all []T, f apps.Values) []T {
	return all[len(all)-min(len(all), s.PageLength(f, "last")):]
}

func each(s *apps.Scene, all []apps.ID, render func(*apps.Scene, apps.ID) apps.Object) (list []apps.Object) {
	for _, e := range all {
		list = append(list, render(s, e))
	}
	return list
}

func visibleLinks(s *apps.Scene, e apps.ID) []apps.Object {
	return slices.DeleteFunc(s.Links(e), func(link apps.Object) bool { return concealed(s, link["element"].(apps.ID)) })
}

func ownRooms(s *apps.Scene) []apps.ID {
	return slices.DeleteFunc(s.All("Room"), func(room apps.ID) bool { return !isMember(s, room, s.User) })
}

func viewRooms(s *apps.Scene, f apps.Values) apps.Object {
	rooms := slices.DeleteFunc(s.All("Room"), func(room apps.ID) bool { return isMember(s, room, s.User) || kindOf(s, room) == "private" })
	rooms = append(rooms, ownRooms(s)...)
	slices.Reverse(rooms)
	var devices []apps.Object
	for _, d := range s.All("UserDevice") {
		if s.Creator(d) == s.User && usable(s, d) {
			devices = append(devices, apps.Object{"device": d, "name": s.Text(d, "name"), "address": addressOf(s, d)})
		}
	}
	view := apps.Object{"rooms": each(s, rooms[:min(len(rooms), s.PageLength(f, "limit"))], roomEntry), "total": len(rooms), "devices": devices, "search": nil}
	if feature.RoomRights.InCharter(s.Graph.Set.CharterVersion()) {
		view["hidden_channels"] = hiddenChannels(s)
	}
	for _, e := range s.All("RoomSearch") {
		if s.Creator(e) == s.User {
			view["search"] = searchEntry(s, e)
		}
	}
	return view
}

func searchEntry(s *apps.Scene, e apps.ID) apps.Object {
	var hits []apps.ID
	ids := slices.DeleteFunc(apps.As[[][]byte](s.Graph.Register(e, "hits")), func(id []byte) bool { return len(id) != len(apps.ID{}) })
	for i, id := range ids {
		if i < 16 && shows(s, apps.ID(id), "Message") {
			hits = append(hits, apps.ID(id))
		}
	}
	return apps.Object{"search": e, "phrase": s.Text(e, "phrase"), "ranking": s.OneOf(e, "ranking", "lexical", "semantic"), "hits": each(s, hits, excerpt)}
}

func excerpt(s *apps.Scene, e apps.ID) apps.Object {
	room := placeOf(s, e)
	return apps.Object{"message": e, "room": room, "author": s.Creator(e), "text": s.Text(e, "text")}
}

func roomEntry(s *apps.Scene, room apps.ID) apps.Object {
	entry := apps.Object{
		"room": room, "title": s.Text(room, "title"), "kind": kindOf(s, room), "creator": s.Creator(room),
		"member": isMember(s, room, s.User), "channel": nil, "member_count": 0, "active_calls": 0,
	}
	if r := rightsOf(s, room); r != nil {
		entry["manager"], entry["barred"] = nil, r.Bars(s.User)
		if manager := r.Manager(); manager != (decode.Key{}) {
			entry["manager"] = manager
		}
	}
	if mayRead(s, room, s.User) {
		if channel, ok := s.Target(room, "talks_in", "Channel"); ok && roomOfChannel(s, channel) == room {
			entry["channel"] = channel
		}
		entry["member_count"] = len(membersOf(s, room))
		entry["active_calls"] = len(slices.DeleteFunc(distinctCalls(s, room), func(c apps.ID) bool { return len(participants(s, c)) == 0 }))
	}
	return entry
}

func viewRoomMessages(s *apps.Scene, f apps.Values) apps.Object {
	return apps.Object{"messages": each(s, tail(s, s.Graph.ByTime(contents(s, "Message", ownRooms(s)...)), f), excerpt)}
}

func viewRoom(s *apps.Scene, f apps.Values) apps.Object {
	room := f.Element("room")
	if !s.Is(room, "Room") || !mayRead(s, room, s.User) {
		return apps.Object{"found": false}
	}
	view := roomEntry(s, room)
	files := slices.DeleteFunc(contents(s, "SharedFile", room), func(e apps.ID) bool { return sizeOf(s, e) == 0 })
	view["found"], view["members"], view["links"], view["hints"] = true, tail(s, membersOf(s, room), f), visibleLinks(s, room), s.Hints(room)
	view["messages"] = each(s, tail(s, s.Graph.ByTime(contents(s, "Message", room)), f), messageEntry)
	view["calls"], view["files"] = each(s, tail(s, distinctCalls(s, room), f), callEntry), each(s, tail(s, files, f), fileEntry)
	return view
}

func messageEntry(s *apps.Scene, e apps.ID) apps.Object {
	entry := apps.Object{"message": e, "author": s.Creator(e), "text": s.Text(e, "text"), "links": visibleLinks(s, e), "thread": nil}
	if thread, ok := s.Target(e, "in_thread", "Thread"); ok {
		entry["thread"] = thread
	}
	return entry
}

func fileEntry(s *apps.Scene, e apps.ID) apps.Object {
	return apps.Object{
		"file": e, "name": s.Text(e, "name"), "author": s.Creator(e), "size": sizeOf(s, e), "hash": bytesAt(s, e, "hash"),
		"chunks": len(bytesAt(s, e, "chunks")) / 32, "holders": countHolders(s, e),
	}
}

func callEntry(s *apps.Scene, call apps.ID) apps.Object {
	streams, events, status := participants(s, call), len(callHistory(s, call)), "active"
	if events == 0 && rings(s, call) {
		status = "ringing"
	} else if len(streams) == 0 {
		status = "ended"
	}
	entry := apps.Object{
		"call": call, "title": s.Text(call, "title"), "starter": s.Creator(call), "status": status, "events": events, "links": visibleLinks(s, call),
		"participants": each(s, streams, func(s *apps.Scene, e apps.ID) apps.Object {
			device, _ := deviceOf(s, e)
			return apps.Object{"user": s.Creator(e), "stream": e, "device": s.Text(device, "name")}
		}),
	}
	if others := mergedWith(s, call); len(others) > 0 {
		entry["merged"] = each(s, others, func(s *apps.Scene, e apps.ID) apps.Object {
			return apps.Object{"call": e, "title": s.Text(e, "title"), "starter": s.Creator(e)}
		})
	}
	return entry
}

func historyEntry(s *apps.Scene, e apps.ID) apps.Object {
	return apps.Object{"event": map[string]string{"MediaStream": "join", "CallLeave": "leave"}[s.Type(e)], "user": s.Creator(e), "clock": s.Clock(e)}
}

func viewCall(s *apps.Scene, f apps.Values) apps.Object {
	call := f.Element("call")
	if !shows(s, call, "CallSession") {
		return apps.Object{"found": false}
	}
	view := callEntry(s, call)
	view["room"] = placeOf(s, call)
	view["found"], view["history"], view["hints"] = true, each(s, tail(s, callHistory(s, call), f), historyEntry), s.Hints(call)
	return view
}

func invariants() []apps.Invariant {
	return []apps.Invariant{
		{
			Name: "room-privacy", Views: []string{"view_rooms", "view_room", "view_call", "view_room_messages"}, Check: checkPrivacy,
			Statement: "No view of Messenger shows a non-member a private room, or anything inside a private or a team room.",
		},
		{
			Name: "room-authors", Views: []string{"view_rooms", "view_room", "view_room_messages"}, Check: checkAuthors,
			Statement: "A room shows only the messages, calls and files whose authors were members when they wrote them.",
		},
		{
			Name: "call-history", Views: []string{"view_call"}, Check: checkHistory,
			Statement: "A call's history is exactly its members' joins and leaves, in order.",
		},
	}
}

// firstShown returns the first element at one of some keys, anywhere in a reply, that meets a condition.
func firstShown(got apps.Values, keys []string, wrong func(key string, e apps.ID) bool) (found apps.ID, ok bool) {
	got.Walk(func(part apps.Values) {
		for _, key := range keys {
			if e := part.Element(key); !ok && e != (apps.ID{}) && wrong(key, e) {
				found, ok = e, true
			}
		}
	})
	return found, ok
}

func checkPrivacy(s *apps.Scene, view string, _, got apps.Values) string {
	e, leaked := firstShown(got, []string{"room", "channel", "message", "call", "file", "element"}, func(key string, e apps.ID) bool {
		listed := view == "view_rooms" && key == "room" && s.Is(e, "Room") && kindOf(s, e) == "team"
		return concealed(s, e) && !listed
	})
	return unless(!leaked, fmt.Sprintf("showed %s %.6x to a user who is not a member of its room", s.Type(e), e))
}

func checkAuthors(s *apps.Scene, _ string, _, got apps.Values) string {
	e, intruded := firstShown(got, []string{"message", "call", "file"}, func(_ string, e apps.ID) bool {
		_, counts := roomOf(s, e)
		return !counts
	})
	return unless(!intruded, fmt.Sprintf("showed %s %.6x in a room of which its author was not a member", s.Type(e), e))
}

func checkHistory(s *apps.Scene, _ string, f, got apps.Values) string {
	if !got.Bool("found") || !shows(s, f.Element("call"), "CallSession") {
		return ""
	}
	want := each(s, tail(s, callHistory(s, f.Element("call")), f), historyEntry)
	return unless(apps.Matches(want, got["history"]),
		fmt.Sprintf("showed a history of %d events that is not the call's %d latest joins and leaves", len(got.Maps("history")), len(want)))
}
