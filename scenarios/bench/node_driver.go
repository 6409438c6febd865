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

// sharedSpace is a space in which every user is an owner.
type sharedSpace struct {
	genesis *op.Operation
	seeds   [][32]byte // identity seeds, sorted by key, since keys break ties in a text
	booted  int
}

func newSharedSpace(users int) *sharedSpace {
	c := new(sharedSpace)
	key := func(seed [32]byte) op.Key { return op.KeyOf(ed25519.NewKeyFromSeed(seed[:])) }
	var owners []op.Membership
	for i := range users {
		c.seeds = append(c.seeds, syntheticID(uint64(i)))
		owners = append(owners, op.Membership{Identity: key(c.seeds[i]), Role: op.Owner})
	}
	slices.SortFunc(c.seeds, func(a, b [32]byte) int { return key(a).Compare(key(b)) })
	var err error
	if c.genesis, err = newStore().Open(rights.Genesis(op.Founding{Name: "bench", Members: owners}, c.seeds[0], [32]byte{1}, 1)); err != nil {
		panic(err)
	}
	return c
}

// newStore returns a store large enough never to evict.
func newStore() *op.Store { return op.NewStore(1 << 30) }

// nodeDriver runs a whole node without the simulator, so that only the node's own work is measured. Commits succeed
// immediately and store nothing, time stands still, and the caller plays the only neighbour.
type nodeDriver struct {
	node    *node.Node
	space   op.SpaceID
	out     step.Effects
	timers  []step.TimerID
	request uint64
	reply   step.Reply // the latest reply
	sent    []byte     // the latest frame sent
	signed  [][]byte
	err     error // the first denial
}

// neighbour is each node's only connection.
const neighbour step.Conn = 1

// open boots a node for one of the users.
func (c *sharedSpace) open(user int, store *op.Store) *nodeDriver {
	c.booted++
	t := &nodeDriver{space: c.genesis.Space, node: node.New(node.Config{
		Store: store, Kernel: kernel.Release(wire.V2), Spaces: []node.Space{{Genesis: c.genesis.Bytes}}, Fanout: 1, Period: time.Second, Receipts: 1,
	})}
	t.step(&step.Boot{Life: 1, Entropy: syntheticID(uint64(c.booted))})
	t.step(&step.ConnUp{Conn: neighbour, Peer: 1})
	t.step(&step.Packet{Conn: neighbour, Bytes: t.sent}) // echo the node's own handshake
	t.call("sign_in", map[string]any{"seed": c.seeds[user][:]})
	return t
}

func (t *nodeDriver) step(in step.Input) {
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

// response holds the reply fields that the benchmarks read.
type response struct {
	Op         op.ID  `cbor:"op"`
	Text       string `cbor:"text"`
	Why        string `cbor:"why"`
	Operations int    `cbor:"operations"`
	Unsaved    int    `cbor:"unsaved"`
}

// call sends a request and returns the response. The first denial is stored in err.
func (t *nodeDriver) call(do string, fields map[string]any) (a response) {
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
		t.err = fmt.Errorf("a node denied %s: %w", do, err)
	}
	return a
}

// pushes returns one push frame for each operation signed since the previous call.
func (t *nodeDriver) pushes() (frames [][]byte) {
	for _, o := range t.signed {
		frames = append(frames, wire.Append(nil, wire.V2, &wire.Push{Space: t.space, Ops: [][]byte{o}}))
	}
	t.signed = nil
	return frames
}

// receive delivers frames from the neighbour.
func (t *nodeDriver) receive(frames [][]byte) {
	for _, f := range frames {
		t.step(&step.Packet{Conn: neighbour, Channel: step.Unreliable, Bytes: f})
	}
}

// fireTimers fires each pending timer once, so that received operations are written to disk.
func (t *nodeDriver) fireTimers() {
	due := t.timers
	t.timers = nil
	for _, id := range due {
		t.step(&step.Timer{ID: id})
	}
}
