// Package broadcast checks the broadcast protocol: its message counts, its spanning tree and its backpressure.
package broadcast

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Classes of the frames of broadcast. Each begins with its space.
const (
	gossipClass    = iota + 16 // count, then for each: hops, length, operation
	ihaveClass                 // count, then for each: half an id, hops
	iwantClass                 // likewise
	idontwantClass             // half an id
	graftClass
	pruneClass    // half an id, peers
	surveyClass   // half an id
	soundingClass // a stage, a time
)

// Conservation counts on the wire what each broadcast costs, and holds that to the laws of its strategy (I10; VM-6, SIM-8).
// Whatever the strategy, it judges that operations keep to a link's credit and to their priorities.
type Conservation struct {
	report.Builder
	*model.History
	groves []*grove // by space
	waves  []*wave
	tails  map[[8]byte]*wave // by the last bytes of the operation
	halves map[[16]byte]*wave
	uplinks
	wished sim.Key // the last step that asked for anything, or lost a neighbour: nothing more comes from there, so that it need not wait
}

// wave is the broadcast of one operation of an honest author.
type wave struct {
	op          *model.Operation
	grove       *grove
	began, last time.Duration // when it was saved, and when the last frame about it came
	event       string
	alive       int    // hosts of the space that were up when it began
	tree        canopy // as it found it
	quiet       bool   // nothing had stirred for a timeout
	next        *wave  // of its space

	reached  container.Bitset
	hosts    int // in reached, with the author
	sent     int // payloads
	payloads int // that came
	others   int // copies that came outside broadcast
	control  int // announcements, wishes, grafts, prunes, soundings and surveys that came
	hops     uint64

	pressed  bool // a link was without credit meanwhile
	buffered bool // it waited for its causes somewhere
	asked    bool // somebody had to ask for it
	stalled  bool // who did so first would have waited for ever, and the tree was as the wave had found it
}

func NewConservation(b *model.History) *Conservation {
	c := &Conservation{Builder: report.Builder{CheckerName: "conservation"}, History: b, tails: map[[8]byte]*wave{}, halves: map[[16]byte]*wave{}}
	c.senders = make([]uplink, len(b.Truth.Hosts)+1)
	for range b.Spaces {
		c.groves = append(c.groves, &grove{views: map[sim.HostID][]branch{}})
	}
	for i := range b.Truth.Hosts {
		h := &b.Truth.Hosts[i]
		for _, id := range h.Spaces {
			if g := c.grove(id); g != nil {
				g.holders++
				g.mixed = g.mixed || !h.Honest || !truth.Speaks(h, 3, 1) || !truth.Speaks(h, 3, 2)
			}
		}
	}
	return c
}

func (c *Conservation) grove(space decode.Key) *grove {
	if s := c.SpaceByID[space]; s != nil {
		return c.groves[s.Number]
	}
	return nil
}

// Name implements sim.Checker.
func (c *Conservation) Name() string { return c.CheckerName }

// Wants implements sim.Checker.
func (c *Conservation) Wants() sim.Kinds {
	return c.History.WantedEvents() | sim.OnPacket | sim.OnSend | sim.OnDrained | sim.OnConnUp | sim.OnConnDown | sim.OnClose
}

// Sample implements sim.Checker.
func (c *Conservation) Sample(time.Duration, sim.View) {}

// Observe implements sim.Checker.
func (c *Conservation) Observe(e *sim.Event) {
	switch e.Kind {
	case sim.OnPacket:
		c.takes(e, e.Input.(*step.Packet).Bytes)
		return
	case sim.OnSend:
		c.gives(e, e.Effect.(*step.Send))
		return
	}
	c.Record(e)
	c.plumb(e)
	switch e.Kind {
	case sim.OnBoot, sim.OnCrash:
		for _, id := range c.Truth.Host(e.Host).Spaces {
			if g := c.grove(id); g != nil {
				g.live(e)
			}
		}
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteSaved:
			c.saved(e, c.Ops[n.Op])
		case step.NoteApplied:
			if u := &c.senders[e.Host]; u.full > 0 || u.since != nil {
				c.ready(e, c.halves[[16]byte(n.Op[:])])
			}
		case step.NoteBuffered:
			if w := c.halves[[16]byte(n.Op[:])]; w != nil {
				w.buffered = true
			}
		case step.NoteNeighbour:
			if n.N < 0 {
				c.wished = e.Key
			}
			if g := c.grove(n.Op); g != nil {
				g.neighbour(e, sim.HostOf(n.Peer), n.N > 0)
			}
		}
	}
}

// saved begins a wave.
func (c *Conservation) saved(e *sim.Event, o *model.Operation) {
	if o == nil || !o.Honest || c.wave(o.Bytes) != nil {
		return
	}
	g, at := c.grove(decode.ToKey(o.Header.Space)), e.Key.At
	if g == nil {
		return
	}
	w := &wave{op: o, grove: g, began: at, last: at, event: e.ID(), alive: len(g.views), quiet: max(g.stirred+c.Truth.Broadcast.Timeout, g.resting) < at}
	if !g.mixed && !c.Truth.Disturbed(at, at) {
		w.tree = g.canopy(e.Host)
	}
	if g.latest != nil {
		g.latest.next = w
	}
	g.latest, c.waves = w, append(c.waves, w)
	c.tails[[8]byte(o.Bytes[len(o.Bytes)-8:])], c.halves[[16]byte(o.ID[:])] = w, w
	c.reach(e, w, 0)
}

