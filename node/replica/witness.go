package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// witness is a holder who is being asked for a copy, or has answered.
type witness struct {
	addr   step.Addr
	asking bool
	conn   step.Conn // 0 while no page is on its way
	number uint64
	asked  time.Duration

	more    time.Duration // when it said that more is left, if it has not sent that yet
	ended   time.Duration // when it was asked for the latest page behind which nothing was left
	current time.Duration // the same, of the pages in which it did not say that it is behind

	claims []claim                 // causes first
	sent   map[op.ID]*op.Operation // the same
	bytes  int                     // of these
}

// claim is an operation that waits for a second holder's word, or for its causes.
type claim struct {
	op    *op.Operation
	after time.Duration // its holder's current when it came
}

// maxClaims bounds the bytes that wait with one holder, for no rights were checked of them.
const maxClaims = 16 << 20

func newWitness(addr step.Addr) *witness {
	return &witness{addr: addr, asking: true, more: never, ended: never, current: never, sent: map[op.ID]*op.Operation{}}
}

// word is the time at which the holder, if it is believed, had no more than the copy has.
func (w *witness) word() time.Duration {
	if len(w.claims) > 0 {
		return w.claims[0].after
	}
	return w.current
}

// claim has an operation wait, and tells whether there was room.
func (w *witness) claim(o *op.Operation) bool {
	if w.sent[o.ID] == nil {
		w.claims, w.sent[o.ID], w.bytes = append(w.claims, claim{o, w.current}), o, w.bytes+len(o.Bytes)
	}
	return w.bytes <= maxClaims
}

// release ends the wait of those operations, in their order, that are admitted.
func (w *witness) release(admitted func(*op.Operation) bool) {
	w.claims = slices.DeleteFunc(w.claims, func(x claim) bool {
		if !admitted(x.op) {
			return false
		}
		delete(w.sent, x.op.ID)
		w.bytes -= len(x.op.Bytes)
		return true
	})
}

// tips adds to a copy's own what waits, so that the holder does not send it again.
func (w *witness) tips(tips []wire.ChainTip) []wire.ChainTip {
	for _, x := range w.claims {
		i := slices.IndexFunc(tips, func(t wire.ChainTip) bool { return t.Device == x.op.Device && t.Incarnation == x.op.Incarnation })
		if i < 0 {
			i, tips = len(tips), append(tips, wire.ChainTip{Device: x.op.Device, Incarnation: x.op.Incarnation})
		}
		if tips[i].Seq+1 == x.op.Seq {
			tips[i].Seq++
		}
	}
	return tips[:min(len(tips), wire.MaxChains-1)] // of chains that are left out, all comes again
}
