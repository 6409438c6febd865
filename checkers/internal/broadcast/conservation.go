// Package broadcast checks the broadcast protocol: its message counts, its spanning tree and its backpressure.
package broadcast

import (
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

// Classes of broadcast frames. Each starts with its space. A short id is the first half of an operation's id.
const (
	gossipClass    = iota + 16 // a count, then for each: hops, length, operation or its id
	ihaveClass                 // a count, then for each: short id, hops
	iwantClass                 // likewise
	idontwantClass             // a short id
	graftClass
	pruneClass    // a short id, peers
	surveyClass   // rebuilds the tree: a short id
	soundingClass // elects the root by round-trip time: a stage, a time
)

// Conservation counts the messages of each broadcast on the wire, and compares them with what its strategy predicts
// (I10; VM-6, SIM-8). For every strategy it checks that operations respect send credit and priorities.
type Conservation struct {
	report.Builder
	History *model.History
	backpressure
	props      properties
	overlays   []*overlay // by space
	broadcasts []*broadcast
	bySuffix   map[[8]byte]*broadcast // by the last bytes of the operation
	byShortID  map[[16]byte]*broadcast

	// noWaitStep is the last step that requested an operation or lost a neighbour. Its further requests need not wait
	// for the timeout: nothing more will come from a lost neighbour.
	noWaitStep sim.Key
}

// broadcast is the dissemination of one operation of an honest author.
type broadcast struct {
	op      *model.Operation
	overlay *overlay
	began   time.Duration // when the operation was saved
	last    time.Duration // when the last frame about it was seen
	event   string
	alive   int        // the hosts of the space that were up when it began
	tree    treeShape  // when it began
	quiet   bool       // nothing had happened in the space for a timeout before it
	next    *broadcast // in its space

	reached  container.Bitset
	pushedTo container.Bitset
	hosts    int    // in reached, including the author
	sent     int    // payloads sent
	payloads int    // payloads received
	others   int    // copies received outside broadcast
	control  int    // control frames received: announcements, requests, grafts, prunes and tree maintenance
	hops     uint64 // the most that a first delivery took

	blocked   bool // a host that handled it had a link without credit
	buffered  bool // some host buffered it until its causal parents arrived
	evicted   bool // some host dropped it from a full causal buffer, and so could not forward it
	requested bool // some host had to request it
	stalled   bool // at the first request no payload was in flight, and the tree had not changed
}

// NewConservation returns the conservation checker for a run's history.
func NewConservation(history *model.History) *Conservation {
	c := &Conservation{
		Builder:   report.Builder{CheckerName: "conservation"},
		History:   history,
		bySuffix:  map[[8]byte]*broadcast{},
		byShortID: map[[16]byte]*broadcast{},
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	c.senders = make([]sender, len(history.Truth.Hosts)+1)
	for range history.Spaces {
		c.overlays = append(c.overlays, &overlay{views: map[sim.HostID][]linkEnd{}})
	}
	for i := range history.Truth.Hosts {
		h := &history.Truth.Hosts[i]
		for _, id := range h.Spaces {
			if g := c.overlayOf(id); g != nil {
				g.replicas++
				g.mixed = g.mixed || !h.Honest || !truth.AlwaysSpeaks(h, 3)
			}
		}
	}
	return c
}

func (c *Conservation) overlayOf(space decode.Key) *overlay {
	if s := c.History.SpaceByID[space]; s != nil {
		return c.overlays[s.Number]
	}
	return nil
}

// Wants implements sim.Checker.
func (c *Conservation) Wants() sim.Kinds {
	return c.History.WantedEvents() | sim.OnPacket | sim.OnSend | sim.OnDrained | model.ConnEvents
}

// Sample implements sim.Checker.
func (c *Conservation) Sample(time.Duration, sim.View) {}

// Observe implements sim.Checker.
func (c *Conservation) Observe(e *sim.Event) {
	c.History.Conns.Stalls.Observe(e)
	if e = c.History.Conns.Frames.Whole(e); e == nil {
		return
	}
	switch e.Kind {
	case sim.OnPacket:
		c.onPacket(e, e.Input.(*step.Packet).Bytes)
		return
	case sim.OnSend:
		c.onSend(e, e.Effect.(*step.Send))
		return
	}
	c.History.Record(e)
	c.trackCredit(e)
	switch e.Kind {
	case sim.OnBoot, sim.OnCrash:
		for _, id := range c.History.Truth.Host(e.Host).Spaces {
			if g := c.overlayOf(id); g != nil {
				g.onBootOrCrash(e)
			}
		}
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteSaved:
			c.onSaved(e, c.History.Ops[n.Op])
		case step.NoteApplied:
			if s := &c.senders[e.Host]; s.blocked > 0 || s.readyAt != nil {
				c.markReady(e, c.byShortID[[16]byte(n.Op[:])])
			}
			if b := c.byShortID[[16]byte(n.Op[:])]; b != nil && b.buffered { // the host forwards it now
				c.markActive(e, b)
			}
		case step.NoteBuffered:
			if b := c.byShortID[[16]byte(n.Op[:])]; b != nil {
				b.buffered = true
			}
		case step.NoteForgotten:
			if b := c.byShortID[[16]byte(n.Op[:])]; b != nil {
				b.evicted = true
			}
		case step.NoteNeighbour:
			if n.N < 0 {
				c.noWaitStep = e.Key
			}
			if g := c.overlayOf(n.Op); g != nil {
				g.onViewChange(e, sim.HostOf(n.Peer), n.N > 0)
			}
		}
	}
}

// onSaved starts a broadcast.
func (c *Conservation) onSaved(e *sim.Event, o *model.Operation) {
	if o == nil || !o.Honest || c.find(o.Bytes) != nil {
		return
	}
	g, at := c.overlayOf(decode.ToKey(o.Header.Space)), e.Key.At
	if g == nil {
		return
	}
	b := &broadcast{op: o, overlay: g, began: at, last: at, event: e.ID(), alive: len(g.views)}
	b.quiet = max(g.lastActivity+c.History.Truth.Broadcast.Timeout, g.rebuildUntil) < at
	if !g.mixed && !c.History.Truth.Disturbed(at, at) {
		b.tree = g.shape(e.Host)
	}
	if g.latest != nil {
		g.latest.next = b
	}
	g.latest, c.broadcasts = b, append(c.broadcasts, b)
	c.bySuffix[[8]byte(o.Bytes[len(o.Bytes)-8:])], c.byShortID[[16]byte(o.ID[:])] = b, b
	c.markReached(e, b, 0)
}

// find returns the broadcast of the operation with these bytes, or nil.
func (c *Conservation) find(raw []byte) *broadcast {
	if len(raw) >= 8 {
		if b := c.bySuffix[[8]byte(raw[len(raw)-8:])]; b != nil && b.op.Is(raw) {
			return b
		}
	}
	return nil
}

// readShortID reads a short id from a frame and returns its broadcast, or nil.
func (c *Conservation) readShortID(f *decode.Frame) *broadcast {
	if id := f.Take(16); id != nil {
		return c.byShortID[[16]byte(id)]
	}
	return nil
}

// forEachPayload calls visit for each broadcast in a gossip frame. A copy that lacks erased values has a smaller size.
// A reference, which is only the id, stands for the whole operation.
func (c *Conservation) forEachPayload(f decode.Frame, visit func(b *broadcast, hops uint64, size int, isReference bool)) {
	for n := f.Number(0); n > 0 && len(f.Rest) > 0; n-- {
		hops := f.Number(0)
		raw := f.Take(f.Number(0))
		if b := c.find(raw); b != nil {
			visit(b, hops, len(raw), false)
		} else if b := c.findByID(raw); b != nil {
			visit(b, hops, len(b.op.Bytes), true)
		}
	}
}

// hasCopies reports whether a gossip frame has anything but references.
func hasCopies(frame []byte) bool {
	for raw := range decode.OpsIn(frame) {
		if len(raw) != len(decode.Key{}) {
			return true
		}
	}
	return false
}

// findByID returns the broadcast of the operation with this id, or nil.
func (c *Conservation) findByID(id []byte) *broadcast {
	if len(id) != len(decode.Key{}) {
		return nil
	}
	return c.byShortID[[16]byte(id)]
}

func (c *Conservation) markReached(e *sim.Event, b *broadcast, hops uint64) {
	c.markActive(e, b)
	if !b.reached.Has(int(e.Host)) {
		b.reached.Add(int(e.Host))
		b.hosts++
		b.hops = max(b.hops, hops)
	}
	c.markReady(e, b)
}

func (c *Conservation) markActive(e *sim.Event, b *broadcast) {
	b.last, b.overlay.lastActivity = e.Key.At, e.Key.At
	b.blocked = b.blocked || c.senders[e.Host].blocked > 0
}

// onPacket counts a received frame.
func (c *Conservation) onPacket(e *sim.Event, frame []byte) {
	if decode.FrameKind(frame) == decode.PushFrame {
		f, _ := decode.OpenFrame(frame)
		_, ops := f.Push()
		for raw := range c.History.PushedOps(ops) {
			if b := c.find(raw); b != nil {
				b.others++
				b.pushedTo.Add(int(e.Host))
			}
		}
	}
	class, f := decode.OpenV3Frame(frame)
	if class < gossipClass || class > soundingClass {
		return
	}
	space := decode.ToKey(f.Take(32))
	switch class {
	case gossipClass:
		c.forEachPayload(f, func(b *broadcast, hops uint64, _ int, isReference bool) {
			if isReference && b.pushedTo.Has(int(e.Host)) { // that copy counts as the payload
				b.others--
			}
			b.payloads++
			c.markReached(e, b, hops)
		})
	case ihaveClass, iwantClass:
		for n := f.Number(0); n > 0 && len(f.Rest) > 0; n-- {
			if b := c.readShortID(&f); b != nil {
				b.control++
				c.markActive(e, b)
				if class == iwantClass {
					c.markReady(e, b)
				}
			}
			f.Number(0)
		}
	default:
		g := c.overlayOf(space)
		if g == nil {
			return
		}
		if b := c.readShortID(&f); b != nil {
			b.control++
			c.markActive(e, b)
		} else if g.latest != nil {
			g.latest.control++
			g.latest.quiet = g.latest.quiet && class != pruneClass // such a prune is left over from a tree rebuild
		}
		if class == surveyClass {
			g.onRebuild(e.Key.At + rebuildTimeouts*c.History.Truth.Broadcast.Timeout)
		} else if class == graftClass || class == pruneClass {
			g.setEager(e, e.Key.Src, class == graftClass)
		}
	}
}

// onSend checks a frame that an honest host sends.
func (c *Conservation) onSend(e *sim.Event, out *step.Send) {
	l := model.StateOf[outLink](c.History.Conns.Open(e.Host, out.Conn))
	if l == nil || !c.History.Truth.Host(e.Host).Honest {
		return
	}
	class, f := decode.OpenV3Frame(out.Bytes)
	space := f.Take(32)
	switch class {
	case gossipClass:
		c.props.sendCredit.Check()
		if l.spent >= step.SendCredit && hasCopies(out.Bytes) { // whoever authored the operations
			v := report.On(e, e.Host, l.Peer).Want("under %d bytes queued", step.SendCredit).Got("%d", l.spent)
			c.props.sendCredit.Fail(v, "host %d broadcast operations to host %d without send credit", e.Host, l.Peer)
		}
		c.forEachPayload(f, func(b *broadcast, _ uint64, size int, isReference bool) {
			b.sent++
			c.markActive(e, b)
			if isReference { // the request that carried the operation has decided its place
				c.Checked++
			} else {
				c.checkPriority(e, l, b, size)
			}
		})
	case graftClass, pruneClass:
		if g := c.overlayOf(decode.ToKey(space)); g != nil {
			g.setEager(e, l.Peer, class == graftClass)
		}
	case iwantClass:
		for n := f.Number(0); n > 0 && len(f.Rest) > 0; n-- {
			c.checkRequest(e, c.readShortID(&f))
			f.Number(0)
		}
	}
	c.senders[e.Host].spend(l, c.History.Conns.Frames.WireBytes(out))
	if l.spent >= step.SendCredit {
		c.outOfCredit = append(c.outOfCredit, e.Key.At)
	}
}

// checkRequest checks that a Plumtree node gives the tree time to deliver an operation before it requests it. Only the
// first operation that a step requests must be overdue.
func (c *Conservation) checkRequest(e *sim.Event, b *broadcast) {
	first, config := c.noWaitStep != e.Key, &c.History.Truth.Broadcast
	if c.noWaitStep = e.Key; b == nil {
		return
	}
	switch p, waited := c.props.announcementTimeout, e.Key.At-b.began; {
	case config.Strategy != "plumtree":
	case waited >= config.Timeout:
		p.Check()
	case !first:
		p.Skip("follows a request or a lost neighbour")
	default:
		p.Check()
		p.Fail(report.On(e, e.Host).Ops(b.op.ID).Want("at least %v", config.Timeout).Got("%v", waited),
			"host %d requested operation %s too soon after it was saved", e.Host, b.op)
	}
	if !b.requested {
		b.requested = true
		b.stalled = b.sent == b.payloads && !b.buffered && !anyWithin(b.overlay.treeChanges, b.began, e.Key.At-1)
	}
}

// anyWithin reports whether any of the ascending times lies in [from, to].
func anyWithin(times []time.Duration, from, to time.Duration) bool {
	i, _ := slices.BinarySearch(times, from)
	return i < len(times) && times[i] <= to
}
