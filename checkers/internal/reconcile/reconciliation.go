// Package reconcile checks set reconciliation: its pull sessions and the time that replicas take to heal.
package reconcile

import (
	"encoding/binary"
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

// Classes of reconciliation frames. Each starts with a space and, except for the first, the number of a pull.
const (
	frontierClass = iota + 24
	pullClass
	cellsClass
	rangesClass
	fingerprintsClass
	progressClass
	resumeClass
)

// Checker verifies from the frames on the wire that reconciliation terminates, is exact, and has a bounded cost
// whatever the peer sends (I11, VM-6, VM-7). It decodes no sketch: it knows what each host has admitted, and therefore
// the set difference.
type Checker struct {
	report.Builder
	History  *model.History
	props    properties
	hosts    []hostState
	byNumber []*model.Operation          // genesis operations and those of honest authors
	bySuffix map[uint64]*model.Operation // the same, by their last 8 bytes
	heal     healMeter

	pullsByHeads, pullsBySketch, pullsByRanges int // completed pulls that were exact
	cells, differences                         int // of the pulls by a sketch
	supplied                                   int // operations
	byzantinePulls                             int // pulls from or by a Byzantine peer
	turns                                      int // neighbours that had to be sent heads
	bytes                                      int // of reconciliation frames
}

// hostState is the state of an honest host that runs protocol 3. For any other host, totals is nil.
type hostState struct {
	admitted []int32                  // operation numbers of all spaces, in order of admission; -1 for one that is not in byNumber
	pulledOn []*link                  // the links on which it has started a pull
	wantedOn map[decode.Key]step.Conn // where it last requested each missing operation
	totals   map[spacePeer]*pullTotals
	boot     sim.Key
	syncStep sim.Key // the last step that received a want or a summary: its pushes answer that, and not a pull
}

// connLinks holds the links of a connection.
type connLinks struct {
	model.ConnState
	all []*link
}

// link is one end of a connection, in one space.
type link struct {
	space        decode.Key
	peer         sim.HostID
	neighbour    bool
	headsAt      time.Duration    // when the host last sent its heads, or the link entered or left its active view
	pull         *outgoingPull    // the host's last pull
	supply       *supply          // the peer's pulls
	wanted       container.Bitset // operations that the peer has requested by id and has not been sent yet
	wantedOthers int              // how many ids that are no honest operation's the peer has wanted, and not been sent
	secondCopies container.Bitset // the operations that both a want and a pull asked for, and that were sent once
	carried      container.Bitset // those that were sent in any frame, and that no finished pull has omitted since
}

type spacePeer struct {
	space decode.Key
	peer  sim.HostID
}

// pullTotals counts the pulls between a host and a peer in one space, over all connections.
type pullTotals struct {
	own      int             // pulls that the host started
	pulledAt []time.Duration // when the peer started each of its pulls
	served   int             // those that were not refused
	ops      int             // the operations that they drew
}

// New returns the reconciliation checker for a run's history.
func New(history *model.History) *Checker {
	r := &Checker{
		Builder:  report.Builder{CheckerName: "reconciliation"},
		History:  history,
		hosts:    make([]hostState, len(history.Truth.Hosts)+1),
		bySuffix: map[uint64]*model.Operation{},
		heal:     newHealMeter(history.Truth),
	}
	r.props = report.Declare(&r.Builder, declareProperties)
	for _, s := range history.Spaces {
		if o := history.Ops[s.Genesis]; o != nil {
			r.index(o)
		}
	}
	return r
}

func (r *Checker) index(o *model.Operation) {
	r.byNumber = append(r.byNumber, make([]*model.Operation, max(0, o.Number+1-len(r.byNumber)))...)
	r.byNumber[o.Number], r.bySuffix[suffix(o.Bytes)] = o, o
}

func suffix(raw []byte) uint64 {
	var b [8]byte
	copy(b[:], raw[max(0, len(raw)-8):])
	return binary.LittleEndian.Uint64(b[:])
}

// totalsFor returns the totals for a link's peer and space, and creates them if necessary.
func (h *hostState) totalsFor(l *link) *pullTotals {
	k := spacePeer{l.space, l.peer}
	if h.totals[k] == nil {
		h.totals[k] = &pullTotals{}
	}
	return h.totals[k]
}

// link returns the link of a connection in a space, and creates it if necessary.
func (r *Checker) link(h sim.HostID, conn step.Conn, space decode.Key) *link {
	c := model.StateOf[connLinks](r.History.Conns.Open(h, conn))
	if c == nil {
		return &link{space: space}
	}
	for _, l := range c.all {
		if l.space == space {
			return l
		}
	}
	l := &link{space: space, peer: c.Peer}
	c.all = append(c.all, l)
	return l
}

// Wants implements sim.Checker.
func (r *Checker) Wants() sim.Kinds {
	return r.History.WantedEvents() | sim.OnLoaded | sim.OnPacket | sim.OnSend | model.ConnEvents
}

// Observe implements sim.Checker.
func (r *Checker) Observe(e *sim.Event) {
	if e = r.History.Conns.Frames.Whole(e); e == nil {
		return
	}
	if e.Kind&r.History.WantedEvents() != 0 {
		r.History.Record(e)
	}
	if n, ok := e.Effect.(*step.Note); ok && n.Kind == step.NoteAuthored && r.History.Ops[n.Op] != nil && r.History.Ops[n.Op].Honest {
		r.index(r.History.Ops[n.Op])
	}
	if int(e.Host) >= len(r.hosts) {
		return
	}
	h := &r.hosts[e.Host]
	for _, c := range r.History.Conns.Record(e).Ended {
		r.onConnEnded(e, h, model.StateOf[connLinks](c).all)
	}
	if t := r.History.Truth.Host(e.Host); e.Kind == sim.OnBoot && t.Honest && truth.Speaks(t, 3, e.Life) {
		*h = hostState{wantedOn: map[decode.Key]step.Conn{}, totals: map[spacePeer]*pullTotals{}, boot: e.Key}
	}
	if h.totals == nil {
		return
	}
	switch e.Kind {
	case sim.OnPacket:
		r.onPacket(e, h, e.Input.(*step.Packet))
	case sim.OnSend:
		r.onSend(e, h, e.Effect.(*step.Send))
	case sim.OnNote:
		r.onNote(e, h, e.Effect.(*step.Note))
	case sim.OnLoaded: // the boot goes on in this step
		h.boot = e.Key
	case sim.OnCrash:
		*h = hostState{}
	}
}

func (r *Checker) onConnEnded(e *sim.Event, h *hostState, links []*link) {
	reason := "connection ended"
	if e.Kind == sim.OnCrash {
		reason = "host down"
	}
	r.excusePulls(links, reason)
	h.pulledOn = slices.DeleteFunc(h.pulledOn, func(l *link) bool { return slices.Contains(links, l) })
}

func (r *Checker) onNote(e *sim.Event, h *hostState, n *step.Note) {
	switch n.Kind {
	case step.NoteApplied:
		number := -1
		if o := r.History.LastNotedOp; o != nil && o.Number < len(r.byNumber) && r.byNumber[o.Number] != nil {
			if number = o.Number; e.Key != h.boot {
				r.heal.onApplied(e, o)
			}
		}
		h.admitted = append(h.admitted, int32(number))
		delete(h.wantedOn, n.Op)
	case step.NoteRefused:
		if o := r.History.LastNotedOp; o != nil && r.History.MayRefuse(e.Host, e.Life, o) { // it drops the buffered descendants too
			clear(h.wantedOn)
		}
	case step.NoteForgotten:
		clear(h.wantedOn)
	case step.NoteNeighbour:
		if conn := step.Conn(max(n.N, -n.N)); r.History.Conns.Peer(e.Host, conn) != 0 {
			l := r.link(e.Host, conn, n.Op)
			l.neighbour, l.headsAt = n.N > 0, e.Key.At
		}
	}
}

func (r *Checker) onPacket(e *sim.Event, h *hostState, in *step.Packet) {
	switch class, f := decode.OpenV3Frame(in.Bytes); {
	case decode.FrameKind(in.Bytes) == decode.WantFrame && r.History.Conns.Peer(e.Host, in.Conn) != 0:
		h.syncStep = e.Key
		f, space := decode.OpenFrame(in.Bytes)
		for id := range f.IDs {
			l := r.link(e.Host, in.Conn, space)
			if o := r.History.Ops[id]; o != nil && o.Honest {
				l.wanted.Add(o.Number)
			} else {
				l.wantedOthers++
			}
		}
	case decode.FrameKind(in.Bytes) == decode.SummaryFrame:
		h.syncStep = e.Key
	case class == frontierClass:
		r.heal.onContact(e)
	case class < pullClass || class > resumeClass || in.Channel != step.Reliable || r.History.Conns.Peer(e.Host, in.Conn) == 0:
	case class == rangesClass || class == progressClass:
		if p := r.link(e.Host, in.Conn, decode.ToKey(f.Take(32))).pull; p != nil {
			p.waiting = false
		}
	default:
		r.onPullerFrame(e, h, r.link(e.Host, in.Conn, decode.ToKey(f.Take(32))), class, &f)
	}
}

func (r *Checker) onSend(e *sim.Event, h *hostState, out *step.Send) {
	class, f := decode.OpenV3Frame(out.Bytes)
	kind, space := decode.FrameKind(out.Bytes), decode.Key{}
	r.noteCarried(e, out)
	switch {
	case class >= frontierClass && class <= resumeClass:
		space = decode.ToKey(f.Take(32))
	case kind == decode.HeadsFrame || kind == decode.WantFrame || kind == decode.PushFrame && out.Channel == step.Reliable:
		f, space = decode.OpenFrame(out.Bytes)
	default:
		return
	}
	r.checkSentFrame(e, h, space, class, f)
}

// checkSentFrame checks a frame of reconciliation. Its copy of the frame is on the heap, which the other frames are spared.
func (r *Checker) checkSentFrame(e *sim.Event, h *hostState, space decode.Key, class byte, f decode.Frame) {
	out := e.Effect.(*step.Send)
	kind, l := decode.FrameKind(out.Bytes), r.link(e.Host, out.Conn, space)
	if kind == decode.PushFrame {
		r.checkSuppliedOps(e, h, l, &f)
		return
	}
	r.Checked++
	r.bytes += r.History.Conns.Frames.WireBytes(out)
	r.heal.onSent(e.Key.At, r.History.Conns.Frames.WireBytes(out))
	if peer := r.History.Truth.Host(l.peer); peer.Honest {
		r.props.spaceIsolation.Check()
		if !slices.Contains(peer.Spaces, [32]byte(space)) {
			r.props.spaceIsolation.Fail(report.On(e, e.Host, l.peer).Space(space),
				"host %d reconciled space %s with host %d, which does not replicate it", e.Host, decode.ShortID(space), l.peer)
		}
	}
	switch {
	case class == frontierClass || kind == decode.HeadsFrame:
		l.headsAt = e.Key.At
	case kind == decode.WantFrame:
		r.checkWant(e, h, out.Conn, &f)
	case class == rangesClass || class == progressClass:
		r.checkSupplierFrame(e, h, l, class, &f)
	default:
		r.checkPullerFrame(e, h, l, class, &f)
	}
}

// checkWant checks that a host does not request a missing causal parent twice in a row on one connection: requests that
// queue up behind a partition are all served when it heals. A want in reaction to the heads of an older release follows
// that release's protocol.
func (r *Checker) checkWant(e *sim.Event, h *hostState, conn step.Conn, f *decode.Frame) {
	peer := r.History.Conns.Peer(e.Host, conn)
	if e.Key.Src != e.Host || !r.History.Truth.Host(peer).Honest {
		return
	}
	for id := range f.IDs {
		if r.History.LacksPayloads(e.Host, id) {
			r.props.noRepeatedWants.Skip("the host has the operation, and asks for a payload of it")
			continue
		}
		r.props.noRepeatedWants.Check()
		if h.wantedOn[id] == conn {
			r.props.noRepeatedWants.Fail(report.On(e, e.Host, peer).Ops(id),
				"host %d asked host %d again for operation %s on the same reliable channel", e.Host, peer, decode.ShortID(id))
		}
		h.wantedOn[id] = conn
	}
}

// Sample implements sim.Checker.
func (r *Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (r *Checker) Verdict(end sim.End) sim.Verdict {
	for i := range r.hosts {
		h := sim.HostID(i)
		used := slices.DeleteFunc(model.StatesOf[connLinks](r.History.Conns.All(h)), func(c *connLinks) bool { return c.all == nil })
		for _, c := range used {
			if end.Cut != "" {
				r.excusePulls(c.all, skipCutShort)
			}
			for _, l := range c.all {
				if end.Cut == "" {
					r.checkPullAnswered(h, l, end.At)
				}
				r.checkHeadsSent(h, l, len(used), end)
			}
		}
	}
	r.Metric("exact pulls by heads", float64(r.pullsByHeads), "")
	r.Metric("exact pulls by a sketch", float64(r.pullsBySketch), "")
	r.Metric("exact pulls by ranges", float64(r.pullsByRanges), "")
	r.Metric("operations supplied", float64(r.supplied), "")
	r.Metric("pulls with liars", float64(r.byzantinePulls), "")
	r.Metric("cells of sketches", float64(r.cells), "")
	r.Metric("differences found by them", float64(r.differences), "")
	r.Metric("bytes of reconciliation", float64(r.bytes), "B")
	summary := report.Counts(r.pullsByHeads, "exact pulls by heads", r.pullsBySketch, "by a sketch", r.pullsByRanges,
		"by ranges", r.supplied, "operations supplied", r.byzantinePulls, "pulls with Byzantine peers", r.turns,
		"neighbours sent heads in turn")
	summary += r.heal.report(&r.Builder)
	return r.Build(end, summary)
}

// checkHeadsSent checks that a neighbour was sent the host's heads in the quiescent period at the end of the run.
func (r *Checker) checkHeadsSent(h sim.HostID, l *link, conns int, end sim.End) {
	_, idle := r.History.Truth.LimitRange(h, truth.IdlePeriods)
	cycle := time.Duration(idle+conns+1) * r.History.Truth.Node.GossipPeriod * 11 / 10
	switch p := r.props.headsRoundRobin; {
	case !l.neighbour:
	case end.Cut != "":
		p.Skip(skipCutShort)
	case end.At < r.History.Truth.Calm+cycle:
		p.Skip(skipNotDue)
	default:
		r.turns++
		p.Check()
		if end.At > l.headsAt+cycle {
			p.Fail(report.At(end.At, h, l.peer).Want("heads every %v", cycle).Got("none for %v", end.At-l.headsAt),
				"host %d did not send its heads to its neighbour, host %d, after %v", h, l.peer, l.headsAt)
		}
	}
}
