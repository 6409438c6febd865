package kept

import (
	"encoding/hex"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The hosts of the fixture. It also has a Byzantine member.
const owner, admin, mia, tom sim.HostID = 1, 2, 3, 4

type fields = map[string]any

// stage plays requests and replies, and answers every view with what a test has put there.
type stage struct {
	*checktest.Fixture
	cards, blocks, trash, lost []fields
	gone                       bool // no host has any operation
	conflict                   bool // of checkpoints
}

func newStage(t *testing.T) *stage {
	const charterKey = 3
	checkers := func(ground *truth.Truth) []sim.Checker { return []sim.Checker{New(all.NewHistory(ground))} }
	s := &stage{Fixture: checktest.NewWithGenesis(t, checkers, map[int]any{charterKey: []any{0, false, 3}}, func(ground *truth.Truth) {
		for i := range ground.Hosts {
			ground.Hosts[i].Protocol, ground.Hosts[i].Schema = 6, 6
		}
	})}
	for h := owner; h <= tom; h++ {
		s.Ask(h, fields{"do": "sign_in", "seed": s.Truth.Hosts[h-1].Seed[:]})
	}
	return s
}

// play plays a write with its replies, and returns its first element.
func (s *stage) play(h sim.HostID, do string, with fields, replies ...step.Status) []byte {
	s.Now += time.Second
	with["do"] = do
	id := s.Ask(h, with)
	op := decode.Key{byte(id)}
	for _, status := range replies {
		s.Reply(h, id, status, fields{"op": op[:]})
	}
	return append(op[:], 0)
}

// write plays a write to which nothing is promised.
func (s *stage) write(h sim.HostID, do string, with fields) []byte {
	return s.play(h, do, with, step.Accepted)
}

func (s *stage) durable(h sim.HostID, do string, with fields) []byte {
	return s.play(h, do, with, step.Accepted, step.Durable)
}

func (s *stage) final(h sim.HostID, do string, with fields) []byte {
	return s.play(h, do, with, step.Accepted, step.Durable, step.Final)
}

func (s *stage) show(element []byte, text string) {
	s.cards = append(s.cards, fields{"element": element, "text": text})
}

func (s *stage) invalidate(element []byte) {
	s.lost = append(s.lost, fields{"op": element[:len(decode.Key{})], "reason": "revoked"})
}

// certifyRivals gives a checkpoint two successors, and has the hosts show the conflict.
func (s *stage) certifyRivals() {
	space := s.Checkers[0].(*Checker).history.Spaces[0]
	space.Checkpoints = []*model.Checkpoint{{Children: []*model.Checkpoint{{}, {}}}}
	s.conflict = true
}

// message has Mia send a final message to a channel of Tom.
func (s *stage) message() (channel, message []byte) {
	channel = s.write(tom, "create_channel", fields{"name": "plaza"})
	return channel, s.final(mia, "send_message", fields{"channel": channel, "text": "hello"})
}

// call has Mia start a final call in a room of Tom, which it returns.
func (s *stage) call() (room []byte) {
	room = s.write(tom, "create_room", fields{"title": "Plans", "kind": "team"})
	s.final(mia, "start_call", fields{"room": room, "title": "weekly"})
	return room
}

// renameAndErase has the admin rename a final module of Mia. A user erases its own texts while the course is deleted.
func (s *stage) renameAndErase(eraser sim.HostID) {
	course := s.write(mia, "create_course", fields{"title": "Knots"})
	module := s.final(mia, "create_module", fields{"course": course, "title": "Basics"})
	s.write(admin, "update_module", fields{"module": module, "title": "Loops"})
	s.write(admin, "delete_course", fields{"course": course})
	s.write(eraser, "erase_text", fields{"element": course})
	s.final(admin, "restore_element", fields{"element": course})
}

// eraseAfterByzantineDeletion has Mia send a final message to the channel that an operation creates. The Byzantine member signs
// the channel's deletion, and Mia erases her texts in it.
func (s *stage) eraseAfterByzantineDeletion(creation *optest.Op) {
	channel := append(creation.ID[:], 0)
	s.final(mia, "send_message", fields{"channel": channel, "text": "hello"})
	deletion := s.ByzantineOp("graph.edit", nil, []any{model.DeleteElement, channel})
	history := s.Checkers[0].(*Checker).history
	history.Resolve(history.Learn(creation.Bytes))
	history.Resolve(history.Learn(deletion.Bytes))
	s.write(mia, "erase_text", fields{"element": channel})
}

// deletedProfile has Mia create a profile and delete it.
func (s *stage) deletedProfile(name string) []byte {
	profile := s.write(mia, "set_profile", fields{"name": name})
	s.write(mia, "delete_profile", fields{"profile": profile})
	return profile
}

// restartWithGaps has every host find an operation on its disk without its ancestors, which may come later.
func (s *stage) restartWithGaps(areFilled bool) {
	waiting := decode.Key{0xff}
	for i := range s.Truth.Hosts {
		h := sim.HostID(i + 1)
		s.Event(h, sim.OnBoot, &step.Boot{Disk: []step.Record{{Key: "any"}}}, nil)
		s.Note(h, step.Note{Kind: step.NoteBuffered, Op: waiting})
		s.Note(h, step.Note{Kind: step.NoteRecovered})
		if areFilled {
			s.Note(h, step.Note{Kind: step.NoteApplied, Op: waiting})
		}
	}
}

// passage has Mia type a final passage, between two edits by Tom if those are given. The Byzantine member is then left out.
func (s *stage) passage(before, after fields) {
	s.Truth.Hosts[5].Honest = true
	document := s.write(tom, "create_document", fields{"title": "Notes"})
	edit := func(with fields) {
		if with != nil {
			with["document"] = document
			s.write(tom, "apply_block_op", with)
		}
	}
	edit(before)
	s.final(mia, "apply_block_op", fields{"document": document, "op": "type", "text": "hello"})
	edit(after)
}

func (s *stage) Inspect(_ sim.HostID, query string) []byte {
	asks := func(do string) bool { return strings.Contains(query, hex.EncodeToString([]byte(do))) }
	view := fields{"cards": s.cards, "blocks": s.blocks, "conflict": s.conflict}
	switch {
	case strings.HasPrefix(query, step.InspectOp+" ") && s.gone:
		return nil
	case strings.HasPrefix(query, step.InspectOps+" "):
		return nil
	case asks("view_invalidated"):
		view = fields{"role": "member", "count": len(s.lost), "writes": s.lost}
	case asks("view_trash"):
		view = fields{"items": s.trash}
	}
	return append([]byte{step.InspectLayout, byte(step.Shown)}, decode.Encode(view)...)
}

// outcome returns "fail", the known defect, the excuse, the reason for which a text was skipped, or "pass".
func (s *stage) outcome() string {
	v := s.Checkers[0].Verdict(sim.End{At: time.Hour, View: s})
	if len(v.Known) > 0 {
		return v.Known[0].Defect
	}
	for _, p := range v.Properties {
		if len(p.Excused) > 0 && v.Outcome != sim.Fail {
			return p.Excused[0].Excuse
		}
		if len(p.Skipped) > 0 && v.Outcome != sim.Fail {
			return p.Skipped[0].Reason
		}
	}
	return v.Outcome.String()
}

// TestOutcomes has each excuse next to a case that is just outside it.
func TestOutcomes(t *testing.T) {
	const pass, fail = "pass", "fail"
	goal := func() fields { return fields{"title": "Launch"} }
	for _, c := range []struct {
		name, want string
		play       func(*stage)
	}{
		{"shown", pass, func(s *stage) { s.show(s.final(mia, "create_goal", goal()), "Launch") }},
		{"only another element has its text", fail, func(s *stage) {
			s.final(mia, "create_goal", goal())
			s.show(s.write(mia, "create_goal", goal()), "Launch")
		}},
		{"durable and listed as lost", pass, func(s *stage) { s.invalidate(s.durable(mia, "create_goal", goal())) }},
		{"durable and not listed", fail, func(s *stage) { s.durable(mia, "create_goal", goal()) }},
		{"final and listed as lost", fail, func(s *stage) { s.invalidate(s.final(mia, "create_goal", goal())) }},
		{"final, and a request for a forced checkpoint signs none", fail, func(s *stage) {
			s.invalidate(s.final(mia, "create_goal", goal()))
			s.write(owner, "force_checkpoint", fields{})
		}},
		{"final at the host that later forces one", fail, func(s *stage) {
			s.invalidate(s.final(owner, "create_goal", goal()))
			s.write(owner, "force_checkpoint", fields{})
		}},
		{"final, and checkpoints conflict", pass, func(s *stage) {
			s.invalidate(s.final(mia, "create_goal", goal()))
			s.certifyRivals()
		}},
		{"final, and a node invents a conflict", fail, func(s *stage) {
			s.invalidate(s.final(mia, "create_goal", goal()))
			s.conflict = true
		}},
		{"final, and honest checkpoints conflict", fail, func(s *stage) {
			s.invalidate(s.final(mia, "create_goal", goal()))
			s.certifyRivals()
			s.Truth.Hosts[5].Honest = true
		}},

		{"deleted by an admin", skipRemoved, func(s *stage) { s.write(admin, "delete_goal", fields{"goal": s.final(mia, "create_goal", goal())}) }},
		{"deleted by another member", fail, func(s *stage) { s.write(tom, "delete_goal", fields{"goal": s.final(mia, "create_goal", goal())}) }},
		{"its deletion is denied", fail, func(s *stage) {
			s.play(mia, "delete_goal", fields{"goal": s.final(mia, "create_goal", goal())}, step.Denied)
		}},
		{"restored", fail, func(s *stage) {
			e := s.final(mia, "create_goal", goal())
			s.write(admin, "delete_goal", fields{"goal": e})
			s.final(mia, "restore_element", fields{"element": e})
		}},
		{"restored, and deleted by two", skipRemoved, func(s *stage) {
			e := s.final(mia, "create_goal", goal())
			s.write(admin, "delete_goal", fields{"goal": e})
			s.write(mia, "delete_goal", fields{"goal": e})
			s.final(mia, "restore_element", fields{"element": e})
		}},

		{"replaced", pass, func(s *stage) {
			e := s.final(mia, "create_goal", goal())
			s.write(admin, "update_goal", fields{"goal": e, "title": "Land"})
			s.show(e, "Land")
		}},
		{"neither it nor its replacement is shown", fail, func(s *stage) {
			s.write(admin, "update_goal", fields{"goal": s.final(mia, "create_goal", goal()), "title": "Land"})
		}},
		{"what it replaced is shown", fail, func(s *stage) {
			e := s.write(mia, "create_goal", goal())
			s.write(mia, "update_goal", fields{"goal": e, "title": "Land"})
			s.final(mia, "update_goal", fields{"goal": e, "title": "Orbit"})
			s.show(e, "Land")
		}},

		{"a newer profile is restored over it", pass, func(s *stage) {
			older := s.deletedProfile("Maria")
			newer := s.deletedProfile("Marie")
			s.write(mia, "restore_element", fields{"element": older})
			s.final(mia, "set_profile", fields{"name": "Mia"})
			s.write(mia, "restore_element", fields{"element": newer})
			s.show(newer, "Marie")
		}},
		{"an older profile is restored over it", fail, func(s *stage) {
			older := s.deletedProfile("Maria")
			s.final(mia, "set_profile", fields{"name": "Mia"})
			s.write(mia, "restore_element", fields{"element": older})
			s.show(older, "Maria")
		}},

		{"its replacement was erased", skipRemoved, func(s *stage) { s.renameAndErase(admin) }},
		{"a third user has erased its own texts", fail, func(s *stage) { s.renameAndErase(tom) }},
		{"a search from before its key became a device", "kept/linked-device", func(s *stage) {
			s.final(mia, "save_room_search", fields{"phrase": "dates"})
			s.write(mia, "accept_link", fields{"user": s.Truth.Hosts[tom-1].Identity[:]})
		}},
		{"a search from after that", fail, func(s *stage) {
			s.write(mia, "accept_link", fields{"user": s.Truth.Hosts[tom-1].Identity[:]})
			s.final(mia, "save_room_search", fields{"phrase": "dates"})
		}},

		{"an admin deletes its channel", skipRemoved, func(s *stage) {
			channel, _ := s.message()
			s.write(admin, "graph_delete", fields{"element": channel})
		}},
		{"its channel is in the trash", pass, func(s *stage) {
			channel, _ := s.message()
			s.write(tom, "graph_delete", fields{"element": channel})
			s.trash = []fields{{"element": channel}}
		}},
		{"its channel is not in the trash", fail, func(s *stage) {
			channel, _ := s.message()
			s.write(tom, "graph_delete", fields{"element": channel})
		}},
		{"its author has erased it in a deleted channel", skipRemoved, func(s *stage) {
			channel, _ := s.message()
			s.write(tom, "graph_delete", fields{"element": channel})
			s.write(mia, "erase_text", fields{"element": channel})
		}},
		{"its author asked for that before the deletion", fail, func(s *stage) {
			channel, _ := s.message()
			s.write(mia, "erase_text", fields{"element": channel})
			s.write(tom, "graph_delete", fields{"element": channel})
		}},
		{"its author has erased it in a channel that a Byzantine member created and deleted", skipRemoved, func(s *stage) {
			creation := s.ByzantineOp("create_channel", nil, []any{model.CreateNode, "Channel"})
			s.Everyone(creation)
			s.eraseAfterByzantineDeletion(creation)
		}},
		{"the Byzantine member may not delete that channel", fail, func(s *stage) { s.eraseAfterByzantineDeletion(s.Channel(tom)) }},
		{"its channel has no placeholder", fail, func(s *stage) {
			channel, _ := s.message()
			s.invalidate(channel)
		}},
		{"its message is invalidated", string(truth.FewPlaceholders), func(s *stage) {
			message := s.write(mia, "send_message", fields{"channel": s.write(tom, "create_channel", fields{"name": "hall"}), "text": "See this"})
			s.final(mia, "add_attachment", fields{"message": message, "name": "plan.pdf"})
			s.invalidate(message)
		}},
		{"its course has no placeholder", fail, func(s *stage) {
			course := s.write(mia, "create_course", goal())
			s.final(mia, "create_module", fields{"course": course, "title": "Basics"})
			s.invalidate(course)
		}},
		{"its author is removed from its room", fail, func(s *stage) {
			s.write(tom, "remove_room_member", fields{"room": s.call(), "user": s.Truth.Hosts[mia-1].Identity[:]})
		}},
		{"no reply names its room's creation", skipNoReader, func(s *stage) {
			s.final(mia, "start_call", fields{"room": s.play(tom, "create_room", fields{"title": "Plans", "kind": "team"}), "title": "weekly"})
			s.Peers[mia-1].Down = true
		}},
		{"nobody is removed from its room", fail, func(s *stage) { s.call() }},

		{"a Byzantine member may rename a task", "kept/byzantine-remover", func(s *stage) { s.final(mia, "create_task", goal()) }},
		{"but not invalidate it", fail, func(s *stage) { s.invalidate(s.final(mia, "create_task", goal())) }},
		{"no host has it, and one is Byzantine", "kept/disks-lost", func(s *stage) {
			s.final(mia, "create_goal", goal())
			s.gone = true
		}},
		{"no host has it, and all are honest", fail, func(s *stage) {
			s.final(mia, "create_goal", goal())
			s.gone, s.Truth.Hosts[5].Honest = true, true
		}},
		{"every host shows an excerpt", skipNoReader, func(s *stage) {
			s.final(mia, "create_goal", goal())
			s.restartWithGaps(false)
		}},
		{"their gaps were filled", fail, func(s *stage) {
			s.final(mia, "create_goal", goal())
			s.restartWithGaps(true)
		}},
		{"its view is full", skipCutOff, func(s *stage) {
			s.final(mia, "create_goal", goal())
			s.cards = make([]fields, 1000)
		}},
		{"its view has room", fail, func(s *stage) {
			s.final(mia, "create_goal", goal())
			s.cards = make([]fields, 999)
		}},

		{"a passage that a later edit may have deleted", skipRemoved, func(s *stage) { s.passage(nil, fields{"op": "type", "length": 1}) }},
		{"a passage after such an edit", fail, func(s *stage) { s.passage(fields{"op": "type", "length": 1}, nil) }},
		{"a passage that was split", pass, func(s *stage) {
			s.passage(nil, fields{"op": "split"})
			s.blocks = []fields{{"text": "hel"}, {"text": "oh, lo"}}
		}},
		{"a passage that was split and lacks a character", fail, func(s *stage) {
			s.passage(nil, fields{"op": "split"})
			s.blocks = []fields{{"text": "hel"}, {"text": "o"}}
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newStage(t)
			c.play(s)
			if got := s.outcome(); got != c.want {
				t.Errorf("want %q, got %q", c.want, got)
			}
		})
	}
}
