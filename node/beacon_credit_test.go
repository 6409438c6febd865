package node

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestBeaconAnswersAWriteDuringALongPull lets a writer fetch far more than a link's send credit, and write meanwhile.
func TestBeaconAnswersAWriteDuringALongPull(t *testing.T) {
	g := newStage(t, "ann:owner")
	beacon, ann := g.add("srv", 5), g.add("ann", 5, "srv")
	for _, p := range g.peers {
		p.cfg.Replication.Placements = map[op.SpaceID]replica.Placement{g.space: {Beacons: []step.Addr{beacon.addr}, Acks: 1}}
	}
	beacon.cfg.Replication.Beacon = beacon.addr
	beacon.cfg.Replication.FirstStart = true
	beacon.boot()
	ann.boot()
	ann.signIn("ann")
	g.settle()
	for i := range uint64(12) {
		ann.ask(10+i, "graph_create", map[string]any{"type": strings.Repeat("x", 30_000)})
		g.settle()
	}
	want := &wire.Want{Space: g.space}
	for _, e := range beacon.node.journal.Log(g.space).Entries[1:] {
		want.IDs = want.IDs.Add(e.Op.ID)
	}

	var sent []uint8
	g.intercept = func(_ *peer, e step.Effect) bool {
		if send, ok := e.(*step.Send); ok {
			sent = append(sent, wire.Class(send.Bytes))
		}
		return true
	}
	conn := beacon.node.overlay.LinkTo(ann.addr).Conn
	for _, f := range []wire.Frame{want, &wire.Ask{Space: g.space, Number: 99, Topic: wire.TopicOps}} {
		beacon.step(&step.Packet{Conn: conn, Channel: step.Reliable, Bytes: wire.Append(nil, wire.V5, f)})
	}
	if slices.Contains(sent, wire.ClassAnswer) {
		t.Fatal("the pull left send credit for the answer")
	}
	beacon.step(&step.Drained{Conn: conn})
	if !slices.Contains(sent, wire.ClassAnswer) {
		t.Errorf("the pull took the new send credit before the answer (the frames' classes: %v)", sent)
	}
}
