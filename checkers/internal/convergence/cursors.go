package convergence

import (
	"bytes"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// cursor is a place in a text, as spec.Cursors lays it out.
type cursor = [36]byte

// strayed says which cursor a host made or found at another place than the specs do (APP-EDITOR, NODE-3), or nothing.
func (c *Checker) strayed(x *readout) string {
	var asked, shown struct {
		Positions []*uint32 `cbor:"positions"`
		Cursors   []cursor  `cbor:"cursors"`
	}
	at, positions, err := spec.Cursors(toSpecs(x.edits), x.Element, x.Prop)
	if err != nil || c.CBOR.Unmarshal(x.Request.Body, &asked) != nil {
		return ""
	}
	if c.CBOR.Unmarshal(x.body, &shown) != nil || len(shown.Cursors) != len(asked.Positions) || len(shown.Positions) != len(asked.Cursors) {
		return "it is laid out otherwise"
	}
	for i, p := range asked.Positions {
		if p != nil && shown.Cursors[i] != at[min(*p, uint32(len(at)-1))] {
			return fmt.Sprintf("the cursor for position %d is that of another", *p)
		}
	}
	for i, k := range asked.Cursors {
		want := decode.Encode(nil)
		if p, here := positions[k]; here {
			want = decode.Encode(p)
		}
		if got := decode.Encode(shown.Positions[i]); !bytes.Equal(got, want) {
			return fmt.Sprintf("a cursor is at %s, and not at %s", model.DiagnoseCBOR(got), model.DiagnoseCBOR(want))
		}
	}
	return ""
}
