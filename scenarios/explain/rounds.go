package explain

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// writeRounds reconstructs the watched host's quorum writes from its frames.
type writeRounds struct {
	all     []*writeRound
	pending map[uint64]*writeRound // by the number of a request in the current boot
}

// writeRound is one attempt to store a batch of operations on beacons. One that finds no link leaves no frames.
type writeRound struct {
	at              time.Duration
	step            int32
	ops             [][]byte
	asked, answered []sim.HostID
	waiting         []step.Conn // with an unanswered request
}

// roundTimeout returns how long a round waits for its quorum.
func roundTimeout() time.Duration { return spec.Timing().QuorumRound }

// continuesWith reports whether a request belongs to the round. Until it times out, a round repeats a request only after an
// answer, or over a new connection.
func (r *writeRound) continuesWith(ask *wire.Ask, conn step.Conn, at time.Duration) bool {
	const cpuTime = 10 * time.Millisecond // between the start of a round and its first frame
	return len(r.ops) == len(ask.Ops) && at+cpuTime < r.at+roundTimeout() && !slices.Contains(r.waiting, conn)
}

func (r *writeRound) has(operation []byte) bool {
	return slices.ContainsFunc(r.ops, func(b []byte) bool { return bytes.Equal(b, operation) })
}

func (rounds *writeRounds) observe(e *sim.Event, h *hostState) {
	switch e.Kind {
	case sim.OnBoot:
		rounds.pending = map[uint64]*writeRound{}
	case sim.OnSend:
		send := e.Effect.(*step.Send)
		ask, isAsk := quorumFrame(send.Bytes).(*wire.Ask)
		if !isAsk || ask.Topic != wire.TopicOps || len(ask.Ops) == 0 || int(send.Conn) >= len(h.peers) {
			return
		}
		beacon := h.peers[send.Conn]
		r := rounds.latestWith(ask.Ops[0])
		if r == nil || !r.continuesWith(ask, send.Conn, h.boot+e.Now.Mono) {
			r = &writeRound{at: h.boot + e.Now.Mono, step: h.last, ops: ask.Ops}
			rounds.all = append(rounds.all, r)
		}
		r.asked = withHost(r.asked, beacon)
		r.waiting = append(r.waiting, send.Conn)
		rounds.pending[ask.Number] = r
	case sim.OnPacket:
		packet := e.Input.(*step.Packet)
		answer, isAnswer := quorumFrame(packet.Bytes).(*wire.Answer)
		if !isAnswer || rounds.pending[answer.Number] == nil {
			return
		}
		r := rounds.pending[answer.Number]
		r.waiting = slices.DeleteFunc(r.waiting, func(c step.Conn) bool { return c == packet.Conn })
		if e.Key.At < r.at+roundTimeout() {
			r.answered = withHost(r.answered, e.Key.Src)
		}
		delete(rounds.pending, answer.Number)
	}
}

// quorumFrame decodes a request to a beacon or its answer, and returns nil for anything else.
func quorumFrame(b []byte) wire.Frame {
	if class := wire.Class(b); class != wire.ClassAsk && class != wire.ClassAnswer {
		return nil
	}
	f, err := wire.Decode(wire.V3, bytes.Clone(b), &wire.Holder{})
	if err != nil {
		return nil
	}
	return f
}

func (rounds *writeRounds) latestWith(operation []byte) *writeRound {
	for _, r := range slices.Backward(rounds.all) {
		if r.has(operation) {
			return r
		}
	}
	return nil
}

// openRounds is the queue in which a node counts its rounds in progress.
const openRounds = "quorum.rounds"

// usesBeacons reports whether the slow write needs a quorum of beacons rather than receipts.
func (w *storyBuilder) usesBeacons() bool {
	hasRounds := func(s queueSample) bool {
		_, reported := s.queues[openRounds]
		return reported
	}
	return w.x.placed[w.s.ops[0].space] && (len(w.t.rounds.all) > 0 || slices.ContainsFunc(w.t.state.queues, hasRounds))
}

// addRounds describes a write that beacons did not make durable in time: its rounds, and the point at which they stopped.
func (w *storyBuilder) addRounds() {
	write := w.s.slowWrite
	var own []*writeRound
	for _, r := range w.t.rounds.all {
		if r.at <= write.deadline && r.has(w.s.ops[0].bytes) {
			own = append(own, r)
		}
	}
	stop := Line{At: write.accepted, Host: write.host, Wrong: true, Lacks: true, step: write.step, order: 4}
	stop.Text = "sends " + w.opName(0) + " to no beacon"
	for i, r := range own {
		for _, beacon := range r.asked {
			w.involve(beacon)
		}
		if i < maxAttempts/2 || i >= len(own)-maxAttempts/2 {
			text := fmt.Sprintf("asks %s to store %s, in write round %d of %d; %s", listed(r.asked), shortID(write.op), i+1, len(own), r.outcome(write.deadline))
			w.addCause(Line{At: r.at, Host: write.host, Text: text, step: r.step, order: 4})
		}
		stop.At = r.at
		stop.step = r.step
		stop.Text = "does not send " + w.opName(0) + " to a beacon again"
		if write.deadline < r.at+roundTimeout() {
			stop.Text = "is still trying, but gets no quorum for " + w.opName(0)
		}
	}
	if idle := w.idleSince(); idle != never {
		stop.At = max(stop.At, idle)
		stop.Text = "has no round in progress from here on, and begins none for " + w.opName(0)
	}
	stop.Text += fmt.Sprintf(" by the deadline, %s; %s", clock(write.deadline), w.describeLinks(write.host, write.deadline))
	w.add(stop)
	w.wrong = stop.step
	w.missing = true
	w.countFailedRounds()
}

// outcome describes a round that did not make its operation durable in time.
func (r *writeRound) outcome(deadline time.Duration) string {
	if deadline < r.at+roundTimeout() {
		return "the round has not succeeded by the deadline"
	}
	return fmt.Sprintf("the round fails, with an answer from %s within %v", listed(r.answered), roundTimeout())
}

// idleSince returns the first sample from which on the author has no round in progress until the deadline, or never.
func (w *storyBuilder) idleSince() time.Duration {
	since := never
	for _, s := range w.t.state.queues {
		switch {
		case s.at < w.s.slowWrite.accepted || s.at > w.s.slowWrite.deadline:
		case s.queues[openRounds].length > 0:
			since = never
		default:
			since = min(since, s.at)
		}
	}
	return since
}

// countFailedRounds counts the author's rounds, for any operation, since the last of its writes became durable.
func (w *storyBuilder) countFailedRounds() {
	write := w.s.slowWrite
	var lastSuccess time.Duration
	for _, r := range w.t.requests {
		if r.host == write.host && r.durable <= write.deadline {
			lastSuccess = max(lastSuccess, r.durable)
		}
	}
	failed := slices.DeleteFunc(slices.Clone(w.t.rounds.all), func(r *writeRound) bool { return r.at < lastSuccess || r.at > write.deadline })
	if len(failed) > 0 {
		w.conclude("rounds", "%s began %s from %s to %s",
			w.x.hosts.name(write.host), plural.Count(len(failed), "failed write round"), clock(failed[0].at), clock(failed[len(failed)-1].at))
	}
}
