package delivery_test

import (
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/delivery"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// asked lets host 3 ask host 4 for a receipt for an operation that is not strictly on its disk, and host 4 commit it.
func asked(s *checktest.Fixture, l checktest.FrameWriter, between func(w *optest.Op)) {
	w := s.Message(3, "do you have it?")
	s.Packet(4, 3, 1, l.Push(s.Space, 1, w))
	complete := s.Issue(4, true, w)
	between(w)
	s.Now += time.Millisecond
	complete()
}

// linked lets another host connect to host 1.
func linked(s *checktest.Fixture, c step.Conn, peer sim.HostID) {
	s.Event(1, sim.OnConnUp, &step.ConnUp{Conn: c, Peer: sim.AddrOf(peer)}, nil)
}

// shut lets another host connect to host 1, which closes the connection a while later.
func shut(s *checktest.Fixture, peer sim.HostID, after time.Duration) {
	linked(s, 7, peer)
	s.Now += after
	s.Event(1, sim.OnClose, nil, &step.Close{Conn: 7})
}

// TestNeighboursOweAndWaste plants what only time or bytes show: each must be found in both layouts of frames, and the honest
// way of the same story must pass.
func TestNeighboursOweAndWaste(t *testing.T) {
	pass := ""
	for _, c := range []struct {
		name, judge, words string
		play               func(s *checktest.Fixture, l checktest.FrameWriter)
	}{
		{"a receipt that is owed and not given", "durability", "durability/receipt-on-commit:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			asked(s, l, func(*optest.Op) {})
			s.Packet(4, 3, 1, []byte{l.Version, 9})
		}},
		{"a receipt that is owed and given", "durability", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			asked(s, l, func(*optest.Op) {})
			s.Note(4, step.Note{Kind: step.NoteReceipt, Op: s.Heads[0].ID, Peer: sim.AddrOf(3)})
			s.Packet(4, 3, 1, []byte{l.Version, 9})
		}},
		{"a receipt for who is gone", "durability", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Event(4, sim.OnConnUp, &step.ConnUp{Conn: 1, Peer: sim.AddrOf(3)}, nil)
			asked(s, l, func(*optest.Op) { s.Event(4, sim.OnConnDown, &step.ConnDown{Conn: 1}, nil) })
			s.Packet(4, 3, 2, []byte{l.Version, 9})
		}},
		{"a receipt to one connection where another ended", "durability", "durability/receipt-on-commit:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Event(4, sim.OnConnUp, &step.ConnUp{Conn: 2, Peer: sim.AddrOf(3)}, nil)
			asked(s, l, func(*optest.Op) { s.Event(4, sim.OnConnDown, &step.ConnDown{Conn: 2}, nil) })
			s.Packet(4, 3, 1, []byte{l.Version, 9})
		}},
		{"a receipt for what was written softly and stays so", "durability", "durability/commit-on-request:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "do you have it?")
			s.Packet(4, 3, 1, l.Push(s.Space, 1, w))
			s.Now += time.Second
			s.Packet(4, 3, 1, []byte{l.Version, 9})
		}},
		{"a receipt for what is written strictly a step later", "durability", "durability/commit-on-request:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "do you have it?")
			s.Packet(4, 3, 1, l.Push(s.Space, 1, w))
			s.Now += time.Second
			s.Commit(4, true, w)
		}},
		{"a receipt for what is being written strictly", "durability", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "do you have it?")
			complete := s.Issue(4, true)
			s.Packet(4, 3, 1, l.Push(s.Space, 1, w))
			s.Now += time.Second
			complete()
			s.Note(4, step.Note{Kind: step.NoteReceipt, Op: w.ID, Peer: sim.AddrOf(3)})
			s.Packet(4, 3, 1, []byte{l.Version, 9})
		}},
		{"a receipt for a spare copy that is being written once more", "durability", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "do you have it?")
			s.Commit(4, true, w)
			complete := s.Issue(4, true, w)
			s.Packet(4, 3, 1, l.Push(s.Space, 1, w))
			s.Now += time.Second
			s.Packet(4, 3, 1, []byte{l.Version, 9})
			complete()
			s.Note(4, step.Note{Kind: step.NoteReceipt, Op: w.ID, Peer: sim.AddrOf(3)})
			s.Packet(4, 3, 1, []byte{l.Version, 9})
		}},
		{"a receipt for what is safe", "durability", "durability/commit-on-request:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "do you have it?")
			s.Commit(4, true, w)
			s.Packet(4, 3, 1, l.Push(s.Space, 1, w))
			s.Now += time.Second
			s.Packet(4, 3, 1, []byte{l.Version, 9})
		}},
		{"an accepted request without an operation", "durability", "without naming an operation", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Reply(3, s.Ask(3, map[string]any{"do": "send_message"}), step.Accepted, nil)
		}},
		{"a request that is accepted and then denied", "durability", "which it had already answered differently", func(s *checktest.Fixture, l checktest.FrameWriter) {
			w, request := s.Message(3, "in"), s.Ask(3, map[string]any{"do": "send_message"})
			s.Reply(3, request, step.Accepted, map[string]any{"op": w.ID[:]})
			s.Reply(3, request, step.Denied, map[string]any{"code": step.DenyInvalid, "why": "no"})
		}},
		{"an answer to nobody", "durability", "which no client made", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Reply(3, 1<<40, step.Shown, map[string]any{})
		}},
		{"a liar who asks", "durability", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "mine")
			s.Packet(4, 6, 1, l.Push(s.Space, 1, w))
			s.Commit(4, true, w)
			s.Packet(4, 3, 1, []byte{l.Version, 9})
		}},
		{"an answer with what was told", "delivery", "delivery/no-redundant-operations:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "told")
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[2], s.Signers[2].Seq))
			s.Send(1, 1, l.Push(s.Space, 0, w))
		}},
		{"an answer with what comes after", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "not told")
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[2], s.Signers[2].Seq-1))
			s.Send(1, 1, l.Push(s.Space, 0, w))
		}},
		{"an answer that leaves something out", "delivery", "delivery/gapless-responses:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Message(3, "left out")
			w := s.Message(3, "told")
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[2], s.Signers[2].Seq-2))
			s.Send(1, 1, l.Push(s.Space, 0, w))
		}},
		{"an answer in two parts", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			v, w := s.Message(3, "not told"), s.Message(3, "nor this")
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[2], s.Signers[2].Seq-2))
			s.Send(1, 1, l.Push(s.Space, 0, v, w))
		}},
		{"an answer that says that nothing is left", "delivery", "delivery/empty-only-if-current:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Message(3, "left")
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[2], s.Signers[2].Seq-1))
			s.Send(1, 1, l.Push(s.Space, 0))
		}},
		{"an answer with what nobody asked for", "delivery", "delivery/only-requested-operations:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			v, w := s.Message(3, "asked for"), s.Message(3, "not asked for")
			s.Packet(1, 2, 1, l.Want(s.Space, v))
			s.Send(1, 1, l.Push(s.Space, 0, v, w))
		}},
		{"an answer that is said twice", "delivery", "delivery/only-requested-operations:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "once")
			s.Packet(1, 2, 1, l.Want(s.Space, w))
			s.Send(1, 1, l.Push(s.Space, 0, w, w))
		}},
		{"a first catch-up without an answer", "delivery", "delivery/summary-response:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			linked(s, 1, 2)
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
			s.Packet(1, 2, 1, []byte{l.Version, 3})
		}},
		{"a first catch-up over each of two connections", "delivery", "delivery/summary-response:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			linked(s, 1, 2)
			linked(s, 2, 3)
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
			s.Send(1, 1, l.Push(s.Space, 0))
			s.Packet(1, 3, 2, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
		}},
		{"a second catch-up without an answer", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			linked(s, 1, 2)
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
			s.Send(1, 1, l.Push(s.Space, 0))
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
		}},
		{"a catch-up of a liar", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			linked(s, 1, 6)
			s.Packet(1, 6, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
		}},
		{"a host that goes down before it answers", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			linked(s, 1, 2)
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
			s.Event(1, sim.OnCrash, nil, nil)
			s.Boot(1)
		}},
		{"no answer for want of credit", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			linked(s, 1, 2)
			s.Send(1, 1, make([]byte, step.SendCredit))
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
			s.Packet(1, 2, 1, l.Want(s.Space, s.Message(3, "not to be had")))
		}},
		{"no answer with credit that came back", "delivery", "delivery/summary-response:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			linked(s, 1, 2)
			s.Send(1, 1, make([]byte, step.SendCredit))
			s.Event(1, sim.OnDrained, &step.Drained{Conn: 1}, nil)
			s.Packet(1, 2, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
		}},
		{"a wish that is granted by half", "delivery", "delivery/want-response:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			v, w := s.Message(3, "sent"), s.Message(3, "kept")
			linked(s, 1, 2)
			s.Packet(1, 2, 1, l.Want(s.Space, v, w))
			s.Send(1, 1, l.Push(s.Space, 0, v))
		}},
		{"a wish that is granted in two pushes", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			v, w := s.Message(3, "sent"), s.Message(3, "sent too")
			linked(s, 1, 2)
			s.Packet(1, 2, 1, l.Want(s.Space, v, w))
			s.Send(1, 1, l.Push(s.Space, 0, v))
			s.Send(1, 1, l.Push(s.Space, 0, w))
		}},
		{"a wish that is granted until credit ends", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			v, w := s.Message(3, "sent"), s.Message(3, "kept")
			linked(s, 1, 2)
			s.Send(1, 1, make([]byte, step.SendCredit-1))
			s.Packet(1, 2, 1, l.Want(s.Space, v, w))
			s.Send(1, 1, l.Push(s.Space, 0, v))
		}},
		{"a summary of less than there is", "delivery", "delivery/complete-summaries:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Message(3, "untold")
			s.Send(1, 1, l.Summary(s.Space, s.Signers[2], s.Signers[2].Seq-1))
		}},
		{"a summary of more than there is", "delivery", "delivery/sound-summaries:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Send(1, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq+1))
		}},
		{"a summary of less than there is, in a second life", "delivery", "delivery/complete-summaries:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Message(3, "untold")
			s.Boot(1)
			s.Send(1, 1, l.Summary(s.Space, s.Signers[2], s.Signers[2].Seq-1))
		}},
		{"a summary of what there is", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Send(1, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
		}},
		{"a push to who brought it", "delivery", "delivery/no-echo:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "back")
			s.Packet(1, 2, 1, l.Push(s.Space, 0, w))
			s.Send(1, 1, l.Push(s.Space, 0, w))
		}},
		{"a push to another", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			w := s.Message(3, "onward")
			s.Packet(1, 2, 1, l.Push(s.Space, 0, w))
			s.Send(1, 2, l.Push(s.Space, 0, w))
		}},
		{"a question for nothing", "delivery", "delivery/non-empty-wants:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Send(1, 1, l.Want(s.Space))
		}},
		{"a question for what is there", "delivery", "delivery/wants-only-missing:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Send(1, 1, l.Want(s.Space, s.Message(3, "there")))
		}},
		{"a question to two neighbours at once", "delivery", "delivery/one-want-per-step:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			s.Send(1, 1, l.Want(s.Space, &optest.Op{ID: decode.Key{9}}))
			s.Send(1, 2, l.Want(s.Space, &optest.Op{ID: decode.Key{9}}))
		}},
		{"a neighbour who is told nothing", "delivery", "delivery/links-used:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			connect(s, 1, 2)
			s.Now = 40 * time.Second
			s.Packet(1, 2, 1, []byte{l.Version, 3})
			s.Now = 60 * time.Second
		}},
		{"neighbours who speak", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			connect(s, 1, 2)
			s.Now = 40 * time.Second
			s.Packet(1, 2, 1, []byte{l.Version, 3})
			s.Packet(2, 1, 1, []byte{l.Version, 3})
			s.Now = 60 * time.Second
		}},
		{"a second connection that nobody uses once the first ended", "delivery", "delivery/links-used:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			connect(s, 1, 2)
			connect(s, 1, 2)
			s.Now = 40 * time.Second
			s.Packet(1, 2, 1, []byte{l.Version, 3})
			s.Packet(2, 1, 1, []byte{l.Version, 3})
			s.Event(1, sim.OnConnDown, &step.ConnDown{Conn: 1}, nil)
			s.Event(2, sim.OnConnDown, &step.ConnDown{Conn: 1}, nil)
			s.Now = 60 * time.Second
			s.Packet(1, 2, 2, []byte{l.Version, 3})
			s.Now = 80 * time.Second
		}},
		{"a silent neighbour who is asked again", "delivery", "delivery/catch-up-failover:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			inquire(s, l, 4*time.Second, true)
		}},
		{"a silent neighbour who is asked again after a while", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			inquire(s, l, 6*time.Second, true)
		}},
		{"a silent neighbour, and no other", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			inquire(s, l, 4*time.Second, false)
		}},
		{"two neighbours who are asked at once", "delivery", "delivery/one-catch-up-at-a-time:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			inquire(s, l, 4*time.Second, true, func() { s.Send(1, 2, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq)) })
		}},
		{"a second neighbour who is asked once the first has answered", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			inquire(s, l, 4*time.Second, true, func() {
				s.Packet(1, 2, 1, l.Push(s.Space, 0))
				s.Send(1, 2, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
			})
		}},
		{"a second neighbour who is asked after a silent one", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			inquire(s, l, 3*time.Second, true, func() {
				s.Now += 3 * time.Second
				s.Send(1, 2, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
			})
		}},
		{"a neighbour who answers", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			inquire(s, l, 4*time.Second, true, func() { s.Packet(1, 2, 1, l.Push(s.Space, 0)) })
		}},
		{"a neighbour who was forgotten in between", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			inquire(s, l, 4*time.Second, true, func() { s.Boot(1); connect(s, 1, 2) })
		}},
		{"news that nobody asks for", "delivery", "delivery/requests-advertised:", func(s *checktest.Fixture, l checktest.FrameWriter) {
			tell(s, l, func(*optest.Op) {})
		}},
		{"news that is asked for", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			tell(s, l, func(w *optest.Op) { s.Send(1, 1, l.Want(s.Space, w)) })
		}},
		{"news that is asked for by telling what is there", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			tell(s, l, func(w *optest.Op) { s.Send(1, 1, l.Summary(s.Space, s.Signers[2], s.Signers[2].Seq-1)) })
		}},
		{"news that waits for its causes", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			tell(s, l, func(w *optest.Op) {
				s.Send(1, 1, l.Want(s.Space, w))
				s.Note(1, step.Note{Kind: step.NoteBuffered, Op: w.ID})
				s.Packet(1, 2, 1, l.Heads(s.Space, w))
			})
		}},
		{"a neighbour with whom heads are never compared", "delivery", "delivery/heads-round-robin: host 1 did not send its heads to host 3, one of its 2", func(s *checktest.Fixture, l checktest.FrameWriter) {
			rounds(s, l.Begin(decode.HeadsFrame, s.Space), 1)
		}},
		{"neighbours with whom heads are compared in turn", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			rounds(s, l.Begin(decode.HeadsFrame, s.Space), 1, 2)
		}},
		{"heads for one neighbour alone, as answers", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			rounds(s, l.Begin(decode.HeadsFrame, s.Space), 1, 2)
			for range 10 {
				s.Packet(1, 2, 1, l.Begin(decode.HeadsFrame, s.Space))
				s.Send(1, 1, l.Begin(decode.HeadsFrame, s.Space))
			}
		}},
		{"a neighbour who is never asked for what is missing", "delivery", "delivery/wants-round-robin: host 1 did not send a want request to host 2", func(s *checktest.Fixture, l checktest.FrameWriter) {
			rounds(s, l.Want(s.Space, &optest.Op{ID: decode.Key{9}}), 2)
		}},
		{"neighbours who are asked in turn for what is missing", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			rounds(s, l.Want(s.Space, &optest.Op{ID: decode.Key{9}}), 1, 2)
		}},
		{"a neighbour who has no room", "delivery", pass, func(s *checktest.Fixture, l checktest.FrameWriter) {
			connect(s, 1, 2)
			connect(s, 1, 3)
			s.Send(1, 2, make([]byte, step.SendCredit))
			rounds(s, l.Want(s.Space, &optest.Op{ID: decode.Key{9}}), 1)
		}},
		{"a dial that comes late", "delivery", "delivery/redial:", func(s *checktest.Fixture, _ checktest.FrameWriter) {
			lost(s, 200*time.Millisecond, 2*time.Second)
		}},
		{"a dial that waits behind a flood", "delivery", pass, func(s *checktest.Fixture, _ checktest.FrameWriter) {
			lost(s, 200*time.Millisecond, time.Second)
		}},
		{"dials after waits that double", "delivery", pass, func(s *checktest.Fixture, _ checktest.FrameWriter) {
			lost(s, 100*time.Millisecond, 200*time.Millisecond, 400*time.Millisecond, 800*time.Millisecond)
		}},
		{"no dial where the lost peer came by itself", "delivery", pass, func(s *checktest.Fixture, _ checktest.FrameWriter) {
			lost(s)
			s.Now += 50 * time.Millisecond
			s.Event(1, sim.OnConnUp, &step.ConnUp{Conn: 9, Peer: sim.AddrOf(2)}, nil)
			s.Now += 2 * time.Second
		}},
		{"no dial where another came", "delivery", "delivery/redial:", func(s *checktest.Fixture, _ checktest.FrameWriter) {
			lost(s)
			s.Now += 50 * time.Millisecond
			s.Event(1, sim.OnConnUp, &step.ConnUp{Conn: 9, Peer: sim.AddrOf(3)}, nil)
			s.Now += 2 * time.Second
		}},
		{"a connection that is closed before it could be greeted", "delivery", "delivery/keeps-connections:", func(s *checktest.Fixture, _ checktest.FrameWriter) {
			shut(s, 2, 10*time.Second-1)
		}},
		{"a connection on which no greeting came", "delivery", pass, func(s *checktest.Fixture, _ checktest.FrameWriter) { shut(s, 2, 10*time.Second) }},
		{"a connection that was one too many", "delivery", pass, func(s *checktest.Fixture, _ checktest.FrameWriter) { shut(s, 2, 0) }},
		{"a liar's connection", "delivery", pass, func(s *checktest.Fixture, _ checktest.FrameWriter) { shut(s, 6, time.Second) }},
		{"a connection with altered bytes", "delivery", pass, func(s *checktest.Fixture, _ checktest.FrameWriter) {
			s.Truth.Faults = append(s.Truth.Faults, sim.Window{Kind: "corrupt", Begin: s.Now, End: s.Now})
			shut(s, 2, time.Second)
		}},
		{"a dial that a hidden tab puts off", "delivery", pass, func(s *checktest.Fixture, _ checktest.FrameWriter) {
			s.Truth.Faults = append(s.Truth.Faults, sim.Window{Kind: "hidden-tab", Begin: s.Now, End: s.Now + time.Minute})
			s.Truth.Reach = append(s.Truth.Reach, truth.Cut{Parts: func(a, _ sim.HostID) bool { return a == 1 }})
			lost(s, 200*time.Millisecond, 2*time.Second)
		}},
		{"a dial that waits behind a flood", "delivery", pass, func(s *checktest.Fixture, _ checktest.FrameWriter) {
			lost(s, 200*time.Millisecond, time.Second)
		}},
		{"a dial that never comes", "delivery", "delivery/redial:", func(s *checktest.Fixture, _ checktest.FrameWriter) {
			lost(s)
			s.Now += 2 * time.Second
		}},
	} {
		for _, l := range []checktest.FrameWriter{{Version: 1}, {Version: 2}} {
			t.Run(c.name, func(t *testing.T) {
				s := checktest.New(t, checkers.All, func(tr *truth.Truth) {
					tr.Node.Compared, tr.Node.Dials, tr.Node.Debts, tr.Node.CatchUp = 2, 1, 8, 3*time.Second
					tr.Node.Relink, tr.Node.BackoffMin, tr.Node.Greet = 100*time.Millisecond, 100*time.Millisecond, 10*time.Second
				})
				s.Channel(1)
				c.play(s, l)
				v := s.Finish()[c.judge]
				if c.words == pass && v.Outcome != sim.Pass || c.words != pass && (v.Outcome != sim.Fail || !strings.Contains(v.Why, c.words)) {
					t.Errorf("version %d: %s says %v: %s\nwant %q", l.Version, c.judge, v.Outcome, v.Why, c.words)
				}
			})
		}
	}
}

