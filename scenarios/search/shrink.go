package search

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// ErrNotFailing means that a run cannot be shrunk: it does not fail, or not as it was recorded.
var ErrNotFailing = errors.New("nothing to shrink")

// Shrinking configures Shrink. The zero value shrinks the first failure in at most 200 runs.
type Shrinking struct {
	Context context.Context    // cancelling it stops with the smallest plan so far; may be nil
	Checker string             // the checker or property whose failure is preserved; empty is the first
	Was     *results.Record    // the record of the failing run, whose failure must recur; may be nil
	Tries   int                // maximum number of runs; 0 is 200
	Jobs    int                // parallel runs; 0 is one per core. The result does not depend on it
	Base    scenarios.Settings // settings that do not affect a digest
	Say     func(Step)         // receives progress

	// Run, if set, executes a plan in place of PlanFile.Run, for example to compare it with an earlier build.
	Run func(ctx context.Context, p *scenarios.PlanFile, set scenarios.Settings) (*results.Record, error)
}

// Step reports the progress of shrinking.
type Step struct {
	Doing string
	Tries int
	Size  Size
}

const (
	otherSeeds = shrunk.OtherSeeds
	shrinkRuns = 200
)

// shrinker holds the smallest failing plan so far.
type shrinker struct {
	stop      func() // ends the search after a candidate hung in this process
	o         Shrinking
	kind      Kind
	secondary bool // the kind is not the first violation of its checker
	cur       *scenarios.PlanFile
	adopted   []*scenarios.PlanFile // the input, and each smaller plan that failed
	maxEvents uint64                // event limit of each candidate's run
	fails     func(ctx context.Context, p *scenarios.PlanFile) bool
	runs      map[[32]byte]*attempt
	needed    map[[32]byte]bool // candidates that have been counted as tries
	out       Shrunk
	doing     string
	pending   int
	violation results.Violation // of the original run
	servers   netsim.HostSet

	failedSteps []string    // of the original run
	bound       failedBound // zero unless the failure is that of a bound on a metric
}

// attempt is the run of one candidate, which may still be in progress.
type attempt struct {
	done   chan struct{}
	cancel context.CancelFunc
	failed bool
}

// Shrink reduces a failing plan for as long as it fails with the same Kind.
func Shrink(p *scenarios.PlanFile, o Shrinking) (*Shrunk, error) {
	started := time.Now()
	p = withStrategies(p, o.Base)
	out, err := shrink(p, o, true)
	if errors.Is(err, errNeedsAllCheckers) {
		out, err = shrink(p, o, false)
	}
	if err != nil {
		return nil, err
	}
	out.Took = time.Since(started).Round(time.Millisecond).Seconds()
	return out, nil
}

// errNeedsAllCheckers means that a failure shows differently with its own checker alone, as a panic of another checker does.
var errNeedsAllCheckers = errors.New("the failure depends on other checkers")

// shrink is Shrink. If focused is set, the candidates run only the checker that fails. The first and the last run have all.
func shrink(p *scenarios.PlanFile, o Shrinking, focused bool) (*Shrunk, error) {
	if o.Context == nil {
		o.Context = context.Background()
	}
	if o.Tries == 0 {
		o.Tries = shrinkRuns
	}
	if o.Tries < otherSeeds+3 {
		return nil, fmt.Errorf("%d tries are too few: give %d or more, since confirming the failure and trying other network seeds take that many", o.Tries, otherSeeds+3)
	}
	if o.Jobs <= 0 {
		o.Jobs = runtime.GOMAXPROCS(0)
	}
	ctx, stop := context.WithCancel(o.Context)
	defer stop()
	o.Context = ctx
	s := &shrinker{o: o, stop: stop, runs: map[[32]byte]*attempt{}, needed: map[[32]byte]bool{}}
	s.fails = s.stillFails
	err := s.reproduce(p)
	if err != nil {
		return nil, err
	}
	s.out.kind = s.kind
	s.out.original = p
	s.out.trials = s.trialSettings(focused)
	s.out.Kind, s.out.Before = s.kind.String(), sizeOf(p)
	if !s.adopt("confirming the failure", p) {
		if o.Context.Err() != nil {
			return nil, fmt.Errorf("%w: interrupted", ErrNotFailing)
		}
		if focused {
			return nil, errNeedsAllCheckers
		}
		return nil, fmt.Errorf("%w: a second run does not repeat the failure %q", ErrNotFailing, s.out.Why)
	}
	s.passes()
	stability := s.stabilityOf(s.cur)
	s.out.Lucks, s.out.Failing = stability.Seeds, stability.Failing
	shows, err := s.complete(&s.out, s.cur)
	if err != nil {
		return nil, err
	}
	if !shows && focused && o.Context.Err() == nil {
		return nil, errNeedsAllCheckers
	}
	s.out.Robust, err = s.findRobust()
	return &s.out, err
}

