// Package resources checks that nodes keep their connections, buffers and queues within the configured bounds.
package resources

import (
	"cmp"
	"maps"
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

// Bounds checks that no peer can make an honest host of protocol 3 exceed its resource limits (SEC-2, I16). It follows
// connections, unsent bytes, the causal buffer, timers and forwarded random walks event by event, and reads the queues
// that the host reports at each sample.
type Bounds struct {
	report.Builder
	props properties
	truth truth.Index
	hosts []usage // by host

	connections *model.Connections
	negotiators []negotiator // by host
	large       largeMessages

	conns, bytes, waiting, timers int // the maximum over all hosts
	walks                         int
	dials                         int // the most by one host to one peer
	queues                        map[string]*gauge
	boots                         bootMetrics
}

// usage is the resources that a host has taken since its last boot.
type usage struct {
	tracked   bool
	life      uint32
	limits    *truth.Limits // of its build
	queueCaps map[string]int
	boot      *bootState // nil once the boot is over
	newest    sim.HostID // the peer that connected in the last step, in which the host may have closed another connection
	timers    []step.TimerID
	waiting   map[decode.Key]sim.HostID // buffered operations, with the peer that sent each
	shares    map[sim.HostID]int        // buffered operations by peer
	walk      step.Conn                 // the connection on which a walk arrived in the step walked
	walked    sim.Key
	lastPush  pushReceipts
	lastConn  step.Conn // carried the last packet

	walksUsed map[sim.HostID]time.Duration // pipe.walks of the connections that have closed
	crowded   time.Duration                // until when the host may have forgotten some of these
	dials     map[sim.HostID]int           // by peer
	offer     offer                        // the last handshake
	asked     sim.Key                      // the last step that received a neighbour request
	evictions time.Duration                // the instant up to which evictions have used their rate
}

// pipe is an open connection.
type pipe struct {
	model.ConnState
	silentSince time.Duration // when it came up; 0 once a packet has arrived
	unsent      int           // bytes that were handed over, less what Drained gave back
	unsentTasks int           // an upper bound on the bytes of task frames among those
	walks       time.Duration // the instant up to which its walks have used the peer's rate
	protocol    int64         // 0 before the handshake
	rates       peerRates
	catchUps    catchUps
}

// Frame classes of random walks.
const (
	forwardJoinClass = 10
	shuffleClass     = 12
)

// NewBounds returns the bounds checker.
func NewBounds(t *truth.Truth, conns *model.Connections) *Bounds {
	b := &Bounds{
		Builder: report.Builder{CheckerName: "bounds"}, truth: truth.Index{Truth: t}, connections: conns,
		hosts: make([]usage, len(t.Hosts)+1), negotiators: make([]negotiator, len(t.Hosts)+1), queues: map[string]*gauge{},
	}
	b.props = report.Declare(&b.Builder, declareProperties)
	return b
}

// limit returns a limit of the build that runs on the tracked host of an event.
func (b *Bounds) limit(e *sim.Event, limit truth.Limit) int {
	return truth.LimitOf(b.hosts[e.Host].limits, limit)
}

// Wants implements sim.Checker.
func (b *Bounds) Wants() sim.Kinds {
	return model.ConnEvents | sim.OnRead | sim.OnLoaded | sim.OnPacket | sim.OnSend | sim.OnDrained | sim.OnSetTimer | sim.OnTimer | sim.OnNote
}

// Observe implements sim.Checker.
func (b *Bounds) Observe(e *sim.Event) {
	if e.Kind == sim.OnSend {
		b.checkMessageSize(e, e.Effect.(*step.Send))
	}
	if e = b.connections.Frames.Whole(e); e == nil {
		return
	}
	change := b.connections.Record(e)
	b.checkNegotiation(e)
	h := &b.hosts[e.Host]
	if !h.tracked {
		if t := b.truth.Host(e.Host); e.Kind == sim.OnBoot && t.Honest && truth.Speaks(t, 3, e.Life) {
			*h = usage{tracked: true, shares: map[sim.HostID]int{}}
			h.walksUsed, h.dials = map[sim.HostID]time.Duration{}, map[sim.HostID]int{}
			h.life = e.Life
			h.limits = b.truth.LimitsIn(e.Host, e.Life)
			h.queueCaps = b.truth.QueueCaps(e.Host, e.Life)
			b.checkDamagedRecords(e)
			b.beginBoot(e, h)
		}
		return
	}
	if h.boot != nil {
		b.followBoot(e, h)
	}
	if h.newest != 0 && e.Index < 0 && e.Kind != sim.OnCrash {
		b.checkConnections(e, h, change)
	}
	switch e.Kind {
	case sim.OnPacket:
		in := e.Input.(*step.Packet)
		if h.lastConn = in.Conn; decode.FrameKind(in.Bytes) == decode.PushFrame {
			h.lastPush = newPushReceipts(e, in.Bytes)
		}
		if l := b.pipe(e, in.Conn); l != nil {
			b.checkReceiveRate(e, &l.rates, in.Bytes)
			l.silentSince = 0
			h.onFrame(e, l, in)
		}
	case sim.OnDial:
		peer := sim.HostOf(e.Effect.(*step.Dial).Peer)
		h.dials[peer]++
		b.dials = max(b.dials, h.dials[peer])
	case sim.OnSend:
		b.onSend(e, h, e.Effect.(*step.Send))
	case sim.OnDrained:
		if l := b.pipe(e, e.Input.(*step.Drained).Conn); l != nil {
			l.unsent -= step.SendCredit
			l.unsentTasks = min(l.unsentTasks, l.unsent)
		}
	case sim.OnTimer:
		h.unset(e.Input.(*step.Timer).ID)
	case sim.OnSetTimer:
		b.onSetTimer(e, h, e.Effect.(*step.SetTimer))
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteVersion:
			b.checkProtocol(e, h, n)
			if l := b.pipe(e, h.lastConn); l != nil {
				l.protocol = n.N
			}
		case step.NoteNeighbour:
			b.checkEviction(e, h, n)
		default:
			b.onNote(e, h, n)
			b.checkReceipts(e, &h.lastPush, n)
		}
	case sim.OnConnUp:
		l := model.StateOf[pipe](change.Opened)
		l.rates.peer, l.silentSince, h.newest = l.Peer, e.Key.At, l.Peer
		if e.Key.At >= h.crowded {
			l.walks = h.walksUsed[l.Peer]
		}
	case sim.OnConnDown, sim.OnClose:
		if ended := model.StatesOf[pipe](change.Ended); len(ended) > 0 && ended[0].Up {
			b.checkHandshakeTimeout(e.Host, ended[0], e.Key.At)
			h.retainWalks(ended[0], e.Key.At, b.truth.Views.Cycle)
		}
	case sim.OnCrash:
		*h = usage{}
	}
}

