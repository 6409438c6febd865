package graphapi

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// viewCursors translates both ways between text positions and stable cursors, for an editor. The view has a cursor for
// each of the request's positions, and the current position of each of its cursors, or null if this replica has not yet
// received the text that the cursor points into.
func viewCursors(c *call, e op.Element) (any, error) {
	var f struct {
		Positions []uint32 `cbor:"positions"`
		Cursors   [][]byte `cbor:"cursors"`
	}
	if err := c.request.Decode(&f); err != nil {
		return nil, err
	}
	cursors, positions := make([]crdt.Cursor, len(f.Positions)), make([]any, len(f.Cursors))
	for i, at := range f.Positions {
		cursors[i] = c.graph.Cursor(e, c.Prop, at)
	}
	for i, cursor := range f.Cursors {
		if len(cursor) != len(crdt.Cursor{}) {
			return nil, fmt.Errorf("view_cursors: cursors[%d] is not a cursor of 36 bytes", i)
		}
		if at, known := c.graph.Position(e, c.Prop, crdt.Cursor(cursor)); known {
			positions[i] = at
		}
	}
	return map[string]any{"cursors": cursors, "positions": positions}, nil
}