// complete runs an adopted plan with all checkers, describes it in out, and reports whether the run shows the failure.
func (s *shrinker) complete(out *Shrunk, p *scenarios.PlanFile) (shows bool, err error) {
	out.Record, err = s.run(context.Background(), p, trialSettings{})
	if err != nil {
		return false, err
	}
	s.out.Tries++
	shows = s.shows(out.Record)
	if shows {
		out.Why = s.kind.Why(out.Record)
	}
	out.Cause, out.After, out.Plan = s.bound.causeIn(p), sizeOf(p), s.withWaivers(p, out)
	return shows, nil
}

// trialSettings make a run cheaper, where it only has to show one failure.
type trialSettings struct {
	enough      string // see scenarios.Settings
	onlyChecker string
}

func (t trialSettings) applyTo(set *scenarios.Settings) {
	set.Enough, set.OnlyChecker = t.enough, t.onlyChecker
}

func (s *shrinker) trialSettings(focused bool) (t trialSettings) {
	if !s.secondary { // otherwise the run must go on after the checker's first violation
		t.enough = s.kind.Checker
	}
	if focused {
		t.onlyChecker = s.kind.Checker
	}
	return t
}

var errHung = errors.New("a run that hangs cannot be shrunk, since every attempt would keep a core busy: its message has the stack")

// firstBound is the first event limit for a run that was cut short. It is several times what a few hosts need to
// finish.
const firstBound = 1 << 15

// reproduce finds the failure to preserve, and the event limit for candidates. A run that was cut short may never
// become quiescent, and may have failed long before the cut. Its limit is doubled until the failure appears, and
// candidates get no more than that.
func (s *shrinker) reproduce(p *scenarios.PlanFile) error {
	if was := s.o.Was; was != nil && was.Problem.Hung() && s.o.Run == nil {
		return errHung
	}
	var cutAt uint64
	if was := s.o.Was; was != nil && was.Cut != "" && was.Broke == "" {
		cutAt = was.Events
	}
	s.out.Tries = 1
	for s.maxEvents = min(firstBound, cutAt); ; s.maxEvents = min(2*s.maxEvents, cutAt) {
		r, err := s.run(s.o.Context, p, trialSettings{})
		if err != nil {
			return err
		}
		if r.Problem.Hung() && s.o.Run == nil {
			return errHung
		}
		err = s.chooseFailure(r)
		if r.Bound == 0 { // the run ended by itself
			s.maxEvents = max(4*r.Events, 1<<20)
			return err
		}
		if s.maxEvents == cutAt || err == nil && (s.o.Checker != "" || s.isFirstRecorded()) {
			return err
		}
	}
}

// isFirstRecorded reports whether the chosen failure is the first one of the stored record.
func (s *shrinker) isFirstRecorded() bool {
	first := Failures(s.o.Was)[0]
	return first == s.kind || first == Kind{Checker: s.kind.Checker} // the latter in a record without properties
}

// chooseFailure picks the failure to preserve.
func (s *shrinker) chooseFailure(r *results.Record) error {
	all := Failures(r)
	if s.o.Checker != "" {
		all = slices.DeleteFunc(all, func(k Kind) bool { return !k.isCalled(s.o.Checker) })
	}
	v, violated := r.Failure(s.o.Checker)
	if s.secondary = violated && len(all) == 0; s.secondary {
		all = []Kind{{v.Checker, s.o.Checker}}
	}
	switch {
	case s.o.Context.Err() != nil:
		return fmt.Errorf("%w: interrupted", ErrNotFailing)
	case len(all) == 0 && s.o.Checker != "":
		return fmt.Errorf("%w: %s does not fail; %s", ErrNotFailing, s.o.Checker, r.Why)
	case len(all) == 0:
		return fmt.Errorf("%w: the run does not fail: %s", ErrNotFailing, r.Why)
	}
	s.kind, s.out.Why, s.violation = all[0], all[0].Why(r), all[0].violation(r)
	s.failedSteps = failedSteps(r)
	if s.o.Was != nil && !s.kind.recordedIn(s.o.Was) {
		return fmt.Errorf("%w: the record says %q, but this build reports %q", ErrNotFailing, s.o.Was.Why, r.Why)
	}
	return nil
}

