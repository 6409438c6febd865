// Package membership checks the overlay network: its views, its connectivity and its resistance to eclipse attacks.
package membership

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Overlay checks the membership protocol (NET-1, SEC-5; I9). Active views stay within their size, use open connections,
// are symmetric and drop crashed peers. Once the network has been free of faults for long enough, the honest hosts are
// connected among themselves, and their views are full and stable.
//
// In a space with Byzantine hosts, these may fill a whole view by chance, so connections outside the views count for
// connectivity too (I17). The delivery checker verifies that those carry what the Byzantine hosts withhold.
type Overlay struct {
	report.Builder
	props overlayProperties
	truth truth.Index
	hosts []hostState // by host
	conns *model.Connections

	hasSlowLinks bool

	changes        int           // of active views
	leafStays      int           // how often a host has become a leaf
	leafChangedAt  time.Duration // when one last did, or rejoined the mesh
	closedAt       time.Duration // when a relay with limits may last have ended a connection of an honest host
	removals       int           // from active views, since the last sample
	settledSamples int           // samples at which all hosts had to be connected
	anchorsOnly    int           // the most hosts that the views alone left disconnected at one of those samples
	settledAt      time.Duration // the time of the last sample if it was one of those, or 0
	measured       topology      // of the first space: before the first fault, or else at the last sample
	measuredStable bool          // the network had settled when measured was taken
	connected      sim.Series
}

// hostState holds the active views of a host since its last boot.
type hostState struct {
	up       bool
	hasViews bool // it runs release 3; in older releases every connection leads to a neighbour
	entries  []*viewEntry
	bySpace  map[decode.Key][]*viewEntry // the same

	isLeaf    bool
	leafSince time.Duration
}

type peerConn struct {
	model.ConnState
	peerHasViews bool // when the connection came up; the peer may boot another release later
}

// viewEntry is one entry of an active view.
type viewEntry struct {
	peer         sim.HostID
	peerHasViews bool
	space        decode.Key
	oneSided     time.Duration // since when the peer has had no matching entry; 0 while it has one
	peerCrashed  bool          // that is because the peer went down
}

// NewOverlay returns the overlay checker for a run.
func NewOverlay(t *truth.Truth, conns *model.Connections) *Overlay {
	o := &Overlay{
		Builder:   report.Builder{CheckerName: "overlay"},
		truth:     truth.Index{Truth: t},
		hosts:     make([]hostState, len(t.Hosts)+1),
		conns:     conns,
		connected: sim.Series{Name: "hosts in the largest part of their overlay", Unit: "%"},
	}
	o.props = report.Declare(&o.Builder, declareOverlayProperties)
	o.hasSlowLinks = model.HasSlowLinks(t)
	return o
}

// Wants implements sim.Checker.
func (o *Overlay) Wants() sim.Kinds {
	kinds := model.ConnEvents | sim.OnNote
	if o.truth.Net.Loss > 0 || o.truth.Net.Congestion || o.hasSlowLinks { // otherwise the bound covers an undisturbed link, and packets are not worth their cost
		kinds |= model.StallEvents
	}
	return kinds
}

// Observe implements sim.Checker.
func (o *Overlay) Observe(e *sim.Event) {
	o.conns.Stalls.Observe(e)
	if c := model.StateOf[peerConn](o.conns.Record(e).Opened); c != nil {
		c.peerHasViews = o.hosts[c.Peer].hasViews
	}
	h := &o.hosts[e.Host]
	switch e.Kind {
	case sim.OnNote:
		if o.truth.Host(e.Host).Honest {
			o.onNote(e, h, e.Effect.(*step.Note))
		}
	case sim.OnConnDown:
		isClosed := e.Input.(*step.ConnDown).Reason == step.Closed
		if isClosed && o.truth.Signals.LimitsCircuits && o.truth.Host(e.Host).Honest {
			o.closedAt = e.Key.At
		}
	case sim.OnBoot:
		*h = hostState{up: true, hasViews: truth.Speaks(o.truth.Host(e.Host), 3, e.Life)}
	case sim.OnCrash:
		for len(h.entries) > 0 {
			o.onRemove(e, *h.entries[0])
		}
		h.up = false
	}
}

