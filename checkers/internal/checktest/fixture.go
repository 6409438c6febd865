// Package checktest is the checkers' shared test fixture. It plays the events of hosts that behave correctly and answers
// queries as such hosts would, so that a test can inject a single fault.
package checktest

import (
	"encoding/binary"
	"encoding/hex"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Peer is what one host would answer.
type Peer struct {
	Down   bool
	liar   bool
	IDs    map[decode.Key]bool
	disk   []step.Record
	Blamed []byte
	Twist  map[string]func([]byte) []byte // by query name: changes an honest answer
}

// Fixture plays a run.
type Fixture struct {
	T        *testing.T
	Truth    *truth.Truth
	Space    decode.Key
	Genesis  *optest.Op
	Plaza    []byte // the channel of messages that stand in one
	Now      time.Duration
	n        uint32
	last     sim.Event
	Peers    []*Peer          // host h is peers[h-1]
	Signers  []*optest.Signer // beside each host
	bytes    map[decode.Key][]byte
	Oracle   *model.History // derives the answers of hosts that do right; its own, never the judges'
	Checkers []sim.Checker
	Requests uint64
	by       map[decode.Key]uint64 // the request of an operation
	commits  uint64
	Heads    []*optest.Op // of the space, as every author knows them
	Skip     func(h sim.HostID, w *optest.Op) bool
	Late     time.Duration
	Slow     time.Duration // before a reply
	Receipts int           // how many hosts give one
	Workers  int           // of tasks, if not 3
	Extend   int           // workers of an extension, if there is one
	Accepted []byte        // if not the output of the results
	Asker    sim.HostID    // waits for the next operation, and answers it at once
	takers   []sim.HostID  // begin the next operation, which is a task, in the step in which it comes
	Mute     bool          // whoever accepts an answer does not show it
	Allows   int           // jobs at once, in a consent; 0 is no bound
}

// New seats five honest hosts (owner, admin, two members, a guest) and a liar who is a member.
// The checkers function builds the checkers under test; change, if not nil, edits the ground truth first.
func New(t *testing.T, checkers func(*truth.Truth) []sim.Checker, change func(*truth.Truth)) *Fixture {
	s := &Fixture{T: t, bytes: map[decode.Key][]byte{}, by: map[decode.Key]uint64{}, Receipts: 2}
	for _, name := range [...]string{"olga", "adam", "mia", "max", "gus", "lara"} {
		s.Signers = append(s.Signers, optest.NewSigner(name))
		s.Peers = append(s.Peers, &Peer{IDs: map[decode.Key]bool{}, Twist: map[string]func([]byte) []byte{}})
	}
	s.Peers[5].liar = true
	p := s.Signers
	s.Space, s.Genesis = p[0].Genesis("a village", map[*optest.Signer]int{p[0]: model.RoleOwner, p[1]: model.RoleAdmin, p[2]: model.RoleMember, p[3]: model.RoleMember, p[4]: model.RoleGuest, p[5]: model.RoleMember})
	s.Heads = []*optest.Op{s.Genesis}
	s.Truth = &truth.Truth{
		Spaces: []truth.Space{{ID: s.Space, Genesis: s.Genesis.Bytes}}, Receipts: 2, Calm: 20 * time.Second,
		Net: truth.NetFigures{Latency: 100 * time.Millisecond, Loss: 0.01, RTO: 300 * time.Millisecond, DialMax: time.Second},
		Node: truth.NodeFigures{
			GossipPeriod: time.Second, GossipTurns: 2, BackoffMax: time.Second, BatchFlush: 50 * time.Millisecond, Diameter: 3,
			DiskStrict: 20 * time.Millisecond, StepCPU: time.Millisecond, Jobs: 2,
			Patience: 6 * time.Second, Tries: 1000, // nobody here tells a person that there is no hope
		},
		Reference: func(kernel string, input []byte) ([]byte, error) { return append([]byte(kernel+":"), input...), nil },
	}
	for i, k := range p {
		h := truth.Host{Honest: i != 5, Identity: k.ID(), Spaces: [][32]byte{s.Space}, Protocol: 2, Schema: 2}
		if i == 5 {
			h.Liar = "equivocator"
		}
		if i == 3 {
			h.Protocol, h.Schema = 1, 1
		}
		s.Truth.Hosts = append(s.Truth.Hosts, h)
	}
	if change != nil {
		change(s.Truth)
	}
	s.Oracle = model.NewHistory(s.Truth)
	s.Checkers = checkers(s.Truth)
	s.bytes[s.Genesis.ID] = s.Genesis.Bytes
	for h := range s.Peers {
		s.Boot(sim.HostID(h + 1))
		s.hold(sim.HostID(h+1), s.Genesis)
	}
	s.Now = time.Second
	return s
}

// Event shows one event to all judges that want it.
func (s *Fixture) Event(h sim.HostID, kind sim.Kinds, in step.Input, out step.Effect) {
	if in != nil || h != s.last.Host || s.Now != s.last.Key.At { // else it is one more effect of the same step
		s.n++
		s.last = sim.Event{Key: sim.Key{At: s.Now, Src: h, N: s.n}, Index: -1, Host: h, Life: 1, Now: step.Now{Wall: 1234 * time.Millisecond}}
	}
	if s.last.Kind, s.last.Input, s.last.Effect = kind, in, out; out != nil {
		s.last.Index++
	}
	e := &s.last
	for _, j := range s.Checkers {
		if j.Wants()&kind != 0 {
			j.Observe(e)
		}
	}
}

func (s *Fixture) Note(h sim.HostID, n step.Note) { s.Event(h, sim.OnNote, nil, &n) }

func (s *Fixture) Boot(h sim.HostID) {
	s.Event(h, sim.OnBoot, &step.Boot{Disk: s.Peers[h-1].disk}, nil)
	ids := decode.SortedKeys(s.Peers[h-1].IDs)
	slices.SortStableFunc(ids, func(a, b decode.Key) int {
		return int(s.Oracle.OpenOp(s.bytes[a]).Header.Clock - s.Oracle.OpenOp(s.bytes[b]).Header.Clock)
	})
	for _, id := range ids {
		s.Note(h, step.Note{Kind: step.NoteApplied, Op: id})
	}
	s.Note(h, step.Note{Kind: step.NoteRecovered, N: int64(len(s.Peers[h-1].disk))})
}

// Commit writes operations to a disk and completes the transaction.
func (s *Fixture) Commit(h sim.HostID, strict bool, ops ...*optest.Op) { s.Issue(h, strict, ops...)() }

// Issue hands operations to a disk; what it gives completes the transaction.
func (s *Fixture) Issue(h sim.HostID, strict bool, ops ...*optest.Op) (complete func()) {
	s.commits++
	id := s.commits
	p := s.Peers[h-1]
	var put []step.Record
	for _, w := range ops {
		put = append(put, step.Record{Key: "op/" + hex.EncodeToString(w.ID[:4]), Value: append([]byte{9, 2, 3, 4}, w.Bytes...)})
	}
	s.Event(h, sim.OnCommit, nil, &step.Commit{ID: id, Strict: strict, Put: put})
	return func() {
		p.disk = append(p.disk, put...)
		s.Event(h, sim.OnCommitted, &step.Committed{ID: id, Strict: strict}, nil)
	}
}

// Refuse has a full disk refuse a transaction.
func (s *Fixture) Refuse(h sim.HostID, ops ...*optest.Op) {
	s.Issue(h, true, ops...)
	s.Event(h, sim.OnCommitted, &step.Committed{ID: s.commits, Strict: true, Err: step.QuotaExceeded}, nil)
}

// hold puts an operation in a host's journal.
func (s *Fixture) hold(h sim.HostID, w *optest.Op) { s.Peers[h-1].IDs[w.ID] = true }

// Apply delivers an operation to a host.
func (s *Fixture) Apply(h sim.HostID, w *optest.Op) {
	s.hold(h, w)
	s.Note(h, step.Note{Kind: step.NoteApplied, Op: w.ID})
}

// Ask plays a request and gives its number.
func (s *Fixture) Ask(h sim.HostID, body map[string]any) uint64 {
	s.Requests++
	body["space"] = s.Space[:]
	s.Event(h, sim.OnRequest, &step.Request{ID: s.Requests, Body: decode.Encode(body)}, nil)
	return s.Requests
}

func (s *Fixture) Reply(h sim.HostID, request uint64, status step.Status, body map[string]any) {
	s.Event(h, sim.OnReply, nil, &step.Reply{Request: request, Status: status, Body: decode.Encode(body)})
}

// Say plays an honest operation from the request to durability, with its delivery to every host.
func (s *Fixture) Say(h sim.HostID, do, kind string, args any, mutations ...any) *optest.Op {
	body := map[string]any{"do": do}
	if do == "consent" {
		body["on"] = true
		if s.Allows > 0 {
			body["max"] = s.Allows
		}
	}
	request := s.Ask(h, body)
	w := s.Signers[h-1].Write(s.Space, kind, args, mutations, s.Heads...)
	s.by[w.ID] = request
	return s.Publish(h, request, w)
}

func (s *Fixture) Publish(h sim.HostID, request uint64, w *optest.Op) *optest.Op {
	s.Sign(h, request, w)
	return s.Spread(h, request, w)
}

func (s *Fixture) Sign(h sim.HostID, request uint64, w *optest.Op) {
	s.Heads = []*optest.Op{w}
	s.bytes[w.ID] = w.Bytes
	s.Note(h, step.Note{Kind: step.NoteAuthored, Op: w.ID, N: int64(request), Data: w.Bytes})
}

// Spread plays what follows once an operation is signed.
func (s *Fixture) Spread(h sim.HostID, request uint64, w *optest.Op) *optest.Op {
	complete := s.Issue(h, true, w)
	s.Now += 20 * time.Millisecond
	complete()
	s.Now += s.Slow
	s.Note(h, step.Note{Kind: step.NoteSaved, Op: w.ID})
	if request != 0 {
		s.Reply(h, request, step.Accepted, map[string]any{"op": w.ID[:]})
	}
	s.Apply(h, w)
	s.Now += s.Late
	var receipters []byte
	for i := range s.Peers {
		to := (s.Asker+sim.HostID(i))%sim.HostID(len(s.Peers)) + 1 // the asker comes last
		if to == h || s.Skip != nil && s.Skip(to, w) {
			continue
		}
		s.Now += 30 * time.Millisecond
		s.Apply(to, w)
		if slices.Contains(s.takers, to) {
			s.Note(to, step.Note{Kind: step.NoteTaken, Op: w.ID})
		}
		wants := len(receipters)/4 < s.Receipts && !s.Peers[to-1].liar
		s.Commit(to, wants, w)
		if wants {
			s.Note(to, step.Note{Kind: step.NoteReceipt, Op: w.ID, Peer: sim.AddrOf(h)})
			receipters = binary.BigEndian.AppendUint32(receipters, uint32(to))
		}
	}
	if len(receipters) >= 8 {
		s.Note(h, step.Note{Kind: step.NoteDurable, Op: w.ID, Data: receipters})
		if request != 0 {
			s.Reply(h, request, step.Durable, map[string]any{"op": w.ID[:]})
		}
	}
	if s.Asker == 0 {
		s.Now += 50 * time.Millisecond
	}
	return w
}

// Channel and message are ordinary content.
func (s *Fixture) Channel(h sim.HostID) *optest.Op {
	return s.Say(h, "create_channel", "create_channel", nil, []any{0, "Channel"}, []any{3, 0, "name", "plaza"})
}

func (s *Fixture) Message(h sim.HostID, text string) *optest.Op {
	return s.Say(h, "send_message", "send_message", nil, []any{0, "Message"}, []any{3, 0, "text", text})
}

// Sample lets all judges look.
func (s *Fixture) Sample() {
	for _, j := range s.Checkers {
		j.Sample(s.Now, s)
	}
}

// Finish ends the run after the settle time and gives all verdicts by name.
func (s *Fixture) Finish() map[string]sim.Verdict {
	s.Now = max(s.Now, s.Truth.Calm) + 2*s.Truth.Settle()
	verdicts := map[string]sim.Verdict{}
	for _, j := range s.Checkers {
		verdicts[j.Name()] = j.Verdict(sim.End{At: s.Now, View: s})
	}
	return verdicts
}
