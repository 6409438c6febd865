package appuser

import (
	"bytes"
	"slices"
)

// Counts in the ledger.
const (
	removedFromRoom  = "users removed from a room"
	removedFromSpace = "users removed from the space"
	admittedAgain    = "users admitted again"
	linksAccepted    = "device links accepted"
	devicesRemoved   = "linked devices removed"
)

// TurnoverClaims names the counts that must not stay 0 in a run of Turnover.
func TurnoverClaims() []string { return []string{removedFromRoom, removedFromSpace, admittedAgain} }

// The roles, as requests have them.
const guestRole, memberRole = 1, 2

// maxClosedRooms is how many rooms users open. They are few, so that each sees many changes.
const maxClosedRooms = 4

// Turnover is a user's part among those who come and go.
type Turnover struct {
	Moving   [][]byte // the users who are removed from the space, and admitted again
	Links    [][]byte // a user's devices or, for a device, the user whose link it accepts
	IsDevice bool

	LeaveFinal bool // its departures ask for the reply final
}

// Routine returns the routine of that part.
func (t Turnover) Routine() Routine {
	return Routine{App: "turnover", New: func() func(*Session) { return (&confidant{Turnover: t}).move }}
}

// confidant writes secrets, changes who may read them, and looks for those of others.
type confidant struct {
	*Session
	Turnover
	linked, summarized bool
}

func (u *confidant) roll(n int) int { return u.Rand().IntN(n) }

func (u *confidant) move(s *Session) {
	u.Session = s
	isAdmin := s.Role == "owner" || s.Role == "admin"
	switch choice := u.roll(20); {
	case len(u.Links) > 0 && (!u.linked || choice == 0):
		u.changeLink()
	case isAdmin && choice < 7:
		u.changeRole()
	case choice == 7 && u.roll(4) == 0 && has(u.Moving, s.Me):
		u.leave("revoke", Fields{"who": [][]byte{s.Me}})
	case choice == 8 || choice == 9:
		u.pry()
	case choice == 10 || choice == 11:
		u.study()
	default:
		u.visitRoom()
	}
}

func (u *confidant) leave(do string, fields Fields) {
	if u.LeaveFinal {
		fields["final"] = true
	}
	u.Write(do, fields, nil)
}

func has(users [][]byte, user []byte) bool {
	return slices.ContainsFunc(users, func(other []byte) bool { return bytes.Equal(other, user) })
}

// changeLink has a user link or remove a device, and a device accept its link.
func (u *confidant) changeLink() {
	other, _ := Pick(u.Session, u.Links)
	switch {
	case u.IsDevice:
		u.Write("accept_link", Fields{"user": other}, func([]byte) {
			u.linked = true
			u.Count(linksAccepted)
		})
	case u.linked && u.roll(3) > 0:
		u.Write("recall", Fields{"who": [][]byte{other}}, func([]byte) { u.Count(devicesRemoved) })
	default:
		u.linked = true
		u.Write("delegate", Fields{"who": u.Links, "role": memberRole, "device": true}, nil)
	}
}

// changeRole admits a user who has been removed, or else removes one.
func (u *confidant) changeRole() {
	u.Read("view_members", Fields{"limit": 200}, func(v View) {
		var present [][]byte
		for _, m := range v.Maps("members") {
			present = append(present, m.Bytes("user"))
		}
		user, _ := Pick(u.Session, u.Moving)
		switch {
		case !has(present, user):
			role := []int{guestRole, memberRole, memberRole}[u.roll(3)]
			u.Write("grant", Fields{"who": [][]byte{user}, "role": role}, func([]byte) { u.Count(admittedAgain) })
		case u.Now() > u.Calm()/4 && u.roll(2) == 0:
			u.Write("revoke", Fields{"who": [][]byte{user}}, func([]byte) { u.Count(removedFromSpace) })
		}
	})
}

func (u *confidant) visitRoom() {
	u.Read("view_rooms", Fields{"limit": 12}, func(v View) {
		own := slices.DeleteFunc(v.Maps("rooms"), func(r View) bool { return !r.Bool("member") || r.Text("kind") == "guild" })
		room, found := Pick(u.Session, own)
		switch {
		case found && (len(own) > 1 || u.roll(8) > 0):
			u.Read("view_room", Fields{"room": room.Bytes("room"), "last": 4}, u.actInRoom)
		case v.Int("total") < maxClosedRooms || u.roll(4) == 0:
			u.openRoom()
		default:
			u.pry()
		}
	})
}

// openRoom opens a room with about half of the others, and most of those who come and go.
func (u *confidant) openRoom() {
	kind := []string{"private", "team"}[u.roll(2)]
	u.Write("create_channel", Fields{"name": "room"}, func(channel []byte) {
		u.Write("create_room", Fields{"title": "Plans", "kind": kind, "channel": channel}, func(room []byte) {
			for _, other := range u.Others {
				if u.roll(3) == 0 || has(u.Moving, other) && u.roll(3) > 0 {
					u.Write("add_room_member", Fields{"room": room, "user": other}, nil)
				}
			}
			u.say(channel)
		})
	})
}

