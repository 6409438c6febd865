// Package checktest is the checkers' shared test fixture. It plays the events of hosts that behave correctly and answers
// queries as such hosts would, so that a test can inject a single fault.
package checktest

import (
	"encoding/binary"
	"encoding/hex"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Peer is the state from which one host answers queries.
type Peer struct {
	Down      bool
	byzantine bool
	IDs       map[decode.Key]bool
	disk      []step.Record
	Blamed    []byte
	Twist     map[string]func([]byte) []byte // by query name: changes an honest answer
}

// Fixture plays a run.
type Fixture struct {
	T                *testing.T
	Truth            *truth.Truth
	Space            decode.Key
	Genesis          *optest.Op
	Plaza            []byte // the channel that In sends to
	Now              time.Duration
	n                uint32
	last             sim.Event
	Peers            []*Peer          // host h is Peers[h-1]
	Signers          []*optest.Signer // likewise
	bytes            map[decode.Key][]byte
	Oracle           *model.History // derives the answers of correct hosts; separate from the checkers' history
	Checkers         []sim.Checker
	Requests         uint64
	requestOf        map[decode.Key]uint64 // the request behind each operation
	commits          uint64
	Heads            []*optest.Op // the space's heads, as every author knows them
	Skip             func(h sim.HostID, w *optest.Op) bool
	Late             time.Duration
	Slow             time.Duration // before a reply
	Receipts         int           // how many hosts give a receipt
	Workers          int           // of tasks, if not 3
	Extend           int           // if not 0, a task is extended to this many workers
	Accepted         []byte        // the output to accept, if not that of the results
	Asker            sim.HostID    // a requester that gets the next operation last, so that it can react at once
	immediateWorkers []sim.HostID  // hosts that start the next operation, a task, in the step that delivers it
	Mute             bool          // a requester does not show the output that it accepts
	Allows           int           // the job limit in a consent; 0 means none
}

// New sets up five honest hosts (an owner, an admin, two members and a guest) and a Byzantine member. The checkers
// function builds the checkers under test; change, if not nil, edits the ground truth first.
func New(t *testing.T, checkers func(*truth.Truth) []sim.Checker, change func(*truth.Truth)) *Fixture {
	return NewWithGenesis(t, checkers, nil, change)
}

// NewWithGenesis is New for a space whose genesis has further arguments.
func NewWithGenesis(
	t *testing.T, checkers func(*truth.Truth) []sim.Checker, extra map[int]any, change func(*truth.Truth),
) *Fixture {
	s := &Fixture{T: t, bytes: map[decode.Key][]byte{}, requestOf: map[decode.Key]uint64{}, Receipts: 2}
	for _, name := range [...]string{"olga", "adam", "mia", "max", "gus", "lara"} {
		s.Signers = append(s.Signers, optest.NewSigner(name))
		s.Peers = append(s.Peers, &Peer{IDs: map[decode.Key]bool{}, Twist: map[string]func([]byte) []byte{}})
	}
	s.Peers[5].byzantine = true
	p := s.Signers
	s.Space, s.Genesis = p[0].GenesisWith("a village", map[*optest.Signer]int{
		p[0]: model.RoleOwner, p[1]: model.RoleAdmin, p[2]: model.RoleMember, p[3]: model.RoleMember,
		p[4]: model.RoleGuest, p[5]: model.RoleMember,
	}, extra)
	s.Heads = []*optest.Op{s.Genesis}
	s.Truth = &truth.Truth{
		Spaces: []truth.Space{{ID: s.Space, Genesis: s.Genesis.Bytes}}, Receipts: 2, Calm: 20 * time.Second,
		Net: truth.NetFigures{
			Latency: 100 * time.Millisecond, Loss: 0.01, RTO: 300 * time.Millisecond, DialMax: time.Second,
		},
		Node: truth.NodeFigures{
			GossipPeriod: time.Second, GossipTurns: 2, BackoffMax: time.Second,
			BatchFlush: 50 * time.Millisecond, Diameter: 3,
			DiskStrict: 20 * time.Millisecond, StepCPU: time.Millisecond, Jobs: 2,
			Patience: 6 * time.Second, Tries: 1000, // no requester here ever gives up on a task
		},
		Reference: func(kernel string, input []byte) ([]byte, error) { return append([]byte(kernel+":"), input...), nil },
	}
	for i, k := range p {
		h := truth.Host{Honest: i != 5, Identity: k.ID(), Spaces: [][32]byte{s.Space}, Protocol: 2, Schema: 2}
		h.Seed = [32]byte(k.Identity.Seed())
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
	s.Oracle = all.NewHistory(s.Truth)
	s.Checkers = checkers(s.Truth)
	s.bytes[s.Genesis.ID] = s.Genesis.Bytes
	for h := range s.Peers {
		s.Boot(sim.HostID(h + 1))
		s.addToJournal(sim.HostID(h+1), s.Genesis)
	}
	s.Now = time.Second
	return s
}

// Event passes one event to all checkers that want its kind.
func (s *Fixture) Event(h sim.HostID, kind sim.Kinds, in step.Input, out step.Effect) {
	if in != nil || h != s.last.Host || s.Now != s.last.Key.At { // otherwise it is another effect of the same step
		s.n++
		s.last = sim.Event{
			Key: sim.Key{At: s.Now, Src: h, N: s.n}, Index: -1, Host: h, Life: 1,
			Now: step.Now{Wall: 1234 * time.Millisecond},
		}
	}
	if s.last.Kind, s.last.Input, s.last.Effect = kind, in, out; out != nil {
		s.last.Index++
	}
	e := &s.last
	for _, c := range s.Checkers {
		if c.Wants()&kind != 0 {
			c.Observe(e)
		}
	}
}

// Note plays a note of a host.
func (s *Fixture) Note(h sim.HostID, n step.Note) { s.Event(h, sim.OnNote, nil, &n) }

// Boot boots a host, which applies the operations of its journal again.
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

// Issue starts a transaction that writes operations to a disk, and returns the function that completes it.
func (s *Fixture) Issue(h sim.HostID, strict bool, ops ...*optest.Op) (complete func()) {
	s.commits++
	id := s.commits
	p := s.Peers[h-1]
	var put []step.Record
	for _, w := range ops {
		key := "op/" + hex.EncodeToString(w.ID[:4])
		put = append(put, step.Record{Key: key, Value: append([]byte{9, 2, 3, 4}, w.Bytes...)})
	}
	s.Event(h, sim.OnCommit, nil, &step.Commit{ID: id, Strict: strict, Put: put})
	return func() {
		p.disk = append(p.disk, put...)
		s.Event(h, sim.OnCommitted, &step.Committed{ID: id, Strict: strict}, nil)
	}
}

// Refuse plays a transaction that fails because the disk is full.
func (s *Fixture) Refuse(h sim.HostID, ops ...*optest.Op) {
	s.Issue(h, true, ops...)
	s.Event(h, sim.OnCommitted, &step.Committed{ID: s.commits, Strict: true, Err: step.QuotaExceeded}, nil)
}

// addToJournal puts an operation in a host's journal.
func (s *Fixture) addToJournal(h sim.HostID, w *optest.Op) { s.Peers[h-1].IDs[w.ID] = true }

// Apply delivers an operation to a host.
func (s *Fixture) Apply(h sim.HostID, w *optest.Op) {
	s.addToJournal(h, w)
	s.Note(h, step.Note{Kind: step.NoteApplied, Op: w.ID})
}

// Ask plays a request and returns its id.
func (s *Fixture) Ask(h sim.HostID, body map[string]any) uint64 {
	s.Requests++
	body["space"] = s.Space[:]
	s.Event(h, sim.OnRequest, &step.Request{ID: s.Requests, Body: decode.Encode(body)}, nil)
	return s.Requests
}

// Reply plays a reply to a request.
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
	s.requestOf[w.ID] = request
	return s.Publish(h, request, w)
}

// Publish is Sign followed by Spread.
func (s *Fixture) Publish(h sim.HostID, request uint64, w *optest.Op) *optest.Op {
	s.Sign(h, request, w)
	return s.Spread(h, request, w)
}

// Sign plays a host's note that it signed an operation, and makes that operation the only head.
func (s *Fixture) Sign(h sim.HostID, request uint64, w *optest.Op) {
	s.Heads = []*optest.Op{w}
	s.bytes[w.ID] = w.Bytes
	s.Note(h, step.Note{Kind: step.NoteAuthored, Op: w.ID, N: int64(request), Data: w.Bytes})
}

// Spread plays what follows the signing of an operation: its commit, the replies, its delivery and its receipts.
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
		if slices.Contains(s.immediateWorkers, to) {
			s.Note(to, step.Note{Kind: step.NoteTaken, Op: w.ID})
		}
		wants := len(receipters)/4 < s.Receipts && !s.Peers[to-1].byzantine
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

// Channel creates a chat channel.
func (s *Fixture) Channel(h sim.HostID) *optest.Op {
	return s.Say(h, "create_channel", "create_channel", nil, []any{0, "Channel"}, []any{3, 0, "name", "plaza"})
}

// Message sends a message that belongs to no channel.
func (s *Fixture) Message(h sim.HostID, text string) *optest.Op {
	return s.Say(h, "send_message", "send_message", nil, []any{0, "Message"}, []any{3, 0, "text", text})
}

// Sample has all checkers take a sample.
func (s *Fixture) Sample() {
	for _, c := range s.Checkers {
		c.Sample(s.Now, s)
	}
}

// Finish ends the run after the settle time and returns all verdicts by checker name.
func (s *Fixture) Finish() map[string]sim.Verdict {
	s.Now = max(s.Now, s.Truth.Calm) + 2*s.Truth.Settle()
	verdicts := map[string]sim.Verdict{}
	for _, c := range s.Checkers {
		verdicts[c.Name()] = c.Verdict(sim.End{At: s.Now, View: s})
	}
	return verdicts
}
