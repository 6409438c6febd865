package replica

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// slowWires carries requests to beacons over one uplink of 64 kbit/s. Each beacon stores what it is sent.
type slowWires struct {
	*wires
	now, free time.Duration
	bytes     int
	copies    int // of operations
	epoch     [16]byte
	due       []dueAnswer
}

type dueAnswer struct {
	link   *overlay.Link
	answer *wire.Answer
	at     time.Duration
}

func (w *slowWires) Send(l *overlay.Link, _ step.Channel, f wire.Frame, _ *step.Effects) {
	ask, size := f.(*wire.Ask), 100
	answer := &wire.Answer{Number: ask.Number, Epoch: w.epoch}
	for _, raw := range ask.Ops {
		o, _ := op.NewStore(1 << 20).Open(raw)
		answer.IDs = answer.IDs.Add(o.ID)
		size += len(raw)
	}
	w.bytes += size
	w.copies += len(ask.Ops)
	w.free = max(w.free, w.now) + time.Duration(size)*time.Second/8000
	w.due = append(w.due, dueAnswer{l, answer, w.free + 100*time.Millisecond})
}

// advance delivers the answers that are due, and lets 50 ms pass.
func (w *slowWires) advance(q *Quorums, out *step.Effects) {
	for ; len(w.due) > 0 && w.due[0].at <= w.now; w.due = w.due[1:] {
		q.Answer(w.due[0].link, w.due[0].answer, w.now)
	}
	q.Advance(w.now, out)
	w.now += 50 * time.Millisecond
}

// forceLeaf gives the links the pace of a leaf that has a long backlog.
func (w *slowWires) forceLeaf() {
	w.Uplink().SetMode(flow.Leaf)
	w.Uplink().AddUnstored(1 << 30)
}

func TestBacklogOfALeafReachesBeaconsWithLittleMoreThanOneCopy(t *testing.T) {
	const writes = 1500
	h, plain, q := client(1)
	w, durable, written := &slowWires{wires: plain, now: time.Second}, 0, 0
	for _, l := range h.overlay.Links() {
		l.Upload().Send(flow.Key{}, 0, 0)
		l.Upload().Answer(flow.Key{}, 100*time.Millisecond)
	}
	w.forceLeaf()
	q.host.Links = w
	q.host.Durable = func(uint64, op.ID) { durable++ }
	for range writes {
		e := h.write()
		written += len(e.Op.Bytes)
		q.enqueue(&pendingWrite{entry: e})
	}
	for durable < writes && w.now < 10*time.Minute {
		w.advance(q, &h.out)
	}
	if copies := float64(w.bytes) / float64(written); durable != writes || copies > 1.6 {
		t.Errorf("%d of %d writes became durable after %v, with %.2f copies", durable, writes, w.now, copies)
	}
}

func TestWriteIsSentOnceToBeaconsThatKnowOtherPlacements(t *testing.T) {
	h, plain, q := client(1)
	w, durable := &slowWires{wires: plain, epoch: [16]byte{1}}, 0
	q.host.Links = w
	q.host.Compare = func(*overlay.Link, op.SpaceID) {}
	q.host.Durable = func(uint64, op.ID) { durable++ }
	q.enqueue(&pendingWrite{entry: h.write()})
	for w.now < time.Minute {
		w.advance(q, &h.out)
	}
	if durable != 0 {
		t.Fatal("beacons that know other placements made a write durable")
	}
	w.epoch = [16]byte{}
	for w.now < time.Minute+5*time.Second {
		w.advance(q, &h.out)
	}
	if durable != 1 || w.copies != 3 {
		t.Errorf("%d writes became durable, and three beacons were sent %d copies", durable, w.copies)
	}
}
