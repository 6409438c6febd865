package node

import (
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// cursorRequest translates both ways for an editor: its view has a cursor for each of the request's positions in a text, and the
// present position of each of the request's cursors, or null where this replica does not know that place yet.
func cursorRequest(g *graph.Graph, e op.Element, prop string, body []byte) (view any, err error) {
	var f struct {
		Positions []uint32 `cbor:"positions"`
		Cursors   [][]byte `cbor:"cursors"`
	}
	if err := cbor.Unmarshal(body, &f); err != nil {
		return nil, fmt.Errorf("view_cursors: %w", err)
	}
	cursors, positions := make([]crdt.Cursor, len(f.Positions)), make([]any, len(f.Cursors))
	for i, at := range f.Positions {
		cursors[i] = g.Cursor(e, prop, at)
	}
	for i, c := range f.Cursors {
		if len(c) != len(crdt.Cursor{}) {
			return nil, fmt.Errorf("view_cursors: cursors[%d] is not a cursor of 36 bytes", i)
		}
		if at, here := g.Position(e, prop, crdt.Cursor(c)); here {
			positions[i] = at
		}
	}
	return map[string]any{"cursors": cursors, "positions": positions}, nil
}
