package explain

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// isStale reports whether a reply fails to reflect an operation that its host had applied.
func (s *subject) isStale() bool { return s.symptom == results.Stale && len(s.ops) > 0 }

// lastView returns the last view that answered the subject's request by the time of the violation, or nil.
func (w *storyBuilder) lastView() (last *mark) {
	for i := range w.t.marks {
		m := &w.t.marks[i]
		if m.what == markReply && m.text == step.Shown.String() && w.t.steps[m.step].at <= int64(w.s.at) {
			last = m
		}
	}
	return last
}

// focusOnView makes the last view of a subscription the wrong step, in place of the request, and leaves out the other
// views. If that view is older than an operation that it must reflect, the wrong step is the one that applied the operation.
func (w *storyBuilder) focusOnView() {
	last := w.lastView()
	if last == nil || w.wrong < 0 || w.t.steps[w.wrong].kind != kindBit(sim.OnRequest) {
		return
	}
	w.view = last
	w.wrong = last.step
	if !w.s.isStale() {
		return
	}
	for _, a := range w.t.applied {
		p := &w.t.steps[a.step]
		if a.id == w.s.ops[0].id && sim.HostID(p.host) == w.s.requestHost && p.at <= int64(w.s.at) {
			w.wrong = max(w.wrong, a.step)
		}
	}
}

// addMissedOperation adds the request that caused the operation which a view misses, and marks where the view goes wrong.
func (w *storyBuilder) addMissedOperation() {
	author, known := w.t.authored[w.s.ops[0].id]
	if known {
		w.addClientRequest(author.host, author.request)
	}
	host := w.s.requestHost
	if w.wrong == w.view.step {
		text := "shows a view whose wrong part depends on " + w.opName(0)
		w.lines = slices.DeleteFunc(w.lines, func(l Line) bool { return l.step == w.wrong && l.order == 3 })
		w.add(Line{At: w.view.at, Host: host, Text: text, Wrong: true, step: w.wrong, order: 3})
		return
	}
	w.missing = true
	text := fmt.Sprintf("has applied %s, and shows no view that reflects it", w.opName(0))
	w.add(Line{At: w.stepAt(), Host: host, Text: text, Wrong: true, Lacks: true, step: w.wrong, order: 4})
}

// addChangesSinceView adds the last operations that the host applied between its last view and the violation, and reports whether there
// are any. That view may have been right in its time, so it is not marked then.
func (w *storyBuilder) addChangesSinceView() bool {
	since := slices.DeleteFunc(slices.Clone(w.t.applied), func(a appliedOp) bool {
		return a.step <= w.view.step || w.t.hostOf(a.step) != w.s.requestHost || w.t.timeOf(a.step) > w.s.at
	})
	for _, a := range latest(since) {
		if o := w.t.operation(a.id, w.x.view); o != nil {
			w.addOrigin(o)
			w.addCause(Line{At: w.t.timeOf(a.step), Host: w.s.requestHost, Text: "applies " + nameOf(o) + ", and shows no further view", step: a.step, order: 1})
		}
	}
	return len(since) > 0
}

// isDenied reports whether the subject's request was denied.
func (w *storyBuilder) isDenied() bool {
	return slices.ContainsFunc(w.t.marks, func(m mark) bool { return m.what == markReply && m.text == step.Denied.String() })
}

// addChangeOfUser adds the last sign-in before a wrong reply that changed the host's user, if there is one in that boot.
func (w *storyBuilder) addChangeOfUser() {
	var signedIn, change *clientRequest
	booted := int32(0)
	for _, m := range w.t.marks {
		if m.what == markBoot && m.host == w.s.requestHost && m.step < w.wrong {
			booted = m.step
		}
	}
	for i := range w.t.requests {
		r := &w.t.requests[i]
		if r.host != w.s.requestHost || r.step < booted || r.step > w.wrong || requestName(r.body) != "sign_in" {
			continue
		}
		if signedIn != nil && !bytes.Equal(script.SeedOf(r.body), script.SeedOf(signedIn.body)) {
			change = r
		}
		signedIn = r
	}
	if change != nil {
		text := "changes its user: " + w.describeRequest(change.body)
		w.add(Line{At: time.Duration(w.t.steps[change.step].at), Host: change.host, Text: text, step: change.step, request: change, context: true})
	}
}
