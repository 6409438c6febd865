package explain

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The critical path of something that came late is the sequence of waits of which each could only end after the one before. It is
// found backwards from the end, where each step has one input and so one predecessor that it waited for. The waits do not overlap,
// and add up to the delay.

// waitKind says what is waited for.
type waitKind uint8

const (
	waitUnsent      waitKind = iota // from has the operation, and has not sent it to the other host
	waitTransit                     // a packet is on its way between the hosts
	waitLacking                     // to lacks the operation to the end; from holds it, or is 0
	waitUnasked                     // the author has not asked the host whose answer makes its write durable; to is 0 if none does
	waitUndelivered                 // a frame for an unserved request has been sent, and does not arrive
	waitUnreached                   // from dials a host that could serve its request in vain
	waitUnanswered                  // from has received a question of the other host, and has sent no answer
	waitUnrequested                 // from has an unserved request, and waits for no peer
	waitDisk                        // a commit or a read of from is in progress
	waitJob                         // a job of from is running
	waitIdle                        // from does nothing towards it until an input that has no earlier cause, such as a timer
)

// wait is one part of a critical path.
type wait struct {
	interval
	kind     waitKind
	op       op.ID // zero if the wait is not for an operation's way
	from, to sim.HostID
	step     int32  // that ends it, or -1
	question string // the name of the unanswered frame, in the path of an unserved request
}

// criticalPath holds the waits between the beginning of some work and its end, or its deadline.
type criticalPath struct {
	waits    []wait // the latest first
	since    time.Duration
	ancestor op.ID // for which the violation's operation waits at the failing host; zero if there is none
	loss     *loss // why that host lacks the operation or its ancestor for good; may be nil
}

// add adds a wait, as far as it lies after the beginning of the work.
func (p *criticalPath) add(w wait) {
	w.begin = max(w.begin, p.since)
	if w.length() > 0 {
		p.waits = append(p.waits, w)
	}
}

func (p *criticalPath) length() (total time.Duration) {
	for _, w := range p.waits {
		total += w.length()
	}
	return total
}

// awaitsOperation reports whether the violation is about an operation that a host gets late or never.
func (s *subject) awaitsOperation() bool {
	if len(s.ops) == 0 || len(s.hosts) == 0 || s.privateTask {
		return false
	}
	return s.isMissing() || s.isLate() || s.slowest != nil && s.awaitsDelivery()
}

// needsLinks reports whether the violation is about a delay or a lost connection.
func (s *subject) needsLinks() bool {
	return s.delivery != nil || s.unserved != nil || s.parting != nil || s.slowWrite != nil || s.slowest != nil || s.symptom == results.SlowReply
}

// findRoot looks in the first trace for what the second must also follow: the ancestor that an operation waits for, or the hosts that parted.
func (s *subject) findRoot(t *trace, view sim.View) {
	s.parting = s.findParting(t)
	if s.parting != nil {
		s.watch = s.hosts[0]
	}
	s.unserved = s.findUnserved(t)
	if s.unserved != nil && len(s.ops) == 0 {
		s.followPrivateTask(t)
	}
	if s.slowWrite != nil || !s.awaitsOperation() {
		return
	}
	s.delivery = s.findDeliveryPath(t, view)
	if s.delivery != nil && s.delivery.ancestor != (op.ID{}) {
		s.ops = s.ops[:min(len(s.ops), maxOps-1)]
		s.follow(s.delivery.ancestor, roleAncestor, t, view)
	}
}

// findDeliveryPath returns the critical path of the violation's operation to the failing host. It returns nil if the host had the
// operation in time, so that something else about it is missing.
func (s *subject) findDeliveryPath(t *trace, view sim.View) *criticalPath {
	id, host := s.ops[0].id, s.hosts[0]
	p := &criticalPath{since: t.authored[id].at}
	history := t.historiesAt(host)[id]
	if s.isMissing() {
		end := t.stepAfter(s.at)
		history = history.between(t.restartBefore(host, end), end)
		if history.first(step.NoteApplied) >= 0 {
			return nil
		}
	}
	if applied := history.first(step.NoteApplied); applied >= 0 {
		p.followApplication(t, view, id, applied)
		return p
	}
	if history.waitsForParent(-1) {
		ancestor, known := t.awaitedAncestor(host, id, history.last(step.NoteBuffered, step.NoteRefused).step, view)
		if !known {
			return nil
		}
		p.ancestor, id = ancestor, ancestor
	}
	p.followLack(t, view, id, host, s.at)
	return p
}

// followApplication adds the waits that led to the step in which a host applied an operation.
func (p *criticalPath) followApplication(t *trace, view sim.View, id op.ID, applied int32) {
	for hop := 0; hop < maxHops && t.timeOf(applied) > p.since; hop++ {
		host, input := t.hostOf(applied), &t.steps[applied]
		history := t.historiesAt(host)[id].between(t.restartBefore(host, applied+1), applied)
		if history.waitsForParent(applied) {
			ancestor, known := t.awaitedAncestor(host, id, history.last(step.NoteBuffered, step.NoteRefused).step, view)
			if known && hop == 0 {
				p.ancestor = ancestor
			}
			if known {
				id = ancestor
			}
		}
		if input.from < 0 {
			p.followStep(t, applied)
			return
		}
		sender, sent := t.hostOf(input.from), time.Duration(input.sent)
		p.add(wait{interval: interval{sent, t.timeOf(applied)}, kind: waitTransit, op: id, from: sender, to: host, step: applied})
		unsent := wait{interval: interval{p.since, sent}, kind: waitUnsent, op: id, from: sender, to: host, step: input.from}
		atSender := t.historiesAt(sender)[id].between(0, input.from+1)
		if signed, known := t.authored[id]; known && signed.host == sender {
			p.addAfterSaving(t, unsent, signed, atSender.first(step.NoteSaved))
			return
		}
		applied = atSender.first(step.NoteApplied)
		if applied < 0 { // a Byzantine sender reports nothing
			p.add(unsent)
			return
		}
		unsent.begin = t.timeOf(applied)
		p.add(unsent)
	}
}

