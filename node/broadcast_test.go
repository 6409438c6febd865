package node

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestLeafChargesWaitingOperationsOnce sends a leaf operations whose first ancestor it lacks. A former neighbour's queued broadcasts
// must not use up the allowance of its pushes.
func TestLeafChargesWaitingOperationsOnce(t *testing.T) {
	const size, allowed = 8 << 10, 10 // so many operations fit into usefulWaitingBytes
	g := newStage(t, "ann:owner")
	ann := g.add("ann", 6)
	ann.boot()
	g.settle()
	ann.signIn("ann")
	for i := range uint64(6 * allowed) {
		ann.ask(10+i, "graph_create", map[string]any{"type": strings.Repeat("x", size)})
		g.settle()
	}
	var orphans [][]byte
	for _, e := range ann.node.journal.Logs()[0].Entries[2:] {
		orphans = append(orphans, e.Op.Bytes)
	}
	if len(orphans) < 5*allowed || len(orphans[0]) < size {
		t.Fatalf("there are only %d operations, or they are too small", len(orphans))
	}

	leaf := New(Config{Store: g.store, Kernel: kernel.Release(6), Spaces: []Space{{Genesis: g.genesis}}, Period: 1e9, Leaf: true})
	out := step.Effects{NextConn: 2}
	leaf.Step(step.Now{}, &step.Boot{Life: 1}, &out)
	leaf.Step(step.Now{}, &step.ConnUp{Conn: 1, Peer: 9}, &out)
	isKeptAfter := func(f wire.Frame) bool {
		leaf.Step(step.Now{}, &step.Packet{Conn: 1, Channel: step.Reliable, Bytes: wire.Append(nil, wire.V3, f)}, &out)
		return leaf.overlay.Link(1) != nil
	}
	isKeptAfter(kernel.Release(6).Hello([]op.SpaceID{g.space}))
	for i, raw := range orphans[:2*allowed] {
		if !isKeptAfter(&wire.Gossip{Space: g.space, Ops: []wire.Payload{{Op: raw}}}) {
			t.Fatalf("the peer is banned for broadcast %d", i+1)
		}
	}
	isBannedFor := func(raw []byte) bool { return !isKeptAfter(&wire.Push{Space: g.space, Ops: [][]byte{raw}}) }
	if kept := slices.IndexFunc(orphans[2*allowed:], isBannedFor); kept < allowed || kept > 2*allowed {
		t.Errorf("the peer is banned after %d pushes (want %d to %d)", kept, allowed, 2*allowed)
	}
}
