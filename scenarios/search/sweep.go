package search

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// SweepOptions configures a sweep. The choice of runs depends only on Swarm, Fresh and Ahead.
type SweepOptions struct {
	Swarm
	Fresh  float64       // share of newly generated runs; the rest mutate runs that produced new features
	Runs   int           // 0 means no limit
	For    time.Duration // start no run after this much wall time; 0 means no limit
	Jobs   int           // parallel runs in this process; 0 means one per core
	Crew   Crew          // executes the runs in other processes; nil means in this one
	Ahead  int           // limit on runs started but not yet merged; 0 means 32. It affects which runs are chosen
	Out    string        // directory for the history and the findings
	Resume bool          // fail unless there are runs to resume from
	Strict bool          // a warning about steps or assertions makes a run a finding, unless the run is mutated
	Limits scenarios.Limits
	Seat   func(sim.HostID, sim.Seat) sim.Seat // see scenarios.Settings

	// Repeat is the share of runs that Again repeats in a separate process. Again returns that run's digest.
	Repeat float64
	Again  func(ctx context.Context, r Recipe) (digest string, err error)

	Found func(SweepRun)       // called for each finding, in number order
	Tick  func(s SweepSummary) // called after every run
	Say   func(what string)    // receives warnings
	Open  func(SweepKey) error // called with the sweep's key before the first run

	Warn func(scenario, warning string) // receives the warnings about each step and assertion, from the first run with any

	SaveAll bool // every finding gets a directory, however frequent its kind is

	InputFiles []string // are not removed with an earlier finding in whose directory they lie
}

// defaultAhead is the default of Ahead. Run n is chosen from the results of runs up to n-Ahead, so up to Ahead runs can
// execute in parallel without affecting the choice.
const defaultAhead = 32

// bareShare is the share of runs that are repeated without the coverage observer, to measure its cost.
const bareShare = 0.02

// SweepEvents stops a run that never becomes idle before it exhausts memory. It is three times what the longest
// scenario needs, and fifteen times the longest generated run. As a count, it stops at the same event on any machine.
const SweepEvents = 5_000_000

// maxSavedPerKind is how many findings of one kind get a directory. The rest can be replayed from their recipes.
const maxSavedPerKind = 20

// sweep is the state of a running sweep.
type sweep struct {
	hung bool // a run hung in this process
	SweepOptions
	ctx     context.Context
	history history
	inputs  []inputs // see readInputs; nil if they cannot be known
	began   time.Time
	cpu     time.Duration
	mu      sync.Mutex
	changed *sync.Cond
	recipes []Recipe          // those chosen so far, by number
	done    map[int]*SweepRun // not yet merged
	next    int               // the next run to start
	merged  int               // numbers below it are merged
	corpus  *corpus
	sum     SweepSummary
	sorts   map[string]int
	err     error
	inside  time.Duration // worker time spent in runs
	outside time.Duration // all other worker time, except repeats

	warnedIn map[string]int // by scenario and step or assertion: the first run that warned about it

	spent   time.Duration  // CPU time of the pool's processes
	digests map[int]string // of the runs already counted
	workers map[string]bool
	data    map[int]*SweepRun // the pool's first run of each scenario
}