// wave is that of an operation's bytes, or nil.
func (c *Conservation) wave(raw []byte) *wave {
	if len(raw) >= 8 {
		if w := c.tails[[8]byte(raw[len(raw)-8:])]; w != nil && bytes.Equal(w.op.Bytes, raw) {
			return w
		}
	}
	return nil
}

// named reads half an id, and gives its wave or nil.
func (c *Conservation) named(f *decode.Frame) *wave {
	if half := f.Take(16); half != nil {
		return c.halves[[16]byte(half)]
	}
	return nil
}

// carried goes through the waves in a frame of operations, with their hops.
func (c *Conservation) carried(f decode.Frame, each func(w *wave, hops uint64)) {
	for n := f.Number(0); n > 0 && len(f.Rest) > 0; n-- {
		hops := f.Number(0)
		if w := c.wave(f.Take(f.Number(0))); w != nil {
			each(w, hops)
		}
	}
}

func (c *Conservation) reach(e *sim.Event, w *wave, hops uint64) {
	c.stir(e, w)
	if !w.reached.Has(int(e.Host)) {
		w.reached.Add(int(e.Host))
		w.hosts++
		w.hops = max(w.hops, hops)
	}
	c.ready(e, w)
}

func (c *Conservation) stir(e *sim.Event, w *wave) {
	w.last, w.grove.stirred = e.Key.At, e.Key.At
	w.pressed = w.pressed || c.senders[e.Host].full > 0
}

// takes counts a frame that came.
func (c *Conservation) takes(e *sim.Event, b []byte) {
	if decode.FrameKind(b) == decode.PushFrame {
		f, _ := decode.OpenFrame(b)
		_, ops := f.Push()
		for raw := range c.PushedOps(ops) {
			if w := c.wave(raw); w != nil {
				w.others++
			}
		}
	}
	class, f := decode.OpenV3Frame(b)
	if class < gossipClass || class > soundingClass {
		return
	}
	space := decode.ToKey(f.Take(32))
	switch class {
	case gossipClass:
		c.carried(f, func(w *wave, hops uint64) {
			w.payloads++
			c.reach(e, w, hops)
		})
	case ihaveClass, iwantClass:
		for n := f.Number(0); n > 0 && len(f.Rest) > 0; n-- {
			if w := c.named(&f); w != nil {
				w.control++
				c.stir(e, w)
				if class == iwantClass {
					c.ready(e, w)
				}
			}
			f.Number(0)
		}
	default:
		g := c.grove(space)
		if g == nil {
			return
		}
		if w := c.named(&f); w != nil {
			w.control++
			c.stir(e, w)
		} else if g.latest != nil {
			g.latest.control++
			g.latest.quiet = g.latest.quiet && class != pruneClass // what a survey left to do
		}
		if class == surveyClass {
			g.surveyed(e.Key.At + surveyRest*c.Truth.Broadcast.Timeout)
		} else if class == graftClass || class == pruneClass {
			g.bend(e, e.Key.Src, class == graftClass)
		}
	}
}

// gives looks at a frame that an honest host sends.
func (c *Conservation) gives(e *sim.Event, out *step.Send) {
	p := c.senders[e.Host].outlets.Get(out.Conn)
	if p == nil || !c.Truth.Host(e.Host).Honest {
		return
	}
	class, f := decode.OpenV3Frame(out.Bytes)
	space := f.Take(32)
	switch class {
	case gossipClass:
		if p.spent >= step.SendCredit { // whoever wrote them
			c.Fail(e.Key.At, e.ID(), "host %d sends operations to host %d, for which %d bytes have not left yet; its credit is %d", e.Host, p.peer, p.spent, step.SendCredit)
		}
		c.carried(f, func(w *wave, _ uint64) {
			w.sent++
			c.stir(e, w)
			c.orderly(e, p, w)
		})
	case graftClass, pruneClass:
		if g := c.grove(decode.ToKey(space)); g != nil {
			g.bend(e, p.peer, class == graftClass)
		}
	case iwantClass:
		for n := f.Number(0); n > 0 && len(f.Rest) > 0; n-- {
			c.asks(e, c.named(&f))
			f.Number(0)
		}
	}
	c.senders[e.Host].spend(p, len(out.Bytes))
}

// asks judges that Plumtree gives the tree its time. The first operation that a step asks for is the one that is overdue.
func (c *Conservation) asks(e *sim.Event, w *wave) {
	first, b := c.wished != e.Key, &c.Truth.Broadcast
	if c.wished = e.Key; w == nil {
		return
	}
	if waited := e.Key.At - w.began; first && b.Strategy == "plumtree" && waited < b.Timeout {
		c.Fail(e.Key.At, e.ID(), "host %d asks for operation %s %v after it was saved; what is announced is to be waited for for %v", e.Host, w.op, waited, b.Timeout)
	}
	if !w.asked {
		w.asked, w.stalled = true, w.sent == w.payloads && !w.buffered && !anyWithin(w.grove.bent, w.began, e.Key.At-1)
	}
}

// anyWithin tells whether any of ascending instants lies between two, or on one of them.
func anyWithin(instants []time.Duration, from, to time.Duration) bool {
	i, _ := slices.BinarySearch(instants, from)
	return i < len(instants) && instants[i] <= to
}
