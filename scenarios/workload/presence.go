package workload

import (
	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// presence is the places in a text that a typist's editor keeps, the newest last. They outlast her tab.
type presence struct {
	cursors [][]byte
	asked   int // position of the next one
	placed  int // of the newest, when it was made
}

// keptCursors is how many places she follows.
const keptCursors = 8

// request asks where her cursors are, and for one more: anywhere in a text of this length, or just beyond it.
func (p *presence) request(h *sim.Hands, page []byte, length int) map[string]any {
	at := h.Rand().IntN(length + 2)
	p.asked = min(at, length)
	return map[string]any{"element": page, "prop": "body", "cursors": p.cursors, "positions": []int{at}}
}

// see takes the answer to that, or to view_storage.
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
	if n := len(v.Positions); n > 0 && v.Positions[n-1] != nil && *v.Positions[n-1] != p.placed {
		h.Count(CursorsMoved, 1)
	}
	for _, c := range v.Cursors {
		p.cursors, p.placed = append(p.cursors[max(0, len(p.cursors)+1-keptCursors):], c), p.asked
	}
}