// Sweep runs until it reaches a limit and returns a summary. Runs that an earlier sweep with the same key left in Out
// count as done. An error means that the options or the setup are wrong.
func Sweep(ctx context.Context, o SweepOptions) (SweepSummary, error) {
	if err := spec.CheckExtensions(o.Extensions); err != nil {
		return SweepSummary{}, err
	}
	if err := o.CheckThemes(); err != nil {
		return SweepSummary{}, err
	}
	if o.Jobs <= 0 {
		o.Jobs = runtime.GOMAXPROCS(0)
	}
	if o.Ahead <= 0 {
		o.Ahead = defaultAhead
	}
	o.Jobs = min(o.Jobs, o.Ahead)
	if o.Limits.MaxEvents == 0 {
		o.Limits.MaxEvents = SweepEvents
	}
	w := &sweep{SweepOptions: o, ctx: ctx, began: time.Now(), cpu: scenarios.CPUTime(), done: map[int]*SweepRun{}, corpus: newCorpus(), sorts: map[string]int{},
		digests: map[int]string{}, workers: map[string]bool{}, data: map[int]*SweepRun{}, warnedIn: map[string]int{}}
	w.changed = sync.NewCond(&w.mu)
	w.sum = SweepSummary{Key: w.key(), Tally: map[results.Outcome]int{}, Sorts: map[string]int{}, First: map[string]SweepRun{}, Jobs: o.Jobs}
	w.sum.Bases = make([]BaseTally, len(o.Bases))
	for range o.Ahead {
		w.recipes = append(w.recipes, w.firstRecipe(len(w.recipes)))
	}
	w.pinInputs()
	file := filepath.Join(o.Out, HistoryName)
	_, err := os.Stat(file)
	switch why := w.sum.Unresumable; {
	case why != "" && o.Resume:
		return w.sum, fmt.Errorf("--resume: earlier runs may be stale, because %s: remove the flag to start again", why)
	case why != "" && err == nil:
		w.say("the sweep starts again, because " + why)
	}
	h, err := openHistory(file, o.Say)
	if err != nil {
		return w.sum, err
	}
	w.history = h
	defer h.close()
	old, err := h.begin(w.sum.Key)
	if err != nil {
		return w.sum, err
	}
	if o.Resume && len(old) == 0 {
		return w.sum, fmt.Errorf("--resume: %s has no run of this sweep: the seed, scenarios, data files, settings and build must all match", o.Out)
	}
	err = w.removeStaleFindings(old)
	if err != nil {
		return w.sum, err
	}
	if o.Open != nil {
		if err := o.Open(w.sum.Key); err != nil {
			return w.sum, err
		}
	}
	if err := w.resume(old); err != nil {
		return w.sum, err
	}
	stop := context.AfterFunc(ctx, func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.changed.Broadcast()
	})
	defer stop()
	if o.Crew != nil {
		w.err = w.coordinate()
	} else {
		var wait sync.WaitGroup
		for range o.Jobs {
			wait.Go(w.work)
		}
		wait.Wait()
	}
	w.finish()
	return w.sum, w.err
}

