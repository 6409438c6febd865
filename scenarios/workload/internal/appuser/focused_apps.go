package appuser

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// This file has the activities of the applications. Most are their routines, which create what they work on in the first move.

func collisionsOnly(*Focused) activity { return activity{} }

func routineActivity(routine func() Routine) func(*Focused) activity {
	return func(*Focused) activity {
		move := routine().New()
		return activity{setUp: move, move: move}
	}
}

// withExtraMove replaces some of an activity's moves by one that needs node release 6.
func (f *Focused) withExtraMove(a activity, extra func(*Session)) activity {
	usual := a.move
	a.move = func(s *Session) {
		if f.Release >= wire.V6 && s.Rand().IntN(8) == 0 {
			extra(s)
			return
		}
		usual(s)
	}
	return a
}

// messagesActivity writes prose, whose fate the checkers kept, secret and gone follow, with as few requests as possible.
func messagesActivity(*Focused) activity {
	var channel, last []byte
	open := func(s *Session) { s.Write("create_channel", Fields{"name": "hall" + s.Canary()}, nil) }
	send := func(s *Session) {
		text, _ := Pick(s, roomTopics())
		if last != nil && s.Rand().IntN(5) == 0 {
			s.Write("edit_message", Fields{"message": last, "text": text + s.Canary()}, nil)
			return
		}
		s.Write("send_message", Fields{"channel": channel, "text": text + s.Canary()}, func(message []byte) { last = message })
	}
	return activity{setUp: open, move: func(s *Session) {
		if channel != nil {
			send(s)
			return
		}
		s.Read("find", Fields{"type": "Channel"}, func(v View) {
			var found bool
			channel, found = Pick(s, byteStrings(v, "elements"))
			if found {
				send(s)
			} else {
				open(s)
			}
		})
	}}
}

func chatActivity(f *Focused) activity {
	return f.withExtraMove(routineActivity(chatRoutine)(f), CurateMove)
}

func goalsActivity(f *Focused) activity {
	return f.withExtraMove(routineActivity(goalsRoutine)(f), AssignMove)
}

// invitationsActivity leaves the invitations to the admins.
func invitationsActivity(*Focused) activity {
	return activity{setUp: invitationMove, move: func(s *Session) {
		if s.Role == "owner" || s.Role == "admin" {
			invitationMove(s)
			return
		}
		accessMove(s)
	}}
}

func coeditingActivity(f *Focused) activity {
	u := &Coeditor{Edits: []string{"type"}}
	for _, move := range CoeditorMoves() {
		if f.choice(move, 4) == 0 {
			u.Edits = append(u.Edits, move, move)
		}
	}
	if slices.Contains(u.Edits, "accept") {
		u.Edits = append(u.Edits, "suggest", "suggest")
	}
	return activity{setUp: u.Move, move: u.Move}
}

func trashActivity(f *Focused) activity {
	return activity{move: func(s *Session) {
		if f.pickKind(s, "trash", "trash", "erase") == "erase" {
			EraseMove(s)
			return
		}
		TrashMove(s)
	}}
}

func roomsActivity(*Focused) activity {
	return activity{
		setUp: func(s *Session) { (&confidant{Session: s, Turnover: Turnover{Moving: s.Others}}).openRoom() },
		move:  func(s *Session) { (&confidant{Session: s, Turnover: Turnover{Moving: [][]byte{s.Me}}}).visitRoom() },
	}
}

// openSharedRoom opens a room with all users.
func openSharedRoom(f *Focused, s *Session) {
	kind := []string{"guild", "team", "private"}[f.choice("room", 3)]
	s.Write("create_channel", Fields{"name": "shared" + s.Canary()}, func(channel []byte) {
		s.Write("create_room", Fields{"title": "Shared" + s.Canary(), "kind": kind, "channel": channel}, func(room []byte) {
			for _, other := range s.Others {
				s.Write("add_room_member", Fields{"room": room, "user": other}, nil)
			}
		})
	})
}

// inSharedRoom calls then with the view of the first room, once the host is a device of its user.
func inSharedRoom(s *Session, then func(room View)) {
	s.Read("view_rooms", Fields{}, func(v View) {
		rooms := v.Maps("rooms")
		if len(rooms) == 0 {
			return
		}
		enter := func([]byte) { s.Read("view_room", Fields{"room": rooms[0].Bytes("room")}, then) }
		if len(v.Maps("devices")) == 0 {
			s.Write("register_device", Fields{"name": "laptop" + s.Canary()}, enter)
			return
		}
		enter(nil)
	})
}

