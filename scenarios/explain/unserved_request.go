package explain

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
)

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

// findUnserved returns the violation's request if it was owed an outcome, and has failed or is still open after a long wait.
// Otherwise it returns nil.
func (s *subject) findUnserved(t *trace) *clientRequest {
	r := t.request(s.requestHost, s.request)
	isStep := s.checker == results.StepsChecker
	switch {
	case r == nil, s.slowWrite != nil, s.slowest != nil, s.awaitsOperation():
		return nil
	case !s.liveness && !isStep && s.symptom != results.SlowReply:
		return nil
	case r.accepted > 0 && !isStep && s.checker != "availability": // others are about what later becomes of the write
		return nil
	}
	end, hasEnded := s.at, r.hasEnded && t.timeOf(r.endStep) <= s.at
	if hasEnded {
		end = t.timeOf(r.endStep)
	}
	if end-t.timeOf(r.step) < longWait || hasEnded && !r.hasFailed {
		return nil
	}
	return r
}

// addUnserved adds the request, the course of its task or its write, and the step in which its host gives up. None of them is wrong.
func (w *storyBuilder) addUnserved() {
	r := w.s.unserved
	w.wrong = -1
	w.addClientRequest(r.host, r.id)
	if w.s.privateTask {
		w.addPrivateTask()
	} else if len(w.s.ops) > 0 {
		w.addAuthor(0)
	}
	if r.hasEnded && w.t.timeOf(r.endStep) <= w.s.at {
		text := "gives up the request, while handling " + w.describeInput(r.endStep)
		w.lines = slices.DeleteFunc(w.lines, func(l Line) bool { return l.step == r.endStep })
		w.add(Line{At: w.t.timeOf(r.endStep), Host: r.host, Text: text, step: r.endStep, order: 3})
	}
}
