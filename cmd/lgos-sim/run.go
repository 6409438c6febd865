package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/text/meter"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// runsDir is the default directory for records.
const runsDir = "results/runs"

// runFlags are the flags of run.
type runFlags struct {
	seed, luck        uint64
	seeds, out, junit string
	nodes, jobs       int
	workers, runs     int
	failFast          bool
	set               []string
	device            string
	maxWall           time.Duration
	maxEvents         uint64
	maxMem            string
	record            []string
	all, poison       bool
	profile, strict   bool
	against           againstFlags
	noExcuse          noExcuseFlag
	enforce           enforceFlag
	variant           variantFlag
	adapter           string

	seedGiven bool // --seed or --seeds replaces the seeds that scenarios name
}

func newRun() *cobra.Command {
	f := &runFlags{}
	cmd := &cobra.Command{
		Use:   "run NAME|FILE|FOLDER…",
		Short: "Run scenarios with one seed or many, and save the results",
		Long: `Run built-in scenarios or scenario files. NAME@SEED sets the seed of one scenario, and NAME:NODES
its size. A folder stands for the .yaml and .yml files in it and in its subfolders.

A single run writes its record, plan and report to --out. Several runs write them to
--out/NAME-SEED, with a combined report in --out and one line per run in --out/index.txt, which
keeps the lines of earlier runs. A checker or fault that had nothing to do in fewer than half of a
scenario's seeds is counted and excused. If two scenarios have the same name and seed, the results
of the second are called NAME_2.`,
		Example: `  lgos-sim run partition-heal --nodes 1000 --seed 7
  lgos-sim run --all --seeds 1..50 --nodes 60 --jobs 2 --junit junit.xml
  lgos-sim run partition-heal --against v0.1
  lgos-sim run two-writers --set trace=friendsforever.json.gz`,
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args) },
	}
	fs := cmd.Flags()
	fs.Uint64Var(&f.seed, "seed", 1, seedUsage)
	fs.Uint64Var(&f.luck, "luck", 0, "network seed: varies only packet delay and loss (default: from --seed)")
	fs.StringVar(&f.seeds, "seeds", "", "run every seed of `SEEDS`, such as 1..50, 1-50 or 1,2,3")
	fs.IntVar(&f.runs, "runs", 0, "run `N` seeds, counting up from --seed")
	fs.BoolVar(&f.failFast, "fail-fast", false, "start no more runs after one has failed")
	fs.IntVar(&f.nodes, "nodes", 0, "number of nodes (default: the scenario's)")
	fs.StringArrayVar(&f.set, "set", nil, "override a setting, as `KEY=VALUE`; describe lists the keys")
	fs.IntVarP(&f.jobs, "jobs", "j", 0, "number of parallel runs (default: one per core)")
	fs.IntVar(&f.workers, "workers", 0, workersUsage)
	fs.StringVar(&f.out, "out", "", "`FOLDER` for the results (default "+runsDir+"/NAME-SEED)")
	fs.StringVar(&f.junit, "junit", "", "write JUnit XML to `FILE`")
	fs.StringVar(&f.device, "device", "auto", "device for compute jobs: cpu, webgpu or auto")
	f.variant.add(cmd)
	addAdapterFlag(cmd, &f.adapter)
	fs.DurationVar(&f.maxWall, "max-wall", 0, "stop a run as unknown after this much real time")
	fs.Uint64Var(&f.maxEvents, "max-events", 0, "stop a run as unknown after this many events")
	fs.StringVar(&f.maxMem, "max-mem", "", "stop a run as unknown if the heap exceeds `SIZE`, such as 2GB")
	fs.StringSliceVar(&f.record, "record", nil, "save the inputs of `HOSTS`, such as 3,7-9 or a group, for replay --host")
	f.against.add(fs)
	f.noExcuse.add(fs)
	f.enforce.add(fs)
	fs.BoolVar(&f.all, "all", false, "run every built-in scenario")
	fs.BoolVar(&f.strict, "strict", false, strictUsage)
	fs.BoolVar(&f.poison, "poison", false, "overwrite buffers after use, to find code that retains them")
	fs.BoolVar(&f.profile, "profile", false, "write cpu.pprof and heap.pprof to --out, for go tool pprof")
	return cmd
}

// job is one run to execute.
type job struct {
	scenario scenarios.Scenario
	seed     uint64
	nodes    int    // 0 means --nodes
	file     string // the scenario's file; empty for a built-in one
	label    string // see results.Record.Label
}

// jobResult is the result of a job.
type jobResult struct {
	record  *results.Record
	dir     string
	replay  string
	err     error
	skipped bool
	hung    bool // its goroutine still uses a core

	panicked bool // err is a panic of the simulator itself
}