// pipe returns an open connection of an event's host, or nil.
func (b *Bounds) pipe(e *sim.Event, id step.Conn) *pipe {
	return model.StateOf[pipe](b.connections.Open(e.Host, id))
}

// onFrame notes the frames whose consequences in the same step are checked.
func (h *usage) onFrame(e *sim.Event, l *pipe, in *step.Packet) {
	switch class, _ := decode.OpenV3Frame(in.Bytes); {
	case isWalk(in.Bytes):
		h.walk, h.walked = in.Conn, e.Key
	case class == neighbourClass:
		h.asked = e.Key
	case decode.FrameKind(in.Bytes) == decode.SummaryFrame:
		l.catchUps.step = e.Key
	default:
		if lowest, highest, ok := helloRange(in.Bytes); ok {
			h.offer = offer{e.Key, int64(lowest), int64(highest)}
		}
	}
}

func release(held map[sim.HostID]int, peer sim.HostID) {
	if held[peer]--; held[peer] <= 0 {
		delete(held, peer)
	}
}

// checkConnections checks a host's connections after a step in which one came up, so without the change of the next input.
func (b *Bounds) checkConnections(e *sim.Event, h *usage, next model.ConnChange) {
	open := slices.Concat(b.connections.All(e.Host), next.Ended)
	open = slices.DeleteFunc(open, func(c *model.Conn) bool { return !c.Up || c == next.Opened })
	isFromNewest := func(c *model.Conn) bool { return !c.Dialed && c.Peer == h.newest }
	t, views := b.truth.Host(e.Host), &b.truth.Views
	side, links := b.truth.Limit(e.Host, h.life, truth.SideLinks), b.truth.Limit(e.Host, h.life, truth.TabLinks)
	most := cmp.Or(t.Degree, min(side+views.Active*len(t.Spaces), links)) + len(b.truth.Signals.Services)
	b.props.connections.Check()
	if len(open) > most {
		b.props.connections.Fail(report.At(e.Key.At, e.Host).Want("at most %d", most).Got("%d", len(open)),
			"host %d kept too many connections", e.Host)
	}
	b.props.connectionsPerPeer.Check()
	if n := container.CountFunc(open, isFromNewest); n > b.truth.Node.PerPeer {
		b.props.connectionsPerPeer.Fail(report.At(e.Key.At, e.Host, h.newest).Want("at most %d", b.truth.Node.PerPeer).Got("%d", n),
			"host %d accepted too many connections from host %d", e.Host, h.newest)
	}
	b.conns, h.newest = max(b.conns, len(open)), 0
	b.Checked++
}

