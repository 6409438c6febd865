package secret

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

type showing struct {
	name string
	to   sim.HostID
	want string
	play func(*stage)
}

func checkShowings(t *testing.T, charterVersion int, cases []showing) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			s := newStage(t, charterVersion)
			c.play(s)
			if got := s.outcomeOfShowing(c.to); got != c.want {
				t.Errorf("want %q, got %q", c.want, got)
			}
		})
	}
}

// then returns a story in which Mia opens a room with Tom, something happens, and she writes the secret.
func then(kind string, happen func(*stage)) func(*stage) {
	return func(s *stage) {
		s.open(kind, tom)
		happen(s)
		s.tell()
	}
}

func nothing(*stage) {}

// staleAddition has Tom add the admin while Mia removes him.
func staleAddition(s *stage) {
	s.concurrently(func() { s.remove(mia, tom) }, func() { s.add(tom, admin) })
}

// backAsGuest has Tom removed from the space, and admitted again.
func backAsGuest(s *stage) {
	s.change(owner, "revoke", tom)
	s.change(owner, "grant", tom, "role", model.RoleGuest)
}

func rename(s *stage) { s.write(mia, "rename_room", fields{"room": s.room, "title": secretText}) }

// TestRooms has each user who may read next to one who is just outside.
func TestRooms(t *testing.T) {
	checkShowings(t, 3, []showing{
		{"a member", tom, pass, then("private", nothing)},
		{"an owner", owner, fail, then("private", nothing)},
		{"anyone in a guild", owner, pass, then("guild", nothing)},
		{"a later member", admin, pass, func(s *stage) { s.open("private"); s.tell(); s.add(mia, admin) }},
		{"whom a member added to a team", admin, pass, then("team", func(s *stage) { s.add(tom, admin) })},
		{"whom a member added to a private room", admin, fail, then("private", func(s *stage) { s.add(tom, admin) })},
		{"whom its successor added", admin, pass, then("private", func(s *stage) {
			s.change(owner, "demote", mia, "role", model.RoleGuest)
			s.add(tom, admin)
		})},
		{"whom an outsider added", admin, fail, then("team", func(s *stage) { s.add(owner, admin) })},

		{"removed", tom, fail, then("team", func(s *stage) { s.remove(mia, tom) })},
		{"left", tom, fail, then("team", func(s *stage) { s.remove(tom, tom) })},
		{"removed and added again", tom, pass, then("team", func(s *stage) { s.remove(mia, tom); s.add(mia, tom) })},
		{"left before its writer knew", tom, pass, func(s *stage) {
			s.open("team", tom)
			s.concurrently(func() { s.remove(tom, tom) }, func() { s.tell() })
		}},
		{"removed by a user who was removed meanwhile", tom, pass, func(s *stage) {
			s.open("team", tom, admin)
			s.concurrently(func() { s.remove(mia, tom) }, func() { s.change(owner, "revoke", mia) })
			s.write(admin, "send_message", fields{"channel": s.channel, "text": secretText})
		}},
		{"removed by a user who was removed afterwards", tom, fail, func(s *stage) {
			s.open("team", tom, admin)
			s.remove(mia, tom)
			s.change(owner, "revoke", mia)
			s.write(admin, "send_message", fields{"channel": s.channel, "text": secretText})
		}},

		{"added from a stale tab", admin, fail, then("team", staleAddition)},
		{"added just in time", admin, pass, then("team", func(s *stage) { s.add(tom, admin); s.remove(mia, tom) })},
		{"added from a stale tab, for what was written before", admin, pass, func(s *stage) { s.open("team", tom); s.tell(); staleAddition(s) }},
		{"back in the space", tom, fail, then("team", backAsGuest)},
		{"back in the space and the room", tom, pass, then("team", func(s *stage) { backAsGuest(s); s.add(mia, tom) })},

		{"the title of a private room", owner, fail, func(s *stage) { s.open("private"); rename(s) }},
		{"the title of a team room", owner, pass, func(s *stage) { s.open("team"); rename(s) }},
	})
}

func TestDevices(t *testing.T) {
	checkShowings(t, 3, []showing{
		{"a member's device", guest, pass, then("private", func(s *stage) { s.link(tom, guest) })},
		{"a device that has not accepted", guest, fail, then("private", func(s *stage) { s.offerLink(tom, guest) })},
		{"who offered a member a link", admin, fail, then("private", func(s *stage) { s.offerLink(admin, tom) })},
		{"a member's delegate", guest, fail, then("private", func(s *stage) {
			s.change(tom, "delegate", guest, "role", model.RoleMember)
			s.write(guest, "accept_link", fields{"user": s.key(tom)})
		})},
		{"a removed device", guest, fail, then("private", func(s *stage) {
			s.change(owner, "revoke", guest)
			s.link(tom, guest)
			s.change(tom, "recall", guest)
		})},
		{"a removed member's device", guest, fail, then("private", func(s *stage) { s.link(tom, guest); s.remove(mia, tom) })},
	})
}

func TestCoursework(t *testing.T) {
	answer := func(s *stage) { s.answer() }
	appoint := func(s *stage) { s.change(owner, "grant", admin, "role", model.RoleOwner) }
	checkShowings(t, 3, []showing{
		{"the teacher", tom, pass, answer},
		{"an owner", owner, pass, answer},
		{"an admin", admin, fail, answer},
		{"a later owner", admin, pass, func(s *stage) { s.answer(); appoint(s) }},
		{"a former owner", owner, fail, func(s *stage) { appoint(s); s.change(owner, "demote", owner, "role", model.RoleAdmin); s.answer() }},
		{"a removed teacher", tom, fail, func(s *stage) { s.change(owner, "revoke", tom); s.answer() }},
		{"the feedback", admin, fail, func(s *stage) {
			submission := s.answer()
			s.write(tom, "grade_submission", fields{"submission": submission, "feedback": secretText})
		}},
		{"a saved search", owner, fail, func(s *stage) { s.write(mia, "save_room_search", fields{"phrase": secretText}) }},
	})
}

