package node

import (
	"crypto/ed25519"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/trash"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// sweptSpace is the owner's replica of a space with checkpoints. The test signs all its operations, and runs its sweeps.
type sweptSpace struct {
	*peer
	sweeper    trash.Sweeper
	checkpoint op.Checkpoint // the latest
}

func newSweptSpace(t *testing.T) *sweptSpace {
	voters := op.Voters{Members: []op.Voter{{Key: keyOf("vic"), Addr: 9}}, Quorum: 1}
	p := newStageWith(t, op.Charter{Version: op.CharterV3, Voters: voters}, "ann:owner").add("ann", wire.V6)
	p.boot()
	p.signIn("ann")
	p.node.out = &p.out
	return &sweptSpace{peer: p}
}

func (s *sweptSpace) head() *op.Operation { return s.log().Op(uint32(s.log().Count() - 1)) }

// add admits an operation, and returns its first element.
func (s *sweptSpace) add(by string, d op.Draft) op.Element {
	o := s.g.signedBy(by, uint64(s.log().Count()), d, s.head())
	s.node.asHost().Import(s.log(), [][]byte{o.Bytes})
	if s.head().ID != o.ID || s.node.isVoid(s.log(), uint32(s.log().Count()-1)) {
		s.g.t.Fatalf("a %s has no effect", d.Kind)
	}
	return op.ElementOf(o.ID, 0)
}

func (s *sweptSpace) certify() {
	next := op.Checkpoint{Height: s.checkpoint.Height + 1, Heads: []op.ID{s.head().ID}, TimeMS: s.checkpoint.TimeMS + 1}
	if s.checkpoint.Height > 0 {
		next.Previous = s.checkpoint.ID(s.g.space)
	}
	s.checkpoint = next
	seed := seedOf("vic")
	signature := ed25519.Sign(ed25519.NewKeyFromSeed(seed[:]), op.PrecommitMessage(next.ID(s.g.space), 0))
	c := op.Certified{Checkpoint: next, Precommits: []op.Precommit{{Voter: keyOf("vic"), Signature: [64]byte(signature)}}}
	s.add("vic", op.Draft{Kind: op.RightsCheckpoint, Args: c.Args()})
}

func (s *sweptSpace) createChannel() op.Element {
	return s.add("ann", op.Draft{Kind: op.CreateChannel, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "Channel"}}})
}

func (s *sweptSpace) send(channel op.Element) op.Element {
	d := op.Draft{Kind: op.SendMessage}
	message := d.Add(op.Mutation{Code: op.CreateNode, Type: "Message"})
	d.Add(op.Mutation{Code: op.Register, Element: message, Prop: "text", Value: []byte("\x65hello")})
	d.Add(op.Mutation{Code: op.CreateRelation, Type: "in_channel", From: message, To: channel})
	return s.add("ann", *d.Detached([32]byte{1}))
}

func (s *sweptSpace) edit(message op.Element) {
	d := op.Draft{Kind: op.EditMessage}
	d.Add(op.Mutation{Code: op.Register, Element: message, Prop: "text", Value: []byte("\x65again")})
	d.Add(op.Mutation{Code: op.Register, Element: message, Prop: "edited", Value: []byte{0xf5}})
	s.add("ann", *d.Detached([32]byte{1}))
}

func (s *sweptSpace) deleteOrRestore(e op.Element) {
	d := op.Draft{Kind: op.DeleteMessage, Mutations: []op.Mutation{{Code: op.Delete, Element: e}}}
	if g := s.node.graphs[s.log()]; !g.Live(e) {
		d = op.Draft{Kind: op.RestoreElement, Mutations: []op.Mutation{g.Restoration(e)}}
	}
	s.add("ann", d)
}

func (s *sweptSpace) sweep() []op.Draft { return s.sweeper.Sweep(host{s.node}, s.log()) }

// TestSweepCostsItsChanges repeats a round of messages with a deletion. A late round must cost no more than an early one.
func TestSweepCostsItsChanges(t *testing.T) {
	const early, late = 4, 40
	s := newSweptSpace(t)
	channel := s.createChannel()
	var work [late + 1]time.Duration
	var allocations [late + 1]float64
	for round := range work {
		s.send(channel)
		s.deleteOrRestore(s.send(channel))
		s.out.Cost = 0
		lists := s.sweep()
		if work[round] = s.out.Cost; len(lists) != 1 {
			t.Fatalf("round %d: want 1 list, got %d", round, len(lists))
		}
		allocations[round] = testing.AllocsPerRun(1, func() { s.sweep() })
		s.add("ann", lists[0])
		s.certify()
	}
	if work[late] > work[early] || allocations[late] > allocations[early]+5 {
		t.Errorf("a sweep costs %v and %v allocations, and with ten times the history %v and %v",
			work[early], allocations[early], work[late], allocations[late])
	}
}

