package search

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Idle reports whether a run did not pass only because a checker, fault, strategy or workload had nothing to do. That
// can depend on the seed. A step or an assertion that could not be checked is not such a case.
func Idle(r *results.Record) bool { return r.OnlyIdle() }

// IdleParts returns a line for each part of the scenario that had nothing to do, in the form "PART: cause and remedy".
// It is the Why of a sweep's idle run, so that a resumed sweep can count the parts too.
func IdleParts(r *results.Record) string {
	var lines []string
	for _, x := range r.Idle {
		lines = append(lines, fmt.Sprintf("%s %s: %s", x.Kind, strings.ReplaceAll(x.Name, ":", ""), x))
	}
	if len(lines) == 0 {
		g := r.Grade()
		return g.Name + ": " + g.Why
	}
	return strings.Join(lines, "\n")
}

// IdleTally counts, over runs of one scenario, how often each of its parts had nothing to do.
type IdleTally struct {
	Runs  int
	Idle  int // the runs in which any part was idle; Idle <= Runs
	parts []IdlePart
}

// IdlePart is a checker, fault, strategy or workload that had nothing to do in some runs.
type IdlePart struct {
	Runs  int
	First SweepRun // its Why is that of this part only

	name string
}

// Add counts a run. If idle, its Why is the result of IdleParts.
func (t *IdleTally) Add(r SweepRun, idle bool) {
	t.Runs++
	if !idle {
		return
	}
	t.Idle++
	for _, line := range strings.Split(r.Why, "\n") {
		name, _, _ := strings.Cut(line, ":")
		i := slices.IndexFunc(t.parts, func(p IdlePart) bool { return p.name == name })
		if i < 0 {
			r.Why = line
			i = len(t.parts)
			t.parts = append(t.parts, IdlePart{First: r, name: name})
		}
		t.parts[i].Runs++
	}
}

// Worst returns the part that was idle most often, or the zero value if none was.
func (t *IdleTally) Worst() IdlePart {
	if len(t.parts) == 0 {
		return IdlePart{}
	}
	return slices.MaxFunc(t.parts, func(a, b IdlePart) int { return cmp.Compare(a.Runs, b.Runs) })
}

// Lead returns by how many the runs in which the worst part was idle outnumber the others. If it is negative, every part
// was idle in a minority at most.
func (t *IdleTally) Lead() int { return 2*t.Worst().Runs - t.Runs }

// Outcome returns what the idle runs make of the scenario: a pass if every part was idle in a minority at most.
func (t *IdleTally) Outcome() results.Outcome {
	all := []results.Result{{Outcome: results.Pass}}
	for _, p := range t.parts {
		all = append(all, results.Result{Outcome: p.outcome(), Idle: p.Runs, Seeds: t.Runs})
	}
	return results.Decide(all...)
}

// outcome returns the outcome of a run in which only this part is idle.
func (p IdlePart) outcome() results.Outcome {
	if strings.HasPrefix(p.name, string(results.IdleChecker)+" ") {
		return results.Vacuous
	}
	return results.Invalid
}

// AddRecord counts a run of the scenario as written. The First of its parts gets the given number.
func (t *IdleTally) AddRecord(number int, r *results.Record) {
	t.Add(SweepRun{Number: number, Outcome: r.Grade().Outcome, Why: IdleParts(r)}, r.OnlyIdle())
}

// BaseTally counts the runs of one base scenario of a sweep.
type BaseTally struct {
	All       IdleTally
	AsWritten IdleTally // the runs that differ from the scenario only in their seeds
}

func (t *BaseTally) add(r *SweepRun, v variation) {
	idle := r.Inert() && r.Sort == ""
	t.All.Add(*r, idle)
	if v.asWritten() {
		t.AsWritten.Add(*r, idle)
	}
}

// Problem returns a part that the sweep did not test, and in which runs: it was idle in at least half of those as
// written, or in all. The text is empty if there is no such part.
func (t *BaseTally) Problem() (part IdlePart, runs string) {
	part = t.AsWritten.Worst()
	if outcome := t.AsWritten.Outcome(); outcome != results.Pass {
		part.First.Outcome = outcome
		return part, fmt.Sprintf("%d of %s as written", part.Runs, plural.Count(t.AsWritten.Runs, "run"))
	}
	part = t.All.Worst()
	if part.Runs > 0 && part.Runs == t.All.Runs {
		return part, fmt.Sprintf("%d of %s", part.Runs, plural.Count(part.Runs, "run"))
	}
	return IdlePart{}, ""
}
