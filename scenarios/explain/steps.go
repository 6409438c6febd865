package explain

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// isScripted reports whether a checker's name is that of a scenario's steps or assertions.
func isScripted(checker string) bool { return slices.Contains(results.ScriptCheckers(), checker) }

// replaceRequest adds the line of a scripted step, in place of any for the request that the step made.
func (w *storyBuilder) replaceRequest(l Line, do string) {
	for i := range w.t.requests {
		r := &w.t.requests[i]
		if r.host != l.Host || w.t.timeOf(r.step) < l.At || requestName(r.body) != do {
			continue
		}
		shown := slices.IndexFunc(w.lines, func(other Line) bool { return other.request == r })
		if shown >= 0 && w.lines[shown].order == l.order { // another step made it
			continue
		}
		if w.t.timeOf(r.step)-l.At > delayed { // the step made none
			break
		}
		l.request = r
		if shown >= 0 {
			w.lines = slices.Delete(w.lines, shown, shown+1)
		}
		if shown >= 0 || w.x.shrunkFor != "" {
			l.rank = 0
		}
		break
	}
	w.add(l)
}

// addSteps adds the scripted steps that a failed step or assertion is about, and ends the story at the failure.
func (w *storyBuilder) addSteps() {
	for _, step := range script.StepsOf(&w.x.plan.Plan) {
		if slices.Contains(w.s.steps, step.Label) {
			w.involve(step.Host)
			l := Line{At: step.At, Host: step.Host, Text: fmt.Sprintf("is given %v: %s", &step, step.Request()), step: -1, order: -1, rank: 1, context: true}
			w.replaceRequest(l, step.Do)
		}
	}
	w.lines = slices.DeleteFunc(w.lines, func(l Line) bool { return l.At > w.s.at })
	if len(w.s.ops) == 0 || !w.s.isLate() {
		return
	}
	for _, a := range w.t.applied {
		if p := &w.t.steps[a.step]; a.id == w.s.ops[0].id && sim.HostID(p.host) == w.s.hosts[0] && time.Duration(p.at) >= w.s.at {
			text := fmt.Sprintf("still lacks %s, which it applies at %s", w.opName(0), clock(time.Duration(p.at)))
			w.add(Line{At: w.s.at, Host: w.s.hosts[0], Text: text, Lacks: !w.missing, step: -1, order: 4})
			return
		}
	}
}
