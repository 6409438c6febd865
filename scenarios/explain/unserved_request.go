package explain

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A request that gives up ends with a timer, and one that never ends has no last step, so no chain of inputs leads back from either.
// Its critical path goes through the questions to peers that stay unanswered.

// unservedRequest is a client's request that has failed, or is still open, after a long wait.
type unservedRequest struct {
	clientRequest
	interval
	last   int32 // the last step of the run that belongs to the wait
	isOpen bool
}

// outcomeOf reports whether a reply ends its request, and whether it is a failure. A remote read that gives up shows that
// its result is unknown or stale.
func (c *clientRequest) outcomeOf(r *step.Reply) (ends, fails bool) {
	const maxStatus = 1024 // bytes; a larger view is a result, and not worth decoding
	var body struct {
		State   string `cbor:"state"`
		Unknown bool   `cbor:"unknown"`
		Stale   bool   `cbor:"stale"`
	}
	if r.Status == step.Shown && (len(r.Body) <= maxStatus || requestName(c.body) == "view_across") {
		_ = cbor.Unmarshal(r.Body, &body) // most views have no state
	}
	goesOn := r.Status == step.Accepted || body.State == "running" || body.State == "pending"
	return !goesOn, r.Status == step.Denied || body.State == "failed" || body.Unknown || body.Stale
}

// findUnserved returns the violation's request if it was owed an outcome and waited long in vain. Otherwise it returns nil.
func (s *subject) findUnserved(t *trace) *unservedRequest {
	r := t.request(s.requestHost, s.request)
	isStep := s.checker == script.StepsChecker
	switch {
	case r == nil, s.slowWrite != nil, s.slowest != nil, s.awaitsOperation():
		return nil
	case !s.liveness && !isStep && s.symptom != results.SlowReply:
		return nil
	case r.accepted > 0 && !isStep && s.checker != "availability": // others are about what later becomes of the write
		return nil
	}
	u := &unservedRequest{clientRequest: *r, interval: interval{t.timeOf(r.step), s.at}, last: t.stepAfter(s.at) - 1, isOpen: true}
	if r.hasEnded && t.timeOf(r.endStep) <= s.at {
		u.end, u.last, u.isOpen = t.timeOf(r.endStep), r.endStep, false
	}
	if u.length() < longWait || !u.isOpen && !r.hasFailed {
		return nil
	}
	return u
}

// unservedPath is the critical path of an unserved request.
type unservedPath struct {
	criticalPath
	unanswered []*exchange // on the path, the earliest first
	others     []*exchange
	unreached  sim.HostID // a host that could serve the request and that it dials in vain, if no question is unanswered; or 0
}

// findUnservedPath returns the path of the unserved request, or nil if it is a write that uses no quorum.
func (w *storyBuilder) findUnservedPath() *criticalPath {
	u := w.s.unserved
	p := &unservedPath{criticalPath: criticalPath{since: u.begin}, others: exchangesOf(w.t.framesOfRequest())}
	for e := w.nextUnanswered(p); e != nil; e = w.nextUnanswered(p) {
		p.followExchange(w.t, e, u)
	}
	if len(p.unanswered) == 0 {
		p.unreached = w.findUnreached(p.others)
		p.followLastAnswer(w.t, u)
	}
	if u.accepted > 0 && len(p.unanswered)+len(p.others) == 0 && p.unreached == 0 {
		return nil
	}
	rest := wait{interval: u.interval, kind: waitUnrequested, from: u.host, to: p.unreached, step: -1}
	if p.unreached != 0 {
		rest.kind = waitUnreached
	}
	p.add(rest)
	p.since = u.begin
	slices.SortFunc(p.waits, func(a, b wait) int { return cmp.Compare(b.begin, a.begin) })
	w.unserved = p
	return &p.criticalPath
}