func (o *Overlay) onNote(e *sim.Event, h *hostState, n *step.Note) {
	peer := sim.HostOf(n.Peer)
	switch {
	case n.Kind == step.NoteVersion && n.N < 3: // the peer may have restarted with a newer release since it dialled
		if c := model.StateOf[peerConn](o.conns.To(e.Host, peer)); c != nil {
			c.peerHasViews = false
		}
	case n.Kind == step.NoteLeaf:
		o.onLeafChange(e, h, n.N == 1)
	case n.Kind != step.NoteNeighbour:
	case n.N > 0:
		o.onAdd(e, step.Conn(n.N), viewEntry{peer: peer, space: n.Op})
	case h.entry(n.Op, peer) != nil:
		o.onRemove(e, *h.entry(n.Op, peer))
	}
}

// entry returns a peer's entry in the active view of a space, or nil.
func (h *hostState) entry(space decode.Key, peer sim.HostID) *viewEntry {
	for _, x := range h.bySpace[space] {
		if x.peer == peer {
			return x
		}
	}
	return nil
}

// degree counts the neighbours in a space: all of them, and those that run release 3, which the view's size limits.
func (h *hostState) degree(space decode.Key) (all, withViews int) {
	for _, x := range h.bySpace[space] {
		if all++; x.peerHasViews {
			withViews++
		}
	}
	return all, withViews
}

func (h *hostState) add(x *viewEntry) {
	if h.bySpace == nil {
		h.bySpace = map[decode.Key][]*viewEntry{}
	}
	h.entries = append(h.entries, x)
	h.bySpace[x.space] = append(h.bySpace[x.space], x)
}

func (h *hostState) remove(x viewEntry) {
	isIt := func(y *viewEntry) bool { return *y == x }
	h.entries = slices.DeleteFunc(h.entries, isIt)
	h.bySpace[x.space] = slices.DeleteFunc(h.bySpace[x.space], isIt)
}

// onAdd checks and records a new entry of an active view.
func (o *Overlay) onAdd(e *sim.Event, conn step.Conn, x viewEntry) {
	h, at := &o.hosts[e.Host], e.Key.At
	o.changes++
	o.Checked++
	o.props.liveConnections.Check()
	c := model.StateOf[peerConn](o.conns.Open(e.Host, conn))
	if c == nil || c.Peer != x.peer {
		o.props.liveConnections.Fail(report.On(e, e.Host, x.peer),
			"host %d added host %d to an active view over a connection that it does not have", e.Host, x.peer)
		return
	}
	o.props.distinctNeighbours.Check()
	if h.entry(x.space, x.peer) != nil {
		o.props.distinctNeighbours.Fail(report.On(e, e.Host, x.peer).Space(x.space),
			"host %d added host %d to its active view of space %s twice", e.Host, x.peer, decode.ShortID(x.space))
	}
	o.checkLinkAllowed(e, x)
	x.peerHasViews = c.peerHasViews
	if reverse := o.hosts[x.peer].entry(x.space, e.Host); reverse != nil {
		o.checkSymmetry(x.peer, reverse, at)
		reverse.oneSided, reverse.peerCrashed = 0, false
	} else if x.peerHasViews && o.truth.Host(x.peer).Honest {
		x.oneSided = at
	}
	h.add(&x)
	o.props.activeViewSize.Check()
	if _, n := h.degree(x.space); n > o.truth.Views.Active {
		o.props.activeViewSize.Fail(report.On(e, e.Host).Space(x.space).Want("at most %d", o.truth.Views.Active).Got("%d", n),
			"host %d had too many peers in its active view of space %s", e.Host, decode.ShortID(x.space))
	}
}

// onRemove records that an entry leaves an active view, which makes the peer's entry one-sided.
func (o *Overlay) onRemove(e *sim.Event, x viewEntry) {
	h := &o.hosts[e.Host]
	o.changes++
	o.removals++
	o.checkSymmetry(e.Host, &x, e.Key.At)
	h.remove(x)
	if reverse := o.hosts[x.peer].entry(x.space, e.Host); reverse != nil {
		reverse.oneSided, reverse.peerCrashed = e.Key.At, e.Kind == sim.OnCrash
	}
}

