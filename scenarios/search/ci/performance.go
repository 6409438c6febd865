package ci

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/catalog"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

const (
	performancePhase      = "performance"
	performanceConfidence = 0.95 // for all rows together
	performanceSeeds      = 12   // the fewest of a scenario
)

// errEarlierBuild marks a scenario that the earlier build cannot measure as this one does. The commit is not to blame.
var errEarlierBuild = errors.New("the earlier build")

// benchmark is a scenario whose delays and bytes are compared.
type benchmark struct {
	Source
	nodes   int
	metrics []string
}

// benchmarks returns the shard's named scenarios, or else its part of those with budgets.
func (r *runner) benchmarks() (list []benchmark) {
	if r.Own {
		for _, run := range r.report.Scenarios {
			list = append(list, benchmark{*run.source, run.nodes, performanceMetrics()})
		}
		return list
	}
	for i, s := range catalog.Budgeted() {
		b := benchmark{Source: Source{s.Name, s}, nodes: s.Nodes}
		for _, budget := range s.Assert {
			b.metrics = append(b.metrics, strings.TrimPrefix(budget.Metric, "traffic/"))
		}
		if r.Shard.has(i) {
			list = append(list, b)
		}
	}
	return list
}

// comparePerformance measures delays and bytes in this build and the earlier one. As a gate it runs even after a failure,
// may take all the time that the sweep leaves, and does not pass unless it has compared something.
func (r *runner) comparePerformance() error {
	p := &r.report.performance
	p.limit = r.FailSlower
	list := r.benchmarks()
	wanted := p.gates() || r.Before != nil && len(r.report.Finds) == 0
	if !wanted || len(list) == 0 {
		return nil
	}
	var share time.Duration
	if r.Budget > 0 {
		share = r.time.searchLeft()
	}
	if !p.gates() {
		share /= 2
	}
	ctx, cancel := within(r.ctx, share)
	defer cancel()
	r.begin(performancePhase)
	if r.whyStopped(ctx) == "" {
		err := r.findEarlierBuild(ctx)
		if err != nil {
			return err
		}
	}
	if r.before == nil {
		r.leaveGateUndecided(cmp.Or(r.whyStopped(ctx), "there is no earlier build"))
		return nil
	}
	p.with = r.before.Name
	confidence := 1 - (1-performanceConfidence)/float64(len(list))
	p.seeds = seedsFor(confidence)
	for _, b := range list {
		pairs, err := r.measurePairs(ctx, b, p.seeds)
		if err == nil {
			err = p.add(b, pairs, confidence)
		}
		if err == nil {
			continue
		}
		p.skip(b.Arg, err.Error())
		if !errors.Is(err, errEarlierBuild) {
			r.leaveGateUndecided(err.Error())
		}
	}
	if !p.hasInterval() {
		r.leaveGateUndecided("nothing could be compared")
	}
	return nil
}

// seedsFor returns a number of seeds with which a slowdown is significant even if one seed misses it narrowly.
func seedsFor(confidence float64) int {
	c := results.Comparison{Confidence: confidence}
	mostRows := make([]results.Measure, len(performanceMetrics())+len(comparedDelays()))
	return max(performanceSeeds, c.Least(mostRows)+1)
}

// leaveGateUndecided keeps ci from passing, if performance is a gate. The first reason stays.
func (r *runner) leaveGateUndecided(why string) {
	p := &r.report.performance
	if p.gates() && p.undecided == "" {
		p.undecided = why
		r.report.Left = append(r.report.Left, "the comparison of performance: "+why)
	}
}

// whyStopped returns why no more runs may start under ctx, or "".
func (r *runner) whyStopped(ctx context.Context) string {
	switch {
	case r.ctx.Err() != nil:
		return cutInterrupted
	case r.hung.Load():
		return cutAfterHang
	case ctx.Err() != nil || r.time.over():
		return cutBudget
	}
	return ""
}

