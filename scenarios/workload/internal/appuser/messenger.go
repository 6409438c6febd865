package appuser

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	voiceHeard     = "batches of voice heard"
	filesReceived  = "files received"
	roomsSearched  = "searches of rooms finished"
	closedRoomSeen = "rooms that were closed to a user"
)

// messengerRoutine talks, calls and shares files in rooms. Calls are short, since each voice frame is an event.
func messengerRoutine() Routine {
	return Routine{
		App: "messenger", Claims: []string{voiceHeard, filesReceived}, AgentClaims: []string{roomsSearched},
		New: func() func(*Session) { return (&roomUser{listening: map[string]bool{}}).move },
	}
}

// roomUser is what a user remembers during one boot.
type roomUser struct {
	listening map[string]bool // by call
	searched  bool
}

func roomTopics() []string {
	return []string{"the release is late", "budget for the trip", "who reviews the release notes", "lunch at noon", "the trip starts on Monday"}
}

func (u *roomUser) move(s *Session) {
	s.Watch("view_rooms", Fields{"limit": 12}, func(v View) {
		if device, registered := Pick(s, v.Maps("devices")); !registered {
			s.Write("register_device", Fields{"name": "laptop" + s.Canary()}, func([]byte) { u.chooseRoom(s, v) })
		} else if s.Rand().IntN(40) == 0 {
			s.Write("remove_device", Fields{"device": device.Bytes("device")}, nil)
		} else {
			u.chooseRoom(s, v)
		}
	})
}

// chooseRoom prefers a room with a call, so that users meet.
func (u *roomUser) chooseRoom(s *Session, overview View) {
	rooms := overview.Maps("rooms")
	open := slices.ContainsFunc(rooms, func(r View) bool { return r.Text("kind") == "guild" })
	busy := slices.DeleteFunc(slices.Clone(rooms), func(r View) bool { return r.Int("active_calls") == 0 })
	switch choice := s.Rand().IntN(16); {
	case !open && (s.First || len(rooms) == 0):
		u.openRoom(s, "guild")
		return
	case choice < 2 && overview.Int("total") < 12:
		u.openRoom(s, []string{"private", "team"}[choice])
		return
	case choice == 2: // any room or call, which may be closed to the user
		s.Find(func(room []byte) { u.enter(s, room) }, "Room")
		s.Find(func(call []byte) { s.Read("view_call", Fields{"call": call}, func(View) { u.join(s, call) }) }, "CallSession")
		return
	case choice < 9 && len(busy) > 0:
		rooms = busy
	}
	if room, ok := Pick(s, rooms); ok {
		u.enter(s, room.Bytes("room"))
	}
}

func (u *roomUser) openRoom(s *Session, kind string) {
	s.Write("create_channel", Fields{"name": kind + " room" + s.Canary()}, func(channel []byte) {
		s.Write("create_room", Fields{"title": kind + " room" + s.Canary(), "kind": kind, "channel": channel}, func(room []byte) {
			for _, other := range s.Others[:min(len(s.Others), 3)] {
				s.Write("add_room_member", Fields{"room": room, "user": other}, nil)
			}
			u.say(s, channel)
			u.offer(s, room)
			u.startCall(s, room)
		})
	})
}

func (u *roomUser) enter(s *Session, room []byte) {
	s.Watch("view_room", Fields{"room": room, "last": 6}, func(v View) {
		if v.Bool("member") {
			u.act(s, v)
			return
		}
		if !v.Bool("found") {
			s.Count(closedRoomSeen)
		} else if s.Rand().IntN(3) == 0 {
			u.say(s, v.Bytes("channel")) // in a guild, chat accepts it, but the room must not show it
		}
		s.Write("add_room_member", Fields{"room": room, "user": s.Me}, func([]byte) { u.act(s, v) })
	})
}

