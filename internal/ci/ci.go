package ci

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/input/folder"
	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/internal/source/gotest"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Options configures Run. All random choices follow from Seed or else Commit; without a Budget, so does the whole result.
type Options struct {
	Context   context.Context // cancelling it stops with the outcome unknown; may be nil
	Commit    string          // 7 to 64 hexadecimal digits, of which the first 7 are used
	Seed      uint64          // replaces the seed that Commit gives, unless it is 0
	Budget    time.Duration   // total wall-clock time; 0 is unlimited
	Runs      int             // runs of the sweep, and about as many in the directed search or in rounds; 0 leaves only the budget
	Jobs      int             // parallel runs; 0 is one per core
	Nodes     int             // the most nodes of a scenario, and those of a generated run; 0 is 60 or a file's own, and a random number
	Out       string          // output folder
	Plans     []Plan
	Scenarios []Source
	Own       bool           // the sweep runs Scenarios instead of generated ones
	Against   search.Against // for the scenarios and the sweep; plans run as they are
	Known     []Known
	Enforce   string    // if set, the conformance rules that fail the plans and the generated runs, as for --enforce
	Today     time.Time // compared with the expiry dates of Known
	Shard     Shard     // the part of the plans, scenarios and Runs to do
	Strict    bool      // a warning about a scenario's steps or assertions makes its run invalid
	Required  []string  // the Arg of each scenario without which ci does not pass
	MaxMem    int64     // bytes of heap, for all parallel runs together, at which they end as unknown; 0 is unlimited

	// For the sweep, as in search.SweepOptions: the share of runs that Again repeats in another process, and the
	// command line that reproduces a run.
	Repeat float64
	Again  func(ctx context.Context, seed uint64, r search.Recipe) (digest string, err error)
	Line   func(seed uint64, r search.Recipe) string

	// DirectedLine is Line for a run of the directed search, whose generator may be another. If it is nil, the command replays the plan.
	DirectedLine func(*search.DirectedRun) string

	// Before, if set, returns an earlier build with which passing runs are compared. If there is no such build, it returns nil,
	// and may give the reason as a NoEarlierBuild.
	Before func(context.Context) (*search.Predecessor, error)

	// FailSlower, if set, is the share by which a delay or a count of bytes may be worse than in the build of Before.
	FailSlower *float64

	// Performance leaves out the comparison of delays and bytes, or everything else, so that each can be a job of its own.
	Performance Performance

	// Base, if set, returns the build that the commit is based on. A failure that this build shows too is an older finding, and does
	// not count. It is called at the first failure.
	Base func(context.Context) (*search.Predecessor, error)

	// CheckUnchanged returns an error unless the base has the file of a plan or a scenario as it is now, with all that it names.
	// Only then is a failure of that file tried on the base. If it is nil, none is.
	CheckUnchanged func(ctx context.Context, file string) error

	// Since, if set, is a git revision. A search that is directed at the node's changes since then replaces the rounds. This program
	// must have been built from the module in the working folder. Corpus, if set, is a folder that this search reads. Without
	// Since, ci fills it. Neither applies if Own is set.
	Since, Corpus string
	SkipTests     bool // the directed search does not run the short tests of the changed packages

	Undirected string   // if set, why the search is not directed although there is a base; Since and Corpus then do not apply
	NodeOf     string   // if set, the source that the caller has found this program's node to be built from, as in "commit 3c2042c"
	Notes      []string // the caller's own notices, for Say and the report

	Phase func(*Report, string) // called at the start of each phase
	Tell  func(*Find)           // called for each finding, once it is shrunk and explained
	Say   func(string)          // receives notices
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

// IsFile reports whether the scenario is the user's, and not built in.
func (s Source) IsFile() bool {
	_, builtIn := scenarios.Find(s.Arg)
	return !builtIn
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

	Shard     Shard
	Omitted   []Omitted
	Needed    time.Duration // an estimate of the budget that would suffice; 0 if Budget did
	Error     string        // why ci ended early, if it did
	SweepArgs []string      // the Arg of each scenario of the sweep; set before its phase begins, and empty unless Own

	Older []*Find // failures that Options.Base shows too; they are not among Finds

	Directed *search.DirectedSummary // nil unless the search was directed or filled a corpus
	Tests    *gotest.Result          // the short tests of the changed packages; nil if none were run

	Binary     string   // what Options.Binary returns
	Undirected string   // why the search was not directed; empty if it was, or if there was nothing to direct
	Notices    []string // what Options.Say has received, apart from what other fields hold

	violations  []triage.Violation // one for each property of each failing run
	untold      []*Find            // the Untold failures
	coverage    triage.Coverage    // of the plans, scenarios, rounds and sweep
	failedSmall int                // see runner.failedSmall
	performance performance
	testSizes   bool // a directed search may make the scenarios smaller than Nodes
	noSearch    bool // only performance was to be compared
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
	phase   string
	chosen  []choice   // the scenarios to run
	swept   []Source   // those to sweep over, if Own
	grading sync.Mutex // guards known and the report's coverage while runs are in progress
	seen    map[failureKey]*Find
	report  Report
	known   []Fate
	before  *search.Predecessor
	base    *search.Predecessor
	baseErr error       // why there is no base
	hung    atomic.Bool // a run left a goroutine spinning, so no more runs start

	secondTry bool // runs have no share of the budget; see tryAgainWithoutShares

	notices       notices
	whyNotEarlier string // why Before gave no build, if it said so

	director    *search.Director // nil without probes
	failedSmall []Trial          // scenarios that failed at their test size; guarded by grading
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
	listing, err := folder.YAML.List(dir)
	if err != nil {
		return nil, fmt.Errorf("--plans %w", err)
	}
	files := listing.Files()
	if len(files) == 0 {
		return nil, fmt.Errorf("--plans %s: the folder has no *.yaml or *.yml file", dir)
	}
	for _, file := range files {
		text, err := bounded.ReadFile(file, bounded.Limit{Bytes: 256 << 20, Of: "a plan"})
		if err != nil {
			return nil, err
		}
		list = append(list, Plan{file, text})
	}
	return list, folder.YAML.DistinctStems(files)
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

func planName(file string) string { return folder.YAML.Stem(file) }

// Judges lists the checker names that a known failure may use, including those for failures of the run itself.
func Judges() []string {
	return append(search.Judges(), results.StepsChecker, results.AssertionsChecker, search.Ledger, search.Panic, search.Crash, "determinism", "run")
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

// maxSeed is the largest seed that every JSON and SQL reader keeps exactly.
const maxSeed uint64 = 1 << 53

// RootSeed returns the seed from which all others are derived. It fails if Commit is malformed.
func (o *Options) RootSeed() (uint64, error) {
	ofCommit, err := Seed(o.Commit)
	return cmp.Or(o.Seed, ofCommit), err
}

// newReport returns the report of a ci that has done nothing yet.
func (o *Options) newReport() Report {
	seed, _ := o.RootSeed() // 0 if the commit is the mistake
	return Report{
		Commit: o.Commit, Seed: seed, Budget: o.Budget, Nodes: cmp.Or(o.Nodes, SmallNodes), Shard: o.Shard, Binary: o.Binary(),
		noSearch: o.Performance == PerformanceOnly,
	}
}

// Run executes all phases. An error is a problem with the options or the setup; failing runs are in the report.
// Once the phases have begun, an error comes with the report so far. Out always holds a report that says that ci has
// not ended, until the caller writes the final one.
func Run(o Options) (*Report, error) {
	_, err := Seed(o.Commit)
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
	if err := Begin(o); err != nil {
		return nil, err
	}
	r := &runner{Options: o, ctx: o.Context, time: newBudget(o.Budget), cpu: scenarios.CPUTime(), seen: map[failureKey]*Find{}}
	r.Runs = o.Shard.share(o.Runs)
	r.report = o.newReport()
	r.time.noFindings = r.report.noSearch
	if r.report.noSearch {
		o.Known = nil // no run could show that an entry still fails
	}
	for i := range o.Known {
		r.known = append(r.known, Fate{Known: &o.Known[i], Expired: o.Known[i].Expired(o.Today)})
	}
	for _, text := range o.Notes {
		r.say(text)
	}
	err = r.phases()
	if r.director != nil {
		defer r.director.Close()
	}
	return r.snapshot(err), err
}

// phases runs the phases up to the first error. It returns a panic as an error, so that the report is still written.
func (r *runner) phases() (err error) {
	defer func() {
		x := recover()
		if x != nil {
			err = fmt.Errorf("ci panicked: %v\n%s", x, debug.Stack())
		}
	}()
	if r.Own || !r.report.noSearch { // the default benchmarks are not among Scenarios
		r.choose()
	}
	if r.report.noSearch {
		return r.comparePerformance()
	}
	for _, step := range []func() error{r.buildProbes, r.plans, r.scenarios, r.directAndCompare, r.rounds, r.sweep} {
		err = step()
		if err != nil {
			return err
		}
	}
	return nil
}

// snapshot returns the report so far, as that of a ci that ends with err.
func (r *runner) snapshot(err error) *Report {
	p := r.report
	p.Known = r.known
	p.Notices = r.notices.all()
	p.Interrupted = r.ctx.Err() != nil
	p.Took = time.Since(r.time.began).Round(time.Millisecond)
	p.CPU = r.cpuSpent().Round(time.Millisecond)
	r.addDirected(&p)
	if err != nil {
		p.Error = err.Error()
	}
	return &p
}

// cpuSpent returns the CPU time so far of this process and of the runs with probes.
func (r *runner) cpuSpent() time.Duration {
	spent := scenarios.CPUTime() - r.cpu
	if r.director != nil {
		spent += r.director.Summary().CPU
	}
	return spent
}

// checkpoint writes the report that remains if the process is killed or crashes.
func (r *runner) checkpoint() {
	if r.phase == "" {
		return
	}
	err := r.snapshot(unfinishedIn(r.phase)).Write(r.Out)
	if err != nil {
		r.say("the results so far were not written: " + err.Error())
	}
}

// Aborted returns the report of a ci that could not start, and puts it in place of the earlier results in Out.
func Aborted(o Options, cause error) (*Report, error) {
	r := o.newReport()
	r.Error = cause.Error()
	return &r, r.replaceEarlier(o.Out)
}

func (o *Options) check() error {
	switch {
	case o.Budget < 0 || o.Budget > 0 && o.Budget < 10*time.Second:
		return fmt.Errorf("--budget %v: give 10s or more", o.Budget)
	case o.Runs < 0:
		return fmt.Errorf("--seeds %d: give a count of 0 or more", o.Runs)
	case o.Seed > maxSeed:
		return fmt.Errorf("--seed %d: give a number from 1 to %d", o.Seed, maxSeed)
	case !slices.Contains([]Performance{"", PerformanceOn, PerformanceOff, PerformanceOnly}, o.Performance):
		return fmt.Errorf("--performance %s: give on, off or only", o.Performance)
	case o.Performance == PerformanceOff && o.FailSlower != nil:
		return fmt.Errorf("--fail-slower needs the comparison that --performance off leaves out: remove one of them")
	case o.Budget == 0 && o.Runs == 0 && o.Performance != PerformanceOnly:
		return fmt.Errorf("--budget or --seeds must bound the sweep")
	case o.Jobs < 0:
		return fmt.Errorf("--jobs %d is negative", o.Jobs)
	case o.Nodes != 0 && o.Nodes < 8 && !o.Own:
		return fmt.Errorf("--nodes %d: the built-in and generated scenarios need 8 or more", o.Nodes)
	case o.Nodes != 0 && o.Nodes < 2:
		return fmt.Errorf("--nodes %d: a run needs 2 or more", o.Nodes)
	case o.Shard != Shard{} && (o.Shard.Index < 1 || o.Shard.Index > o.Shard.Count):
		return fmt.Errorf("--shard %v: give I/N with I from 1 to N", o.Shard)
	}
	return nil
}

// Outcome returns the worst outcome of all phases. Interrupted or unfinished work counts as unknown.
func (r *Report) Outcome() results.Outcome {
	var all []results.Result
	add := func(o results.Outcome) { all = append(all, results.Result{Outcome: o}) }
	add(results.Pass) // a shard may have nothing to do
	for _, run := range slices.Concat(r.Plans, r.Scenarios) {
		if !run.Excused() {
			add(run.Outcome)
		}
	}
	for _, f := range slices.Concat(r.Finds, r.untold) {
		add(f.Outcome)
	}
	add(r.performance.outcome())
	if r.Tests.Failed() {
		add(results.Fail)
	}
	if r.Swept {
		add(r.sweepOutcome())
	}
	if r.Interrupted || len(r.Left) > 0 || r.Error != "" {
		add(results.Unknown)
	}
	return results.Decide(all...)
}

// idleInSweep returns the tallies of the named scenarios that passed at first, but have a part that the sweep's further seeds
// show to be idle too often.
func (r *Report) idleInSweep() (idle []*search.IdleTally) {
	for i := range r.Sweep.Bases {
		tally := &r.Sweep.Bases[i].AsWritten
		passed := slices.ContainsFunc(r.Scenarios, func(t Trial) bool {
			return t.source != nil && t.source.Arg == r.SweepArgs[i] && t.Outcome == results.Pass
		})
		if passed && enoughSeeds(tally) && tally.Outcome() != results.Pass {
			idle = append(idle, tally)
		}
	}
	return idle
}

// sweepOutcome returns the sweep's outcome apart from its findings. It is vacuous if the sweep ran nothing useful or
// missed required coverage. With named scenarios, their idle seeds decide.
func (r *Report) sweepOutcome() results.Outcome {
	if len(r.SweepArgs) > 0 && r.Sweep.Runs > 0 {
		all := []results.Result{{Outcome: results.Pass}}
		for _, tally := range r.idleInSweep() {
			all = append(all, results.Result{Outcome: tally.Outcome()})
		}
		return results.Decide(all...)
	}
	missing, judged := r.Sweep.Missing()
	lacksCoverage := judged && len(missing) > 0
	decidedNothing := r.Sweep.Tally[results.Pass] == 0 && r.Excused+len(r.Finds)+len(r.Older) == 0
	if r.Sweep.Runs == 0 || lacksCoverage || decidedNothing {
		return results.Vacuous
	}
	return results.Pass
}
