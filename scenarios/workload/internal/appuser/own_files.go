package appuser

import "github.com/lifegraph-os/lgos-sim/node/step"

// ownFiles is a user who shares small files of every sort, deletes them with or without their containers, and restores them.
type ownFiles struct {
	*Focused
	channel []byte
	shared  []ownFile // that it has not deleted
}

// ownFile is a file with the request that deletes it, or its container.
type ownFile struct {
	deletion string
	fields   Fields
}

func ownFilesActivity(f *Focused) activity {
	u := &ownFiles{Focused: f}
	return activity{move: u.move}
}

func (u *ownFiles) move(s *Session) {
	switch choice := s.Rand().IntN(3); {
	case choice == 0:
		s.Read("view_trash", Fields{}, func(v View) {
			item, found := Pick(s, v.Maps("items"))
			if !found {
				u.share(s)
				return
			}
			s.Write("restore_element", Fields{"element": item.Bytes("element")}, func([]byte) { s.Count(restored) })
		})
	case choice == 1 && len(u.shared) > 0:
		s.Write(u.shared[0].deletion, u.shared[0].fields, nil)
		u.shared = u.shared[1:]
	default:
		u.share(s)
	}
}

// share shares a file, and in half of the cases deletes it at once.
func (u *ownFiles) share(s *Session) {
	const maxBytes = 12_000
	data := fileData(s, maxBytes)
	added := func(ways ...ownFile) {
		way, _ := Pick(s, ways)
		if s.Rand().IntN(2) == 0 {
			s.Write(way.deletion, way.fields, nil)
			return
		}
		u.shared = append(u.shared, way)
	}
	switch sort := s.Rand().IntN(7); {
	case sort < 2:
		u.attach(s, data, added)
	case sort < 4:
		u.offer(s, data, added)
	case sort == 4 && u.HasDevice:
		u.ingest(s, added)
	default:
		s.Write("create_document", Fields{"title": "Album" + s.Canary()}, func(document []byte) {
			s.Write("add_image", Fields{"document": document, "data": data}, func([]byte) {
				added(ownFile{"delete_document", Fields{"document": document}})
			})
		})
	}
}

func (u *ownFiles) attach(s *Session, data []byte, added func(...ownFile)) {
	if u.channel == nil {
		s.Write("create_channel", Fields{"name": "files" + s.Canary()}, func(channel []byte) {
			u.channel = channel
			u.attach(s, data, added)
		})
		return
	}
	s.Write("send_message", Fields{"channel": u.channel, "text": "a file" + s.Canary()}, func(message []byte) {
		s.Write("add_attachment", Fields{"message": message, "name": "notes" + s.Canary(), "media_type": "text/plain", "data": data}, func(file []byte) {
			added(ownFile{"delete_message", Fields{"message": message}}, ownFile{"remove_attachment", Fields{"attachment": file}})
		})
	})
}

// ingest imports a page, whose image is then the content of the document itself.
func (u *ownFiles) ingest(s *Session, added func(...ownFile)) {
	name, file := sampleFile(0, s.Canary())
	s.Request("ingest_file", Fields{"file": file, "name": name}, func(r *step.Reply) bool {
		result := Decode(r.Body)
		if result.Text("state") == "done" {
			added(ownFile{"delete_document", Fields{"document": result.Bytes("document")}})
		}
		return result.Text("state") != "running"
	})
}

// offer shares a file in a new room.
func (u *ownFiles) offer(s *Session, data []byte, added func(...ownFile)) {
	kind := []string{"guild", "team", "private"}[u.choice("room", 3)]
	s.Write("register_device", Fields{"name": "laptop" + s.Canary()}, nil)
	s.Write("create_channel", Fields{"name": "room" + s.Canary()}, func(channel []byte) {
		s.Write("create_room", Fields{"title": "Files" + s.Canary(), "kind": kind, "channel": channel}, func(room []byte) {
			s.Write("offer_file", Fields{"room": room, "name": "notes" + s.Canary(), "data": data}, func(file []byte) {
				added(ownFile{"delete_room", Fields{"room": room}}, ownFile{"withdraw_file", Fields{"file": file}})
			})
		})
	})
}