// checkSymmetry checks for how long an entry has been one-sided. Between two hosts that no fault separates, the bound
// is one round trip. A crashed peer sends nothing: the host must first notice half a cycle of silence and then the
// timeout of its probe, each at the next quarter of a cycle.
func (o *Overlay) checkSymmetry(h sim.HostID, x *viewEntry, at time.Duration) {
	if x.oneSided == 0 {
		return
	}
	p := o.props.symmetricViews
	if x.peerCrashed {
		p = o.props.failureDetection
	}
	age := at - x.oneSided
	if age < truth.TimerSlack {
		p.Check()
		return
	}
	net, views := &o.truth.Net, &o.truth.Views
	limit := 2*(net.Latency+o.truth.Node.StepCPU) + time.Duration(truth.MaxResends(net, 2))*net.RTO + net.Backlog + truth.TimerSlack
	if x.peerCrashed {
		limit += views.Cycle + views.Answer
	}
	switch {
	case age <= limit:
		p.Check()
	case x.peerCrashed && at <= o.truth.Clock(h, truth.Timers).Uninterrupted(x.oneSided, limit):
		p.Skip(truth.SkipPaused) // a tab that resumes reads the peer's last packets, so the silence starts again
	case x.peerCrashed && !o.truth.Works(h, truth.UsualLatency, x.oneSided, at):
		p.Skip("slow host")
	case x.peerCrashed && !o.truth.PathWorks(h, x.peer, truth.Flow, x.oneSided, at):
		p.Skip("packets held")
	case x.peerCrashed:
		p.Check()
		p.Fail(report.At(at, h, x.peer).Want("at most %v", limit).Got("%v", age),
			"host %d kept host %d in its active view for too long after that host crashed", h, x.peer)
	case o.truth.UndisturbedSince(h, x.peer, x.oneSided, at) != x.oneSided:
		p.Skip(skipFault)
	case o.Wants()&model.StallEvents != 0 && at <= o.conns.Stalls.Clock(h, x.peer, at).Deadline(x.oneSided, limit):
		p.Skip(model.SkipStalled)
	default:
		p.Check()
		p.Fail(report.At(at, h, x.peer).Space(x.space).Want("at most %v", limit).Got("%v", age),
			"host %d kept host %d in its active view of space %s without being in that host's view",
			h, x.peer, decode.ShortID(x.space))
	}
}

// Sample implements sim.Checker.
func (o *Overlay) Sample(at time.Duration, v sim.View) {
	for h := range o.hosts {
		for _, x := range o.hosts[h].entries {
			o.checkSymmetry(sim.HostID(h), x, at)
		}
		o.checkLeafStay(sim.HostID(h), at)
	}
	settled := o.hasSettled(at)
	largest, all := 0, 0
	for i, s := range o.truth.Spaces {
		g := o.topology(s.ID, false)
		size, inside, outside := g.largestComponent()
		largest, all = largest+size, all+len(g.hosts)
		if i == 0 && (!o.measuredStable || !o.truth.Disturbed(0, at)) {
			o.measured, o.measuredStable = g, settled
		}
		passive := o.checkPassiveViewSizes(at, s.ID, g.hosts, v)
		if settled {
			o.checkConnectivity(at, s.ID, len(g.hosts), size, inside, outside)
			o.checkLinksInUse(at, s.ID, g)
			o.checkViewsFilled(at, s.ID, g.hosts, passive)
		} else {
			o.skipUnsettledSpace(g.hosts)
		}
	}
	o.connected.At, o.connected.Y = append(o.connected.At, at), append(o.connected.Y, report.Percent(largest, all))
	o.checkStability(at, all)
	if o.removals, o.settledAt = 0, 0; settled {
		o.settledAt = at
		o.settledSamples++
	}
}

// Verdict implements sim.Checker.
func (o *Overlay) Verdict(end sim.End) sim.Verdict {
	if n := len(o.connected.At); end.Cut == "" && (n == 0 || o.connected.At[n-1] < end.At) {
		o.Sample(end.At, end.View)
	}
	o.measured.addMetrics(&o.Builder)
	o.Series = append(o.Series, report.Downsample(o.connected, 200))
	return o.Build(end, report.Counts(o.changes, "changes of active views", o.settledSamples,
		"samples at which all hosts were connected", o.anchorsOnly, "hosts connected only through their anchors",
		o.leafStays, "times that a host left the mesh"))
}