func (u *confidant) say(channel []byte) {
	text, _ := Pick(u.Session, roomTopics())
	u.Write("send_message", Fields{"channel": channel, "text": text}, nil)
}

// actInRoom does one thing in a room. Each change of its members is followed by a message, which the change must govern.
func (u *confidant) actInRoom(v View) {
	room, channel := v.Bytes("room"), v.Bytes("channel")
	if !v.Bool("member") || channel == nil {
		return
	}
	var members [][]byte
	for _, m := range get[[]any](v, "members") {
		member, _ := m.([]byte)
		members = append(members, member)
	}
	outsider, hasOutsider := Pick(u.Session, slices.DeleteFunc(slices.Clone(u.Others), func(x []byte) bool { return has(members, x) }))
	member, _ := Pick(u.Session, members)
	message, spoken := Pick(u.Session, v.Maps("messages"))
	isCreator, isMoving := bytes.Equal(v.Bytes("creator"), u.Me), has(u.Moving, u.Me)
	switch choice := u.roll(20); {
	case hasOutsider && (choice < 2 || isMoving && choice < 8):
		u.Write("add_room_member", Fields{"room": room, "user": outsider}, func([]byte) { u.say(channel) })
	case choice == 8 || isCreator && choice < 8 && !bytes.Equal(member, u.Me):
		u.Write("remove_room_member", Fields{"room": room, "user": member}, func([]byte) {
			u.Count(removedFromRoom)
			u.say(channel)
		})
	case choice == 9 && isCreator:
		u.Write("rename_room", Fields{"room": room, "title": "Other plans"}, nil)
	case choice == 10 && spoken:
		u.Write("edit_message", Fields{"message": message.Bytes("message"), "text": "on second thoughts"}, nil)
	case choice == 11:
		u.Write("create_thread", Fields{"channel": channel, "title": "Details"}, nil)
	case choice == 12 && spoken:
		u.Write("save_room_search", Fields{"phrase": "plans", "ranking": "lexical", "hits": [][]byte{message.Bytes("message")}}, nil)
	case choice == 13 && u.Agents && !u.summarized:
		u.summarized = true
		u.RunAgent("triage", Fields{"channel": channel}, nil)
	case choice == 14 && u.LeaveFinal:
		user := u.Me
		if u.IsDevice && u.linked {
			user = u.Links[0]
		}
		u.leave("remove_room_member", Fields{"room": room, "user": user})
	default:
		u.say(channel)
	}
}

// study sets an exam if there is none, and otherwise answers one or grades an answer. Only a teacher may grade.
func (u *confidant) study() {
	u.Read("query", Fields{"query": "Assignment | first 8"}, func(v View) {
		assignment, found := Pick(u.Session, get[[]any](v, "elements"))
		if !found {
			u.setExam()
			return
		}
		u.Write("submit_assignment", Fields{"assignment": assignment, "answer": "My answer"}, nil)
		u.inGradebook(func(book View) {
			if x, waits := Pick(u.Session, book.Maps("pending")); waits {
				u.Write("grade_submission", Fields{"submission": x.Bytes("submission"), "score": 40, "feedback": "Try again"}, nil)
			}
		})
	})
}

func (u *confidant) inGradebook(then func(View)) {
	u.Find(func(course []byte) { u.Read("view_gradebook", Fields{"course": course}, then) }, "Course")
}

func (u *confidant) setExam() {
	u.Write("create_course", Fields{"title": "Sailing"}, func(course []byte) {
		u.Write("create_module", Fields{"course": course, "title": "Basics"}, func(module []byte) {
			u.Write("create_lesson", Fields{"module": module, "title": "Knots"}, func(lesson []byte) {
				u.Write("create_assignment", Fields{"lesson": lesson, "title": "Exam", "pass_mark": 60}, nil)
			})
		})
	})
}

// pry asks for a view of something that may not be meant for the user.
func (u *confidant) pry() {
	ignore := func(View) {}
	open := func(do, field, vertexType string) {
		u.Find(func(e []byte) { u.Read(do, Fields{field: e}, ignore) }, vertexType)
	}
	switch u.roll(6) {
	case 0:
		u.Watch("view_hub", Fields{}, ignore)
	case 1:
		open("view_room", "room", "Room")
	case 2:
		open("view_channel", "channel", "Channel")
	case 3:
		open("view_links", "element", []string{"Room", "Message", "Hint", "ProgressRecord"}[u.roll(4)])
	case 4:
		u.inGradebook(ignore)
	case 5:
		learner, _ := Pick(u.Session, u.Others)
		u.Find(func(lesson []byte) { u.Read("view_lesson", Fields{"lesson": lesson, "learner": learner}, ignore) }, "Lesson")
	}
}
