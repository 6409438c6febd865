package tests

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// TestHealing checks the cost of reconciliation: 40 B per missing operation, and at most three periods after the partition ends.
// It leaves out what no node can avoid in the pulls that lead to the last host; see tracedPull.unavoidable. A lost frame hides how
// fast the node would have been, so each seed also runs without loss, where no stall is left out.
func TestHealing(t *testing.T) {
	slow.Skip(t)
	s := builtin("long-partition")
	healed := s.Faults[0].Spec.(*fault.PartitionSpec).End
	for _, loss := range []float64{s.Network.Loss, 0} {
		s.Network.Loss = loss
		for seed := uint64(1); seed <= 3; seed++ {
			tracer := newPullTracer(healed)
			o, err := Run(s, Settings{Seed: seed, Nodes: 30, Observe: tracer, Until: &sim.Key{At: s.Duration + 5*time.Second}})
			if err != nil {
				t.Fatal(err)
			}
			seconds := metric(o, "heal to first crossing") + metric(o, "first crossing to convergence")
			took := time.Duration(seconds * float64(time.Second))
			unavoidable := tracer.unavoidable(healed+took+time.Microsecond, loss > 0)
			t.Logf("loss %v, seed %d: %v, of which %v were unavoidable", loss, seed, took, unavoidable)
			came, bytes := metric(o, "missing operations that came"), metric(o, "reconciliation per missing operation")
			if came < 30*1000 || took-unavoidable > 3*time.Second || bytes > 40 {
				t.Errorf("loss %v, seed %d: %v operations took %v, and %v B each", loss, seed, came, took-unavoidable, bytes)
			}
		}
	}
}

// pullOf returns a pull of some bytes on a path that has not been measured.
func pullOf(requester, supplier sim.HostID, bytes int, frames ...transit) *tracedPull {
	p := &tracedPull{requester: requester, supplier: supplier}
	for _, f := range frames {
		p.add(f, 0)
	}
	p.bytes = bytes
	return p
}

func pullFrame(kind string, sentMillis, arrivedMillis int) transit {
	return transit{kind, time.Duration(sentMillis) * time.Millisecond, time.Duration(arrivedMillis) * time.Millisecond}
}

func TestOnlyThePullsToTheLastHostDelayHealing(t *testing.T) {
	before := pullOf(2, 1, blindBytes, pullFrame("pull", 0, 100), pullFrame("push", 100, 700))
	other := pullOf(4, 1, blindBytes, pullFrame("pull", 0, 100), pullFrame("push", 100, 2100))
	last := pullOf(3, 2, blindBytes, pullFrame("pull", 1000, 1100), pullFrame("push", 1100, 2200))
	tracer := pullTracer{pulls: []*tracedPull{before, other, last}}
	if got := tracer.unavoidable(2200*time.Millisecond, true); got != 1500*time.Millisecond {
		t.Errorf("got %v, want the stalls of 0.5 s and 1 s", got)
	}
	if got := tracer.unavoidable(2200*time.Millisecond, false); got != 0 {
		t.Errorf("got %v, want nothing without loss", got)
	}
}

func TestAvoidableDelaysOfAPullCount(t *testing.T) {
	const roundTrip, stall = 200 * time.Millisecond, time.Second
	large := func(frames ...transit) *tracedPull {
		start := []transit{pullFrame("pull", 0, 100), pullFrame("push", 100, 200), pullFrame("resume", 200, 300)}
		return pullOf(2, 1, 2*blindBytes, append(start, frames...)...)
	}
	measured := large(pullFrame("push", 300, 400))
	measured.isPathMeasured = true
	for _, c := range []struct {
		name string
		pull *tracedPull
		want time.Duration
	}{
		{"no loss", large(pullFrame("push", 300, 400)), roundTrip},
		{"a path that an earlier pull has measured", measured, 0},
		{"a supplier that waits for no answer", pullOf(2, 1, 2*blindBytes, pullFrame("pull", 0, 100), pullFrame("push", 100, 200)), 0},
		{"two pushes behind one loss", large(pullFrame("push", 300, 1400), pullFrame("push", 350, 1400)), roundTrip + stall},
		{"a second loss among the later pushes", large(pullFrame("push", 300, 1400), pullFrame("push", 1400, 2500)), roundTrip + stall},
		{"a lost second answer", large(pullFrame("push", 300, 400), pullFrame("resume", 400, 1500), pullFrame("push", 1500, 1600)), roundTrip},
		{"a push that waits for less than a retransmission", large(pullFrame("push", 300, 650)), roundTrip},
		{"a loss in each flight", pullOf(2, 1, 2*blindBytes, pullFrame("pull", 0, 1100), pullFrame("push", 1100, 2200),
			pullFrame("resume", 2200, 3300), pullFrame("push", 3300, 3400), pullFrame("push", 3300, 4400)), roundTrip + 4*stall},
	} {
		if got := c.pull.unavoidable(true); got != c.want {
			t.Errorf("%s: want %v unavoidable, got %v", c.name, c.want, got)
		}
	}
}

