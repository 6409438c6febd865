package checkers

import (
	"bytes"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// cursor is a place in a text, as spec.Cursors lays it out.
type cursor = [36]byte

// strayed says which cursor a host made or found at another place than the specs do (APP-EDITOR, NODE-3), or nothing.
func (c *convergence) strayed(x *readout) string {
	var asked, shown struct {
		Positions []*uint32 `cbor:"positions"`
		Cursors   []cursor  `cbor:"cursors"`
	}
	at, positions, err := spec.Cursors(toSpecs(x.edits), x.element, x.prop)
	if err != nil || c.cbor.Unmarshal(x.request.body, &asked) != nil {
		return ""
	}
	if c.cbor.Unmarshal(x.body, &shown) != nil || len(shown.Cursors) != len(asked.Positions) || len(shown.Positions) != len(asked.Cursors) {
		return "it is laid out otherwise"
	}
	for i, p := range asked.Positions {
		if p != nil && shown.Cursors[i] != at[min(*p, uint32(len(at)-1))] {
			return fmt.Sprintf("the cursor for position %d is that of another", *p)
		}
	}
	for i, k := range asked.Cursors {
		want := encode(nil)
		if p, here := positions[k]; here {
			want = encode(p)
		}
		if got := encode(shown.Positions[i]); !bytes.Equal(got, want) {
			return fmt.Sprintf("a cursor is at %s, and not at %s", diagnosed(got), diagnosed(want))
		}
	}
	return ""
}
