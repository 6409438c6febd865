package node

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestUnreliableHelloCannotDowngrade sends an old Hello on the channel that can be altered in transit, ahead of the real one.
func TestUnreliableHelloCannotDowngrade(t *testing.T) {
	g := newStage(t, "ann:owner")
	n := New(Config{Store: g.store, Kernel: kernel.Release(4), Spaces: []Space{{Genesis: g.genesis}}, Period: 1e9})
	hello := func(release uint8) []byte {
		return wire.Append(nil, 0, kernel.Release(release).Hello([]op.SpaceID{g.space}))
	}
	out := step.Effects{NextConn: 2}
	for _, in := range []step.Input{
		&step.Boot{Life: 1},
		&step.ConnUp{Conn: 1, Peer: 9},
		&step.Packet{Conn: 1, Channel: step.Unreliable, Bytes: hello(1)},
		&step.Packet{Conn: 1, Channel: step.Reliable, Bytes: hello(4)},
	} {
		n.Step(step.Now{}, in, &out)
	}
	var agreed []int64
	for _, e := range out.List {
		if note, ok := e.(*step.Note); ok && note.Kind == step.NoteVersion {
			agreed = append(agreed, note.N)
		}
	}
	if !slices.Equal(agreed, []int64{4}) {
		t.Errorf("agreed on protocols %v", agreed)
	}
}