// TestSweepMissesNothing compares each sweep of a random history with one that reads the whole log. Some lists are never saved.
func TestSweepMissesNothing(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(all []op.Element) op.Element { return all[random.IntN(len(all))] }
	s := newSweptSpace(t)
	channels := []op.Element{s.createChannel(), s.createChannel()}
	messages := []op.Element{s.send(channels[0])}
	for round := range 300 {
		switch random.IntN(6) {
		case 0:
			messages = append(messages, s.send(pick(channels)))
		case 1:
			s.edit(pick(messages))
		case 2:
			s.deleteOrRestore(pick(messages))
		case 3:
			s.deleteOrRestore(pick(channels))
		case 4:
			action := []op.ErasureAction{op.KeepPayloads, op.ScheduleErasure}[random.IntN(2)]
			s.add("ann", action.Drafts([]op.PayloadID{op.PayloadOf(pick(messages).Op(), 0)})[0])
		default:
			s.certify()
		}
		got, want := s.sweep(), new(trash.Sweeper).Sweep(host{s.node}, s.log())
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("round %d: want the lists %v, got %v", round, want, got)
		}
		for _, list := range got {
			if random.IntN(4) > 0 {
				s.add("ann", list)
			}
		}
	}
}

// editDocument signs the draft that a function makes for the first paragraph of a document.
func (s *sweptSpace) editDocument(doc op.Element, patch func(first *document.Block, d *op.Draft) []crdt.Patch) {
	d := op.Draft{Kind: "apply_block_op"}
	source := func(op.Element) *graph.Graph { return s.node.graphs[s.log()] }
	line := document.Line{Document: doc, Schema: document.ChangesSchema, Saw: func(_, _ op.ID) bool { return true }}
	document.NewLayout(source, line).WithTree(source, func(tree *document.Tree, body *crdt.Text) {
		edits, _ := body.Edit(nil, patch(tree.Leaves[0], &d))
		d.Add(op.Mutation{Code: op.Text, Element: doc, Prop: document.Body, Edits: edits})
	})
	s.add("ann", *d.Detached([32]byte{1}))
}

// TestSweepKeepsLongDocument compares each sweep with one that reads the document anew, and at the end also their allocations.
func TestSweepKeepsLongDocument(t *testing.T) {
	random, s := rand.New(rand.NewPCG(1, 2)), newSweptSpace(t)
	creation := op.Draft{Kind: "create_document"}
	document.NewWriter("title", document.NewBlock(document.Doc, document.NewParagraph("words"))).Fill(&creation)
	doc := s.add("ann", *creation.Detached([32]byte{1}))
	sweepAnew := func() []op.Draft { return new(trash.Sweeper).Sweep(host{s.node}, s.log()) }
	listed := 0
	for round := range 90 {
		s.editDocument(doc, func(first *document.Block, d *op.Draft) []crdt.Patch {
			at := first.Runs[0].From
			if random.IntN(2) == 0 {
				return []crdt.Patch{{Pos: at, Del: min(first.Length(), random.IntN(3)), Insert: "x"}}
			}
			rest := document.CreateBlock(d, document.Paragraph, nil, doc, "")
			document.Record(d, doc, document.Change{Action: document.Create, To: first.ID})
			return []crdt.Patch{{Pos: at, Insert: document.Terminator + document.Marker(rest) + "y"}, {Pos: at, Del: 1}}
		})
		got, want := s.sweep(), sweepAnew()
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("round %d: want the lists %v, got %v", round, want, got)
		}
		listed += len(got)
	}
	kept, anew := testing.AllocsPerRun(1, func() { s.sweep() }), testing.AllocsPerRun(1, func() { sweepAnew() })
	if listed == 0 || kept > anew/3 {
		t.Errorf("after %d lists a sweep allocates %v objects, and one that reads the document anew %v", listed, kept, anew)
	}
}