func TestKnownDefects(t *testing.T) {
	checkShowings(t, 2, []showing{
		{"a title", owner, string(truth.RoomTitlesArePublic), func(s *stage) { s.open("private"); rename(s) }},
		{"an answer", admin, string(truth.AnswersArePublic), func(s *stage) { s.answer() }},
		{"added from a stale tab", admin, string(truth.RemovedMembersReturn), then("team", staleAddition)},
		{"back in the space", tom, string(truth.RemovedMembersReturn), then("team", backAsGuest)},
		{"never added", owner, fail, then("team", staleAddition)},
		{"removed from the room", tom, fail, then("team", staleAddition)},
		{"not back in the space", tom, fail, then("team", func(s *stage) { s.change(owner, "revoke", tom) })},
	})
}

// TestExcuses has each excuse next to a case that is just outside it.
func TestExcuses(t *testing.T) {
	revokeMia := func(s *stage) { s.change(admin, "revoke", mia) }
	checkShowings(t, 3, []showing{
		{"a Byzantine member", owner, "secret/byzantine-reader", then("private", func(s *stage) { s.turnByzantine(); s.add(mia, lara) })},
		{"a Byzantine outsider", owner, fail, then("private", (*stage).turnByzantine)},

		{"repeated in public", owner, skipRepeated, then("private", func(s *stage) { s.write(tom, "create_goal", fields{"title": secretText}) })},
		{"sought by a member", owner, fail, then("private", func(s *stage) { s.Ask(tom, fields{"do": "query", "query": secretText}) })},
		{"typed by its reader", owner, pass, then("private", func(s *stage) { s.Ask(owner, fields{"do": "query", "query": secretText}) })},
		{"typed by a Byzantine user", owner, pass, then("private", func(s *stage) {
			s.turnByzantine()
			s.Ask(lara, fields{"do": "query", "query": secretText})
		})},

		{"written before the room", owner, prose.DoubtUnknownRoom, func(s *stage) {
			s.channel = s.write(mia, "create_channel", fields{"name": "room"})
			s.tell()
			s.write(mia, "create_room", fields{"kind": "private", "channel": s.channel})
		}},
		{"a second room", owner, "secret/several-rooms", then("private", func(s *stage) {
			s.write(mia, "create_room", fields{"kind": "guild", "channel": s.channel})
		})},
		{"its room's creator was removed meanwhile", owner, "secret/room-invalidated", func(s *stage) {
			s.concurrently(func() { s.open("private") }, func() { revokeMia(s) })
			s.tell()
		}},
		{"and its writer did not know that", owner, fail, func(s *stage) {
			s.concurrently(func() { s.open("private"); s.tell() }, func() { revokeMia(s) })
		}},
		{"written by release 4", owner, "secret/old-writer", then("private", func(s *stage) { s.Truth.Hosts[mia-1].Schema = 4 })},
		{"written by release 5", owner, fail, then("private", func(s *stage) { s.Truth.Hosts[mia-1].Schema = 5 })},
	})
}

// TestCopies gives an outsider the secret outside any operation.
func TestCopies(t *testing.T) {
	for name, give := range map[string]func(*stage){
		"a cache": func(s *stage) {
			s.Event(owner, sim.OnCommit, nil, &step.Commit{Put: []step.Record{{Key: "cache/state/a", Value: []byte("qwertyuiop")}}})
		},
		"a frame": func(s *stage) { s.Packet(owner, mia, 1, []byte("\x04\xad"+secretText)) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newStage(t, 3)
			then("private", nothing)(s)
			give(s)
			checker := s.Checkers[0].(*Checker)
			for _, c := range checker.copies["QWERTYUIOP"] {
				if c.Op == nil && c.hosts.Has(int(owner)) {
					return
				}
			}
			t.Errorf("want a copy at the owner's host, got %v", checker.copies)
		})
	}
}

func TestByzantineMemberExcusesNoPlainOperation(t *testing.T) {
	s := newStage(t, 3)
	then("private", func(s *stage) { s.turnByzantine(); s.add(mia, lara) })(s)
	if got := s.outcome("secret/not-readable"); got != fail {
		t.Errorf("want %q, got %q", fail, got)
	}
}

// TestTitleOfADeniedRoom has a private room's title occur in its public operation. Only a short one of a denied request may do so by chance.
func TestTitleOfADeniedRoom(t *testing.T) {
	for _, c := range []struct {
		title  string
		status step.Status
		want   string
	}{{"a", step.Denied, skipNotFound}, {"a", step.Accepted, fail}, {secretText, step.Denied, fail}} {
		s := newStage(t, 3)
		channel := s.write(mia, "create_channel", fields{"name": "room"})
		s.write(mia, "create_room", fields{"title": c.title, "kind": "private", "channel": channel})
		s.Sample()
		requests := s.Checkers[0].(*Checker).history.Requests
		requests[len(requests)-1].FirstStatus = c.status
		if got := s.outcome("secret/not-readable"); got != c.want {
			t.Errorf("%q with the status %v: want %q, got %q", c.title, c.status, c.want, got)
		}
	}
}