// act does one thing in a room of which the user is a member.
func (u *roomUser) act(s *Session, v View) {
	room := v.Bytes("room")
	message, spoken := Pick(s, v.Maps("messages"))
	file, shared := Pick(s, v.Maps("files"))
	other, acquainted := Pick(s, s.Others)
	switch choice := s.Rand().IntN(32); {
	case choice < 11:
		u.attendCall(s, v)
	case choice < 16 && shared:
		u.fetch(s, file.Bytes("file"))
	case choice < 18:
		u.offer(s, room)
	case choice == 18 && shared:
		s.Write("withdraw_file", Fields{"file": file.Bytes("file")}, nil)
	case choice == 19 && acquainted:
		s.Write("add_room_member", Fields{"room": room, "user": other}, nil)
	case choice == 20 || choice == 21:
		members := get[[]any](v, "members")
		if member, ok := Pick(s, members); ok {
			s.Write("remove_room_member", Fields{"room": room, "user": member}, nil)
		}
	case choice == 22:
		s.Write("rename_room", Fields{"room": room, "title": "renamed" + s.Canary()}, nil)
	case choice == 23 && v.Text("kind") != "guild":
		s.Write("delete_room", Fields{"room": room}, nil)
	case choice == 24 && spoken:
		s.Write("create_task_from", Fields{"source": message.Bytes("message"), "title": "follow up" + s.Canary()}, nil)
	case choice == 25:
		s.Link(room, "about", "Room", "Message", "Task", "Document", "Goal")
	case choice == 26: // keeps any message as a hit, even one of a closed room
		s.Read("view_room_messages", Fields{"last": 10}, func(View) {
			s.Find(func(hit []byte) {
				s.Write("save_room_search", Fields{"phrase": "saved" + s.Canary(), "ranking": "lexical", "hits": [][]byte{hit}}, nil)
			}, "Message")
		})
	default:
		u.say(s, v.Bytes("channel"))
	}
	if spoken && s.Agents && !u.searched {
		u.searched = true
		s.RunAgent("roomsearch", Fields{"phrase": "release trip"}, func(View) { s.Count(roomsSearched) })
	}
}

func (u *roomUser) say(s *Session, channel []byte) {
	if text, _ := Pick(s, roomTopics()); channel != nil {
		s.Write("send_message", Fields{"channel": channel, "text": text + s.Canary()}, nil)
	}
}

func (u *roomUser) offer(s *Session, room []byte) {
	s.Write("offer_file", Fields{"room": room, "name": "notes" + s.Canary(), "data": fileData(s, 90_000)}, nil)
}

func (u *roomUser) fetch(s *Session, file []byte) {
	fetchContent(s, "fetch_file", Fields{"file": file}, func() {
		s.Count(filesReceived)
		if s.Now() < s.Calm() && s.Rand().IntN(3) > 0 {
			s.Write("keep_file", Fields{"file": file}, nil)
		}
	})
}

// attendCall joins the room's call or starts one. A user who is in it already speaks or leaves.
func (u *roomUser) attendCall(s *Session, room View) {
	calls := slices.DeleteFunc(room.Maps("calls"), func(c View) bool { return c.Text("status") == "ended" })
	if len(calls) == 0 {
		u.startCall(s, room.Bytes("room"))
		return
	}
	call := calls[0].Bytes("call")
	s.Watch("view_call", Fields{"call": call, "last": 20}, func(v View) {
		present := slices.ContainsFunc(v.Maps("participants"), func(p View) bool { return bytes.Equal(p.Bytes("user"), s.Me) })
		switch {
		case !present || !u.listening[string(call)]:
			u.join(s, call)
		case s.Rand().IntN(2) == 0:
			speakFor(s, call, 15)
			typeCaption(s, call)
		default:
			speakFor(s, call, 5) // leaving cuts it off
			s.Write("leave_call", Fields{"call": call}, func([]byte) {
				s.Write("create_task_from", Fields{"source": call, "title": "minutes" + s.Canary()}, nil)
			})
		}
	})
}

func (u *roomUser) startCall(s *Session, room []byte) {
	s.Write("start_call", Fields{"room": room, "title": "stand-up" + s.Canary()}, func(call []byte) { u.join(s, call) })
}

// join joins a call and greets the others for long enough that they learn of the join.
func (u *roomUser) join(s *Session, call []byte) {
	s.Write("join_call", Fields{"call": call}, func([]byte) {
		s.Request("listen", Fields{"call": call}, func(r *step.Reply) bool {
			v := Decode(r.Body)
			if len(v.Maps("frames")) > 0 {
				s.Count(voiceHeard)
			}
			u.listening[string(call)] = v.Text("state") == "listening"
			return !u.listening[string(call)]
		})
		playCall(s, call, func() {})
		speakFor(s, call, 30)
		typeCaption(s, call)
	})
}

// randomMedia returns bytes that are as incompressible as coded audio or an archive.
func randomMedia(s *Session, n int) []byte {
	b := make([]byte, n)
	for i := range b {
		b[i] = byte(s.Rand().Uint32())
	}
	return b
}
