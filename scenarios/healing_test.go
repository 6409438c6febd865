package scenarios

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// TestHealing checks the cost of reconciliation: 40 B per missing operation, and at most three periods after the partition ends.
// It leaves out what no node can avoid in the pulls that lead to the last host; see tracedPull.unavoidable.
func TestHealing(t *testing.T) {
	slow.Skip(t)
	s := builtin("long-partition")
	healed := s.Faults[0].Spec.(*fault.PartitionSpec).End
	for seed := uint64(1); seed <= 3; seed++ {
		tracer := newPullTracer(healed)
		o, err := Run(s, Settings{Seed: seed, Nodes: 30, Observe: tracer, Until: &sim.Key{At: s.Duration + 5*time.Second}})
		if err != nil {
			t.Fatal(err)
		}
		seconds := metric(o, "heal to first crossing") + metric(o, "first crossing to convergence")
		took := time.Duration(seconds * float64(time.Second))
		unavoidable := tracer.unavoidable(healed + took + time.Microsecond)
		t.Logf("seed %d: %v, of which %v were unavoidable", seed, took, unavoidable)
		came, bytes := metric(o, "missing operations that came"), metric(o, "reconciliation per missing operation")
		if came < 30*1000 || took-unavoidable > 3*time.Second || bytes > 40 {
			t.Errorf("seed %d: %v operations took %v, and %v B each", seed, came, took-unavoidable, bytes)
		}
	}
}

func TestOnlyThePullsToTheLastHostDelayHealing(t *testing.T) {
	const ms = time.Millisecond
	last := &tracedPull{requester: 3, supplier: 2, bytes: 2 * blindBytes, firstPushAt: 1100 * ms, lastPushAt: 3000 * ms, frames: []transit{
		{1000 * ms, 1100 * ms}, {1100 * ms, 2200 * ms}, {1150 * ms, 2200 * ms}, {2900 * ms, 3000 * ms}, // two stall together for 1 s
	}}
	before := &tracedPull{requester: 2, supplier: 1, bytes: blindBytes, lastPushAt: 200 * ms, frames: []transit{{0, 100 * ms}, {100 * ms, 200 * ms}}}
	other := &tracedPull{requester: 4, supplier: 1, bytes: 2 * blindBytes, lastPushAt: 2900 * ms, frames: []transit{{0, 100 * ms}, {100 * ms, 2900 * ms}}}
	tracer := pullTracer{pulls: []*tracedPull{before, other, last}}
	if got := tracer.unavoidable(3000 * ms); got != 1200*ms {
		t.Errorf("got %v, want the stall of 1 s and one round trip of 200 ms", got)
	}
}

const (
	blindBytes = 32 << 10               // what a supplier may send before it knows that the link is fast
	leastStall = 200 * time.Millisecond // a frame that takes so much longer than the fastest has waited for a retransmission
)

// transit is when a frame was sent and when it arrived.
type transit struct{ sent, arrived time.Duration }

// tracedPull is the frames of one pull, in both directions and in the order of their arrival.
type tracedPull struct {
	requester, supplier sim.HostID
	frames              []transit
	bytes               int           // of its pushes
	firstPushAt         time.Duration // when it was sent
	lastPushAt          time.Duration // when it arrived
}

// unavoidable returns the time for which retransmissions stalled the pull. A large pull also needs one round trip to measure its
// path, or it would fill a slow link for many seconds.
func (p *tracedPull) unavoidable() (total time.Duration) {
	fastest := time.Hour
	for _, f := range p.frames {
		fastest = min(fastest, f.arrived-f.sent)
	}
	var stalledUntil time.Duration
	for _, f := range p.frames {
		due := f.sent + fastest
		if f.arrived >= due+leastStall && f.arrived <= p.lastPushAt {
			total += f.arrived - max(due, stalledUntil)
			stalledUntil = f.arrived
		}
	}
	if p.bytes > blindBytes {
		total += 2 * fastest
	}
	return total
}

// connEnd is one end of a connection.
type connEnd struct {
	host sim.HostID
	conn step.Conn
}

// sentFrame is a frame that has not arrived yet.
type sentFrame struct {
	from connEnd
	at   time.Duration
}

// pullTracer records the pulls that are sent after a partition has healed.
type pullTracer struct {
	healed   time.Duration
	pulls    []*tracedPull
	inFlight map[uint64][]sentFrame // by hash, oldest first
	peers    map[connEnd]connEnd
	latest   map[connEnd]*tracedPull // by the requester's end
}

func newPullTracer(healed time.Duration) *pullTracer {
	return &pullTracer{healed: healed, inFlight: map[uint64][]sentFrame{}, peers: map[connEnd]connEnd{}, latest: map[connEnd]*tracedPull{}}
}

func (*pullTracer) Name() string                   { return "pull tracer" }
func (*pullTracer) Wants() sim.Kinds               { return sim.OnSend | sim.OnPacket }
func (*pullTracer) Sample(time.Duration, sim.View) {}
func (*pullTracer) Verdict(sim.End) sim.Verdict    { return sim.Verdict{} }

func (p *pullTracer) Observe(e *sim.Event) {
	if e.Key.At <= p.healed {
		return
	}
	if send, ok := e.Effect.(*step.Send); ok {
		p.inFlight[e.MessageHash] = append(p.inFlight[e.MessageHash], sentFrame{connEnd{e.Host, send.Conn}, e.Key.At})
	} else if packet, ok := e.Input.(*step.Packet); ok && e.Kind == sim.OnPacket {
		p.onPacket(e, packet)
	}
}

func (p *pullTracer) onPacket(e *sim.Event, packet *step.Packet) {
	to, kind := connEnd{e.Host, packet.Conn}, wire.KindName(packet.Bytes)
	candidates := p.inFlight[e.MessageHash]
	i := slices.IndexFunc(candidates, func(f sentFrame) bool { return kind == "pull" || f.from == p.peers[to] }) // a pull's salt is unique
	if i < 0 {
		return
	}
	sent := candidates[i]
	p.inFlight[e.MessageHash] = slices.Delete(candidates, i, i+1)
	var pull *tracedPull
	switch kind {
	case "pull":
		pull = &tracedPull{requester: sent.from.host, supplier: e.Host}
		p.pulls = append(p.pulls, pull)
		p.latest[sent.from] = pull
		p.peers[sent.from], p.peers[to] = to, sent.from
	case "push":
		pull = p.latest[to]
	case "resume":
		pull = p.latest[sent.from]
	}
	if pull == nil {
		return
	}
	pull.frames = append(pull.frames, transit{sent.at, e.Key.At})
	if kind == "push" {
		pull.firstPushAt = cmp.Or(pull.firstPushAt, sent.at)
		pull.bytes += len(packet.Bytes)
		pull.lastPushAt = e.Key.At
	}
}

// unavoidable sums what was unavoidable in the pull that ended last by some time, in the pull that had supplied its supplier, and so on.
func (p *pullTracer) unavoidable(end time.Duration) (total time.Duration) {
	for pull := p.lastPull(0, end); pull != nil; pull = p.lastPull(pull.supplier, pull.firstPushAt) {
		total += pull.unavoidable()
	}
	return total
}

// lastPull returns the pull that ended last by some time, or nil. The requester 0 stands for any.
func (p *pullTracer) lastPull(requester sim.HostID, by time.Duration) (last *tracedPull) {
	for _, pull := range p.pulls {
		isCandidate := pull.bytes > 0 && pull.lastPushAt <= by && (requester == 0 || pull.requester == requester)
		if isCandidate && (last == nil || pull.lastPushAt > last.lastPushAt) {
			last = pull
		}
	}
	return last
}