// resume merges the runs from the history.
func (w *sweep) resume(old []SweepRun) error {
	for i := range old {
		w.done[old[i].Number] = &old[i]
		w.digests[old[i].Number] = old[i].Digest
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.sum.Resumed = len(old)
	return w.merge(false)
}

// work executes runs until none is left to start. It locks its thread, so that thread CPU time measures its runs.
func (w *sweep) work() {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	for {
		w.mu.Lock()
		for w.next >= len(w.recipes) && w.mayStartRun() {
			w.changed.Wait() // for earlier runs to finish
		}
		for w.done[w.next] != nil {
			w.next++
		}
		if !w.mayStartRun() || w.next >= len(w.recipes) {
			more := w.mayStartRun()
			w.mu.Unlock()
			if more {
				continue
			}
			return
		}
		n := w.next
		r := w.recipes[n]
		w.next++
		w.mu.Unlock()

		run, inside, _, err := w.RunOne(w.ctx, n, r)
		began := threadTime()
		if err == nil && run != nil {
			err = w.store(run)
		}
		w.mu.Lock()
		w.inside += inside
		w.outside += threadTime() - began
		if run != nil {
			w.outside += run.Around
			if run.hung && !w.hung {
				w.hung = true
				if w.Say != nil {
					w.Say("a run hung and cannot be stopped in this process: the sweep starts no more runs")
				}
			}
		}
		switch {
		case err != nil:
			if w.err == nil && w.ctx.Err() == nil {
				w.err = err
			}
		case run != nil:
			w.done[n] = run
			if err := w.merge(true); err != nil && w.err == nil {
				w.err = err
			}
		}
		w.changed.Broadcast()
		w.mu.Unlock()
		if run == nil {
			return // interrupted: a resumed sweep repeats the run
		}
	}
}

// mayStartRun reports whether another run may start.
func (w *sweep) mayStartRun() bool {
	return w.err == nil && !w.hung && w.ctx.Err() == nil && (w.Runs == 0 || w.next < w.Runs) && (w.For == 0 || time.Since(w.began) < w.For)
}

// store writes a run to the history. A finding is first saved to a directory.
func (w *sweep) store(r *SweepRun) error {
	err := w.checkInputs(r)
	if err != nil {
		return err
	}
	w.mu.Lock()
	keep := r.Sort != "" && r.Plan != nil && (w.SaveAll || w.sorts[r.Sort] < maxSavedPerKind)
	if r.Sort != "" {
		w.sorts[r.Sort]++
	}
	w.mu.Unlock()
	if keep {
		r.Dir = filepath.Join(w.Out, w.findingName(r.Scenario, r.Number))
		if err := r.Record.Save(r.Dir, r.Plan); err != nil {
			return err
		}
	}
	if keep && len(r.Log) > 0 {
		if err := results.WriteFile(filepath.Join(r.Dir, external.LogName), r.Log); err != nil {
			return err
		}
	}
	r.Record, r.Plan, r.Log = nil, nil, nil
	return w.history.add(r)
}

// merge adds finished runs in number order and chooses one new recipe for each. The caller holds the lock.
func (w *sweep) merge(notify bool) error {
	for w.done[w.merged] != nil {
		r := w.done[w.merged]
		if r.Recipe.String() != w.recipes[w.merged].String() {
			return fmt.Errorf("run %d of the history is %s but this build generates %s: use another --out", r.Number, r.Recipe, w.recipes[w.merged])
		}
		delete(w.done, w.merged)
		w.merged++
		w.next = max(w.next, w.merged)
		r.Fresh = w.corpus.feed(r.Recipe, r.Features)
		isIdle := w.version() >= 3 && r.Inert() // its mutations would mostly be idle too
		if isIdle || r.Recipe.Theme() != "" {   // a new focused run costs no more than a mutation, and has a pattern
			w.corpus.drop(r.Recipe)
		}
		w.recipes = append(w.recipes, w.choose(len(w.recipes)))
		w.sum.add(r)
		err := w.addToBase(r)
		if err != nil {
			return err
		}
		if r.Sort != "" && w.Found != nil && notify {
			w.Found(*r)
		}
		if w.Tick != nil && notify {
			w.measure()
			w.Tick(w.sum)
		}
	}
	return nil
}

// addToBase counts a run for the scenario that it was made from, and passes on its new warnings.
func (w *sweep) addToBase(r *SweepRun) error {
	if len(w.Bases) == 0 {
		return nil
	}
	s, set, v, err := w.make(r.Recipe)
	if err != nil {
		return err
	}
	w.sum.Bases[r.Recipe[0]%len(w.Bases)].add(r, v)
	w.sum.LeftOut.Add(&s, set)
	w.sum.addToScenario(r)
	for _, warning := range r.Warnings {
		subject, _, _ := strings.Cut(warning, ":") // the rest may differ from seed to seed
		key := r.Scenario + " " + subject
		first, seen := w.warnedIn[key]
		if w.Warn != nil && (!seen || first == r.Number) {
			w.warnedIn[key] = r.Number
			w.Warn(r.Scenario, warning)
		}
	}
	return nil
}

// choose returns the recipe of run n: newly generated, or a mutation of a corpus entry.
func (w *sweep) choose(n int) Recipe {
	first := w.firstRecipe(n)
	if first.Theme() != "" {
		return first
	}
	r := sim.Seed(w.Seed).Stream(fmt.Sprintf("sweep/choice/%d", n))
	if r.Float64() < w.Fresh || len(w.corpus.entries) == 0 {
		return w.aim(first.Number())
	}
	return w.mutant(r, n)
}

func (w *sweep) mutant(r *rand.Rand, n int) Recipe { return append(slices.Clone(w.corpus.pick(r)), n) }

// key returns the sweep's identity: everything that determines its runs, but for what pinInputs adds.
func (w *sweep) key() SweepKey {
	k := SweepKey{Seed: w.Seed, Build: BuildHash(), Commit: Commit(), Nodes: w.Nodes, Fresh: w.Fresh}
	for _, base := range w.Bases {
		if s, err := base(); err == nil {
			text, _ := TextOf(s) // with its lines, which stored findings name
			k.Names = append(k.Names, fmt.Sprintf("%s/%08x", s.Name, sign(fmt.Sprint(text))))
		}
	}
	if w.Ahead != defaultAhead {
		k.Names = append(k.Names, fmt.Sprintf("ahead=%d", w.Ahead))
	}
	if w.MaxNodes != 0 {
		k.Names = append(k.Names, fmt.Sprintf("max-nodes=%d", w.MaxNodes))
	}
	if w.Limits.MaxMem != 0 {
		k.Names = append(k.Names, fmt.Sprintf("max-mem=%d", w.Limits.MaxMem))
	}
	if w.Seat != nil {
		k.Names = append(k.Names, "seat")
	}
	if w.Strict {
		k.Names = append(k.Names, "strict")
	}
	for _, name := range slices.Sorted(maps.Keys(w.Set)) {
		k.Names = append(k.Names, name+"="+w.Set[name])
	}
	if w.Against.Build != "" {
		k.Names = append(k.Names, w.Against.key())
	}
	if len(w.Themes) > 0 {
		k.Names = append(k.Names, themesKey+strings.Join(w.Themes, ","))
	}
	if w.generatesAll() {
		k.Names = append(k.Names, fmt.Sprint(generatorKey, w.Generator))
	}
	if len(w.Bases) == 0 {
		k.Names = append([]string{"drawn"}, k.Names...)
	}
	return k
}

// generatorKey precedes the version in the key of a sweep of generator 2 or later.
const generatorKey = "generator="

// themesKey precedes the themes in the key of a sweep that has only focused runs.
const themesKey = "themes="

// finish completes and stores the summary.
func (w *sweep) finish() {
	w.measure()
	w.sum.Interrupted = w.ctx.Err() != nil
	for _, m := range w.goals() {
		w.sum.Moments = append(w.sum.Moments, Moment{m.name, w.corpus.known[sign(momentPrefix+m.name)]})
	}
	w.sum.Reach = w.corpus.reach()
	if err := w.history.end(w.sum); err != nil && w.err == nil {
		w.err = err
	}
}

// measure updates the summary's timings for this session and its coverage counts.
func (w *sweep) measure() {
	w.sum.Wall, w.sum.CPU = time.Since(w.began), scenarios.CPUTime()-w.cpu
	w.sum.Inside, w.sum.Outside = w.inside, w.outside
	if w.Crew != nil { // everything that this process does is then overhead
		w.sum.Outside += w.sum.CPU
		w.sum.CPU += w.spent
		w.sum.Jobs = len(w.workers)
	}
	w.sum.Features, w.sum.Corpus = len(w.corpus.known), len(w.corpus.entries)
}

// drawn reports whether the sweep is of random scenarios, and so must reach every coverage goal.
func (k SweepKey) drawn() bool {
	return slices.Contains(k.Names, "drawn") && !slices.ContainsFunc(k.Names, func(n string) bool { return strings.Contains(n, "/") })
}

// Commit returns the commit of this build, with "-dirty" if it had uncommitted changes.
func Commit() string {
	b := scenarios.Build()
	if b.Dirty {
		return b.Commit + "-dirty"
	}
	return b.Commit
}
