// Package resources checks that nodes keep their connections, buffers and queues within the configured bounds.
package resources

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Bounds judges that no peer makes an honest host of protocol 3 keep or do more than it may (SEC-2; I16): connections, bytes
// that wait to be sent, operations that wait for their causes, timers, random walks that it passes on, and at samples the
// queues that it tells of.
type Bounds struct {
	report.Builder
	truth truth.Index
	hosts []holdings // by host

	conns, bytes, waiting, timers int // the most that any had
	walks                         int
	queues                        map[string]*gauge
}

// holdings is what a host keeps in its life.
type holdings struct {
	judged  bool
	newest  sim.HostID // who opened one in the last step, which may have closed another for it
	pipes   container.ConnTable[pipe]
	timers  []step.TimerID
	from    map[sim.HostID]int        // connections that each peer opened
	waiting map[decode.Key]sim.HostID // operations, by who brought them
	shares  map[sim.HostID]int
	walk    step.Conn // brought a walk in the step walked
	walked  sim.Key
}

// pipe is a connection that is up.
type pipe struct {
	caller sim.HostID    // 0 where the host dialled
	mute   time.Duration // since when; 0 once a packet came
	unsent int           // bytes that were handed over, less what Drained gave back
	walks  time.Duration // until when the walks that it brought have used up its rate
}

// Classes of the frames that walk.
const (
	forwardJoinClass = 10
	shuffleClass     = 12
)

func NewBounds(t *truth.Truth) *Bounds {
	return &Bounds{Builder: report.Builder{CheckerName: "bounds"}, truth: truth.Index{Truth: t}, hosts: make([]holdings, len(t.Hosts)+1), queues: map[string]*gauge{}}
}

// Name implements sim.Checker.
func (b *Bounds) Name() string { return b.CheckerName }

// Wants implements sim.Checker.
func (b *Bounds) Wants() sim.Kinds {
	return sim.OnBoot | sim.OnCrash | sim.OnConnUp | sim.OnConnDown | sim.OnClose | sim.OnPacket | sim.OnSend | sim.OnDrained | sim.OnSetTimer | sim.OnTimer | sim.OnNote
}

// Observe implements sim.Checker.
func (b *Bounds) Observe(e *sim.Event) {
	h := &b.hosts[e.Host]
	if !h.judged {
		if t := b.truth.Host(e.Host); e.Kind == sim.OnBoot && t.Honest && truth.Speaks(t, 3, e.Life) {
			*h = holdings{judged: true, from: map[sim.HostID]int{}, shares: map[sim.HostID]int{}}
		}
		return
	}
	if h.newest != 0 && e.Index < 0 && e.Kind != sim.OnCrash {
		b.connected(e, h)
	}
	switch e.Kind {
	case sim.OnPacket:
		in := e.Input.(*step.Packet)
		if l := h.pipes.Get(in.Conn); l != nil {
			if l.mute = 0; walks(in.Bytes) {
				h.walk, h.walked = in.Conn, e.Key
			}
		}
	case sim.OnSend:
		b.sent(e, h, e.Effect.(*step.Send))
	case sim.OnDrained:
		if l := h.pipes.Get(e.Input.(*step.Drained).Conn); l != nil {
			l.unsent -= step.SendCredit
		}
	case sim.OnTimer:
		h.unset(e.Input.(*step.Timer).ID)
	case sim.OnSetTimer:
		b.timer(e, h, e.Effect.(*step.SetTimer))
	case sim.OnNote:
		b.noted(e, h, e.Effect.(*step.Note))
	case sim.OnConnUp:
		in := e.Input.(*step.ConnUp)
		l := h.pipes.Add(in.Conn)
		if l.mute, h.newest = e.Key.At, sim.HostOf(in.Peer); !in.Dialed {
			l.caller = h.newest
			h.from[l.caller]++
		}
	case sim.OnConnDown, sim.OnClose:
		if l := h.pipes.Get(decode.EndedConn(e)); l != nil {
			b.heard(e.Host, l, e.Key.At)
			release(h.from, l.caller)
			h.pipes.Remove(decode.EndedConn(e))
		}
	case sim.OnCrash:
		*h = holdings{}
	}
}

func release(held map[sim.HostID]int, peer sim.HostID) {
	if held[peer]--; held[peer] <= 0 {
		delete(held, peer)
	}
}

// connected judges what a host has kept after a step in which a connection came up.
func (b *Bounds) connected(e *sim.Event, h *holdings) {
	t, views := b.truth.Host(e.Host), &b.truth.Views
	if most := cmp.Or(t.Degree, min(views.Side+views.Active*len(t.Spaces), views.Degree)) + len(b.truth.Signals.Services); h.pipes.Len > most {
		b.Fail(e.Key.At, "", "host %d has %d connections; it is to have %d at most", e.Host, h.pipes.Len, most)
	}
	if n := h.from[h.newest]; n > b.truth.Node.PerPeer {
		b.Fail(e.Key.At, "", "host %d let host %d in %d times; it is to let nobody in more than %d times", e.Host, h.newest, n, b.truth.Node.PerPeer)
	}
	b.conns, h.newest = max(b.conns, h.pipes.Len), 0
	b.Checked++
}

