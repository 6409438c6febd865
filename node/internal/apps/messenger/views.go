package messenger

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// listed returns how many items a field asks for.
func listed(a kit.Args, field string) int { return cmp.Or(int(a.Int(field)), defaultListed) }

func lastOf[T any](all []T, n int) []T { return all[max(len(all)-n, 0):] }

// cards renders some elements, each with a memo of its own.
func cards(s *kit.Space, name string, all []op.Element, render func(*kit.Space, op.Element) kit.Object) (list []cbor.RawMessage) {
	for _, e := range all {
		list = append(list, s.Card(name, e, func() kit.Object { return render(s, e) }))
	}
	return list
}

// linksOf returns an element's links, without those into rooms that the user may not read.
func linksOf(s *kit.Space, e op.Element) cbor.RawMessage {
	return kit.Memo(s, "links", e, func() cbor.RawMessage {
		return s.Encode(slices.DeleteFunc(s.ListLinks(e), func(link kit.Link) bool { return hidden(s, link.Element) }))
	})
}

// viewRooms lists the user's rooms and then the others that are not private, each newest first.
func viewRooms(s *kit.Space, a kit.Args) kit.Object {
	var own, others []op.Element
	for _, room := range slices.Backward(s.All(roomType)) {
		if r := rosterOf(s, room); r.has(s.Me) {
			own = append(own, room)
		} else if r.kind != private {
			others = append(others, room)
		}
	}
	rooms := append(own, others...)
	view := kit.Object{
		"rooms": cards(s, "room", rooms[:min(len(rooms), listed(a, "limit"))], roomCard), "total": len(rooms),
		"devices": kit.Memo(s, "devices", op.Element{}, func() (list []kit.Object) {
			for _, d := range ownDevices(s) {
				list = append(list, kit.Object{"device": d.element, "name": s.Text(d.element, "name"), "address": d.address})
			}
			return list
		}),
		"search": kit.Memo(s, "search", op.Element{}, func() any { return latestSearch(s) }),
	}
	if feature.RoomRights.InCharter(s.CharterVersion()) {
		view["hidden_channels"] = hiddenChannels(s)
	}
	return view
}

// roomCard shows a non-member of a team room only what it needs to ask for membership.
func roomCard(s *kit.Space, room op.Element) kit.Object {
	r := rosterOf(s, room)
	card := kit.Object{
		"room": room, "title": s.Text(room, "title"), "kind": r.kind, "creator": r.creator, "member": r.has(s.Me),
		"channel": nil, "member_count": 0, "active_calls": 0,
	}
	if r.rights != nil {
		card["manager"], card["barred"] = r.managerOrNull(), r.bars(s.Me)
	}
	if !r.admits(s.Me) {
		return card
	}
	if channel, ok := channelOf(s, room); ok {
		card["channel"] = channel
	}
	active := 0
	for _, call := range distinctCalls(s, room) {
		if len(replayCall(s, r.room, call).participants) > 0 {
			active++
		}
	}
	card["member_count"], card["active_calls"] = len(r.members), active
	return card
}

// latestSearch returns the user's newest search, with the hits that it may still read, or nil.
func latestSearch(s *kit.Space) any {
	for _, e := range slices.Backward(s.All(searchType)) {
		if s.Creator(e) != s.Me {
			continue
		}
		hits := elementsOf(kit.Decode[[][]byte](s, e, "hits"))
		hits = slices.DeleteFunc(hits[:min(len(hits), maxHits)], func(m op.Element) bool { return readable(s, m, messageType) == nil })
		return kit.Object{
			"search": e, "phrase": s.Text(e, "phrase"), "ranking": s.OneOf(e, "ranking", "lexical", "semantic"),
			"hits": cards(s, "excerpt", hits, excerpt),
		}
	}
	return nil
}

// excerpt shows a message that lies in a room.
func excerpt(s *kit.Space, message op.Element) kit.Object {
	return kit.Object{"message": message, "room": enclosing(s, message).room, "author": s.Creator(message), "text": s.Text(message, "text")}
}