func callsActivity(f *Focused) activity {
	u := &roomUser{listening: map[string]bool{}}
	return activity{
		setUp: func(s *Session) { openSharedRoom(f, s) },
		move:  func(s *Session) { inSharedRoom(s, func(room View) { u.attendCall(s, room) }) },
	}
}

// filesActivity shares and fetches files of one sort: those of a room, attachments, or the images of a document.
func filesActivity(f *Focused) activity {
	switch f.choice("sort of files", 5) {
	case 0:
		return activity{setUp: createSharedDocument, move: func(s *Session) {
			s.Find(func(document []byte) {
				s.Read("view_document", Fields{"document": document}, func(v View) { editorImage(s, v) })
			}, "Document")
		}}
	case 1, 2:
		return activity{
			setUp: func(s *Session) { s.Write("create_channel", Fields{"name": "files" + s.Canary()}, nil) },
			move:  func(s *Session) { s.Find(func(channel []byte) { f.useAttachments(s, channel) }, "Channel") },
		}
	}
	return activity{
		setUp: func(s *Session) { openSharedRoom(f, s) },
		move:  func(s *Session) { inSharedRoom(s, func(room View) { f.useRoomFiles(s, room) }) },
	}
}

// fewFiles is how many files users share before they only use them.
const fewFiles = 3

// anyFile returns the content of a file. In some runs, files have several chunks.
func (f *Focused) anyFile(s *Session) []byte {
	return fileData(s, []int{100, 5_000, 40_000, 150_000}[f.choice("size of files", 4)])
}

func (f *Focused) useAttachments(s *Session, channel []byte) {
	s.Read("view_channel", Fields{"channel": channel}, func(v View) {
		var files []View
		for _, m := range v.Maps("messages") {
			files = append(files, m.Maps("attachments")...)
		}
		file, found := Pick(s, files)
		switch kind := f.pickKind(s, "fetch", "fetch", "share", "withdraw"); {
		case !found || kind == "share" && len(files) < fewFiles:
			s.Write("send_message", Fields{"channel": channel, "text": "a file" + s.Canary()}, func(message []byte) {
				s.Write("add_attachment", Fields{"message": message, "name": "notes" + s.Canary(), "media_type": "text/plain", "data": f.anyFile(s)}, nil)
			})
		case kind == "withdraw":
			s.Write("remove_attachment", Fields{"attachment": file.Bytes("attachment")}, nil)
		default:
			chatOpenAttachment(s, v.Maps("messages"))
		}
	})
}

func (f *Focused) useRoomFiles(s *Session, room View) {
	files := room.Maps("files")
	file, found := Pick(s, files)
	switch kind := f.pickKind(s, "fetch", "fetch", "share", "withdraw"); {
	case !found || kind == "share" && len(files) < fewFiles:
		s.Write("offer_file", Fields{"room": room.Bytes("room"), "name": "notes" + s.Canary(), "data": f.anyFile(s)}, nil)
	case kind == "withdraw":
		s.Write("withdraw_file", Fields{"file": file.Bytes("file")}, nil)
	default:
		new(roomUser).fetch(s, file.Bytes("file"))
	}
}

// ingestionActivity has each user with a device ingest one file in a boot, since parsing costs more than the rest of a run.
func ingestionActivity(f *Focused) activity {
	hasIngested := false
	return activity{move: func(s *Session) {
		if f.HasDevice && !hasIngested {
			hasIngested = true
			ingestMove(s)
			return
		}
		s.Find(func(document []byte) {
			s.Read("view_document", Fields{"document": document}, func(v View) {
				if len(blocksOfType(v, "image")) > 0 {
					showImage(s, document)
				}
			})
		}, "Document")
	}}
}

// storageActivity exports the space, and imports that bundle later, whole or cut short.
func storageActivity(f *Focused) activity {
	var bundle []byte
	return activity{move: func(s *Session) {
		switch kind := f.pickKind(s, "view_storage", "bundle", "damaged bundle"); {
		case kind == "view_storage":
			s.Read(kind, Fields{}, ignoreView)
		case bundle == nil:
			s.Read("export_space", Fields{}, func(v View) { bundle = v.Bytes("bundle") })
		default:
			if kind == "damaged bundle" {
				bundle = bundle[:s.Rand().IntN(len(bundle)+1)]
			}
			s.Read("import_space", Fields{"bundle": bundle}, ignoreView)
			bundle = nil
		}
	}}
}
