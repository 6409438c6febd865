// Package ci tests one commit within a time budget. It replays the regression plans, runs every scenario, and spends
// the rest on more seeds and a sweep. Each distinct failure is shrunk, explained and reported once, in the formats that
// CI systems read.
package ci

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync/atomic"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/filename"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Options configures Run. All random choices follow from Commit; without a Budget, so does the whole result.
type Options struct {
	Context   context.Context // cancelling it stops with the outcome unknown; may be nil
	Commit    string          // 7 to 64 hexadecimal digits, of which the first 7 are used
	Budget    time.Duration   // total wall-clock time; 0 is unlimited
	Runs      int             // runs of the sweep, and about as many in rounds of scenarios; 0 leaves only the budget
	Jobs      int             // parallel runs; 0 is one per core
	Nodes     int             // nodes per run; 0 is at most 60 for scenarios, and random in the sweep
	Out       string          // output folder
	Plans     []Plan
	Scenarios []Source
	Own       bool           // the sweep runs Scenarios instead of generated ones
	Against   search.Against // for the scenarios and the sweep; plans run as they are
	Known     []Known
	Today     time.Time // compared with the expiry dates of Known

	// For the sweep, as in search.SweepOptions: the share of runs that Again repeats in another process, and the
	// command line that reproduces a run.
	Repeat float64
	Again  func(ctx context.Context, seed uint64, r search.Recipe) (digest string, err error)
	Line   func(seed uint64, r search.Recipe) string

	// Before, if set, returns an earlier build with which passing runs are compared. It returns nil if there is no such
	// build.
	Before func(context.Context) (*search.Predecessor, error)

	Phase func(*Report, string) // called at the start of each phase
	Tell  func(*Find)           // called for each finding, once it is shrunk and explained
	Say   func(string)          // receives the sweep's notices
}

// Plan is a regression plan.
type Plan struct {
	File string
	Text []byte
}

// Source is a scenario and its name on the command line.
type Source struct {
	Arg      string
	Scenario scenarios.Scenario
}

// Report is the result of Run.
type Report struct {
	Commit      string
	Seed        uint64
	Budget      time.Duration
	Plans       []Trial
	Scenarios   []Trial
	Rounds      []Trial // the scenarios with more seeds; outcomes only, without records
	Nodes       int     // maximum number of nodes of a scenario
	Compared    Comparison
	Sweep       search.SweepSummary
	Swept       bool
	Excused     int // runs of the sweep that were known failures
	Finds       []*Find
	Untold      int      // distinct failures beyond maxFinds
	Known       []Fate   // the status of each known failure
	Left        []string // what was not done, and why
	Interrupted bool
	Took, CPU   time.Duration
}

// SmallNodes is the default size of scenarios in ci. All built-in ones must pass at this size.
const SmallNodes = 60

// runner holds the state of Run.
type runner struct {
	Options
	ctx     context.Context
	time    *budget
	cpu     time.Duration
	started int // runs started so far
	seen    map[search.Kind]*Find
	report  Report
	known   []Fate
	before  *search.Predecessor
	hung    atomic.Bool // a run left a goroutine spinning, so no more runs start
}

// ReadPlans reads the plans of a folder, or the built-in regression plans if dir is empty.
func ReadPlans(dir string) (list []Plan, err error) {
	if dir == "" {
		files, plans, err := scenarios.Kept()
		for _, file := range files {
			list = append(list, Plan{file, plans[file]})
		}
		return list, err
	}
	files, err := filename.Glob(dir, "*.yaml")
	if err == nil && len(files) == 0 {
		err = fmt.Errorf("--plans %s: the folder has no *.yaml file", dir)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		list = append(list, Plan{file, text})
	}
	return list, err
}

// Names lists the scenario names that a known failure may use.
func (o *Options) Names() []string {
	names := []string{drawnName}
	for _, s := range o.Scenarios {
		names = append(names, s.Scenario.Name)
	}
	for _, p := range o.Plans {
		names = append(names, planName(p.File))
	}
	return names
}

func planName(file string) string { return strings.TrimSuffix(filepath.Base(file), ".yaml") }

// Judges lists the checker names that a known failure may use, including those for failures of the run itself.
func Judges() []string {
	return append(search.Judges(), script.StepsChecker, script.AssertionsChecker, search.Ledger, search.Panic, "determinism", "run")
}

var hexadecimal = regexp.MustCompile(`^[0-9a-f]{7,64}$`)

