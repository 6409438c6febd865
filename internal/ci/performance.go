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

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const (
	performancePhase = "performance" // also the folder in Out for the built-in scenarios that are compared
	performanceSeeds = 12            // the fewest of a scenario
)

// Performance says whether ci compares delays and bytes with an earlier build, and whether it does anything else.
type Performance string

// The values of Options.Performance. The empty one is PerformanceOn.
const (
	PerformanceOn   Performance = "on"
	PerformanceOff  Performance = "off"
	PerformanceOnly Performance = "only" // it gets the whole budget, and needs none
)

// errEarlierBuild marks a scenario that the earlier build cannot measure as this one does. The commit is not to blame.
var errEarlierBuild = errors.New("the earlier build")

// benchmark is a scenario whose delays and bytes are compared.
type benchmark struct {
	Source
	builtIn bool // it has no file of the user's
	nodes   int
	metrics []string
}

// benchmarks returns the shard's named scenarios, or else its part of the default ones.
func (r *runner) benchmarks() (list []benchmark) {
	add := func(src *Source, nodes int) {
		list = append(list, benchmark{*src, !src.IsFile(), nodes, performanceMetrics()})
	}
	switch {
	case !r.Own:
		for i, b := range defaultBenchmarks() {
			if r.Shard.has(i) {
				list = append(list, b)
			}
		}
	case r.Performance == PerformanceOnly:
		for i := range r.chosen {
			src := &r.chosen[i].Source
			add(src, r.sizeOf(src, r.firstSettings(src, "ci/"+src.Scenario.Name)))
		}
	default:
		for _, run := range r.report.Scenarios {
			add(run.source, run.nodes)
		}
	}
	return list
}

// comparePerformance measures delays and bytes in this build and the earlier one. If that is required, it runs even after a
// failure, may take all the time that the sweep leaves, and does not pass unless it has compared something.
func (r *runner) comparePerformance() error {
	p := &r.report.performance
	list := r.benchmarks()
	p.gate = gate.Gate{Limit: r.FailSlower, Tables: len(list)}
	p.required = r.FailSlower != nil || r.Performance == PerformanceOnly
	wanted := p.required || r.Before != nil && len(r.report.Finds) == 0
	if !wanted || len(list) == 0 || r.Performance == PerformanceOff {
		return nil
	}
	var share time.Duration
	if r.Budget > 0 {
		share = r.time.searchLeft()
	}
	if !p.required {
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
		r.leaveGateUndecided(cmp.Or(r.whyStopped(ctx), r.nothingToCompare()))
		return nil
	}
	p.with = r.before.Name
	for _, b := range list {
		err := p.add(b, func(from, to int) ([]pair, error) { return r.measurePairs(ctx, b, from, to) })
		if err == nil {
			continue
		}
		p.skip(b.Arg, err.Error())
		if !errors.Is(err, errEarlierBuild) {
			r.leaveGateUndecided(err.Error())
		}
	}
	if why := p.whyUndecided(); why != "" {
		r.leaveGateUndecided(why)
	}
	return nil
}

// leaveGateUndecided keeps ci from passing, if the comparison is required. The first reason stays.
func (r *runner) leaveGateUndecided(why string) {
	p := &r.report.performance
	if p.required && p.undecided == "" {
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

// measurePairs runs a benchmark in both builds, at its seeds with the indices from..to-1, up to the first error.
func (r *runner) measurePairs(ctx context.Context, b benchmark, from, to int) ([]pair, error) {
	dir, err := os.MkdirTemp("", "lgos-performance-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	file := b.Arg
	set := scenarios.Settings{Nodes: b.nodes, Device: "cpu", Limits: r.limits()}
	if b.builtIn {
		// The earlier build may have another scenario of this name, and may not know an asserted metric.
		b.Scenario.Assert = nil
		set.Set = shortTrace(&b.Scenario)
		file, err = r.saveBenchmark(b.Scenario)
		if err != nil {
			return nil, err
		}
	}
	if b.nodes != b.Scenario.Nodes {
		set.Set = b.Scenario.ForVariation(set.Set)
	}
	if b.nodes > SmallNodes { // the limit is meant for small runs
		set.Limits.MaxEvents = 0
	}
	running, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	set.Stop = stopWith(running, cutBudget)
	pairs := make([]pair, to-from)
	r.parallel(len(pairs), func(i int) {
		set := set
		set.Seed = r.seedOf(fmt.Sprintf("ci/performance/%s/%d", b.Scenario.Name, from+i))
		pairs[i].seed = set.Seed
		var err error
		pairs[i].before, err = r.runEarlier(running, file, set, filepath.Join(dir, fmt.Sprint(i)))
		if err == nil {
			pairs[i].after, err = r.runCurrent(withModelOf(pairs[i].before, b.Scenario), set)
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

// withModelOf returns a scenario whose unreliable messages bypass the window if they do in the earlier build, so that the gate
// compares the nodes and not the models of the network.
func withModelOf(earlier *results.Record, s scenarios.Scenario) scenarios.Scenario {
	if s.Network.SharesWindow() && settingOf(earlier, "unreliable") == "" {
		s.Network.Unreliable = "bypass"
	}
	return s
}

// saveBenchmark writes a built-in scenario for the earlier build. It stays in Out, so that a user can run it too.
func (r *runner) saveBenchmark(s scenarios.Scenario) (file string, err error) {
	text, err := s.YAML()
	if err != nil {
		return "", err
	}
	dir, err := filepath.Abs(filepath.Join(r.Out, performancePhase))
	if err != nil {
		return "", err
	}
	err = os.MkdirAll(dir, 0o755)
	if err != nil {
		return "", err
	}
	file = filepath.Join(dir, s.Name+".yaml")
	return file, results.WriteFile(file, text)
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
