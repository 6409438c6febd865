package replica

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const distantRoundTrip = 700 * time.Millisecond

// distantWires carries requests to beacons that are far away, over a fast link.
type distantWires struct {
	slowWires
	lacksAncestors bool // so the beacons name nothing
	sent           map[op.ID]int
	durable        int
}

func (w *distantWires) Send(l *overlay.Link, _ step.Channel, f wire.Frame, _ *step.Effects) {
	ask := f.(*wire.Ask)
	answer := &wire.Answer{Number: ask.Number, Epoch: w.epoch}
	for _, raw := range ask.Ops {
		o, _ := op.NewStore(1 << 20).Open(raw)
		w.sent[o.ID]++
		if !w.lacksAncestors {
			answer.IDs = answer.IDs.Add(o.ID)
		}
	}
	w.due = append(w.due, dueAnswer{l, answer, w.now + distantRoundTrip})
}

// fillRounds starts as many write rounds as a draining host may have, and lets them wait for 3 s. It returns their operations, and a
// function that lets more time pass.
func fillRounds(w *distantWires) (ids []op.ID, wait func(time.Duration)) {
	h, plain, q := client(1)
	w.wires, w.now, w.sent = plain, time.Second, map[op.ID]int{}
	w.signs.IsDraining = true
	q.host.Links = w
	q.host.Compare = func(*overlay.Link, op.SpaceID) {}
	q.host.Durable = func(uint64, op.ID) { w.durable++ }
	wait = func(d time.Duration) {
		for end := w.now + d; w.now < end; {
			w.advance(q, &h.out)
		}
	}
	for range limits.QuorumWrites {
		e := h.write()
		ids = append(ids, e.Op.ID)
		q.enqueue(&pendingWrite{entry: e})
		w.advance(q, &h.out)
	}
	wait(3 * time.Second)
	return ids, wait
}

// longestRepeatPause is the longest that a write waits for its next request.
const longestRepeatPause = Pace << maxRepeatDoublings

func TestRefusedWritesAreRepeatedTogetherOnceTheFirstIsStored(t *testing.T) {
	w := &distantWires{lacksAncestors: true}
	ids, wait := fillRounds(w)
	for i, id := range ids[1:] {
		if w.sent[id] != 3 {
			t.Errorf("three beacons that lack the first write were sent %d copies of write %d", w.sent[id], i+2)
		}
	}
	w.lacksAncestors = false
	wait(longestRepeatPause + 2*distantRoundTrip + Pace)
	if w.durable != len(ids) {
		t.Errorf("%d of %d writes became durable", w.durable, len(ids))
	}
}

func TestStoredWritesAskForPlacementsTogether(t *testing.T) {
	w := &distantWires{slowWires: slowWires{epoch: [16]byte{1}}}
	ids, wait := fillRounds(w)
	w.epoch = [16]byte{}
	wait(longestRepeatPause + distantRoundTrip + Pace)
	if w.durable != len(ids) {
		t.Errorf("%d of %d writes became durable", w.durable, len(ids))
	}
}

// fullDiskWires has one beacon that stores nothing. It answers only the overlay's probes, so its link is never silent.
type fullDiskWires struct {
	slowWires
	full   step.Conn
	wasted int // copies of operations that it was sent
}

func (w *fullDiskWires) Send(l *overlay.Link, ch step.Channel, f wire.Frame, out *step.Effects) {
	if l.Conn != w.full {
		w.slowWires.Send(l, ch, f, out)
		return
	}
	w.wasted += len(f.(*wire.Ask).Ops)
}

func (w *fullDiskWires) Probe(l *overlay.Link, _ *step.Effects) {
	if l.Conn == w.full {
		l.Upload().Send(flow.Key{Kind: flow.Probe}, 0, w.now)
	}
}

func TestLeafReplacesABeaconThatStoresNothing(t *testing.T) {
	const writes = 600
	faults := map[string]func(*fullDiskWires, step.Conn){
		"full disk":   func(w *fullDiskWires, c step.Conn) { w.full = c },
		"old release": func(w *fullDiskWires, c step.Conn) { w.Link(c).Version = wire.V2 },
	}
	for name, inject := range faults {
		for _, conn := range []step.Conn{1, 2} { // the lead, and the other beacon of the quorum
			h, plain, q := client(1)
			w, durable := &fullDiskWires{slowWires: slowWires{wires: plain, now: time.Second}}, 0
			inject(w, conn)
			w.forceLeaf()
			q.host.Links = w
			q.host.Durable = func(uint64, op.ID) { durable++ }
			for _, b := range []step.Addr{101, 102} {
				q.spaces[0].stateOf(b).rank = 1000
			}
			for range writes {
				q.enqueue(&pendingWrite{entry: h.write()})
			}
			for durable < writes && w.now < time.Minute {
				w.advance(q, &h.out)
				w.Link(conn).Upload().Answer(flow.Key{Kind: flow.Probe}, w.now)
			}
			if durable != writes || w.wasted > writes {
				t.Errorf("%s on link %d: %d of %d writes became durable, and it was sent %d", name, conn, durable, writes, w.wasted)
			}
		}
	}
}
