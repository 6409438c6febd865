package explain

import (
	"encoding/hex"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	shortestDelay = 500 * time.Millisecond // for which the hosts are asked; a shorter one is mostly the network's latency
	longWait      = 2 * time.Second
	waitSamples   = 48 // times in a delay at which they are asked
)

// delay is the time in which the violation's work has begun, and has not ended.
type delay struct {
	interval
	question       // about that work, to the host that waits for it
	loss     *loss // how that host came to lack an operation that had reached it; may be nil
}

// sampleTimes returns the middles of equal parts of the delay.
func (d *delay) sampleTimes() (times []time.Duration) {
	for i := range time.Duration(waitSamples) {
		times = append(times, d.begin+d.length()*(2*i+1)/(2*waitSamples))
	}
	return times
}

// findRoot looks in the first trace for what the second must also follow: the hosts that parted, and the work that was delayed.
func (s *subject) findRoot(t *trace) {
	s.parting = s.findParting(t)
	if s.parting != nil {
		s.watch = s.hosts[0]
	}
	s.unserved = s.findUnserved(t)
	if s.unserved != nil && len(s.ops) == 0 {
		s.followPrivateTask(t)
	}
	if d := s.findDelay(t); d != nil && (d.length() >= shortestDelay || d.loss != nil) {
		s.delay = d
	}
}

// findDelay returns that of whatever the violation waits for, or nil.
func (s *subject) findDelay(t *trace) *delay {
	end := s.at
	if s.slowest != nil {
		end = time.Duration(s.slowest.End)
	}
	request := t.request(s.requestHost, s.request)
	switch {
	case s.slowWrite != nil && len(s.ops) > 0:
		o, write := s.ops[0], s.slowWrite
		q := question{write.host, step.WaitQuery{Work: step.WorkDurability, Space: o.space, ID: o.id}}
		return &delay{interval: interval{t.authored[o.id].at, write.deadline}, question: q}
	case s.awaitsOperation():
		return s.findDelivery(t, s.hosts[0], end)
	case s.slowest != nil && s.awaitsSpread():
		return s.findDelivery(t, s.lastReached(t), end)
	case s.parting != nil:
		space, _ := hex.DecodeString(s.space)
		q := question{s.hosts[0], step.WaitQuery{Work: step.WorkNeighbours}}
		copy(q.Space[:], space)
		return &delay{interval: interval{s.parting.end, end}, question: q}
	case request == nil, s.unserved == nil && s.slowest == nil && s.symptom != results.SlowReply:
		return nil
	case request.hasEnded:
		end = min(end, t.timeOf(request.endStep))
	}
	d := &delay{interval: interval{t.timeOf(request.step) - request.waited, end}}
	d.question = question{request.host, step.WaitQuery{Work: step.WorkRequest, Request: request.id, At: request.mono}}
	if s.privateTask {
		d.WaitQuery = step.WaitQuery{Work: step.WorkTask, ID: s.ops[0].id}
	} else if i := s.index(request.op); i >= 0 {
		d.Space, d.ID = s.ops[i].space, request.op
	}
	return d
}

// awaitsOperation reports whether the violation is about an operation that a host gets late or never.
func (s *subject) awaitsOperation() bool {
	if len(s.ops) == 0 || len(s.hosts) == 0 || s.privateTask {
		return false
	}
	return s.isMissing() || s.isLate() || s.slowest != nil && s.awaitsDelivery()
}

// findDelivery returns the time up to end in which a host lacks the violation's operation. It returns nil if the host had the
// operation, so that something else about it is missing.
func (s *subject) findDelivery(t *trace, host sim.HostID, end time.Duration) *delay {
	o := s.ops[0]
	q := question{host, step.WaitQuery{Work: step.WorkDelivery, Space: o.space, ID: o.id}}
	d := &delay{interval{t.authored[o.id].at, end}, q, t.findLoss(o.id, host, end)}
	last := t.stepAfter(end)
	history := t.historiesAt(host)[o.id].between(0, last)
	switch applied := history.last(step.NoteApplied); {
	case host == 0:
		return nil
	case applied == nil:
	case applied.step < t.restartBefore(host, last):
		_, restart := t.bootAround(host, applied.step)
		d.begin = t.timeOf(restart)
	case s.isMissing():
		return nil
	default:
		d.end = t.timeOf(history.first(step.NoteApplied))
	}
	return d
}

// describeWork names the work of the delay.
func (w *storyBuilder) describeWork() string {
	d, request := w.s.delay, w.t.request(w.s.requestHost, w.s.request)
	switch d.Work {
	case step.WorkDelivery:
		return "the delivery of " + w.opName(0) + " to " + hostName(d.host)
	case step.WorkDurability:
		return "the storing of " + w.opName(0)
	case step.WorkNeighbours:
		return "the search of " + hostName(d.host) + " for neighbours"
	}
	return strings.TrimSpace("the request " + requestName(request.body))
}