// checkHandshakeTimeout checks, when an incoming connection or the run ends, that the host did not keep a silent peer
// for longer than it waits for a handshake.
func (b *Bounds) checkHandshakeTimeout(h sim.HostID, l *pipe, at time.Duration) {
	if l.Dialed {
		return
	}
	wait := b.truth.Node.Greet
	allowed := wait + b.truth.Views.Cycle/4 + truth.TimerSlack
	late := l.silentSince > 0 && at > l.silentSince+allowed
	if late && at <= b.truth.Clock(h, truth.Timers).Deadline(l.silentSince, allowed) {
		b.props.handshakeTimeout.Skip(truth.SkipPaused)
		return
	}
	b.props.handshakeTimeout.Check()
	if late {
		b.props.handshakeTimeout.Fail(report.At(at, h, l.Peer).Want("about %v", wait).Got("%v", at-l.silentSince),
			"host %d waited too long for a handshake from host %d", h, l.Peer)
	}
}

func isWalk(frame []byte) bool {
	class, _ := decode.OpenV3Frame(frame)
	return class == forwardJoinClass || class == shuffleClass
}

// onSend checks that a host never hands a connection more than a browser buffers, and that it forwards one peer's walks at
// their rate. A burst of two cycles' worth is allowed, because a busy host handles packets later than they arrive.
func (b *Bounds) onSend(e *sim.Event, h *usage, out *step.Send) {
	at, views := e.Key.At, &b.truth.Views
	if l := b.pipe(e, out.Conn); l != nil {
		b.checkSendRates(e, &l.rates, out.Bytes)
		b.checkCatchUpResponse(e, l, out.Bytes)
		if decode.IsDirectFrame(out.Bytes) {
			b.checkDirectFrame(e, l, out.Bytes)
		}
		l.unsent += b.connections.Frames.WireBytes(out)
		if decode.IsTaskFrame(out.Bytes) {
			l.unsentTasks += b.connections.Frames.WireBytes(out)
		}
		b.props.sendBuffer.Check()
		if b.bytes = max(b.bytes, l.unsent); l.unsent > step.SendLimit {
			b.props.sendBuffer.Fail(report.On(e, e.Host).Want("at most %d", step.SendLimit).Got("%d", l.unsent).Known(b.bufferDefect(e, l)),
				"host %d had too many bytes waiting on one connection", e.Host)
		}
	}
	if isWalk(out.Bytes) && h.walked == e.Key {
		b.walks++
		b.props.walkRate.Check()
		l := cmp.Or(b.pipe(e, h.walk), &pipe{}) // one that this step closed brings no more
		walks := b.truth.Limit(e.Host, h.life, truth.WalksPerCycle)
		l.walks = max(l.walks, at) + views.Cycle/time.Duration(walks)
		if l.walks > at+2*views.Cycle {
			b.props.walkRate.Fail(report.On(e, e.Host, e.Key.Src),
				"host %d forwarded more than %d random walks of host %d in a cycle", e.Host, walks, e.Key.Src)
		}
	}
}

