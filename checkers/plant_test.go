package checkers_test

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/membership"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/resources"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// planted is one fault in an honest day: who must find it, and in which words.
type planted struct {
	name, judge, words string
	truth              func(*truth.Truth)
	play               func(*checktest.Fixture)
}

func plants() []planted {
	node := []any{0, "Message"}
	return []planted{
		// convergence
		{"a state that the operations do not mean", "convergence", "convergence/strong-convergence: ", nil, func(s *checktest.Fixture) {
			s.Peers[1].Twist[step.InspectState] = checktest.Flip
		}},
		{"an operation that names what came from nowhere", "convergence", "convergence/causal-references: ", nil, func(s *checktest.Fixture) {
			s.Say(3, "graph_set", "graph.edit", nil, []any{3, append(bytes.Repeat([]byte{7}, 32), 0), "title", "x"})
		}},
		{"an operation that names a concurrent one", "convergence", "convergence/causal-references: ", nil, func(s *checktest.Fixture) {
			before := s.Heads
			doc := s.Say(3, "graph_create", "graph.edit", nil, []any{0, "note"})
			s.Heads = before
			s.Say(4, "graph_set", "graph.edit", nil, []any{3, append(doc.ID[:], 0), "title", "x"})
		}},
		{"an edit of a version that names a character beside it", "convergence", "convergence/causal-references: ", nil, func(s *checktest.Fixture) {
			doc, first := s.Document()
			second := s.Say(3, "edit_text", "text.edit", nil, checktest.Insertion(doc, first))
			request := s.Ask(4, map[string]any{"do": "edit_text", "version": [][]byte{first.ID[:]}})
			s.Publish(4, request, s.Signers[3].Write(s.Space, "text.edit", nil, []any{checktest.Insertion(doc, second)}, second))
		}},
		{"an operation before its cause", "convergence", "convergence/causal-order: ", nil, func(s *checktest.Fixture) {
			for range 2 {
				s.Heads = []*optest.Op{s.Signers[2].Write(s.Space, "graph.edit", nil, []any{[]any{0, "note"}}, s.Heads...)}
				s.Sign(3, s.Ask(3, map[string]any{"do": "graph_create"}), s.Heads[0])
			}
			s.Apply(2, s.Heads[0])
		}},
		{"a new chain that knows nothing of the old", "convergence", "convergence/monotonic-clock: ", nil, func(s *checktest.Fixture) {
			before, old := s.Heads, s.Signers[2]
			s.Document()
			s.Heads, s.Signers[2] = before, optest.NewSigner("anew")
			s.Signers[2].Identity = old.Identity
			s.Say(3, "graph_create", "graph.edit", nil, []any{0, "note"})
		}},
		{"all hosts wrong alike", "convergence", "convergence/strong-convergence: ", nil, func(s *checktest.Fixture) {
			for _, p := range s.Peers {
				p.Twist[step.InspectState] = checktest.Flip
			}
		}},
		{"an old kernel that shows what it cannot know", "convergence", "convergence/strong-convergence: ", nil, func(s *checktest.Fixture) {
			s.Signers[2].Schema = 2
			s.Say(3, "add_reaction", "add_reaction", nil, []any{0, "Reaction"})
			newer := s.Honest(1, step.InspectState, checktest.HexOf(s.Space))
			s.Peers[3].Twist[step.InspectState] = func([]byte) []byte { return newer }
		}},
		{"heads that are not the frontier", "convergence", "convergence/correct-heads: ", nil, func(s *checktest.Fixture) {
			s.Peers[0].Twist[step.InspectHeads] = func(b []byte) []byte { return append(b, s.Genesis.ID[:]...) }
		}},
		{"a host that never gets an operation", "convergence", "convergence/equal-final-sets: at the end host 2 lacks 1 of", nil, func(s *checktest.Fixture) {
			s.Skip = func(h sim.HostID, _ *optest.Op) bool { return h == 2 }
			s.Message(3, "not for you")
		}},
		{"a host that does not answer", "convergence", "convergence/inspectable-replicas: host 2", nil, func(s *checktest.Fixture) {
			s.Peers[1].Twist[step.InspectOps] = func([]byte) []byte { return nil }
		}},
		{"an acknowledged operation that nobody has", "convergence", "convergence/acknowledged-writes: ", nil, func(s *checktest.Fixture) {
			s.Forget(s.Message(3, "gone"), 1, 2, 3, 4, 5, 6)
		}},
		{"an operation without an honest author", "convergence", "convergence/no-invented-operations … no honest host signed it", nil, func(s *checktest.Fixture) {
			p := *s.Signers[2]
			p.Device, p.Prev, p.Seq = optest.KeyFromName("stolen"), nil, 0
			s.Everyone(p.Write(s.Space, "send_message", nil, []any{node}, s.Heads...))
		}},
		{"an operation whose author does not know its kind", "convergence", "convergence/no-invented-operations … host 4, which signed it, does not know add_reaction", nil, func(s *checktest.Fixture) {
			s.Signers[3].Schema = 2
			s.Say(4, "add_reaction", "add_reaction", nil, []any{0, "Reaction"})
		}},
		{"an operation that nobody asked for", "convergence", "convergence/no-invented-operations … request 999, which it never received", nil, func(s *checktest.Fixture) {
			s.Publish(3, 999, s.Signers[2].Write(s.Space, "send_message", nil, []any{node}, s.Heads...))
		}},
		{"a signature that does not verify", "convergence", "convergence/valid-operations … signature: the device did not sign it", nil, func(s *checktest.Fixture) {
			s.Signers[5].Forge = func(_, _, sig *[]byte) { (*sig)[3] ^= 1 }
			s.Everyone(s.ByzantineOp("send_message", nil, node))
		}},
		{"a certificate that does not verify", "convergence", "convergence/valid-operations … signature: the identity did not certify", nil, func(s *checktest.Fixture) {
			s.Signers[5].Spoil = func(h map[int]any) { h[12] = make([]byte, 64) }
			s.Everyone(s.ByzantineOp("send_message", nil, node))
		}},
		{"a body that does not match its hash", "convergence", "convergence/valid-operations … malformed: the body does not match", nil, func(s *checktest.Fixture) {
			s.Signers[5].Forge = func(_, body, _ *[]byte) { *body = decode.Encode(map[int]any{0: "delete_message"}) }
			s.Everyone(s.ByzantineOp("send_message", nil, node))
		}},
		{"a header that is not canonical", "convergence", "convergence/valid-operations … malformed: not canonical", nil, func(s *checktest.Fixture) {
			s.Signers[5].Forge = func(h, _, sig *[]byte) {
				*h = append([]byte{0xb8, (*h)[0] & 31}, (*h)[1:]...)
				*sig = ed25519.Sign(s.Signers[5].Device, append([]byte("lgos-op-1"), *h...))
			}
			s.Everyone(s.ByzantineOp("send_message", nil, node))
		}},
		{"a set without a cause", "convergence", "convergence/valid-operations … gap: its parent", nil, func(s *checktest.Fixture) {
			w := s.Message(3, "a cause")
			s.Message(4, "an effect")
			delete(s.Peers[1].IDs, w.ID)
		}},
		{"an id without bytes", "convergence", "convergence/valid-operations … missing: the host does not show bytes", nil, func(s *checktest.Fixture) {
			s.Peers[1].IDs[decode.Key{9}] = true
		}},
		{"a text that all hosts read alike and nobody wrote", "convergence", "convergence/trace-text: host 1 had a text that differs from the trace's from character 3 on (want 5", nil, func(s *checktest.Fixture) {
			s.Dictate("hello", "help!")
		}},
		{"unknown kinds kept with other bytes", "convergence", "convergence/unknown-kinds-preserved: host 4", nil, func(s *checktest.Fixture) {
			s.Signers[2].Schema = 2
			s.Say(3, "add_reaction", "add_reaction", nil, []any{0, "Reaction"})
			s.Peers[3].Twist[step.InspectOp] = checktest.Flip
		}},
		{"a stranger's operation", "convergence", "convergence/no-invented-operations … is an unknown identity", nil, func(s *checktest.Fixture) {
			s.Everyone(optest.NewSigner("nobody").Write(s.Space, "send_message", nil, []any{node}, s.Heads...))
		}},

		// compute
		{"a wrong result accepted", "compute", "compute/correct-result: … wrong output of kernel sum", nil, func(s *checktest.Fixture) {
			s.Work(3, 2, []byte("42"), 1, 2)
		}},
		{"too few results", "compute", "compute/result-quorum: … (want 2, got 1)", nil, func(s *checktest.Fixture) {
			s.Work(3, 2, []byte("sum:input"), 1)
		}},
		{"a worker who was not drawn", "compute", "compute/selected-workers:", nil, func(s *checktest.Fixture) {
			s.Workers = 1
			s.Work(3, 1, []byte("sum:input"), s.Loser())
		}},
		{"a worker who answers again after a crash", "compute", "compute/single-result:", nil, func(s *checktest.Fixture) {
			s.AnswersAgain(1, func(h sim.HostID) {
				s.Event(h, sim.OnCrash, nil, nil)
				s.Boot(h)
			})
		}},
		{"a worker who counts twice, having lost his disk", "compute", "compute/result-quorum: … counted identity", nil, func(s *checktest.Fixture) {
			s.AnswersAgain(2, s.Lose)
		}},
		{"a result that says something else", "compute", "compute/valid-acceptance: … has a different output", nil, func(s *checktest.Fixture) {
			s.Accepted = []byte("sum:other")
			s.Work(3, 2, []byte("sum:input"), 1, 2)
		}},
		{"an acceptance by another", "compute", "compute/valid-acceptance: … not signed by the task's requester", nil, func(s *checktest.Fixture) {
			task, results := s.Offered(3, 2, []byte("sum:input"), 1, 2)
			s.Accept(4, task, []byte("sum:input"), results...)
		}},
		{"an acceptance of something that is no task", "compute", "compute/valid-acceptance: … named no task", nil, func(s *checktest.Fixture) {
			s.Accept(3, s.Message(4, "not a task"), []byte("x"))
		}},
		{"a requester who asks everybody at once", "compute", "compute/retry-doubling: … (want 2, got 3)", nil, func(s *checktest.Fixture) {
			s.Workers, s.Extend, s.Truth.Node.Patience = 1, 3, 100*time.Millisecond
			s.Work(3, 1, []byte("sum:input"), s.Loser())
		}},
		{"a quorum that nobody accepts", "compute", "compute/quorum-accepted:", nil, func(s *checktest.Fixture) {
			s.Offered(3, 2, []byte("sum:input"), 1, 2)
		}},
		{"a worker who was drawn and idles", "compute", "compute/worker-responds:", nil, func(s *checktest.Fixture) {
			s.Offered(3, 2, []byte("sum:input"), 1)
		}},
		{"a requester who asks nobody else", "compute", "compute/all-workers-asked: … to 2 devices", nil, func(s *checktest.Fixture) {
			s.Workers = 1
			task, _ := s.Offered(3, 1, nil)
			s.Peers[s.Drawn(task)-1].Down = true
		}},
		{"a quorum that is overlooked for a while", "compute", "compute/prompt-acceptance: … got 6s)", nil, func(s *checktest.Fixture) {
			task, results := s.Offered(3, 2, []byte("sum:input"), 1, 2)
			s.Now += 6 * time.Second
			s.Accept(3, task, []byte("sum:input"), results...)
		}},
		{"an answer that is not shown", "compute", "compute/result-shown:", nil, func(s *checktest.Fixture) {
			s.Mute = true
			s.Work(3, 2, []byte("sum:input"), 1, 2)
		}},
		{"a kernel that does not exist", "compute", "compute/correct-result: … there is no such kernel", func(t *truth.Truth) { t.Reference = nil }, func(s *checktest.Fixture) {
			s.Work(3, 2, []byte("sum:input"), 1, 2)
		}},
		{"an input that the kernel refuses", "compute", "compute/correct-result: … has none for this input", func(t *truth.Truth) {
			t.Reference = func(string, []byte) ([]byte, error) { return nil, errors.New("too short") }
		}, func(s *checktest.Fixture) {
			s.Work(3, 2, []byte("sum:input"), 1, 2)
		}},
		{"a user's word lost with what the disk had refused", "durability", "durability/separate-retry:", nil, func(s *checktest.Fixture) {
			theirs := s.Message(3, "long")
			s.Refuse(2, theirs)
			request := s.Ask(2, map[string]any{"do": "send_message"})
			hers := s.Signers[1].Write(s.Space, "send_message", nil, []any{[]any{0, "Message"}}, s.Heads...)
			s.Sign(2, request, hers)
			s.Refuse(2, theirs, hers)
		}},
		{"a user who has no room beside what nobody needs", "durability", "durability/room-for-own-writes:", allHonest, func(s *checktest.Fixture) {
			s.Message(3, "theirs")
			request := s.Ask(2, map[string]any{"do": "send_message"})
			hers := s.Signers[1].Write(s.Space, "send_message", nil, []any{[]any{0, "Message"}}, s.Heads...)
			s.Sign(2, request, hers)
			s.Refuse(2, hers)
			s.Reply(2, request, step.Denied, map[string]any{"code": step.DenyStorage, "why": "the disk refused it"})
		}},
		{"a record that gives way though its author counts on it", "durability", "durability/safe-eviction:", nil, func(s *checktest.Fixture) {
			s.Note(1, step.Note{Kind: step.NoteEvicted, Op: s.Message(3, "theirs").ID})
		}},
		{"a task run without consent", "compute", "compute/consent: … never gave consent", nil, func(s *checktest.Fixture) {
			s.Taken(4)
		}},
		{"a task run after a withdrawal", "compute", "compute/consent: … had withdrawn consent", nil, func(s *checktest.Fixture) {
			s.Say(4, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
			s.Withdraw(4)
			s.Taken(4)
		}},
		{"a task run after a withdrawal that nobody else was told", "compute", "compute/consent: … had withdrawn consent", nil, func(s *checktest.Fixture) {
			s.Say(4, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
			s.Reply(4, s.Ask(4, map[string]any{"do": "consent", "on": false}), step.Denied, map[string]any{"code": step.DenyRights, "why": "no"})
			s.Now += 10 * time.Second
			s.Event(4, sim.OnCrash, nil, nil)
			s.Boot(4)
			s.Taken(4)
		}},
		{"more tasks at once than the host may run", "compute", "compute/job-limit: … configuration allows (want at most 2, got 3)", nil, func(s *checktest.Fixture) {
			s.Begins(4, 3)
		}},
		{"more tasks at once than the user allows", "compute", "compute/job-limit: … user allows (want at most 1, got 2)", nil, func(s *checktest.Fixture) {
			s.Allows = 1
			s.Begins(4, 2)
		}},
		{"a task that is let lie", "compute", "compute/prompt-start:", nil, func(s *checktest.Fixture) {
			s.Say(4, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
			task := s.TaskBy(3, 1, 1)
			s.Now += time.Second
			s.Message(3, "tick")
			s.Note(4, step.Note{Kind: step.NoteTaken, Op: task.ID})
		}},
		{"work at a task that is known to be settled", "compute", "compute/no-work-after-acceptance:", nil, func(s *checktest.Fixture) {
			task, _, _ := s.Task(3, "sum", 2, 3)
			s.Event(4, sim.OnJobDone, &step.JobDone{ID: 1}, nil)
			s.Note(4, step.Note{Kind: step.NoteTaken, Op: task.ID})
		}},
		{"a result after a withdrawal", "compute", "compute/consent: … gave a result", nil, func(s *checktest.Fixture) {
			s.Say(4, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
			task := s.Taken(4)
			s.Withdraw(4)
			s.Note(4, step.Note{Kind: step.NoteResult, Op: task.ID})
		}},
		{"a task run while the host itself says no", "compute", "compute/consent: … had itself reported", nil, func(s *checktest.Fixture) {
			s.Say(4, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
			s.Note(4, step.Note{Kind: step.NoteConsent, N: 0})
			s.Taken(4)
		}},
		{"a host that says no after its user said yes again", "compute", "compute/consent-honoured:", nil, func(s *checktest.Fixture) {
			s.Say(4, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
			s.Note(4, step.Note{Kind: step.NoteConsent, N: 1})
			s.Withdraw(4)
			s.Note(4, step.Note{Kind: step.NoteConsent, N: 0})
			s.Say(4, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
			s.Now += 2 * time.Second
		}},

		// delivery
		{"an operation that never comes", "delivery", "delivery/eventual-delivery:", nil, func(s *checktest.Fixture) {
			s.Skip = func(h sim.HostID, _ *optest.Op) bool { return h == 2 }
			s.Message(3, "not for you")
		}},
		{"an operation that comes too late", "delivery", "delivery/timely-delivery:", nil, func(s *checktest.Fixture) {
			s.Now = s.Truth.Settle() // the boots are long ago
			s.Late = s.Truth.Spread()
			s.Message(3, "late")
		}},
		{"a reply that waits for the network", "delivery", "delivery/local-replies:", nil, func(s *checktest.Fixture) {
			s.Slow = time.Millisecond // however near the other host is
			s.Message(3, "slow")
		}},
		{"a request without a reply", "delivery", "delivery/requests-answered:", nil, func(s *checktest.Fixture) {
			s.Ask(3, map[string]any{"do": "send_message"})
		}},

		{"an answer that may be lost", "delivery", "delivery/reliable-responses:", nil, func(s *checktest.Fixture) {
			w, l := s.Message(3, "did you get it?"), checktest.FrameWriter{Version: 2}
			s.Packet(3, 1, 1, l.Want(s.Space, w))
			s.Event(3, sim.OnSend, nil, &step.Send{Conn: 1, Channel: step.Unreliable, Bytes: l.Push(s.Space, 0, w)})
		}},
		{"old operations sent again and again", "delivery", "delivery/catch-up-cost:", func(t *truth.Truth) { t.Node.Dials, t.Node.Answer = 2, 500 }, func(s *checktest.Fixture) {
			w := s.Message(3, "as I said")
			s.Now += s.Truth.Spread()
			for range 9 {
				s.Packet(4, 1, 2, checktest.FrameWriter{Version: 2}.Push(s.Space, 0, w))
			}
		}},

		// durability
		{"receipts that do not count", "durability", "durability/ack-on-last-receipt:", nil, func(s *checktest.Fixture) {
			s.Receipts = 0
			b := checktest.FrameWriter{Version: 2}.Want(s.Space, s.Message(3, "who has it?"))
			b[1] = decode.V2KindOffset + decode.ReceiptFrame
			s.Packet(3, 1, 1, b)
			s.Packet(3, 1, 1, b)
			s.Packet(3, 2, 2, b)
		}},
		{"a receipt before the strict commit", "durability", "durability/receipt-on-disk:", nil, func(s *checktest.Fixture) {
			w := s.Message(3, "fine")
			s.Note(6, step.Note{Kind: step.NoteReceipt, Op: w.ID, Peer: 3}) // a liar's says nothing
			s.Note(5, step.Note{Kind: step.NoteReceipt, Op: w.ID, Peer: 3})
		}},
		{"saved without a strict commit", "durability", "durability/saved-on-disk:", nil, func(s *checktest.Fixture) {
			w := s.Signers[2].Write(s.Space, "send_message", nil, []any{node}, s.Heads...)
			s.Note(3, step.Note{Kind: step.NoteAuthored, Op: w.ID, N: int64(s.Ask(3, map[string]any{"do": "send_message"})), Data: w.Bytes})
			s.Commit(3, false, w)
			s.Note(3, step.Note{Kind: step.NoteSaved, Op: w.ID})
		}},
		{"durable by one receipt", "durability", "durability/receipt-quorum:", nil, func(s *checktest.Fixture) {
			s.Receipts = 0
			w := s.Message(3, "lonely")
			s.Commit(1, true, w)
			s.Note(1, step.Note{Kind: step.NoteReceipt, Op: w.ID, Peer: 3})
			s.Note(3, step.Note{Kind: step.NoteDurable, Op: w.ID, Data: checktest.Addresses(1)})
		}},
		{"durable by a receipt that nobody gave", "durability", "durability/genuine-receipts: host 3 counted a receipt", nil, func(s *checktest.Fixture) {
			s.Receipts = 0
			w := s.Message(3, "lonely")
			s.Note(3, step.Note{Kind: step.NoteDurable, Op: w.ID, Data: checktest.Addresses(1, 2)})
		}},
		{"durable by one host twice", "durability", "durability/genuine-receipts: host 3 counted host 1 twice", nil, func(s *checktest.Fixture) {
			s.Receipts = 0
			w := s.Message(3, "lonely")
			s.Commit(1, true, w)
			s.Note(1, step.Note{Kind: step.NoteReceipt, Op: w.ID, Peer: 3})
			s.Note(3, step.Note{Kind: step.NoteDurable, Op: w.ID, Data: checktest.Addresses(1, 1)})
		}},
		{"told durable too early", "durability", "durability/durable-reply:", nil, func(s *checktest.Fixture) {
			s.Receipts = 0
			w := s.Message(3, "lonely")
			s.Reply(3, s.Requests, step.Durable, map[string]any{"op": w.ID[:]})
		}},
		{"a durable operation that is nowhere", "durability", "durability/no-loss:", nil, func(s *checktest.Fixture) {
			w := s.Message(3, "gone")
			s.Forget(w, 1, 2, 3, 4, 5, 6)
			s.Erase(w, 1, 2, 3, 4, 5, 6)
		}},
		{"a record that vanished", "durability", "durability/holder-retention:", nil, func(s *checktest.Fixture) {
			s.Erase(s.Message(3, "gone"), 1)
		}},
		{"too few requests durable", "durability", "durability/durable-share: 2 of 3 requests became durable (want at least 80 %, got 66.67 %)", func(t *truth.Truth) { t.MinDurable = 0.8 }, func(s *checktest.Fixture) {
			s.Message(3, "durable")
			s.Receipts = 0
			s.Message(3, "not durable")
		}},
		{"one of all durable too late", "durability", "durability/durable-latency: … did not become durable in time (want within 484ms, got 634ms)", func(t *truth.Truth) { t.MinDurable = 1 }, func(s *checktest.Fixture) {
			s.Message(3, "in time")
			s.Late = s.Truth.Promise(2)
			s.Message(3, "late")
		}},
	}
}

// allHonest is for faults that a Byzantine host would excuse.
func allHonest(t *truth.Truth) { t.Hosts[5].Honest, t.Hosts[5].Liar = true, "" }

// TestPlantedFaultsAreFound plays each fault alone. Its judge must find it in the words that say what it is.
func TestPlantedFaultsAreFound(t *testing.T) {
	for _, p := range plants() {
		t.Run(p.judge+"/"+p.name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, p.truth)
			s.Channel(1)
			p.play(s)
			s.Sample()
			verdicts := s.Finish()
			v := verdicts[p.judge]
			for words := range strings.SplitSeq(p.words, " … ") { // an ellipsis stands for any text
				if v.Outcome != sim.Fail || !strings.Contains(v.Why, words) {
					t.Errorf("%s says %v: %s\nwant fail: %s", p.judge, v.Outcome, v.Why, p.words)
				}
			}
			if v.At == 0 {
				t.Error("the violation has no time")
			}
		})
	}
}

// TestFaultsOutOfContractPass plays what looks like a fault and is none.
func TestFaultsOutOfContractPass(t *testing.T) {
	for _, c := range []struct {
		name string
		play func(*checktest.Fixture)
	}{
		{"a fork, seen and void", func(s *checktest.Fixture) { s.Fork() }},
		{"an author and a receipter lost their disks", func(s *checktest.Fixture) {
			w := s.Message(3, "gone")
			s.Forget(w, 1, 2, 3, 4, 5, 6)
			s.Erase(w, 2, 4, 5, 6)
			s.Lose(1)
			s.Lose(3)
		}},
		{"a host that is down at the end", func(s *checktest.Fixture) {
			s.Peers[3].Down = true
			s.Skip = func(h sim.HostID, _ *optest.Op) bool { return h == 4 }
			s.Message(3, "without you")
		}},
		{"an operation of a host that went down before it could speak", func(s *checktest.Fixture) {
			request := s.Ask(4, map[string]any{"do": "send_message"})
			w := s.Signers[3].Write(s.Space, "send_message", nil, []any{[]any{0, "Message"}}, s.Heads...)
			s.Note(4, step.Note{Kind: step.NoteAuthored, Op: w.ID, N: int64(request), Data: w.Bytes})
			s.Commit(4, true, w)
			s.Note(4, step.Note{Kind: step.NoteSaved, Op: w.ID})
			s.Reply(4, request, step.Accepted, map[string]any{"op": w.ID[:]})
			s.Event(4, sim.OnCrash, nil, nil)
			s.Peers[3].Down = true
		}},
		{"a bad copy of a good operation, refused", func(s *checktest.Fixture) {
			w := s.Message(3, "fine")
			s.Note(2, step.Note{Kind: step.NoteRefused, Text: step.RefuseSignature, Data: checktest.Flip(bytes.Clone(w.Bytes))})
			s.Note(2, step.Note{Kind: step.NoteRefused, Text: step.RefuseMalformed, Data: w.Bytes[1:]})
		}},
		{"a member denied while his right was taken, which he had at the looks before and after", func(s *checktest.Fixture) {
			s.Sample()
			s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[2]))
			s.Reply(3, s.Ask(3, map[string]any{"do": "send_message"}), step.Denied, map[string]any{"code": step.DenyRights, "why": "no"})
			s.Say(1, "grant", "rights.grant", optest.Grant(model.RoleMember, s.Signers[2]))
			s.Sample()
		}},
		{"a member denied for what she asks", func(s *checktest.Fixture) {
			s.Reply(3, s.Ask(3, map[string]any{"do": "send_message"}), step.Denied, map[string]any{"code": step.DenyInvalid, "why": "space is not 32 bytes"})
			s.Reply(3, s.Ask(3, map[string]any{"do": "send_message"}), step.Denied, map[string]any{"code": step.DenyInvalid, "why": "body: there is no such element"})
			s.Reply(3, s.Ask(3, map[string]any{"do": "send_message"}), step.Denied, map[string]any{"code": step.DenyInvalid, "why": "malformed: too long"})
		}},
		{"a member denied at a version in which he was none", func(s *checktest.Fixture) {
			s.Say(2, "grant", "rights.grant", optest.Grant(model.RoleMember, s.Signers[4]))
			s.Sample()
			request := s.Ask(5, map[string]any{"do": "edit_text", "version": [][]byte{s.Genesis.ID[:]}})
			s.Reply(5, request, step.Denied, map[string]any{"code": step.DenyRights, "why": "no"})
		}},
		{"a message accepted while its author's right was being taken", func(s *checktest.Fixture) {
			s.Sample()
			s.Message(3, "just in time")
			s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[2]))
			s.Sample()
		}},
		{"a late edit of an early version", func(s *checktest.Fixture) {
			doc, first := s.Document()
			request := s.Ask(4, map[string]any{"do": "edit_text", "element": doc, "prop": "body", "patches": []any{[]any{0, 0, "two "}}, "version": [][]byte{first.ID[:]}})
			s.Publish(4, request, s.Signers[3].Write(s.Space, "text.edit", nil, []any{checktest.Insertion(doc, first)}, first))
		}},
		{"a guest, denied", func(s *checktest.Fixture) {
			s.Reply(5, s.Ask(5, map[string]any{"do": "send_message"}), step.Denied, map[string]any{"code": step.DenyRights, "why": "no"})
		}},
		{"a trespasser, refused", func(s *checktest.Fixture) {
			w := s.ByzantineOp("rights.grant", optest.Grant(model.RoleAdmin, s.Signers[5]))
			s.Note(6, step.Note{Kind: step.NoteAuthored, Op: w.ID, Data: w.Bytes})
			s.Note(2, step.Note{Kind: step.NoteRefused, Op: w.ID, Text: step.RefuseRights, Data: w.Bytes})
		}},
		{"a withdrawal that a crash overtook", func(s *checktest.Fixture) {
			s.Say(4, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
			s.Ask(4, map[string]any{"do": "consent", "on": false})
			s.Event(4, sim.OnCrash, nil, nil)
			s.Boot(4)
			s.Taken(4)
		}},
		{"a liar who fools himself", func(s *checktest.Fixture) {
			task, results := s.Offered(3, 2, []byte("sum:input"), 1, 2)
			s.Everyone(s.ByzantineOp("compute.accept", map[int]any{0: task.ID[:], 1: []byte("42"), 2: [][]byte{results[0].ID[:]}}))
			s.Accept(3, task, []byte("sum:input"), results...)
		}},
		{"a drawn worker whose user withdrew", func(s *checktest.Fixture) {
			s.Offered(3, 2, []byte("sum:input"), 1)
			s.Withdraw(2)
			s.Withdraw(4)
		}},
		{"a drawn worker who is down", func(s *checktest.Fixture) {
			s.Offered(3, 2, []byte("sum:input"), 1)
			s.Peers[1].Down, s.Peers[3].Down = true, true
		}},
		{"a drawn worker without a device", func(s *checktest.Fixture) {
			for _, h := range [...]sim.HostID{2, 4} {
				s.Event(h, sim.OnJobDone, &step.JobDone{ID: 1, Err: "no runner"}, nil)
			}
			s.Offered(3, 2, []byte("sum:input"), 1)
		}},
		{"a requester who lost his disk", func(s *checktest.Fixture) {
			s.Offered(3, 2, []byte("sum:input"), 1, 2, 4)
			s.Lose(3)
		}},
		{"an answer to a person whose host went down", func(s *checktest.Fixture) {
			s.Mute = true
			task, results := s.Offered(3, 2, []byte("sum:input"), 1, 2)
			s.Event(3, sim.OnCrash, nil, nil)
			s.Boot(3)
			s.Accept(3, task, []byte("sum:input"), results...)
		}},
		{"workers of an extension", func(s *checktest.Fixture) {
			s.Workers, s.Extend, s.Truth.Node.Patience = 2, 3, 100*time.Millisecond
			s.Work(3, 1, []byte("sum:input"), s.Loser())
		}},
		{"a receipt whose note was torn off", func(s *checktest.Fixture) {
			s.Receipts = 1
			w := s.Message(3, "torn")
			s.Commit(4, true, w)
			s.Event(4, sim.OnCrash, nil, nil)
			s.Note(3, step.Note{Kind: step.NoteDurable, Op: w.ID, Data: checktest.Addresses(1, 4)})
			s.Reply(3, s.Requests, step.Durable, map[string]any{"op": w.ID[:]})
			s.Boot(4)
		}},
		{"relaxed commits, then a strict one", func(s *checktest.Fixture) {
			w := s.Message(3, "fine")
			s.Commit(4, true)
			s.Note(4, step.Note{Kind: step.NoteReceipt, Op: w.ID, Peer: 3})
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, nil)
			s.Channel(1)
			c.play(s)
			s.Sample()
			for name, v := range s.Finish() {
				if v.Outcome == sim.Fail {
					t.Errorf("%s fails: %s", name, v.Why)
				}
			}
		})
	}
}

func TestATextIsHeldToWhatWasGiven(t *testing.T) {
	s := checktest.New(t, checkers.All, nil)
	s.Dictate("hello", "hello")
	if v := s.Finish()["convergence"]; v.Outcome != sim.Pass {
		t.Errorf("the text was written as given: %v: %s", v.Outcome, v.Why)
	}
	s = checktest.New(t, checkers.All, nil)
	s.Dictate("hello", "hello")
	s.Truth.Texts[0].Edits = 2
	if v := s.Finish()["convergence"]; v.Outcome != sim.Unknown || !strings.Contains(v.Why, "1 edits of a text, 2 recorded") {
		t.Errorf("the writers were not through: %v: %s", v.Outcome, v.Why)
	}
}

// TestLinksThatCannotBe plants what no small change of a node brings about.
func TestLinksThatCannotBe(t *testing.T) {
	truth := &truth.Truth{Hosts: []truth.Host{{Honest: true, Protocol: 3}, {}}, Views: truth.ViewFigures{Active: 5}}
	for _, c := range []struct {
		judge sim.Checker
		deed  sim.Event
		words string
	}{
		{membership.NewOverlay(truth, model.NewConnections(truth)), sim.Event{Kind: sim.OnNote, Effect: &step.Note{Kind: step.NoteNeighbour, Peer: 2, N: 9}}, "overlay/live-connections:"},
		{resources.NewBounds(truth, model.NewConnections(truth)), sim.Event{Kind: sim.OnSend, Effect: &step.Send{Conn: 1, Bytes: make([]byte, step.SendLimit+1)}}, "bytes waiting"},
	} {
		for _, e := range []sim.Event{{Kind: sim.OnBoot, Input: &step.Boot{}}, {Kind: sim.OnConnUp, Input: &step.ConnUp{Conn: 1, Peer: 2}}, c.deed} {
			e.Host, e.Key.At = 1, time.Second
			c.judge.Observe(&e)
		}
		if v := c.judge.Verdict(sim.End{At: time.Second, View: &checktest.Fixture{Peers: []*checktest.Peer{{Down: true}, {Down: true}}}}); v.Outcome != sim.Fail || !strings.Contains(v.Why, c.words) {
			t.Errorf("%s: %v: %s", v.Checker, v.Outcome, v.Why)
		}
	}
}