// inquire has host 1 send host 2 a summary, and another after a time; host 3 is its neighbour too, or not.
func inquire(s *checktest.Fixture, l checktest.FrameWriter, wait time.Duration, another bool, between ...func()) {
	connect(s, 1, 2)
	if another {
		connect(s, 1, 3)
	}
	s.Now += 10 * time.Second
	s.Send(1, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
	for _, f := range between {
		f()
	}
	s.Now += wait
	s.Event(1, sim.OnTimer, &step.Timer{ID: 1}, nil)
	s.Send(1, 1, l.Summary(s.Space, s.Signers[0], s.Signers[0].Seq))
	s.Now = 40 * time.Second
	for _, x := range [][2]sim.HostID{{1, 2}, {2, 1}, {1, 3}, {3, 1}} { // all go on speaking
		s.Packet(x[0], x[1], step.Conn(max(x[0], x[1])-1), []byte{l.Version, 3})
	}
}

// rounds lets a timer of host 1, which is connected to 2 and 3, send a frame over one connection in each of many rounds, in turn.
func rounds(s *checktest.Fixture, frame []byte, over ...step.Conn) {
	if delivery.Connections(s.Checkers, 1) == 0 {
		connect(s, 1, 2)
		connect(s, 1, 3)
	}
	for i := range 20 {
		s.Now += time.Second
		s.Event(1, sim.OnTimer, &step.Timer{ID: 1}, nil)
		s.Send(1, over[i%len(over)], frame)
	}
	for _, x := range [][2]sim.HostID{{1, 2}, {2, 1}, {1, 3}, {3, 1}} { // all go on speaking
		s.Packet(x[0], x[1], step.Conn(max(x[0], x[1])-1), frame)
	}
}

// connect opens the next connection between two hosts, who greet.
func connect(s *checktest.Fixture, h, peer sim.HostID) {
	conn := step.Conn(delivery.Connections(s.Checkers, h) + 1)
	for _, x := range [][2]sim.HostID{{h, peer}, {peer, h}} {
		s.Event(x[0], sim.OnConnUp, &step.ConnUp{Conn: conn, Peer: sim.AddrOf(x[1])}, nil)
		s.Packet(x[0], x[1], conn, []byte{1, 1})
		s.Note(x[0], step.Note{Kind: step.NoteVersion, Peer: sim.AddrOf(x[1]), N: 2})
	}
}

// tell has host 2 name an operation in its heads to host 1, which has lost it and gets it again after what that does.
func tell(s *checktest.Fixture, l checktest.FrameWriter, does func(*optest.Op)) {
	w := s.Message(3, "news")
	s.Forget(w, 1)
	s.Boot(1)
	connect(s, 1, 2)
	s.Now += 7 * time.Second // it may have asked before for all that it lacks
	s.Packet(1, 2, 1, l.Heads(s.Space, w))
	does(w)
	s.Event(1, sim.OnTimer, &step.Timer{ID: 1}, nil)
	s.Apply(1, w)
	s.Now = 40 * time.Second
	s.Packet(1, 2, 1, []byte{l.Version, 3})
	s.Packet(2, 1, 1, []byte{l.Version, 3})
}

// lost lets host 1 lose the one connection that it dialled, and dial again after each of some waits, in vain.
func lost(s *checktest.Fixture, waits ...time.Duration) {
	s.Event(1, sim.OnDial, nil, &step.Dial{Conn: 1, Peer: sim.AddrOf(2)})
	s.Event(1, sim.OnConnUp, &step.ConnUp{Conn: 1, Peer: sim.AddrOf(2), Dialed: true}, nil)
	s.Note(1, step.Note{Kind: step.NoteVersion, Peer: sim.AddrOf(2), N: 2})
	s.Now += time.Second
	s.Event(1, sim.OnConnDown, &step.ConnDown{Conn: 1}, nil)
	for i, w := range waits {
		s.Now += w
		s.Event(1, sim.OnTimer, &step.Timer{ID: 1}, nil)
		s.Event(1, sim.OnDial, nil, &step.Dial{Conn: step.Conn(2 + i), Peer: sim.AddrOf(2)})
		s.Event(1, sim.OnConnDown, &step.ConnDown{Conn: step.Conn(2 + i)}, nil)
	}
	if len(waits) > 0 {
		s.Now += 100 * time.Millisecond
		s.Event(1, sim.OnTimer, &step.Timer{ID: 1}, nil)
		s.Event(1, sim.OnDial, nil, &step.Dial{Conn: 50, Peer: sim.AddrOf(2)})
	}
}