// heard judges that a peer who dialled and says nothing is not waited for longer than a greeting is.
func (b *Bounds) heard(h sim.HostID, l *pipe, at time.Duration) {
	if wait := b.truth.Node.Greet; l.caller != 0 && l.mute > 0 && at > l.mute+wait+b.truth.Views.Cycle/4+truth.TimerSlack && !b.truth.Backgrounded(h, l.mute, at) {
		b.Fail(at, "", "host %d kept a connection of host %d for %v, over which nothing ever came; it is to wait for a greeting for %v", h, l.caller, at-l.mute, wait)
	}
}

func walks(frame []byte) bool {
	class, _ := decode.OpenV3Frame(frame)
	return class == forwardJoinClass || class == shuffleClass
}

// sent judges that a host never hands a connection more than a browser takes, and passes on no more of one peer's walks than twice
// a cycle's at once, then at their rate: a busy host takes packets later than they came.
func (b *Bounds) sent(e *sim.Event, h *holdings, out *step.Send) {
	at, views := e.Key.At, &b.truth.Views
	if l := h.pipes.Get(out.Conn); l != nil {
		l.unsent += len(out.Bytes)
		if b.bytes = max(b.bytes, l.unsent); l.unsent > step.SendLimit {
			b.Fail(at, e.ID(), "host %d has %d bytes waiting on one connection; a browser takes %d", e.Host, l.unsent, step.SendLimit)
		}
	}
	if walks(out.Bytes) && h.walked == e.Key {
		b.walks++
		l := cmp.Or(h.pipes.Get(h.walk), &pipe{}) // one that this step closed brings no more
		if l.walks = max(l.walks, at) + views.Cycle/time.Duration(views.Walks); l.walks > at+2*views.Cycle {
			b.Fail(at, e.ID(), "host %d passes on more than %d walks of host %d in a cycle", e.Host, views.Walks, e.Key.Src)
		}
	}
}

func (h *holdings) unset(id step.TimerID) {
	if i := slices.Index(h.timers, id); i >= 0 {
		h.timers = slices.Delete(h.timers, i, i+1)
	}
}

func (b *Bounds) timer(e *sim.Event, h *holdings, t *step.SetTimer) {
	if h.unset(t.ID); t.After >= 0 {
		h.timers = append(h.timers, t.ID)
	}
	if b.timers = max(b.timers, len(h.timers)); len(h.timers) > b.truth.Node.Timers {
		b.Fail(e.Key.At, e.ID(), "host %d has %d timers set; it is to have %d at most, however many peers it has", e.Host, len(h.timers), b.truth.Node.Timers)
	}
}

// noted counts the operations that wait for their causes.
func (b *Bounds) noted(e *sim.Event, h *holdings, n *step.Note) {
	if n.Kind != step.NoteBuffered && n.Kind != step.NoteApplied && n.Kind != step.NoteRefused && n.Kind != step.NoteForgotten {
		return
	}
	if peer, waits := h.waiting[n.Op]; waits {
		delete(h.waiting, n.Op)
		if release(h.shares, peer); len(h.waiting) == 0 {
			h.waiting = nil // quicker to ask, and a map never shrinks
		}
	}
	if peer := sim.HostOf(n.Peer); n.Kind == step.NoteBuffered {
		if h.waiting == nil {
			h.waiting = map[decode.Key]sim.HostID{}
		}
		h.waiting[n.Op] = peer
		h.shares[peer]++
		b.waiting = max(b.waiting, h.shares[peer])
		if most := b.truth.Node.Waiting * len(b.truth.Host(e.Host).Spaces); h.shares[peer] > most {
			b.Fail(e.Key.At, e.ID(), "host %d keeps %d operations of host %d that lack causes; it is to keep %d at most", e.Host, h.shares[peer], peer, most)
		}
	}
}

// Sample implements sim.Checker.
func (b *Bounds) Sample(at time.Duration, v sim.View) {
	for h := range b.hosts {
		if b.hosts[h].judged {
			b.queued(at, sim.HostID(h), v.Inspect(sim.HostID(h), step.InspectQueues))
		}
	}
}

// Verdict implements sim.Checker.
func (b *Bounds) Verdict(end sim.End) sim.Verdict {
	for host, h := range b.hosts {
		for _, c := range h.pipes.Conns() {
			b.heard(sim.HostID(host), h.pipes.Get(c), end.At)
		}
	}
	b.Sample(end.At, end.View)
	b.Metric("most connections of a host", float64(b.conns), "")
	b.Metric("most unconfirmed on a connection", float64(b.bytes), "B")
	b.Metric("most waiting operations of a peer", float64(b.waiting), "")
	b.Metric("most timers of a host", float64(b.timers), "")
	for _, name := range slices.Sorted(maps.Keys(b.queues)) {
		b.Metric("most in "+name, float64(b.queues[name].most), b.queues[name].unit)
	}
	return b.Build(end, report.Counts(b.Checked, "connections", b.walks, "steps of walks")+"; at most "+
		report.Counts(b.conns, "connections", b.timers, "timers", b.bytes, "bytes unconfirmed", b.waiting, "operations of one peer waiting"))
}