// lastMessages returns the newest messages that were written in a room by its members at the time, oldest first.
func lastMessages(s *kit.Space, room op.Element, limit int) (last []op.Element) {
	r := rosterOf(s, room)
	channel, ok := channelOf(s, room)
	if !ok {
		return nil
	}
	all := kit.Memo(s, "messages", channel, func() []op.Element { return s.ByTime(children(s, channel, inChannel, messageType)) })
	for i := len(all) - 1; i >= 0 && len(last) < limit; i-- {
		if r.counts(s, all[i]) {
			last = append(last, all[i])
		}
	}
	slices.Reverse(last)
	return last
}

// viewRoomMessages shows the latest messages of all rooms of which the user is a member.
func viewRoomMessages(s *kit.Space, a kit.Args) kit.Object {
	var all []op.Element
	for _, room := range s.All(roomType) {
		if rosterOf(s, room).has(s.Me) {
			all = append(all, lastMessages(s, room, listed(a, "last"))...)
		}
	}
	slices.SortFunc(all, func(x, y op.Element) int { return positionOf(s, x).compare(positionOf(s, y)) })
	return kit.Object{"messages": cards(s, "excerpt", lastOf(s.ByTime(all), listed(a, "last")), excerpt)}
}

// viewRoom gives the same reply for a room that the user may not read as for one that does not exist.
func viewRoom(s *kit.Space, a kit.Args) kit.Object {
	room, last := a.Element("room"), listed(a, "last")
	if s.TypeOf(room) != roomType || hidden(s, room) {
		return kit.Object{"found": false}
	}
	r, view := rosterOf(s, room), roomCard(s, room)
	files := slices.DeleteFunc(r.contents(s, fileType), func(e op.Element) bool { return manifestOf(s, e) == nil })
	view["found"], view["members"] = true, lastOf(r.members, last)
	view["messages"] = cards(s, "message", lastMessages(s, room, last), messageCard)
	view["calls"] = cards(s, "call", lastOf(distinctCalls(s, room), last), callCard)
	view["files"] = cards(s, "file", lastOf(files, last), fileCard)
	view["links"], view["hints"] = linksOf(s, room), s.Hints(room)
	return view
}

func messageCard(s *kit.Space, e op.Element) kit.Object {
	card := kit.Object{"message": e, "author": s.Creator(e), "text": s.Text(e, "text"), "thread": nil, "links": linksOf(s, e)}
	if thread, ok := s.Target(e, inThread, "Thread"); ok {
		card["thread"] = thread
	}
	return card
}

func callCard(s *kit.Space, call op.Element) kit.Object {
	log := replayCall(s, enclosing(s, call).room, call)
	var participants []kit.Object
	for _, p := range log.participants {
		participants = append(participants, kit.Object{"user": p.user, "stream": p.element, "device": s.Text(p.device, "name")})
	}
	card := kit.Object{
		"call": call, "title": s.Text(call, "title"), "starter": s.Creator(call), "status": log.state(s, call),
		"participants": participants, "events": len(log.history), "links": linksOf(s, call),
	}
	var merged []kit.Object
	for _, other := range mergedWith(s, enclosing(s, call).room, call) {
		merged = append(merged, kit.Object{"call": other, "title": s.Text(other, "title"), "starter": s.Creator(other)})
	}
	if merged != nil {
		card["merged"] = merged
	}
	return card
}

func fileCard(s *kit.Space, e op.Element) kit.Object {
	f := manifestOf(s, e)
	return kit.Object{
		"file": e, "name": s.Text(e, "name"), "author": s.Creator(e), "size": f.size, "hash": f.hash, "chunks": f.count(),
		"holders": len(holdersOf(s, enclosing(s, e), e)),
	}
}

func viewCall(s *kit.Space, a kit.Args) kit.Object {
	call := a.Element("call")
	r := readable(s, call, callType)
	if r == nil {
		return kit.Object{"found": false}
	}
	var history []kit.Object
	for _, e := range lastOf(replayCall(s, r.room, call).history, listed(a, "last")) {
		event := "leave"
		if s.TypeOf(e) == streamType {
			event = "join"
		}
		history = append(history, kit.Object{"event": event, "user": s.Creator(e), "clock": s.Clock(e)})
	}
	view := callCard(s, call)
	view["found"], view["room"], view["history"], view["hints"] = true, r.room, history, s.Hints(call)
	return view
}