// addAfterSaving adds an author's wait, which begins when it has saved its operation in some step, and the wait for that.
func (p *criticalPath) addAfterSaving(t *trace, w wait, signed authoredOp, saved int32) {
	w.begin = signed.at
	if saved >= 0 {
		w.begin = min(t.timeOf(saved), w.end)
	}
	p.add(w)
	p.add(wait{interval: interval{signed.at, w.begin}, kind: waitDisk, op: w.op, from: signed.host, step: saved})
}

// followLack adds the wait of a host that lacks an operation at the end, unless a loss explains that.
func (p *criticalPath) followLack(t *trace, view sim.View, id op.ID, host sim.HostID, end time.Duration) {
	p.loss = t.findLoss(id, host, end)
	w := wait{interval: interval{t.authored[id].at, end}, kind: waitLacking, op: id, to: host, step: -1}
	longest := time.Duration(-1)
	for _, holder := range t.findHolders(id, end).keeping {
		apart := intervals{w.interval}.without(t.connected(host, holder))
		if connected := w.length() - apart.length(); holder != host && !view.Liar(holder) && connected > longest {
			longest, w.from = connected, holder
		}
	}
	if p.loss != nil && p.loss.restart > 0 {
		w.begin = t.timeOf(p.loss.restart)
	}
	p.add(w)
}

// followStep adds the waits that led to a step, by the packets, commits, reads and jobs that each step ended.
func (p *criticalPath) followStep(t *trace, i int32) {
	for t.timeOf(i) > p.since {
		input := &t.steps[i]
		w := wait{interval: interval{p.since, t.timeOf(i)}, kind: waitIdle, from: t.hostOf(i), step: i}
		switch {
		case input.from >= 0:
			w.kind, w.begin, w.from, w.to = waitTransit, time.Duration(input.sent), t.hostOf(input.from), t.hostOf(i)
			i = input.from
		case input.origin >= 0:
			w.kind, w.begin = waitDisk, t.timeOf(input.origin)
			if input.kind == kindBit(sim.OnJobDone) {
				w.kind = waitJob
			}
			i = input.origin
		default:
			p.add(w)
			return
		}
		p.add(w)
	}
}

// findDurabilityPath returns the critical path of the slow write, to the answer that made it durable.
func (w *storyBuilder) findDurabilityPath() *criticalPath {
	t, write, id := w.t, w.s.slowWrite, w.s.ops[0].id
	signed, known := t.authored[id]
	if !known {
		return nil
	}
	p := &criticalPath{since: signed.at}
	saved := t.historiesAt(write.host)[id].first(step.NoteSaved)
	if write.durable == 0 {
		p.addAfterSaving(t, wait{interval: interval{0, write.deadline}, kind: waitUnasked, op: id, from: write.host, step: -1}, signed, saved)
		return p
	}
	var request *mark
	if answer := t.steps[write.durableStep].from; answer >= 0 {
		request = w.firstMark(func(m *mark) bool {
			return m.what == markReceived && m.op == 0 && m.asksToStore() && m.host == t.hostOf(answer) && m.peer == write.host && m.step <= answer
		})
	}
	if request == nil || t.steps[request.step].from < 0 {
		p.followStep(t, write.durableStep)
		return p
	}
	p.since = request.at
	p.followStep(t, write.durableStep)
	p.since = signed.at
	arrival := &t.steps[request.step]
	p.add(wait{interval: interval{time.Duration(arrival.sent), request.at}, kind: waitTransit, op: id, from: write.host, to: request.host, step: request.step})
	p.addAfterSaving(t, wait{interval: interval{0, time.Duration(arrival.sent)}, kind: waitUnasked, op: id, from: write.host, to: request.host, step: arrival.from}, signed, saved)
	return p
}

// findReplyPath returns the critical path of the violation's request to its last reply, or nil if it got none.
func (w *storyBuilder) findReplyPath() *criticalPath {
	request := w.t.request(w.s.requestHost, w.s.request)
	for _, m := range slices.Backward(w.t.marks) {
		if m.what == markReply && request != nil && m.at <= w.until()+maxStepTime {
			p := &criticalPath{since: w.t.timeOf(request.step)}
			p.followStep(w.t, m.step)
			return p
		}
	}
	return nil
}

// findCriticalPath returns that of whatever the violation waits for, or nil.
func (w *storyBuilder) findCriticalPath() *criticalPath {
	switch s := w.s; {
	case s.slowWrite != nil:
		return w.findDurabilityPath()
	case s.delivery != nil:
		return s.delivery
	case s.unserved != nil:
		return w.findUnservedPath()
	case s.symptom == results.SlowReply || s.slowest != nil && !s.awaitsSpread():
		return w.findReplyPath()
	}
	return nil
}
