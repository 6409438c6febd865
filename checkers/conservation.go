package checkers

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// BroadcastFigures are what hosts of kernel 3 were configured with.
type BroadcastFigures struct {
	Strategy string        // flood and plumtree have laws
	Timeout  time.Duration // what was announced is asked for after this long
	Batch    time.Duration // announcements are gathered for this long
	Small    int           // bytes up to which an operation goes before larger ones
}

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

// conservation counts on the wire what each broadcast costs, and holds that to the laws of its strategy (I10; VM-6, SIM-8).
// Whatever the strategy, it judges that operations keep to a link's credit and to their priorities.
type conservation struct {
	tally
	*book
	groves []*grove // by space
	waves  []*wave
	tails  map[[8]byte]*wave // by the last bytes of the operation
	halves map[[16]byte]*wave
	uplinks
	wished sim.Key // the last step that asked for anything, or lost a neighbour: nothing more comes from there, so that it need not wait
}

// wave is the broadcast of one operation of an honest author.
type wave struct {
	op          *operation
	grove       *grove
	began, last time.Duration // when it was saved, and when the last frame about it came
	event       string
	alive       int    // hosts of the space that were up when it began
	tree        canopy // as it found it
	quiet       bool   // nothing had stirred for a timeout
	next        *wave  // of its space

	reached  bitset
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

func newConservation(b *book) *conservation {
	c := &conservation{tally: tally{name: "conservation"}, book: b, tails: map[[8]byte]*wave{}, halves: map[[16]byte]*wave{}}
	c.senders = make([]uplink, len(b.truth.Hosts)+1)
	for range b.spaces {
		c.groves = append(c.groves, &grove{views: map[sim.HostID][]branch{}})
	}
	for i := range b.truth.Hosts {
		h := &b.truth.Hosts[i]
		for _, id := range h.Spaces {
			if g := c.grove(id); g != nil {
				g.holders++
				g.mixed = g.mixed || !h.Honest || !h.speaks(3, 1) || !h.speaks(3, 2)
			}
		}
	}
	return c
}

func (c *conservation) grove(space key) *grove {
	if s := c.byID[space]; s != nil {
		return c.groves[s.number]
	}
	return nil
}

// Name implements sim.Checker.
func (c *conservation) Name() string { return c.name }

// Wants implements sim.Checker.
func (c *conservation) Wants() sim.Kinds {
	return c.book.wants() | sim.OnPacket | sim.OnSend | sim.OnDrained | sim.OnConnUp | sim.OnConnDown | sim.OnClose
}

// Sample implements sim.Checker.
func (c *conservation) Sample(time.Duration, sim.View) {}

// Observe implements sim.Checker.
func (c *conservation) Observe(e *sim.Event) {
	switch e.Kind {
	case sim.OnPacket:
		c.takes(e, e.Input.(*step.Packet).Bytes)
		return
	case sim.OnSend:
		c.gives(e, e.Effect.(*step.Send))
		return
	}
	c.observe(e)
	c.plumb(e)
	switch e.Kind {
	case sim.OnBoot, sim.OnCrash:
		for _, id := range c.truth.host(e.Host).Spaces {
			if g := c.grove(id); g != nil {
				g.live(e)
			}
		}
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteSaved:
			c.saved(e, c.ops[n.Op])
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
func (c *conservation) saved(e *sim.Event, o *operation) {
	if o == nil || !o.honest || c.wave(o.bytes) != nil {
		return
	}
	g, at := c.grove(array(o.head.Space)), e.Key.At
	if g == nil {
		return
	}
	w := &wave{op: o, grove: g, began: at, last: at, event: e.ID(), alive: len(g.views), quiet: max(g.stirred+c.truth.Broadcast.Timeout, g.resting) < at}
	if !g.mixed && !c.truth.Disturbed(at, at) {
		w.tree = g.canopy(e.Host)
	}
	if g.latest != nil {
		g.latest.next = w
	}
	g.latest, c.waves = w, append(c.waves, w)
	c.tails[[8]byte(o.bytes[len(o.bytes)-8:])], c.halves[[16]byte(o.id[:])] = w, w
	c.reach(e, w, 0)
}

// wave is that of an operation's bytes, or nil.
func (c *conservation) wave(raw []byte) *wave {
	if len(raw) >= 8 {
		if w := c.tails[[8]byte(raw[len(raw)-8:])]; w != nil && bytes.Equal(w.op.bytes, raw) {
			return w
		}
	}
	return nil
}

// named reads half an id, and gives its wave or nil.
func (c *conservation) named(f *frame) *wave {
	if half := f.take(16); half != nil {
		return c.halves[[16]byte(half)]
	}
	return nil
}

// carried goes through the waves in a frame of operations, with their hops.
func (c *conservation) carried(f frame, each func(w *wave, hops uint64)) {
	for n := f.number(0); n > 0 && len(f.rest) > 0; n-- {
		hops := f.number(0)
		if w := c.wave(f.take(f.number(0))); w != nil {
			each(w, hops)
		}
	}
}

func (c *conservation) reach(e *sim.Event, w *wave, hops uint64) {
	c.stir(e, w)
	if !w.reached.has(int(e.Host)) {
		w.reached.add(int(e.Host))
		w.hosts++
		w.hops = max(w.hops, hops)
	}
	c.ready(e, w)
}

func (c *conservation) stir(e *sim.Event, w *wave) {
	w.last, w.grove.stirred = e.Key.At, e.Key.At
	w.pressed = w.pressed || c.senders[e.Host].full > 0
}

// takes counts a frame that came.
func (c *conservation) takes(e *sim.Event, b []byte) {
	if frameKind(b) == pushFrame {
		f, _ := opened(b)
		_, ops := f.push()
		for raw := range c.loose(ops) {
			if w := c.wave(raw); w != nil {
				w.others++
			}
		}
	}
	class, f := addedFrame(b)
	if class < gossipClass || class > soundingClass {
		return
	}
	space := array(f.take(32))
	switch class {
	case gossipClass:
		c.carried(f, func(w *wave, hops uint64) {
			w.payloads++
			c.reach(e, w, hops)
		})
	case ihaveClass, iwantClass:
		for n := f.number(0); n > 0 && len(f.rest) > 0; n-- {
			if w := c.named(&f); w != nil {
				w.control++
				c.stir(e, w)
				if class == iwantClass {
					c.ready(e, w)
				}
			}
			f.number(0)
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
			g.surveyed(e.Key.At + surveyRest*c.truth.Broadcast.Timeout)
		} else if class == graftClass || class == pruneClass {
			g.bend(e, e.Key.Src, class == graftClass)
		}
	}
}

// gives looks at a frame that an honest host sends.
func (c *conservation) gives(e *sim.Event, out *step.Send) {
	p := c.senders[e.Host].outlets.get(out.Conn)
	if p == nil || !c.truth.host(e.Host).Honest {
		return
	}
	class, f := addedFrame(out.Bytes)
	space := f.take(32)
	switch class {
	case gossipClass:
		if p.spent >= step.SendCredit { // whoever wrote them
			c.fail(e.Key.At, e.ID(), "host %d sends operations to host %d, for which %d bytes have not left yet; its credit is %d", e.Host, p.peer, p.spent, step.SendCredit)
		}
		c.carried(f, func(w *wave, _ uint64) {
			w.sent++
			c.stir(e, w)
			c.orderly(e, p, w)
		})
	case graftClass, pruneClass:
		if g := c.grove(array(space)); g != nil {
			g.bend(e, p.peer, class == graftClass)
		}
	case iwantClass:
		for n := f.number(0); n > 0 && len(f.rest) > 0; n-- {
			c.asks(e, c.named(&f))
			f.number(0)
		}
	}
	c.senders[e.Host].spend(p, len(out.Bytes))
}

// asks judges that Plumtree gives the tree its time. The first operation that a step asks for is the one that is overdue.
func (c *conservation) asks(e *sim.Event, w *wave) {
	first, b := c.wished != e.Key, &c.truth.Broadcast
	if c.wished = e.Key; w == nil {
		return
	}
	if waited := e.Key.At - w.began; first && b.Strategy == "plumtree" && waited < b.Timeout {
		c.fail(e.Key.At, e.ID(), "host %d asks for operation %s %v after it was saved; what is announced is to be waited for for %v", e.Host, w.op, waited, b.Timeout)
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
