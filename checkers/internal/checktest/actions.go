package checktest

import (
	"encoding/binary"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// HonestRun plays a run without faults that has rights, chat and compute operations.
func (s *Fixture) HonestRun() *Fixture {
	s.Channel(1)
	s.Sample()
	s.Message(3, "good morning")
	s.Say(2, "grant", "rights.grant", optest.Grant(model.RoleMember, s.Signers[4]))
	s.Message(5, "I may write now")
	s.Sample()
	s.Signers[2].Schema = 2
	s.Say(3, "add_reaction", "add_reaction", nil, []any{0, "Reaction"})
	s.Signers[2].Schema = 1
	s.Sample()
	s.Task(3, "sum", 2, 3)
	s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[4]))
	s.Message(4, "good night")
	s.Sample()
	return s
}

// Everyone delivers an operation to all hosts without any event at its author.
func (s *Fixture) Everyone(w *optest.Op) {
	s.bytes[w.ID] = w.Bytes
	for i := range s.Peers {
		s.Apply(sim.HostID(i+1), w)
	}
	s.Heads = []*optest.Op{w}
}

// ByzantineOp signs an operation of the Byzantine host on top of the current heads.
func (s *Fixture) ByzantineOp(kind string, args any, mutations ...any) *optest.Op {
	return s.Signers[5].Write(s.Space, kind, args, mutations, s.Heads...)
}

// Document creates a note with a text, and returns its element and the first edit.
func (s *Fixture) Document() (element []byte, first *optest.Op) {
	note := s.Say(3, "graph_create", "graph.edit", nil, []any{0, "note"})
	element = append(note.ID[:], 0)
	return element, s.Say(3, "edit_text", "text.edit", nil, []any{7, element, "body", []any{[]any{0, nil, nil, "one "}}})
}

// Insertion returns a mutation that inserts a word before the first character of an edit.
func Insertion(element []byte, before *optest.Op) []any {
	return []any{7, element, "body", []any{[]any{0, nil, []any{before.ID[:], 0}, "two "}}}
}

// Flip inverts the last bit of b in place.
func Flip(b []byte) []byte { b[len(b)-1] ^= 1; return b }

// HexOf formats a key as the argument of a query.
func HexOf(k decode.Key) string { return strings.TrimPrefix(model.InspectQuery("", k), " ") }

// Addresses encodes hosts as a step.NoteDurable lists them.
func Addresses(hosts ...uint32) (b []byte) {
	for _, h := range hosts {
		b = binary.BigEndian.AppendUint32(b, h)
	}
	return b
}

// Forget removes an operation from the journals of some hosts.
func (s *Fixture) Forget(w *optest.Op, hosts ...sim.HostID) {
	for _, h := range hosts {
		delete(s.Peers[h-1].IDs, w.ID)
	}
}

// Erase removes an operation from the disks of some hosts.
func (s *Fixture) Erase(w *optest.Op, hosts ...sim.HostID) {
	for _, h := range hosts {
		s.Peers[h-1].disk = slices.DeleteFunc(s.Peers[h-1].disk, func(r step.Record) bool {
			return string(r.Value[4:]) == string(w.Bytes)
		})
	}
}

// Lose crashes a host and boots it with an empty disk.
func (s *Fixture) Lose(h sim.HostID) {
	s.Event(h, sim.OnCrash, nil, nil)
	s.Peers[h-1].disk = nil
	s.Boot(h)
}

// Fork makes the Byzantine host sign two operations with the same seq, and delivers both to all hosts.
func (s *Fixture) Fork() {
	before := *s.Signers[5]
	one := s.ByzantineOp("send_message", nil, []any{0, "Message"})
	*s.Signers[5] = before
	two := s.ByzantineOp("send_message", nil, []any{0, "Thread"})
	s.Everyone(one)
	s.Everyone(two)
	s.Heads = []*optest.Op{one, two}
}

// Dictate puts the text want in the ground truth, and has host 3 write the text got.
func (s *Fixture) Dictate(want, got string) {
	s.Truth.Texts = []truth.Text{{Space: s.Space, Type: "text", Prop: "body", Edits: 1, Want: want, Known: true}}
	w := s.Say(3, "graph_create", "graph.edit", nil, []any{0, "text"})
	s.Say(3, "edit_text", "text.edit", nil, []any{7, append(w.ID[:], 0), "body", []any{[]any{0, nil, nil, got}}})
}

// In sends a message to the channel Plaza, with any further mutations.
func (s *Fixture) In(h sim.HostID, text string, more ...any) *optest.Op {
	message := []any{[]any{0, "Message"}, []any{3, 0, "text", text}, []any{1, "in_channel", 0, s.Plaza}}
	return s.Say(h, "send_message", "send_message", nil, append(message, more...)...)
}
