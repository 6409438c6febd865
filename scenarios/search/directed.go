package search

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/mod/modfile"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/source/gobuild"
	"github.com/lifegraph-os/lgos-sim/internal/source/gotest"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// DirectedOptions configures a Director.
type DirectedOptions struct {
	Swarm // generates runs; it must have no Bases or Extensions

	// Since is the git revision from which the node in the working folder's module has changed. If it is empty, there is no
	// change to reach, and the search fills Corpus instead of reading it.
	Since  string
	Corpus string // a folder that says which generated runs reach which functions; may be empty
	Jobs   int    // parallel runs; 0 means one per core
	Say    func(string)
}

// Director searches where the node has changed. It builds the working folder's source with a probe in each changed block. It
// begins with the owners of the changed files, learns which other kinds of runs make a difference there, and makes more of those.
type Director struct {
	o          DirectedOptions
	change     change.Change
	functions  []string // the names of the function probes, while it fills a corpus
	execute    func(context.Context, probed.Request) (*probed.Result, error)
	children   *probed.Pool
	root, temp string
	confirmed  atomic.Bool // a run that reaches the change has been repeated in this process

	mu       sync.Mutex // guards the rest, while plans and scenarios run in parallel
	ran      []bool     // by block
	lineRuns []int      // by changed line: the runs that have executed it
	sum      DirectedSummary
}

// NewDirector builds the probes. Its error says in one line why there can be no directed search. Close the result.
func NewDirector(ctx context.Context, o DirectedOptions) (*Director, error) {
	w, err := gobuild.New(ctx)
	if err != nil {
		return nil, errors.New("it needs the go command and a clone of lgos-sim as the working folder")
	}
	d, err := buildDirector(w, o)
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(w.Temp))
	}
	return d, nil
}

func buildDirector(w gobuild.Builder, o DirectedOptions) (*Director, error) {
	mod, err := os.ReadFile(filepath.Join(w.Root, "go.mod"))
	if err != nil || modfile.ModulePath(mod) != change.Module {
		return nil, fmt.Errorf("%s is not a clone of lgos-sim", w.Root)
	}
	w.Cgo = scenarios.Build().Cgo // as this binary, so that the same scenarios can run
	node, err := instrument(w, o.Since)
	if err != nil {
		return nil, err
	}
	d := newDirector(o, node.change)
	d.functions, d.root, d.temp = node.functions, w.Root, w.Temp
	d.children.Binary = filepath.Join(w.Temp, "probed.exe") // Windows needs the suffix
	flags := []string{"-ldflags", "-s -w"}
	if !w.Cgo {
		flags = append(flags, "-tags", gobuild.NoGPU)
	}
	why, err := w.Compile(d.children.Binary, node.overlay, "build", probed.ChildPackage, flags...)
	if why != "" {
		return nil, fmt.Errorf("the node does not compile: %s", gobuild.FirstError(why))
	}
	for _, note := range node.notes {
		d.say("%s", note)
	}
	return d, err
}

func newDirector(o DirectedOptions, c *change.Change) *Director {
	if o.Jobs <= 0 {
		o.Jobs = runtime.GOMAXPROCS(0)
	}
	d := &Director{o: o, change: *c, ran: make([]bool, len(c.Blocks)), lineRuns: make([]int, len(c.Lines)), children: &probed.Pool{}}
	d.execute = d.children.Run
	d.sum.Tally, d.sum.Effort = map[results.Outcome]int{}, map[string]float64{}
	d.sum.Compared, d.sum.Files = len(c.ComparedFunctions()) > 0, changedFiles(c)
	return d
}

// probedNode is the node with probes.
type probedNode struct {
	change    *change.Change
	functions []string // as in Director
	overlay   change.Sources
	notes     []string // on what has no probe
}

// instrument returns the node with probes in what has changed since a revision or, without one, in all functions.
func instrument(w gobuild.Builder, since string) (node probedNode, err error) {
	if since == "" {
		sources, err := change.Read(w.Root)
		if err != nil {
			return node, err
		}
		node.change = &change.Change{}
		node.overlay, node.functions, err = change.FunctionOverlay(sources)
		return node, err
	}
	c, err := change.Since(w.Ctx, w.Root, since)
	if err != nil {
		return node, err
	}
	if len(c.Unaimed) > 0 {
		node.notes = append(node.notes, "the search cannot aim at these changes: "+c.UnaimedText())
	}
	err = c.ProbeExpressions(change.NewChecker(c.After, w.GoCommand))
	if err != nil {
		node.notes = append(node.notes, fmt.Sprintf("the changed conditions and values have no probes, so only lines are counted: %v", err))
	}
	node.change, node.overlay = c, c.Overlay()
	return node, nil
}

