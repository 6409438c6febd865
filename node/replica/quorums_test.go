package replica

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// wires has a link of protocol 3 to each of the peers 101.., and keeps the last frame for each.
type wires struct {
	*overlay.Overlay
	last  map[step.Conn]wire.Frame
	pins  []step.Addr
	signs flow.Signs
}

func (w *wires) Pace() flow.Pace { return w.Uplink().Pace(w.signs, w.Now()) }

func wired(h *host) *wires {
	for _, l := range h.overlay.Links() {
		l.Version = wire.V3
	}
	return &wires{Overlay: h.overlay, last: map[step.Conn]wire.Frame{}}
}

func (w *wires) Reach(p step.Addr, _ *step.Effects) *overlay.Link { return w.Link(step.Conn(p - 100)) }
func (w *wires) Pin(peers ...step.Addr)                           { w.pins = peers }
func (w *wires) Send(l *overlay.Link, _ step.Channel, f wire.Frame, _ *step.Effects) {
	w.last[l.Conn] = f
}

// client returns a host whose space is on beacons 101 to 103. User 1 owns it.
func client(person byte) (*host, *wires, *Quorums) {
	h := newHost(person, op.NewStore(1<<20), 4)
	w := wired(h)
	q := NewQuorums(Host{
		Links: w, Random: rand.New(rand.NewPCG(1, 2)), Person: func() op.Key { return op.Key{} },
		Owner: func(_ *journal.Log, who op.Key) bool { return who == newSigner(1).Identity() },
	})
	q.Add(h.log, Placement{[]step.Addr{101, 102, 103}, 2})
	return h, w, q
}

// TestReadAgrees checks that a beacon does not count if it invents an operation, knows other placements or lacks an
// operation.
func TestReadAgrees(t *testing.T) {
	h, w, q := client(1)
	e := h.write()
	var shown []*journal.Entry
	if err := q.Read(h.log.ID, op.ElementOf(e.Op.ID, 0), 0, func(set []*journal.Entry) { shown = set }, t.FailNow); err != nil {
		t.Fatal(err)
	}
	q.Advance(0, &h.out)
	says := func(c step.Conn, epoch byte, ids ...op.ID) {
		t.Helper()
		if shown != nil {
			t.Fatal("the read has returned")
		}
		q.Answer(w.Link(c), &wire.Answer{Number: w.last[c].(*wire.Ask).Number, Epoch: [16]byte{epoch}, IDs: wire.IDsOf(ids...)}, 0)
		q.Advance(0, &h.out)
	}
	says(1, 0, e.Op.ID, op.ID{9})
	says(2, 0, e.Op.ID)
	says(3, 0)
	if back := w.last[3].(*wire.Ask).Ops; len(back) != 1 || !slices.Equal(back[0], e.Op.Bytes) {
		t.Fatalf("%d operations were written back", len(back))
	}
	says(3, 1, e.Op.ID)
	compared := 0
	q.host.Compare = func(*overlay.Link, op.SpaceID) { compared++ }
	q.Advance(Pace, &h.out)
	if says(3, 0, e.Op.ID); !slices.Equal(shown, []*journal.Entry{e}) || compared != 2 {
		t.Errorf("shown %v, after comparing with %d", shown, compared)
	}
}

func TestOwnersAloneMove(t *testing.T) {
	for person, want := range map[byte]int{1: 4, 2: 3} {
		h, _, q := client(person)
		d := placementChange{Placement: Placement{[]step.Addr{104}, 1}}.draft()
		if _, err := h.journal.Author(h.log.ID, &d, 1, 0, &h.out); err != nil {
			t.Fatal(err)
		}
		h.carry()
		h.disk()
		if q.Advance(0, &h.out); len(q.spaces[0].beacons) != want {
			t.Errorf("after the word of person %d the beacons are %v", person, q.spaces[0].beacons)
		}
	}
}

// TestPin checks that a client keeps one beacon while it is reachable, and then switches to another.
func TestPin(t *testing.T) {
	h, w, q := client(1)
	q.Pin(0, &h.out)
	first := w.pins
	if q.Pin(repinDelay, &h.out); len(first) != 1 || !slices.Equal(w.pins, first) {
		t.Fatalf("%v, then %v", first, w.pins)
	}
	w.ConnDown(&step.ConnDown{Conn: step.Conn(first[0] - 100)})
	if q.Pin(2*repinDelay, &h.out); len(w.pins) != 1 || w.pins[0] == first[0] {
		t.Errorf("%v is gone, and %v pinned", first, w.pins)
	}
}

// TestLongRead checks that an element with more operations than fit in one answer is read in pages.
func TestLongRead(t *testing.T) {
	h, w, q := client(1)
	first := h.write().Op.ID
	element, ids := op.ElementOf(first, 0), wire.IDsOf(first)
	for range wire.MaxAnswer + 1 {
		d := op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.CounterAdd, Element: element, Prop: "votes", Delta: 1}}}
		id, err := h.journal.Author(h.log.ID, &d, 1, 0, &h.out)
		if ids = ids.Add(id); err != nil {
			t.Fatal(err)
		}
		h.carry()
		h.disk()
	}
	shown, k := 0, &beaconSpace{space: q.spaces[0], elements: map[op.Element]wire.IDs{element: ids}}
	if err := q.Read(h.log.ID, element, 0, func(set []*journal.Entry) { shown = len(set) }, t.FailNow); err != nil {
		t.Fatal(err)
	}
	for _, c := range []step.Conn{1, 2, 1, 2} {
		q.Advance(0, &h.out)
		f := w.last[c].(*wire.Ask)
		page := (&pendingAsk{space: k, topic: f.Topic, element: f.Element, from: f.From}).answerIDs()
		if shown > 0 || len(f.Ops) > 0 || page.Len() > wire.MaxAnswer {
			t.Fatalf("%d were shown and %d written back before a page of %d", shown, len(f.Ops), page.Len())
		}
		q.Answer(w.Link(c), &wire.Answer{Number: f.Number, IDs: page}, 0)
	}
	if q.Advance(0, &h.out); shown != ids.Len() {
		t.Errorf("%d of %d were shown", shown, ids.Len())
	}
}