// result returns what the job contributes to the outcome of run.
func (d jobResult) result() results.Result {
	switch {
	case d.panicked:
		return results.Result{Outcome: results.Fail}
	case d.record == nil:
		return results.Result{Outcome: results.Unknown}
	}
	return d.record.Result()
}

func (f *runFlags) run(cmd *cobra.Command, args []string) error {
	order, err := f.begin(cmd, args)
	if err != nil {
		return err
	}
	defer order.release()
	jobs, set, out := order.jobs, order.set, order.out
	several := len(jobs) > 1
	defer tuneGC(f.firstGCPercent(jobs), set.Limits.MaxMem)()
	set.Stop = interrupted(cmd.Context())
	every := meter.FirstLine
	if several {
		every = 0
	}
	m := meter.New(cmd.OutOrStdout(), every)
	p := printerOf(cmd)
	p.Writer = m
	if !several {
		set.Ready = func(nodes int) {
			p.head(fmt.Sprintf("%s seed %d", jobs[0].scenario.Name, jobs[0].seed), nodes, f.device)
		}
	}
	var once sync.Once
	set.Say = func(missing string) { once.Do(func() { p.row("note    ", fallbackNote(missing)) }) }
	set.Downloading = func(notice string) { p.row("note    ", notice) }
	set.Transfer = meter.Transfers(m)
	finished := f.runJobs(cmd.Context(), jobs, set, m, func(j job, o *scenarios.Outcome) jobResult { return f.save(j, o, out, len(jobs)) }, func(d jobResult) {
		if several && d.record != nil {
			p.line(d.record, d.replay)
			p.explainKnown("  explain ", d.record, shell.Path(d.dir))
			if p.verbose {
				p.details(d.record)
			}
		}
	})
	m.Close()
	if several {
		summarizeSeeds(p, jobs, finished)
	}
	return f.finish(p, finished, out, several)
}

// listJobs lists the runs: every scenario with every seed.
func (f *runFlags) listJobs(stderr io.Writer, args []string) ([]job, error) {
	seeds := []uint64{f.seed}
	if f.seeds != "" {
		var err error
		if seeds, err = listSeeds(f.seeds); err != nil {
			return nil, fmt.Errorf("--seeds %s: %w", f.seeds, err)
		}
	}
	if f.all {
		if len(args) > 0 {
			return nil, fmt.Errorf("--all cannot be combined with %s: give one or the other", args[0])
		}
		for _, s := range f.against.mixable(stderr, runnable(stderr, scenarios.All()), f.nodes) {
			args = append(args, s.Name)
		}
	}
	if len(args) == 0 {
		return nil, fmt.Errorf("no scenario given: give a name, a file or --all; lgos-sim list shows the names")
	}
	named := args
	args, err := expandFolders(stderr, args)
	if err != nil {
		return nil, err
	}
	var kept []string
	var jobsOf [][]job // by index of kept
	for _, arg := range args {
		seeds := seeds
		name, nodes := splitNodes(arg)
		name, seed, own := splitSeed(name)
		if own {
			seeds = []uint64{seed}
		}
		s, err := findScenario(name)
		if err != nil {
			return nil, err
		}
		if !own && !f.seedGiven && s.Seed != 0 {
			seeds = countFrom(s.Seed, len(seeds))
		}
		noteReplacedSeed(stderr, name, s, seeds...)
		if !slices.Contains(named, arg) && leftOutForExec(stderr, name, s) {
			continue
		}
		err = cmp.Or(scenarios.CheckExec(s), reportWarnings(stderr, name, s, f.strict))
		if err != nil {
			return nil, err
		}
		j := job{scenario: s, nodes: nodes}
		if _, listed := scenarios.Find(name); !listed {
			j.file = name
		}
		var jobs []job
		for _, j.seed = range seeds {
			jobs = append(jobs, j)
		}
		kept = append(kept, arg)
		jobsOf = append(jobsOf, jobs)
	}
	if len(kept) == 0 {
		return nil, fmt.Errorf("every scenario of %s is left out", named[0])
	}
	labelJobs(stderr, kept, jobsOf)
	return slices.Concat(jobsOf...), nil
}

func (f *runFlags) settings() (scenarios.Settings, error) {
	set := scenarios.Settings{Workers: f.workers, Luck: f.luck, Nodes: f.nodes, Device: f.device, Poison: f.poison, Limits: scenarios.Limits{MaxWall: f.maxWall, MaxEvents: f.maxEvents}}
	f.against.apply(&set)
	set.Variant = string(f.variant)
	set.Adapter = f.adapter
	var err error
	if set.Set, err = parseSet(f.set); err != nil {
		return set, err
	}
	set.Set = f.enforce.addTo(f.noExcuse.addTo(set.Set))
	set.Limits.MaxMem, err = parseMaxMem(f.maxMem)
	if err != nil {
		return set, err
	}
	return set, checkWorkers(set)
}

