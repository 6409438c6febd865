package model

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Frames reassembles fragmented frames once for all checkers of a run.
type Frames struct {
	reassembler decode.Reassembler

	last     eventKey   // of a packet or a send
	replaced bool       // the last event is not seen as it is
	instead  *sim.Event // what is seen then; may be nil
}

// Whole is decode.Reassembler.Whole, except that several checkers may pass it the same event in turn.
func (f *Frames) Whole(e *sim.Event) *sim.Event {
	if e.Kind&(sim.OnPacket|sim.OnSend) == 0 {
		return f.reassembler.Whole(e) // it may drop fragments, which it can do twice
	}
	if key := keyOf(e); key != f.last {
		f.last = key
		f.instead = f.reassembler.Whole(e)
		f.replaced = f.instead != e
	}
	if f.replaced {
		return f.instead
	}
	return e
}

// WireBytes is decode.Reassembler.WireBytes.
func (f *Frames) WireBytes(out *step.Send) int { return f.reassembler.WireBytes(out) }
