package workload

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// presence holds the cursors that a typing client tracks: its first one and the newest ones. They survive restarts.
type presence struct {
	cursors [][]byte
	first   *int // the last known position of the first cursor
}

// keptCursors is the number of cursors that a client tracks.
const keptCursors = 8

// request returns a request for the positions of the cursors and for a new cursor, anywhere in a text of this length or
// just beyond its end.
func (p *presence) request(h *sim.Hands, page []byte, length int) map[string]any {
	return map[string]any{"element": page, "prop": "body", "cursors": p.cursors, "positions": []int{h.Rand().IntN(length + 2)}}
}

// see handles the reply to that request or to view_storage.
func (p *presence) see(h *sim.Hands, body []byte) {
	var v struct {
		Cursors   [][]byte `cbor:"cursors"`
		Positions []*int   `cbor:"positions"`
		Stable    int      `cbor:"stable"`
	}
	if cbor.Unmarshal(body, &v) != nil {
		return
	}
	if v.Stable > 0 {
		h.Count(SeenByAll, 1)
	}
	if len(v.Positions) > 0 && v.Positions[0] != nil {
		if p.first != nil && *p.first != *v.Positions[0] {
			h.Count(CursorsMoved, 1)
		}
		p.first = v.Positions[0]
	}
	if p.cursors = append(p.cursors, v.Cursors...); len(p.cursors) > keptCursors {
		p.cursors = slices.Delete(p.cursors, 1, 2)
	}
}