// run executes a plan and returns its record.
func (s *shrinker) run(ctx context.Context, p *scenarios.PlanFile, trial trialSettings) (*results.Record, error) {
	set := s.o.Base
	set.Limits.MaxEvents = s.maxEvents
	trial.applyTo(&set)
	r, err := runCandidate(ctx, p, set, s.o.Run)
	if err == nil && s.o.Run == nil && r.Problem.Hung() {
		s.stop()
	}
	return r, err
}

// adopt runs one candidate and keeps it if it still fails.
func (s *shrinker) adopt(doing string, p *scenarios.PlanFile) bool {
	_, ok := s.adoptFirst(doing, []*scenarios.PlanFile{p})
	return ok
}

// adoptFirst runs candidates in parallel and keeps the first in list order that still fails, regardless of which
// finishes first.
func (s *shrinker) adoptFirst(doing string, list []*scenarios.PlanFile) (int, bool) {
	s.doing, list = doing, slices.Clone(list)
	keys := make([][32]byte, len(list))
	for i, p := range list {
		list[i] = s.withValidSteps(p)
		if list[i] == nil || s.bound.lostCause(list[i]) {
			list[i] = nil
			continue
		}
		keys[i] = keyOf(list[i])
	}
	known := func(i int) bool {
		t := s.runs[keys[i]]
		return t != nil && s.needed[keys[i]]
	}
	for i, p := range list {
		if p == nil || s.cur != nil && keys[i] == keyOf(s.cur) {
			continue
		}
		if s.exhausted() && !known(i) {
			s.out.Spent = true
			s.cancel(keys[i:])
			return -1, false
		}
		for k := i; k < len(list) && s.pending < s.o.Jobs; k++ {
			if list[k] != nil {
				s.start(keys[k], list[k])
			}
		}
		t := s.runs[keys[i]]
		<-t.done
		if !s.needed[keys[i]] {
			s.needed[keys[i]] = true
			s.pending--
			s.out.Tries++
		} else {
			s.out.Cached++
		}
		if t.failed && s.failsByCause(p) {
			s.cancel(keys[i+1:])
			s.cur, s.out.After = p, sizeOf(p)
			s.adopted = append(s.adopted, p)
			s.reportProgress()
			return i, true
		}
		s.reportProgress()
	}
	return -1, false
}

// start runs a candidate in the background, unless it has been started before.
func (s *shrinker) start(key [32]byte, p *scenarios.PlanFile) {
	if s.runs[key] != nil {
		return
	}
	ctx, cancel := context.WithCancel(s.o.Context)
	t := &attempt{done: make(chan struct{}), cancel: cancel}
	s.runs[key] = t
	s.pending++
	go func() {
		defer close(t.done)
		defer cancel()
		t.failed = s.fails(ctx, p)
	}()
}

// cancel stops and forgets speculative runs that are no longer needed.
func (s *shrinker) cancel(keys [][32]byte) {
	for _, k := range keys {
		if t := s.runs[k]; t != nil && !s.needed[k] {
			t.cancel()
			<-t.done
			delete(s.runs, k)
			s.pending--
			s.out.Ahead++
		}
	}
}

// stillFails reports whether a plan fails with the preserved kind.
func (s *shrinker) stillFails(ctx context.Context, p *scenarios.PlanFile) bool {
	r, err := s.run(ctx, p, s.out.trials)
	return err == nil && ctx.Err() == nil && s.shows(r)
}

// shows reports whether a run has the preserved failure. If that was its checker's first violation, it must stay first.
func (s *shrinker) shows(r *results.Record) bool {
	if s.scripted() {
		return s.sameScriptFailure(r)
	}
	if s.secondary {
		_, violated := r.Failure(s.kind.Reason)
		return violated
	}
	return slices.Contains(Failures(r), s.kind)
}

// exhausted reports whether the budget is used up. Some runs are reserved for checking the result.
func (s *shrinker) exhausted() bool {
	reserved := otherSeeds + 1 + s.runsForRobust()
	if len(s.bound.causes) > 0 { // a candidate takes two runs
		reserved++
	}
	return s.out.Tries >= s.o.Tries-reserved || s.o.Context.Err() != nil
}

func (s *shrinker) reportProgress() {
	if s.o.Say != nil {
		s.o.Say(Step{s.doing, s.out.Tries, s.out.After})
	}
}

// keyOf returns the hash of a plan's canonical text.
func keyOf(p *scenarios.PlanFile) [32]byte {
	b, err := p.Bytes()
	if err != nil {
		return [32]byte{}
	}
	return sha256.Sum256(b)
}
