package convergence

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// cursor is a stable position in a text, in the layout of spec.Cursors.
type cursor = [model.CursorBytes]byte

// checkCursors checks that a host converted positions to cursors, and cursors to positions, as the specs do
// (APP-EDITOR, NODE-3).
func (c *Checker) checkCursors(x *propertyAccess) {
	var asked, reply struct {
		Positions []*uint32 `cbor:"positions"`
		Cursors   []cursor  `cbor:"cursors"`
	}
	p := c.props.cursorPositions
	cursors, positions, err := spec.Cursors(x.toSpecs(x.edits), x.Element, x.Prop)
	if err != nil || c.History.CBOR.Unmarshal(x.Request.Body, &asked) != nil {
		p.Skip(skipUndecodable)
		return
	}
	if c.History.CBOR.Unmarshal(x.body, &reply) != nil ||
		len(reply.Cursors) != len(asked.Positions) || len(reply.Positions) != len(asked.Cursors) {
		p.Check()
		p.Fail(apps.OnRequest(x.at, x.Request), "host %d gave a malformed reply to request %d (%s)", x.Host, x.ID, x.Kind)
		return
	}
	for i, at := range asked.Positions {
		if at != nil && reply.Cursors[i] != cursors[min(*at, uint32(len(cursors)-1))] {
			p.FailUnless(x.excuse, apps.OnRequest(x.at, x.Request),
				"host %d answered request %d (%s) with the wrong cursor for position %d", x.Host, x.ID, x.Kind, *at)
			return
		}
	}
	for i, k := range asked.Cursors {
		want := decode.Encode(nil)
		if at, found := positions[k]; found {
			want = decode.Encode(at)
		}
		if got := decode.Encode(reply.Positions[i]); !bytes.Equal(got, want) {
			p.FailUnless(x.excuse, apps.WithDifference(apps.OnRequest(x.at, x.Request), want, got),
				"host %d answered request %d (%s) with the wrong position for a cursor", x.Host, x.ID, x.Kind)
			return
		}
	}
	p.Check()
}