// Seed derives the seed from a commit. Abbreviations of the commit give the same seed.
func Seed(commit string) (uint64, error) {
	if !hexadecimal.MatchString(strings.ToLower(commit)) {
		return 0, fmt.Errorf("%q is not a commit: give 7 to 64 hexadecimal digits, as git rev-parse HEAD prints them", commit)
	}
	sum := sha256.Sum256([]byte("lgos-sim ci " + strings.ToLower(commit[:7])))
	return binary.BigEndian.Uint64(sum[:])>>12 + 1, nil // small enough for every JSON and SQL reader to keep exactly
}

// Run executes all phases. An error is a problem with the options or the setup; failing runs are in the report.
func Run(o Options) (*Report, error) {
	seed, err := Seed(o.Commit)
	if err != nil {
		return nil, err
	}
	if err := o.check(); err != nil {
		return nil, err
	}
	if o.Context == nil {
		o.Context = context.Background()
	}
	if o.Jobs <= 0 {
		o.Jobs = runtime.GOMAXPROCS(0)
	}
	if err := clearOut(o.Out); err != nil {
		return nil, err
	}
	r := &runner{Options: o, ctx: o.Context, time: newBudget(o.Budget), cpu: scenarios.CPUTime(), seen: map[search.Kind]*Find{}}
	r.report = Report{Commit: o.Commit, Seed: seed, Budget: o.Budget, Nodes: cmp.Or(o.Nodes, SmallNodes)}
	for i := range o.Known {
		r.known = append(r.known, Fate{Known: &o.Known[i], Expired: o.Known[i].Expired(o.Today)})
	}
	for _, step := range []func() error{r.plans, r.scenarios, r.rounds, r.sweep} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	p := &r.report
	p.Known = r.known
	p.Interrupted = r.ctx.Err() != nil
	p.Took, p.CPU = time.Since(r.time.began).Round(time.Millisecond), (scenarios.CPUTime() - r.cpu).Round(time.Millisecond)
	return p, nil
}

func (o *Options) check() error {
	switch {
	case o.Budget < 0 || o.Budget > 0 && o.Budget < 10*time.Second:
		return fmt.Errorf("--budget %v: give 10s or more", o.Budget)
	case o.Runs < 0:
		return fmt.Errorf("--seeds %d: give a count of 0 or more", o.Runs)
	case o.Budget == 0 && o.Runs == 0:
		return fmt.Errorf("--budget or --seeds must bound the sweep")
	case o.Jobs < 0:
		return fmt.Errorf("--jobs %d is negative", o.Jobs)
	case o.Nodes != 0 && o.Nodes < 8:
		return fmt.Errorf("--nodes %d: scenarios and sweeps need 8 or more", o.Nodes)
	case o.Out == "":
		return fmt.Errorf("--out: name a folder")
	}
	return nil
}

// Outcome returns the worst outcome of all phases. Interrupted or unfinished work counts as unknown.
func (r *Report) Outcome() results.Outcome {
	worst := results.Pass
	for _, list := range [][]Trial{r.Plans, r.Scenarios} {
		for i := range list {
			if o := list[i].Outcome; !list[i].Excused() {
				worst = results.Worse(worst, o)
			}
		}
	}
	for _, f := range r.Finds {
		worst = results.Worse(worst, f.Outcome)
	}
	if r.Swept {
		worst = results.Worse(worst, r.sweepOutcome())
	}
	if r.Interrupted || len(r.Left) > 0 {
		worst = results.Worse(worst, results.Unknown)
	}
	return worst
}

// sweepOutcome returns the sweep's outcome apart from its findings. It is vacuous if the sweep ran nothing useful or
// missed required coverage.
func (r *Report) sweepOutcome() results.Outcome {
	missing, judged := r.Sweep.Missing()
	if r.Sweep.Runs == 0 || judged && len(missing) > 0 || r.Sweep.Tally[results.Pass] == 0 && r.Excused == 0 && len(r.Finds) == 0 {
		return results.Vacuous
	}
	return results.Pass
}

// clearOut creates the output folder or removes an earlier ci's files from it, so that old findings cannot pass for new
// ones.
func clearOut(dir string) error {
	list, err := os.ReadDir(dir)
	if os.IsNotExist(err) {
		return os.MkdirAll(dir, 0o755)
	}
	if err != nil {
		return err
	}
	own := len(list) == 0
	for _, e := range list {
		own = own || e.Name() == SummaryName
	}
	if !own {
		return fmt.Errorf("--out %s: the folder is not empty and has no %s from an earlier ci: name a new or empty folder", dir, SummaryName)
	}
	for _, name := range []string{findsName, JUnitName, QualityName, SummaryName} {
		if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}