func (h *usage) unset(id step.TimerID) {
	if i := slices.Index(h.timers, id); i >= 0 {
		h.timers = slices.Delete(h.timers, i, i+1)
	}
}

func (b *Bounds) onSetTimer(e *sim.Event, h *usage, t *step.SetTimer) {
	if h.unset(t.ID); t.After >= 0 {
		h.timers = append(h.timers, t.ID)
	}
	b.props.timers.Check()
	if b.timers = max(b.timers, len(h.timers)); len(h.timers) > b.truth.Node.Timers {
		b.props.timers.Fail(report.On(e, e.Host).Want("at most %d", b.truth.Node.Timers).Got("%d", len(h.timers)),
			"host %d set too many timers", e.Host)
	}
}

// onNote counts the operations that wait for their causal parents.
func (b *Bounds) onNote(e *sim.Event, h *usage, n *step.Note) {
	if n.Kind != step.NoteBuffered && n.Kind != step.NoteApplied && n.Kind != step.NoteRefused && n.Kind != step.NoteForgotten {
		return
	}
	if peer, waits := h.waiting[n.Op]; waits {
		delete(h.waiting, n.Op)
		if release(h.shares, peer); len(h.waiting) == 0 {
			h.waiting = nil // quicker to ask, and a map never shrinks
		}
	}
	if peer := sim.HostOf(n.Peer); n.Kind == step.NoteBuffered && peer == 0 {
		b.props.causalBuffer.Skip("from no peer")
	} else if n.Kind == step.NoteBuffered {
		if h.waiting == nil {
			h.waiting = map[decode.Key]sim.HostID{}
		}
		h.waiting[n.Op] = peer
		h.shares[peer]++
		b.waiting = max(b.waiting, h.shares[peer])
		b.props.causalBuffer.Check()
		most := b.truth.Limit(e.Host, h.life, truth.WaitingOps) * len(b.truth.Host(e.Host).Spaces)
		if h.shares[peer] > most {
			b.props.causalBuffer.Fail(report.On(e, e.Host, peer).Want("at most %d", most).Got("%d", h.shares[peer]),
				"host %d buffered too many operations from host %d that lack their causal parents", e.Host, peer)
		}
	}
}

// Sample implements sim.Checker.
func (b *Bounds) Sample(at time.Duration, v sim.View) {
	for h := range b.hosts {
		if b.hosts[h].tracked {
			b.checkQueues(at, sim.HostID(h), b.hosts[h].queueCaps, v.Inspect(sim.HostID(h), step.InspectQueues))
		}
	}
}

// Verdict implements sim.Checker.
func (b *Bounds) Verdict(end sim.End) sim.Verdict {
	for host, h := range b.hosts {
		if !h.tracked {
			continue
		}
		for _, l := range model.StatesOf[pipe](b.connections.AllOpen(sim.HostID(host))) {
			b.checkHandshakeTimeout(sim.HostID(host), l, end.At)
		}
	}
	b.Sample(end.At, end.View)
	b.checkDeclaredTiming(end.At)
	b.checkDeclaredLimits(end.At)
	b.endBoots(end)
	b.Metric("most connections of a host", float64(b.conns), "")
	b.Metric("most unconfirmed on a connection", float64(b.bytes), "B")
	b.Metric("most waiting operations of a peer", float64(b.waiting), "")
	b.Metric("most timers of a host", float64(b.timers), "")
	b.Metric("most dials to one peer", float64(b.dials), "")
	b.Metric("fragments sent", float64(b.large.fragments), "")
	b.Metric("oversized messages of old protocols", float64(b.large.legacy), "")
	for _, name := range slices.Sorted(maps.Keys(b.queues)) {
		b.Metric("most in "+name, float64(b.queues[name].most), b.queues[name].unit)
	}
	return b.Build(end, report.Counts(b.Checked, "connections", b.walks, "steps of walks")+"; at most "+
		report.Counts(b.conns, "connections", b.timers, "timers", b.bytes, "bytes unconfirmed", b.waiting, "operations of one peer waiting"))
}