const (
	blindBytes = 32 << 10               // what a supplier may send before it knows that the link is fast
	leastStall = 200 * time.Millisecond // the shortest retransmission timeout
)

// transit is the kind of a frame, when it was sent, and when it arrived.
type transit struct {
	kind          string
	sent, arrived time.Duration
}

// tracedPull is the frames of one pull, in both directions and in the order of their arrival.
type tracedPull struct {
	requester, supplier sim.HostID
	isPathMeasured      bool // by an earlier pull on its connection
	frames              []transit
	bytes               int           // of its pushes
	firstPushAt         time.Duration // when it was sent
	lastPushAt          time.Duration // when it arrived
	firstResumeAt       time.Duration // when it arrived, or 0
}

func (p *tracedPull) add(f transit, bytes int) {
	p.frames = append(p.frames, f)
	switch f.kind {
	case "push":
		p.firstPushAt = cmp.Or(p.firstPushAt, f.sent)
		p.bytes += bytes
		p.lastPushAt = f.arrived
	case "resume":
		p.firstResumeAt = cmp.Or(p.firstResumeAt, f.arrived)
	}
}

// hasWaitedToMeasure reports whether the supplier waited for an answer, and had to: a large pull on an unknown path would
// otherwise fill a slow link for many seconds.
func (p *tracedPull) hasWaitedToMeasure() bool {
	return p.bytes > blindBytes && !p.isPathMeasured && slices.ContainsFunc(p.frames, p.isLaterPush)
}

func (p *tracedPull) isLaterPush(f transit) bool {
	return f.kind == "push" && p.firstResumeAt != 0 && f.sent >= p.firstResumeAt
}

// flights divides the pull into what even the fastest node must send one after the other: the request, and the pushes. If it
// must measure the path, those are the first pushes, one answer, and the later pushes.
func (p *tracedPull) flights() [][]transit {
	var request, pushes, answer, laterPushes []transit
	measures := p.hasWaitedToMeasure()
	for _, f := range p.frames {
		switch {
		case f.kind == "pull":
			request = append(request, f)
		case measures && p.isLaterPush(f):
			laterPushes = append(laterPushes, f)
		case f.kind == "push":
			pushes = append(pushes, f)
		case measures && f.arrived == p.firstResumeAt:
			answer = append(answer, f)
		}
	}
	return [][]transit{request, pushes, answer, laterPushes}
}

// unavoidable returns the round trip that measures the path and, on a lossy network, the first stall of each flight. Any node may
// lose a flight once. Further losses are the price of sending it in many frames, or of waiting for more answers.
func (p *tracedPull) unavoidable(isLossy bool) (total time.Duration) {
	fastest := time.Hour
	for _, f := range p.frames {
		fastest = min(fastest, f.arrived-f.sent)
	}
	if p.hasWaitedToMeasure() {
		total += 2 * fastest
	}
	if !isLossy {
		return total
	}
	var stalledUntil time.Duration
	for _, flight := range p.flights() {
		from, until := firstStall(flight, fastest)
		total += max(until-max(from, stalledUntil), 0)
		stalledUntil = max(stalledUntil, until)
	}
	return total
}

// firstStall returns when the first retransmitted frame of a flight was due, and when it and the frames that were sent with it had
// arrived. A retransmission comes after two round trips, so a frame that was less late has only waited in a queue.
func firstStall(flight []transit, fastest time.Duration) (from, until time.Duration) {
	leastLateness := max(leastStall, 3*fastest) // less than two round trips, since even the fastest frame had jitter
	i := slices.IndexFunc(flight, func(f transit) bool { return f.arrived-f.sent >= fastest+leastLateness })
	if i < 0 {
		return 0, 0
	}
	from = flight[i].sent + fastest
	for _, f := range flight[i:] {
		if f.sent < from {
			until = f.arrived
		}
	}
	return from, until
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
		if earlier := p.latest[sent.from]; earlier != nil {
			pull.isPathMeasured = earlier.isPathMeasured || earlier.hasWaitedToMeasure()
		}
		p.pulls = append(p.pulls, pull)
		p.latest[sent.from] = pull
		p.peers[sent.from], p.peers[to] = to, sent.from
	case "push":
		pull = p.latest[to]
	case "resume":
		pull = p.latest[sent.from]
	}
	if pull != nil {
		pull.add(transit{kind, sent.at, e.Key.At}, len(packet.Bytes))
	}
}

// unavoidable sums what was unavoidable in the pull that ended last by some time, in the pull that had supplied its supplier, and so on.
func (p *pullTracer) unavoidable(end time.Duration, isLossy bool) (total time.Duration) {
	for pull := p.lastPull(0, end); pull != nil; pull = p.lastPull(pull.supplier, pull.firstPushAt) {
		total += pull.unavoidable(isLossy)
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
