package search

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/trigger"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// point is an event of a run at which a fault can begin.
type point struct {
	trigger   sim.Trigger // without its length
	host      sim.HostID
	at        time.Duration
	peer      sim.HostID // of a message: its receiver
	unflushed bool       // of a crash: a power loss may lose more than a crash of the tab
}

// pointFinder observes a run, and lists the points at which a crash or a cut can begin.
//
// A note, timer, read, job or pending commit dies with its process. So a crash after such an effect leaves the same world as
// one after the effect before it in the same step, and they share a point. A commit reaches the disk when it completes, so the
// input that says so is a point too.
type pointFinder struct {
	selects func(h sim.HostID, at time.Duration) bool
	hosts   map[sim.HostID]*observedHost

	crashes, messages []point
	effects           int // that crashes covers
}

type observedHost struct {
	bootedAt  time.Duration
	counts    map[eventClass]int // across boots
	peers     map[step.Conn]sim.HostID
	relaxed   bool // a relaxed commit has completed since the last strict one
	pending   int  // relaxed commits that may have completed, although the host has not yet been told
	stepTried bool // the current step has a point for a crash
}

// eventClass is what a trigger counts.
type eventClass struct{ event, label string }

func (*pointFinder) Name() string                   { return "explore" }
func (*pointFinder) Sample(time.Duration, sim.View) {}
func (f *pointFinder) Verdict(sim.End) sim.Verdict  { return sim.Verdict{Checked: f.effects} }

func (*pointFinder) Wants() sim.Kinds {
	return ^(sim.OnCrash | sim.OnUnissued | sim.OnPanic | sim.OnFault)
}

func (f *pointFinder) Observe(e *sim.Event) {
	h := f.hosts[e.Host]
	if h == nil {
		h = &observedHost{counts: map[eventClass]int{}}
		f.hosts[e.Host] = h
	}
	h.follow(e)
	p := point{trigger: h.count(e), host: e.Host, at: h.bootedAt + e.SinceBoot(), unflushed: h.relaxed || h.pending > 0}
	if !f.selects(e.Host, p.at) {
		return
	}
	if e.Effect != nil {
		f.effects++
	}
	const outward = sim.OnSend | sim.OnReply | sim.OnDial | sim.OnClose | sim.OnDescribe
	if e.Kind&(outward|sim.OnCommitted) != 0 || e.Effect != nil && !h.stepTried {
		h.stepTried = true
		f.crashes = append(f.crashes, p)
	}
	send, isSend := e.Effect.(*step.Send)
	if isSend && h.peers[send.Conn] != 0 {
		p.trigger.Before = true
		p.peer = h.peers[send.Conn]
		f.messages = append(f.messages, p)
	}
}

// follow keeps track of the host's boots, steps, connections and commits.
func (h *observedHost) follow(e *sim.Event) {
	switch x := e.Effect.(type) {
	case nil:
		h.stepTried = false
	case *step.Dial:
		h.peers[x.Conn] = sim.HostOf(x.Peer)
	case *step.Commit:
		if !x.Strict {
			h.pending++
		}
	}
	switch x := e.Input.(type) {
	case *step.Boot:
		h.bootedAt = e.Key.At
		h.peers = map[step.Conn]sim.HostID{}
		h.relaxed = h.relaxed || h.pending > 0
		h.pending = 0
	case *step.ConnUp:
		h.peers[x.Conn] = sim.HostOf(x.Peer)
	case *step.Committed:
		if !x.Strict {
			h.pending--
		}
		if x.Err == 0 {
			h.relaxed = !x.Strict
		}
	}
}

// count counts an event for every trigger that would, and returns the most specific of them. That is the likeliest to select
// the same moment once the plan is shrunk or the node has changed.
func (h *observedHost) count(e *sim.Event) sim.Trigger {
	name, label := e.Name(), trigger.Label(e)
	h.counts[eventClass{name, ""}]++
	for i := 1; i <= len(label); i++ {
		if i == len(label) || label[i] == '/' {
			h.counts[eventClass{name, label[:i]}]++
		}
	}
	return sim.Trigger{Hosts: netsim.Hosts(e.Host), Event: name, Of: label, Nth: h.counts[eventClass{name, label}]}
}

// pointsFor returns the points at which a kind of fault is tried.
func (f *pointFinder) pointsFor(kind string) []point {
	switch kind {
	case tabCrash:
		return f.crashes
	case powerLoss: // elsewhere it is a crash of the tab
		return slices.DeleteFunc(slices.Clone(f.crashes), func(p point) bool { return !p.unflushed })
	}
	return f.messages
}

// evenSample returns at most n of the points, at equal distances. An n of 0 keeps all.
func evenSample(points []point, n int) []point {
	if n == 0 || len(points) <= n {
		return points
	}
	sample := make([]point, n)
	for i := range sample {
		sample[i] = points[(2*int64(i)+1)*int64(len(points))/(2*int64(n))]
	}
	return sample
}
