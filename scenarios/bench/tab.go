package bench

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// circle is a space of which all people are owners.
type circle struct {
	genesis *op.Operation
	seeds   [][32]byte // of the identities, ascending by their keys, which break ties in a text
	tabs    int
}

func newCircle(people int) *circle {
	c := new(circle)
	key := func(seed [32]byte) op.Key { return op.KeyOf(ed25519.NewKeyFromSeed(seed[:])) }
	var owners []op.Membership
	for i := range people {
		c.seeds = append(c.seeds, numbered(uint64(i)))
		owners = append(owners, op.Membership{Identity: key(c.seeds[i]), Role: op.Owner})
	}
	slices.SortFunc(c.seeds, func(a, b [32]byte) int { return key(a).Compare(key(b)) })
	var err error
	if c.genesis, err = newStore().Open(rights.Genesis(op.Founding{Name: "bench", Members: owners}, c.seeds[0], [32]byte{1}, 1)); err != nil {
		panic(err)
	}
	return c
}

// newStore is so large that it forgets nothing.
func newStore() *op.Store { return op.NewStore(1 << 30) }

// tab is a whole node without a world, so that its own work is all that is measured. Its disk answers at once and keeps nothing,
// its time stands still, and its one neighbour says what it is told to.
type tab struct {
	node    *node.Node
	space   op.SpaceID
	out     step.Effects
	timers  []step.TimerID
	request uint64
	reply   step.Reply // the last one
	sent    []byte     // the last frame
	signed  [][]byte
	err     error // the first denial
}

// neighbour is the connection of every tab.
const neighbour step.Conn = 1

// open boots a tab of one of the people.
func (c *circle) open(person int, store *op.Store) *tab {
	c.tabs++
	t := &tab{space: c.genesis.Space, node: node.New(node.Config{
		Store: store, Kernel: kernel.Release(wire.V2), Spaces: []node.Space{{Genesis: c.genesis.Bytes}}, Fanout: 1, Period: time.Second, Receipts: 1,
	})}
	t.step(&step.Boot{Life: 1, Entropy: numbered(uint64(c.tabs))})
	t.step(&step.ConnUp{Conn: neighbour, Peer: 1})
	t.step(&step.Packet{Conn: neighbour, Bytes: t.sent}) // it is greeted in its own words
	t.ask("sign_in", map[string]any{"seed": c.seeds[person][:]})
	return t
}

func (t *tab) step(in step.Input) {
	t.out.Reset()
	t.node.Step(step.Now{}, in, &t.out)
	var done []*step.Committed
	for _, e := range t.out.List {
		switch e := e.(type) {
		case *step.Commit:
			done = append(done, &step.Committed{ID: e.ID, Strict: e.Strict})
		case *step.SetTimer:
			t.timers = append(t.timers, e.ID)
		case *step.Send:
			t.sent = e.Bytes
		case *step.Reply:
			t.reply = *e
		case *step.Note:
			if e.Kind == step.NoteAuthored {
				t.signed = append(t.signed, e.Data)
			}
		}
	}
	for _, in := range done {
		t.step(in)
	}
}

// answer is what the benchmarks read of replies.
type answer struct {
	Op         op.ID  `cbor:"op"`
	Text       string `cbor:"text"`
	Why        string `cbor:"why"`
	Operations int    `cbor:"operations"`
	Unsaved    int    `cbor:"unsaved"`
}

// ask gives the answer to a request. A denial is kept in err.
func (t *tab) ask(do string, fields map[string]any) (a answer) {
	fields["do"], fields["space"] = do, t.space
	body, err := cbor.Marshal(fields)
	if err == nil {
		t.request++
		t.step(&step.Request{ID: t.request, Body: body})
		err = cbor.Unmarshal(t.reply.Body, &a)
	}
	if t.reply.Status == step.Denied {
		err = errors.New(a.Why)
	}
	if t.err == nil && err != nil {
		t.err = fmt.Errorf("a node denies %s: %w", do, err)
	}
	return a
}

// pushes are the frames that bring what it has signed since it was last asked, one an operation.
func (t *tab) pushes() (frames [][]byte) {
	for _, o := range t.signed {
		frames = append(frames, wire.Append(nil, wire.V2, &wire.Push{Space: t.space, Ops: [][]byte{o}}))
	}
	t.signed = nil
	return frames
}

// hear has the neighbour send frames.
func (t *tab) hear(frames [][]byte) {
	for _, f := range frames {
		t.step(&step.Packet{Conn: neighbour, Channel: step.Unreliable, Bytes: f})
	}
}

// rest fires each timer once, so that what was heard is written.
func (t *tab) rest() {
	due := t.timers
	t.timers = nil
	for _, id := range due {
		t.step(&step.Timer{ID: id})
	}
}