// measurePairs runs a benchmark in both builds at the same seeds, up to the first error.
func (r *runner) measurePairs(ctx context.Context, b benchmark, seeds int) ([]pair, error) {
	dir, err := os.MkdirTemp("", "lgos-performance-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	file := b.Arg
	set := scenarios.Settings{Nodes: b.nodes, Device: "cpu", Limits: r.limits()}
	if !b.IsFile() {
		// The earlier build may have another scenario of this name, and may not know an asserted metric.
		b.Scenario.Assert = nil
		set.Set = shortTrace(&b.Scenario)
		file = filepath.Join(dir, "scenario.yaml")
		err = writeScenario(file, b.Scenario)
		if err != nil {
			return nil, err
		}
	}
	if b.nodes != b.Scenario.Nodes {
		set.Set = spec.ForVariation(&b.Scenario, set.Set)
	}
	if b.nodes > SmallNodes { // the limit is meant for small runs
		set.Limits.MaxEvents = 0
	}
	running, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	set.Stop = stopWith(running, cutBudget)
	pairs := make([]pair, seeds)
	r.parallel(seeds, func(i int) {
		set := set
		set.Seed = r.seedOf(fmt.Sprintf("ci/performance/%s/%d", b.Scenario.Name, i))
		var err error
		pairs[i].before, err = r.runEarlier(running, file, set, filepath.Join(dir, fmt.Sprint(i)))
		if err == nil {
			pairs[i].after, err = r.runCurrent(b.Scenario, set)
		}
		if err != nil {
			abort(err)
		}
	})
	if running.Err() != nil && r.whyStopped(ctx) != "" {
		return nil, errors.New(r.whyStopped(ctx))
	}
	return pairs, context.Cause(running)
}

func writeScenario(file string, s scenarios.Scenario) error {
	text, err := s.YAML()
	if err != nil {
		return err
	}
	return os.WriteFile(file, text, 0o644)
}

// runCurrent returns the record of a whole run of this build, whatever its checkers say.
func (r *runner) runCurrent(s scenarios.Scenario, set scenarios.Settings) (*results.Record, error) {
	if r.hung.Load() {
		return nil, errors.New(cutAfterHang)
	}
	rec, err := attempt(func(set scenarios.Settings) (*scenarios.Outcome, error) { return scenarios.Run(s, set) }, set)
	if err != nil {
		return nil, err
	}
	if rec.Problem.Hung() {
		r.hung.Store(true)
	}
	if why := cmp.Or(rec.Broke, rec.Cut); why != "" {
		return nil, fmt.Errorf("%s@%d ended early: %s", s.Name, set.Seed, firstLine(why))
	}
	return rec, nil
}

// runEarlier is runCurrent for the earlier build, which writes to the folder out.
func (r *runner) runEarlier(ctx context.Context, file string, set scenarios.Settings, out string) (*results.Record, error) {
	args := []string{"run", "--seed", fmt.Sprint(set.Seed), "--nodes", fmt.Sprint(set.Nodes), "--device", set.Device, "--out", out}
	if set.Limits.MaxEvents > 0 {
		args = append(args, "--max-events", fmt.Sprint(set.Limits.MaxEvents))
	}
	for key, value := range set.Set {
		args = append(args, "--set", key+"="+value)
	}
	args = append(args, strings.Fields(execFlag())...)
	c := exec.CommandContext(ctx, r.before.Binary, append(args, "--", file)...)
	c.Env = append(os.Environ(), "GOMAXPROCS=1")
	c.WaitDelay = time.Second
	var stderr strings.Builder
	c.Stderr = &stderr
	exit := c.Run() // a run that does not pass still has its metrics
	rec, err := results.Load(filepath.Join(out, results.FileName))
	if err != nil {
		why := cmp.Or(firstLine(stderr.String()), cmp.Or(exit, err).Error())
		return nil, fmt.Errorf("%w cannot run it: %s", errEarlierBuild, why)
	}
	if why := cmp.Or(rec.Broke, rec.Cut); why != "" {
		return nil, fmt.Errorf("%w ended early at seed %d: %s", errEarlierBuild, set.Seed, firstLine(why))
	}
	return rec, nil
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