// nextUnanswered removes from the others the unanswered exchange that continues the path, and returns it, or nil. It prefers a peer
// that the violation names or that wrote the content, then an honest one, and then the earliest question.
func (w *storyBuilder) nextUnanswered(p *unservedPath) *exchange {
	u := w.s.unserved
	open := slices.DeleteFunc(slices.Clone(p.others), func(e *exchange) bool {
		return e.answerBefore(u.last) != nil || e.endIn(u)-max(p.since, e.first().sent) < longWait/2
	})
	if len(open) == 0 {
		return nil
	}
	rank := func(e *exchange) int {
		switch peer := e.first().to; {
		case slices.Contains(w.s.hosts, peer), w.t.authored[e.first().about].host == peer:
			return 0
		case w.byzantine(peer):
			return 2
		}
		return 1
	}
	next := slices.MinFunc(open, func(a, b *exchange) int { return cmp.Compare(rank(a), rank(b)) })
	p.others = slices.DeleteFunc(p.others, func(e *exchange) bool { return e == next })
	return next
}

// endIn returns when the host stops waiting for an answer that does not come.
func (e *exchange) endIn(u *unservedRequest) time.Duration {
	if e.cancel != nil {
		return min(e.cancel.sent, u.end)
	}
	return u.end
}

// followExchange adds the waits that led to an unanswered question, and then those for its way, for the peer, and for the answer's way.
func (p *unservedPath) followExchange(t *trace, e *exchange, u *unservedRequest) {
	first, end := e.first(), e.endIn(u)
	p.unanswered = append(p.unanswered, e)
	p.followStep(t, first.sentIn)
	until := func(at time.Duration, x wait) {
		x.interval = interval{first.sent, min(at, end)}
		x.question = first.name
		p.add(x)
		p.since = max(p.since, x.end)
	}
	lost := wait{kind: waitUndelivered, from: first.from, to: first.to, step: -1}
	received := e.received()
	if received == nil || received.arrived > end {
		until(end, lost)
		return
	}
	until(received.sent, lost)
	until(received.arrived, wait{kind: waitTransit, from: first.from, to: first.to, step: received.arrivedIn})
	answered := end
	if len(e.answers) > 0 {
		answered = e.answers[0].sent
	}
	until(answered, wait{kind: waitUnanswered, from: first.to, to: first.from, step: -1})
	until(end, wait{kind: waitUndelivered, from: first.to, to: first.from, step: -1})
}

// followLastAnswer adds the waits that led to the last answer that the host got, if there is one.
func (p *unservedPath) followLastAnswer(t *trace, u *unservedRequest) {
	last := int32(-1)
	for _, e := range p.others {
		if a := e.answerBefore(u.last); a != nil {
			last = max(last, a.arrivedIn)
		}
	}
	if last >= 0 && p.unreached == 0 {
		p.followStep(t, last)
		p.since = t.timeOf(last)
	}
}

// findUnreached returns a host that was asked nothing, and that the request's host dials in vain during the wait, or 0. It must be one that
// could serve the request: the author of the content or, for a quorum, a beacon.
func (w *storyBuilder) findUnreached(exchanges []*exchange) sim.HostID {
	u := w.s.unserved
	usesQuorum := u.accepted > 0 || requestName(u.body) == "view_quorum"
	for _, c := range w.t.connections {
		fails := c.host == u.host && c.open.begin == never && u.step <= c.endStep && c.open.end <= u.end
		if !fails || slices.ContainsFunc(exchanges, func(e *exchange) bool { return e.first().to == c.peer }) {
			continue
		}
		if w.wroteFetched(c.peer) || usesQuorum && w.isBeacon(c.peer) {
			return c.peer
		}
	}
	return 0
}

// wroteFetched reports whether the unserved request fetches content that a host wrote.
func (w *storyBuilder) wroteFetched(h sim.HostID) bool {
	isFetch := strings.HasPrefix(requestName(w.s.unserved.body), "fetch_")
	return isFetch && slices.ContainsFunc(w.t.order, func(id op.ID) bool { return w.t.authored[id].host == h && w.s.isNamedByRequest(id) })
}

// isNamedByRequest reports whether the violation or the unserved request names an operation, or an element that it created.
func (s *subject) isNamedByRequest(id op.ID) bool {
	return s.index(id) >= 0 || bytes.Contains(s.unserved.body, id[:])
}

// isBeacon reports whether a host belongs to a group of beacons.
func (w *storyBuilder) isBeacon(h sim.HostID) bool {
	for _, g := range w.x.plan.Scenario.Groups {
		if g.Name == w.x.hosts.group(h) {
			return g.Beacon
		}
	}
	return false
}
