package ci

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// grace is how long runs may take to stop after they are cancelled.
const grace = 30 * time.Second

// sweepPhase is the Phase of findings from the sweep.
const sweepPhase = "the sweep"

// drawnName is the name by which a known failure refers to the scenarios that the sweep generates.
const drawnName = "drawn"

// sweep searches for the rest of the budget. It pauses while a finding is investigated.
func (r *runner) sweep() error {
	r.time.startSweep()
	if r.ctx.Err() != nil {
		r.report.Left = append(r.report.Left, "the sweep: "+cutInterrupted)
		return nil
	}
	if r.hung.Load() {
		r.report.Left = append(r.report.Left, "the sweep: "+cutAfterHang)
		return nil
	}
	if r.time.over() {
		r.report.Left = append(r.report.Left, "the sweep: "+cutBudget)
		r.report.Needed = max(r.report.Needed, budgetFor(nil, r.Jobs, r.Budget))
		return nil
	}
	if r.Own && len(r.swept) == 0 {
		if r.Shard.whole() { // other shards may have scenarios that can run
			r.report.Left = append(r.report.Left, "the sweep: every scenario was left out")
		}
		return nil
	}
	swarm, err := r.swarm()
	if err != nil {
		return err
	}
	r.begin("sweep")
	dir, err := os.MkdirTemp("", "lgos-ci-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	ctx, cancel := context.WithCancel(r.ctx)
	defer cancel()
	var wrong error
	limits := r.limits()
	limits.MaxWall, limits.MaxWallFailed = r.time.runLimit(), r.time.failedRunLimit()
	o := search.SweepOptions{
		Swarm: swarm, Strict: r.Strict, Fresh: swarm.DefaultFresh(), Runs: r.Runs, Jobs: r.Jobs, Out: dir, Repeat: r.Repeat,
		SaveAll: r.Base != nil || len(r.known) > 0, // only its record shows what else a run with an excused failure violates
		Limits:  limits, Say: r.say,
		Found: func(s search.SweepRun) {
			if err := r.sweepFound(s); err != nil && wrong == nil {
				wrong = err
				cancel()
			}
		},
	}
	if r.Again != nil {
		o.Again = func(ctx context.Context, n search.Recipe) (string, error) { return r.Again(ctx, swarm.Seed, n) }
	}
	type end struct {
		sum search.SweepSummary
		err error
	}
	done := make(chan end, 1)
	go func() {
		s, err := search.Sweep(ctx, o)
		done <- end{s, err}
	}()
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for {
		select {
		case e := <-done:
			r.report.Sweep, r.report.Swept = e.sum, true
			if e.sum.Runs == 0 && r.time.over() {
				r.report.Needed = max(r.report.Needed, budgetFor(nil, r.Jobs, r.Budget))
			}
			r.countSweepPasses(&e.sum)
			r.report.coverage.Add(triage.CoverageOfSweep(&e.sum, r.sweepCommand))
			if wrong != nil {
				return wrong
			}
			return e.err
		case <-tick.C:
			if r.time.over() {
				cancel()
				if r.time.searchLeft() < -grace && !r.time.investigating() {
					r.report.Left = append(r.report.Left, fmt.Sprintf("the sweep: a run of seed %d had not stopped %v after it was cancelled", swarm.Seed, grace))
					return nil // an endless step cannot be stopped, only abandoned
				}
			}
		}
	}
}

// swarm returns what the sweep draws its runs from. Named scenarios keep their size, up to the limit.
func (r *runner) swarm() (search.Swarm, error) {
	w := search.Swarm{Seed: r.report.sweepSeed(), Against: r.Against}
	if !r.Own {
		w.Nodes = r.Nodes
		w.Generator = search.NewestGenerator
		w.Set = r.enforceSetting()
		return w, nil
	}
	w.MaxNodes = r.report.Nodes
	for _, s := range r.swept {
		err := w.AddBase(s.Scenario)
		if err != nil {
			return w, err
		}
		r.report.SweepArgs = append(r.report.SweepArgs, s.Arg)
	}
	return w, nil
}

func (r *Report) sweepSeed() uint64 { return r.Shard.seed(r.Seed) }

// sweepCommand returns the command that repeats a run of the sweep, or "" if Options.Line is not set.
func (r *runner) sweepCommand(recipe search.Recipe) string {
	if r.Line == nil {
		return ""
	}
	return r.Line(r.report.sweepSeed(), recipe)
}

// sweepFound handles a run of the sweep that did not pass.
func (r *runner) sweepFound(s search.SweepRun) error {
	f := &Find{Outcome: s.Outcome, Phase: sweepPhase, Run: fmt.Sprintf("%s@%d", s.Scenario, s.Seed), Why: s.Why, Runs: r.started + s.Number + 1}
	f.Line = r.sweepCommand(s.Recipe)
	if !r.Own {
		s.Scenario = drawnName
	}
	kinds := []search.Kind{withOutcome(s.Kind(), s.Outcome)}
	if s.Dir == "" || s.Checker == "determinism" { // it was not saved because its kind is frequent, or only its repetition differs
		// An entry may also name a panic or an invalid run by the grade's name, "run".
		if r.excuse(kinds[0], s.Scenario, s.Seed) == "" && r.excuse(search.Kind{Checker: s.Checker}, s.Scenario, s.Seed) == "" {
			r.countViolations(s.Cases, f, s.Scenario, s.Seed, nil)
			_, err := r.addFinding(kinds, f, s.Scenario, s.Seed, nil, nil)
			return err
		}
	}
	if s.Dir == "" {
		r.report.Excused++
		return nil
	}
	rec, err := results.Load(s.Dir)
	if err != nil {
		return err
	}
	plan, err := os.ReadFile(filepath.Join(s.Dir, results.PlanName))
	if err != nil {
		return err
	}
	onlyDiffers := s.Checker == "determinism" && rec.Grade().Outcome != results.Fail
	if onlyDiffers {
		r.report.Excused++
		return nil
	}
	if kinds, _ = r.splitKnown(rec, s.Scenario, s.Seed); len(kinds) == 0 {
		r.report.Excused++
		return nil
	}
	_, err = r.addFinding(kinds, f, s.Scenario, s.Seed, plan, rec)
	return err
}

// countSweepPasses credits the sweep's passing runs, which it does not report singly, to the known failures that cover
// all generated scenarios.
func (r *runner) countSweepPasses(s *search.SweepSummary) {
	for i := range r.known {
		if k := r.known[i].Known; k.Scenario == drawnName && k.Seeds == allSeeds() && !r.Own {
			r.known[i].Passed += s.Tally[results.Pass]
		}
	}
}
