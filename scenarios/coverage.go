package scenarios

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// unmetClaim returns a ledger count that a workload claims to raise and that stayed 0, or "", and that workload's kind. Like a
// fault without effect, such a workload tests nothing.
func (b *builder) unmetClaim(l *sim.Ledger) (claim, kind string) {
	for _, w := range b.scenario.Work {
		if c, ok := w.Spec.(workload.Claimer); ok {
			for _, claim := range c.Claims() {
				if l.Counts[claim] == 0 {
					return claim, w.Kind()
				}
			}
		}
	}
	return "", ""
}

// inactiveStrategies returns the Byzantine strategies that make a run invalid: like a fault without effect, they tested
// nothing.
func (b *builder) inactiveStrategies(l *sim.Ledger) []string {
	kinds := b.idleStrategies(l)
	if b.stepWithDrawnWorkers() == nil {
		return kinds
	}
	return slices.DeleteFunc(kinds, func(kind string) bool { return kind == cheater })
}

const cheater = "cheater"

// stepWithDrawnWorkers returns the first step that runs a private task, if the run has no clients but those of steps. The
// requester's node draws the workers, so such a story cannot say whether a cheater is among them.
func (b *builder) stepWithDrawnWorkers() *script.Planned {
	if slices.ContainsFunc(b.config.Plan.Scripts, func(s sim.Script) bool { return !script.Owns(s.Kind) }) {
		return nil
	}
	steps := script.StepsOf(&b.config.Plan)
	i := slices.IndexFunc(steps, func(s script.Planned) bool { return script.SubmitsPrivateTask(s.Do) })
	if i < 0 {
		return nil
	}
	return &steps[i]
}

// undrawnCheaterWarning returns the warning for a story in which no cheater got to cheat, if it is one.
func (b *builder) undrawnCheaterWarning(l *sim.Ledger) []string {
	step := b.stepWithDrawnWorkers()
	if step == nil || !slices.Contains(b.idleStrategies(l), cheater) {
		return nil
	}
	return []string{fmt.Sprintf("%s/%s: no cheater misbehaved, so the run says nothing about cheating; "+
		"give it consent and terms, and raise the task's quorum until it must be drawn", results.StepsChecker, step.Label)}
}

// idleStrategies returns the Byzantine strategies whose nodes never misbehaved.
func (b *builder) idleStrategies(l *sim.Ledger) (kinds []string) {
	for i := range b.scenario.Groups {
		g := &b.scenario.Groups[i]
		if g.Liar == nil || b.layout.byzantineCounts()[g.Liar.Kind()] == 0 {
			continue
		}
		actions := int64(0)
		for _, kind := range g.Liar.Lies() {
			actions += l.Lie(kind).Told
		}
		if actions == 0 && !slices.Contains(kinds, g.Liar.Kind()) {
			kinds = append(kinds, g.Liar.Kind())
		}
	}
	return kinds
}

// Ledger counts of trace workloads; see workload.Concurrent.
const (
	mergesRecorded   = "merges recorded"
	mergesConcurrent = "merges truly concurrent"
)

// countMerges adds to the ledger how many recorded merges were replayed concurrently.
func (b *builder) countMerges(l *sim.Ledger) {
	if len(b.writers) > 0 {
		concurrent, recorded := workload.Concurrent(b.writers)
		l.Counts[mergesConcurrent], l.Counts[mergesRecorded] = int64(concurrent), int64(recorded)
	}
}

// minConcurrentShare returns the fraction of recorded merges that must be truly concurrent.
func (b *builder) minConcurrentShare() (least float64) {
	for _, w := range b.scenario.Work {
		if t, ok := w.Spec.(*workload.Trace); ok {
			least = max(least, t.Share())
		}
	}
	return least
}

// tooSequential reports whether too few of a trace's concurrent edits were replayed concurrently, so that the run tests
// less than it claims.
func (b *builder) tooSequential(l *sim.Ledger) bool {
	return float64(l.Counts[mergesConcurrent]) < b.minConcurrentShare()*float64(l.Counts[mergesRecorded])
}

func (b *builder) concurrencySummary(l *sim.Ledger) string {
	n, of := l.Counts[mergesConcurrent], l.Counts[mergesRecorded]
	return fmt.Sprintf("%d of %d recorded merges were truly concurrent, %.1f %%; at least %.1f %% must be", n, of, 100*float64(n)/float64(of), 100*b.minConcurrentShare())
}
