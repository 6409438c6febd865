package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// holderFetch is the state of fetching a copy from one holder.
type holderFetch struct {
	addr    step.Addr
	asking  bool
	conn    step.Conn // 0 while no page request is in flight
	number  uint64
	askedAt time.Duration
	older   bool // its release refuses an upgrade of the space, and all that follows it

	moreAt    time.Duration // when it said that more is left, if it has not sent that yet
	endedAt   time.Duration // when the request that yielded its latest final page was sent
	currentAt time.Duration // the same, for final pages that were not marked as behind

	unconfirmed []unconfirmedOp         // parents first
	sent        map[op.ID]*op.Operation // the same operations, by id
	bytes       int                     // their total size
}

// unconfirmedOp is an operation that waits for a second holder's confirmation, or for its parents.
type unconfirmedOp struct {
	op    *op.Operation
	after time.Duration // its holder's currentAt when it arrived
}

// maxUnconfirmedBytes bounds the unconfirmed operations per holder, since their rights have not been checked.
const maxUnconfirmedBytes = limits.UnconfirmedBytes

func newHolderFetch(addr step.Addr) *holderFetch {
	return &holderFetch{addr: addr, asking: true, moreAt: never, endedAt: never, currentAt: never, sent: map[op.ID]*op.Operation{}}
}

// completeAsOf returns the time at which the holder, by its own account, had nothing that the copy lacks.
func (w *holderFetch) completeAsOf() time.Duration {
	if len(w.unconfirmed) > 0 {
		return w.unconfirmed[0].after
	}
	return w.currentAt
}

// addUnconfirmed stores an unconfirmed operation and reports whether the holder is still within its limit.
func (w *holderFetch) addUnconfirmed(o *op.Operation) bool {
	if w.sent[o.ID] == nil {
		w.unconfirmed, w.sent[o.ID], w.bytes = append(w.unconfirmed, unconfirmedOp{o, w.currentAt}), o, w.bytes+len(o.Bytes)
	}
	return w.bytes <= maxUnconfirmedBytes
}

// release removes, in order, the unconfirmed operations for which admitted returns true.
func (w *holderFetch) release(admitted func(*op.Operation) bool) {
	w.unconfirmed = slices.DeleteFunc(w.unconfirmed, func(x unconfirmedOp) bool {
		if !admitted(x.op) {
			return false
		}
		delete(w.sent, x.op.ID)
		w.bytes -= len(x.op.Bytes)
		return true
	})
}

// tips extends a copy's chain tips by the unconfirmed operations, so that the holder does not send them again.
func (w *holderFetch) tips(tips []wire.ChainTip) []wire.ChainTip {
	for _, x := range w.unconfirmed {
		i := slices.IndexFunc(tips, func(t wire.ChainTip) bool { return t.Device == x.op.Device && t.Incarnation == x.op.Incarnation })
		if i < 0 {
			i, tips = len(tips), append(tips, wire.ChainTip{Device: x.op.Device, Incarnation: x.op.Incarnation})
		}
		if tips[i].Seq+1 == x.op.Seq {
			tips[i].Seq++
		}
	}
	return tips[:min(len(tips), wire.MaxChains-1)] // chains that are left out are sent again in full
}
