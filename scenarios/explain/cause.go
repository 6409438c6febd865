package explain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A wrong cause is worse than none. So a report has one only if the hosts' stated waits or the checker's facts establish it, or if the
// caller sets one. Nothing here infers from the outside why a node acted as it did.

// blameWaits names the main obstacle of the delay as the cause, and adds the waits that lead to it. loss is what began the delay, or "".
func (w *storyBuilder) blameWaits(loss string) {
	g := w.waits.main
	text := fmt.Sprintf("%s is held up for about %s", w.describeWork(), span(w.waits.heldUp))
	if whole := span(w.s.delay.length()); whole != span(w.waits.heldUp) {
		text += " of " + whole
	}
	if end := g.describeEnd(); end != "" {
		text += " by " + end
	}
	if l := g.end().link; l.Host != 0 {
		text += " " + w.summarize(w.usageOf(l))
	}
	switch waits, part := g.describeWaits(false), w.s.delay.share(g.times); {
	case waits == "":
	case 4*part < 3*w.waits.heldUp:
		text += fmt.Sprintf(": for about %s of that, %s", span(part), waits)
	default:
		text += ": " + waits
	}
	w.cause = joinClauses(loss, text)
	w.addLastWait(g)
}

// addLastWait adds the wait at the end of a group's first chain. It takes the story's mark, unless a fault, a loss or the
// scenario's own bound is to blame.
func (w *storyBuilder) addLastWait(g *chainGroup) {
	waits := g.chains[0].waits
	if len(waits) == 0 {
		return
	}
	last := waits[len(waits)-1]
	w.involve(last.host)
	w.involve(last.peer())
	text := strings.ReplaceAll(last.Text, step.PeerMark, w.peer(last.peer()))
	w.addCause(Line{At: g.times[0], Host: last.host, Text: text, step: -1, order: 2})
	if g.end().kind != byFault && g.end().kind != byLoss && w.s.slowest == nil {
		w.markRoot(func(l *Line) bool { return l.Text == text }, "the wait")
	}
}

// markRoot moves the story's mark to the first line that passes a test, and gives it a name.
func (w *storyBuilder) markRoot(is func(*Line) bool, name string) {
	root := slices.IndexFunc(w.lines, func(l Line) bool { return is(&l) })
	if root < 0 {
		return
	}
	for i := range w.lines {
		w.lines[i].Wrong, w.lines[i].Lacks = i == root, false
	}
	w.lines[root].rank = 0
	w.root, w.rootName = w.lines[root].step, name
}

// factsOf returns the facts on which the checker relied for a verdict's first violation. A record does not keep them.
func factsOf(r *sim.Result, v *results.Verdict) []sim.Fact {
	first := v.FirstViolation()
	for _, verdict := range r.Verdicts {
		violations := slices.Clone(verdict.Violations)
		for _, k := range verdict.Known {
			violations = append(violations, k.First)
		}
		if x, found := firstMatch(violations, func(x sim.Violation) bool { return x.Property == first.Property && x.What == first.What }); found {
			return x.Facts
		}
	}
	return nil
}

// blameFacts adds the operations on which the checker relied, and names its facts as the cause, with the wrong step.
func (w *storyBuilder) blameFacts() {
	var clauses []string
	h := w.failingHost()
	for _, f := range w.s.facts {
		if f.Op == (op.ID{}) {
			clauses = append(clauses, f.Text)
			continue
		}
		name := "operation " + shortID(f.Op)
		if o := w.t.operation(f.Op, w.x.view); o != nil {
			w.addRelated(o)
			name = nameOf(o) + w.byAuthor(o)
		}
		clause := name + " " + f.Text
		if applied := w.appliedIn(h, f.Op); applied >= 0 {
			clause += fmt.Sprintf(", and %s has applied it at %s", hostName(h), clock(w.t.timeOf(applied)))
		}
		clauses = append(clauses, clause)
	}
	if l, isMarked := firstMatch(w.lines, func(l Line) bool { return l.Wrong && !l.Lacks }); isMarked {
		clauses = append(clauses, fmt.Sprintf("yet at %s %s %s", clock(l.At), hostName(l.Host), l.Text))
	}
	w.cause = joinClauses(clauses...)
}