// Close ends the child processes and removes the probed build.
func (d *Director) Close() {
	d.children.Close()
	os.RemoveAll(d.temp)
}

func (d *Director) say(format string, args ...any) {
	if d.o.Say != nil {
		d.o.Say(fmt.Sprintf(format, args...))
	}
}

// probe runs a plan in a child, and notes which blocks have run.
func (d *Director) probe(ctx context.Context, q probed.Request) (*probed.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Hour) // for a hang that the simulator's watchdog cannot see, as during the setup
	defer cancel()
	q.Limits.MaxMem /= int64(d.o.Jobs) // the limit is for all runs together
	q.Blocks, q.Functions = len(d.ran), len(d.functions)
	r, err := d.execute(ctx, q)
	if err != nil {
		return nil, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.sum.CPU += r.CPU
	d.countReach(r)
	return r, nil
}

// RunShortTests runs the short tests of the packages that have changed.
func (d *Director) RunShortTests(ctx context.Context) *gotest.Result {
	return gotest.Short(ctx, d.root, d.change.EditedFolders(), d.o.Jobs)
}

// RunScenario is to scenarios.Run what RunPlan is to PlanFile.Run.
func (d *Director) RunScenario(s scenarios.Scenario, set scenarios.Settings) (*scenarios.Outcome, error) {
	plain := func(set scenarios.Settings) (*scenarios.Outcome, error) { return scenarios.Run(s, set) }
	p, err := scenarios.NewPlan(s, set)
	if err != nil {
		return plain(set)
	}
	return d.RunPlan(fmt.Sprintf("%s@%d", s.Name, set.Seed), p, set, plain)
}

// RunPlan runs a plan with probes, within the Limits and the Stop of set. The outcome may have only its Record and Plan. It leaves to
// plain, which runs in this process, whatever the child cannot run and every verdict that may become a finding. The name is for messages.
func (d *Director) RunPlan(name string, p *scenarios.PlanFile, set scenarios.Settings, plain func(scenarios.Settings) (*scenarios.Outcome, error)) (*scenarios.Outcome, error) {
	text, err := p.Bytes()
	if err != nil {
		return plain(set)
	}
	ctx, cancel := untilStopped(set.Stop)
	r, err := d.probe(ctx, probed.Request{Plan: text, Limits: set.Limits})
	cancel()
	if err != nil {
		return plain(set)
	}
	passed := r.Record.Grade().Outcome == results.Pass
	mustRepeat := !passed && !Idle(r.Record)
	if passed && len(r.Reached) > 0 {
		mustRepeat = !d.confirmed.Swap(true)
	}
	if !mustRepeat {
		return &scenarios.Outcome{Record: *r.Record, Plan: r.Plan}, nil
	}
	o, err := plain(set)
	if err == nil {
		d.agrees(name, r.Record, &o.Record)
	}
	return o, err
}

// untilStopped returns a context that ends once stop, which may be nil, gives a reason.
func untilStopped(stop func() string) (context.Context, context.CancelFunc) {
	const pollInterval = 100 * time.Millisecond
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		for stop != nil && ctx.Err() == nil {
			if stop() != "" {
				cancel()
			}
			time.Sleep(pollInterval)
		}
	}()
	return ctx, cancel
}

// Confirm repeats a failing run in this process, which has no probes. It reports false if the run then differs, which shows that
// this binary was not built from the working folder, or that the node is not deterministic.
func (d *Director) Confirm(ctx context.Context, run *DirectedRun) bool {
	if run.crashed || run.Record.Problem.Hung() || !run.Record.Repeatable() { // it would stop this process too, or end elsewhere
		return true
	}
	p, err := scenarios.ReadPlan(results.PlanName, run.Plan)
	if err != nil {
		return d.agrees(run.Name, run.Record, &results.Record{})
	}
	rec, err := runCandidate(ctx, p, scenarios.Settings{Limits: scenarios.Limits{MaxEvents: SweepEvents}, NoHashes: true}, nil)
	if err != nil {
		return ctx.Err() != nil || d.agrees(run.Name, run.Record, &results.Record{})
	}
	return d.agrees(run.Name, run.Record, rec)
}

// agrees compares a run of the probed build with the same run in this process, and notes the first difference.
func (d *Director) agrees(name string, probed, plain *results.Record) bool {
	complete := probed.Repeatable() && plain.Repeatable()
	if !complete || probed.Digest == plain.Digest && probed.Outcome == plain.Outcome {
		return true
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.sum.Differs == "" {
		d.sum.Differs = name
	}
	return false
}