// parseMaxMem returns the bytes of --max-mem, or 0 without the flag.
func parseMaxMem(text string) (int64, error) {
	if text == "" {
		return 0, nil
	}
	size, err := parseSize(text)
	if err != nil {
		return 0, fmt.Errorf("--max-mem %s: %w", text, err)
	}
	return size, nil
}

const workersUsage = "split one run over `N` threads (default: the sequential engine)"

func checkWorkers(set scenarios.Settings) error {
	if set.Workers > 0 && set.Limits.MaxEvents > 0 {
		return fmt.Errorf("--workers cannot stop at the exact event that --max-events gives: remove one of them")
	}
	return eachWithin("--workers", []int{set.Workers}, 0, sim.MaxWorkers)
}

func parseSet(pairs []string) (map[string]string, error) {
	set := map[string]string{}
	for _, kv := range pairs {
		k, v, ok := strings.Cut(kv, "=")
		if !ok || k == "" {
			return nil, fmt.Errorf("--set %s: write KEY=VALUE", kv)
		}
		if old, twice := set[k]; twice {
			return nil, fmt.Errorf("--set %s is given twice, as %s and %s", k, old, v)
		}
		set[k] = v
	}
	return set, nil
}

// interrupted returns a Stop function that gives a reason once ctx has ended.
func interrupted(ctx context.Context) func() string {
	return func() string {
		if ctx.Err() != nil {
			return "interrupted"
		}
		return ""
	}
}

// runJobs runs the jobs in parallel and passes the results to say in job order. After an error in a scenario or a
// setting, after a hang, or after a failure with --fail-fast, it starts no more jobs, but finishes the running ones.
func (f *runFlags) runJobs(ctx context.Context, jobs []job, set scenarios.Settings, m meter.Meter, save func(job, *scenarios.Outcome) jobResult, say func(jobResult)) []jobResult {
	workers := f.jobs
	if workers <= 0 {
		workers = runtime.GOMAXPROCS(0)
	}
	workers = min(workers, len(jobs))
	set.Alone = workers == 1
	finished := make([]jobResult, len(jobs))
	var mu sync.Mutex
	next, reported, stop := 0, 0, false
	ready := make([]bool, len(jobs))
	var wait sync.WaitGroup
	for range workers {
		wait.Go(func() {
			for {
				mu.Lock()
				i := next
				next++
				skip := stop || ctx.Err() != nil
				mu.Unlock()
				if i >= len(jobs) {
					return
				}
				d := jobResult{skipped: skip}
				if !skip {
					d = f.runJob(jobs[i], set, m, save)
				}
				mu.Lock()
				finished[i], ready[i] = d, true
				stop = stop || d.err != nil || d.hung || f.stopsAfter(d)
				for reported < len(jobs) && ready[reported] {
					say(finished[reported])
					reported++
				}
				mu.Unlock()
			}
		})
	}
	wait.Wait()
	return finished
}

// stopsAfter reports whether --fail-fast applies to a result.
func (f *runFlags) stopsAfter(d jobResult) bool {
	return f.failFast && d.result().Outcome == results.Fail
}

func (f *runFlags) runJob(j job, set scenarios.Settings, m meter.Meter, save func(job, *scenarios.Outcome) jobResult) (d jobResult) {
	defer func() {
		if r := recover(); r != nil {
			d = jobResult{panicked: true, err: fmt.Errorf("%s@%d: the simulator itself panicked: %v\n%s", j.scenario.Name, j.seed, r, debug.Stack())}
		}
	}()
	update, end := showRun(m, fmt.Sprintf("%s@%d", j.scenario.Name, j.seed))
	defer end()
	set.Seed, set.Progress, set.Set = j.seed, update, maps.Clone(set.Set)
	set.Nodes = cmp.Or(j.nodes, set.Nodes)
	set.ConcurrentCheckers = set.Alone && runtime.GOMAXPROCS(0) > 1 && cmp.Or(set.Nodes, j.scenario.Nodes) > smallRunNodes
	var err error
	set.Record, err = (&target{scenario: j.scenario, seed: j.seed}).parseHosts("--record", f.record, set)
	if err != nil {
		return jobResult{err: err}
	}
	run := scenarios.Run
	if f.profile {
		run = profiled
	}
	o, err := run(j.scenario, set)
	if err != nil {
		return jobResult{err: err}
	}
	o.Record.Strict = f.strict
	d = save(j, o)
	d.hung = o.Record.Problem.Hung()
	return d
}

func firstError(a, b error) error {
	if a != nil {
		return a
	}
	return b
}

// eachWithin checks that the values of a flag are in a range.
func eachWithin(flag string, list []int, least, most int) error {
	for _, n := range list {
		if n < least || n > most {
			return fmt.Errorf("%s %d is not in %d..%d", flag, n, least, most)
		}
	}
	return nil
}
