package explain

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Options configures Run.
type Options struct {
	Checker string             // the checker or property whose violation is explained; empty is that of a shrunk plan, or else the earliest
	Moments int                // points in time from which the network seed is changed; 0 skips the stability and the likelihood
	Tries   int                // network seeds per point in time
	Jobs    int                // parallel runs; 0 is one per core
	Parted  *results.Verdict   // a difference from an earlier build, to explain instead of a violation; may be nil
	Without string             // a fault, KIND or KIND#N, to leave out of a second run; empty is none
	Set     scenarios.Settings // limits, device and stop function of every run
	Say     func(string)       // receives one-line progress messages

	// Budget, if not 0, is the CPU time of all runs. The stability and the likelihood are left out if their reruns would exceed it.
	Budget time.Duration

	ChangedLines ChangedLines // finds the lines of an edit that the story's steps ran; may be nil

	FirstDifference FirstDifference // compares the run with that of a base; may be nil
}

// ErrNothing is wrapped in the error that Run returns if no checker failed, and no known defect showed.
var ErrNothing = errors.New("there is nothing to explain")

// Report is the explanation of a run.
type Report struct {
	Record         *results.Record
	Verdict        results.Verdict
	Cause          string // empty unless stated waits or the checker's facts establish one. A caller may set it before Text, Page or Outline
	Story          []Line
	Steps          int // steps in the whole trace
	Past           int // steps that causally precede the first wrong one
	Memory         int // size of the trace in bytes
	Differ         *Differ
	Luck           *Likelihood
	Without        *Difference
	stability      shrunk.Stability
	defect         *results.KnownDefect // see explainer.defect
	storyInputs    map[int32]*Input
	conclusions    []conclusion
	unmeasured     string // the measure that the budget did not allow; may be empty
	stage          *scenarios.Stage
	hosts          roster
	legend         string // the story's hosts, by group
	shrinkable     bool   // shrinking would show which of the plan's requests matter
	faults         []faultWindow
	byzantine      []sim.HostID // the Byzantine hosts that the story names
	rootName       string       // of the marked step, if it is no wrong one
	narrowed       bool
	missing        bool // the failure is an omission, not a wrong step
	omission       bool // the property promises that something happens in time
	comparesBuilds bool // it explains a difference from an earlier build, not a failure
}

// explainer holds the run that is being explained, and reruns it.
type explainer struct {
	opts Options
	plan *scenarios.PlanFile
	rec  *results.Record
	view sim.View // the world at the end of the run

	spent, lastCost time.Duration // CPU time of the runs so far, and of the last; see Options.Budget

	stage     *scenarios.Stage
	hosts     roster
	external  bool                // the hosts are no LGOS nodes
	start     time.Time           // the true wall clock at virtual time 0
	placed    map[op.SpaceID]bool // the spaces that beacons store
	shrunkFor string              // the property or checker for which the plan was shrunk, if it was

	links  *linkload.Recorder   // of the second run, if the subject needs them
	defect *results.KnownDefect // that explains the violation, which then fails nothing; usually nil
}

// Run explains a run. The function first executes it once; reruns use the plan that it leaves.
func Run(first func(scenarios.Settings) (*scenarios.Outcome, error), opts Options) (*Report, error) {
	if opts.Say == nil {
		opts.Say = func(string) {}
	}
	opts.Set.Alone = opts.Set.Alone || opts.Budget > 0 // a record has its CPU time only then
	x := &explainer{opts: opts}
	opts.Say("running again with a trace")
	t := newTrace(&subject{})
	o, err := first(t.observing(opts.Set))
	if err != nil {
		return nil, err
	}
	x.rec, x.view = &o.Record, o.World
	x.charge(x.rec)
	err = x.readPlan(o)
	if err != nil {
		return nil, err
	}
	v, err := x.chooseVerdict()
	if err != nil {
		return nil, err
	}
	if opts.Without != "" { // reject an unknown fault before the slow reruns
		if _, err := x.faultsWithout(opts.Without); err != nil {
			return nil, err
		}
	}
	r := &Report{Record: x.rec, Verdict: *v, stage: x.stage, hosts: x.hosts, Steps: len(t.steps), comparesBuilds: opts.Parted != nil, defect: x.defect}
	wrongResult, err := x.findWrongResult(v)
	if err != nil {
		return nil, err
	}
	s := subjectOf(cmp.Or(wrongResult, v))
	s.facts = factsOf(o.Result, v)
	s.resolve(t, x.view)
	wrong, err := x.findWrongStep(r, s, t)
	if err != nil {
		return nil, err
	}
	if s.lostWrite {
		s.at = time.Duration(x.rec.Virtual)
	}
	x.chooseWatched(s, t, wrong)
	if !x.external && opts.Parted == nil { // only LGOS's replies say what became of a request
		s.findRoot(t)
	}
	if s.known() || s.watch != 0 {
		opts.Say("running again to follow the first violation of " + s.checker)
		r.Memory = t.size()
		t = newTrace(s)
		if err := x.follow(t); err != nil {
			return nil, err
		}
	}
	r.Memory = max(r.Memory, t.size())
	x.buildStory(r, s, t, wrong)
	r.storyInputs = t.inputsOf(r.Story)
	if wrongResult != nil {
		r.conclusions = append(r.conclusions, describeWrongResult(wrongResult))
	}
	if opts.FirstDifference != nil {
		x.compareWithBase(r)
	}
	if opts.ChangedLines != nil {
		x.markChangedLines(r)
	}
	if opts.Moments > 0 {
		if err := x.measureTiming(r, v, s.at); err != nil {
			return nil, err
		}
	}
	if opts.Without != "" {
		if r.Without, err = x.without(opts.Without); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// follow repeats the run with a trace that knows its subject. It also records the links, if that needs them.
func (x *explainer) follow(t *trace) error {
	if s := t.subject; s.delay != nil || s.parting != nil {
		x.links = t.packets.recordLinks()
	}
	defer x.keepOnly(t.Name())()
	_, err := x.rerun(t, x.samplesFor(t.subject), nil)
	return err
}

// keepOnly makes reruns leave out the checkers that one does not need, or all if none has the name, until restore is called. A run
// that broke keeps them, since their samples may have caused that.
func (x *explainer) keepOnly(checker string) (restore func()) {
	before := x.opts.Set.OnlyChecker
	if x.rec.Broke == "" {
		x.opts.Set.OnlyChecker = checker
	}
	return func() { x.opts.Set.OnlyChecker = before }
}

// readPlan reads the plan that the first run left, with its hosts and spaces.
func (x *explainer) readPlan(o *scenarios.Outcome) (err error) {
	x.plan, err = o.PlanFile()
	if err != nil {
		return err
	}
	stage, err := x.plan.Stage()
	if err != nil {
		return err
	}
	x.stage, x.hosts, x.external = stage, stage.Hosts, stage.External
	x.start = time.Unix(0, int64(stage.Wall0))
	x.shrunkFor = shrunk.For(x.plan)
	x.placed = map[op.SpaceID]bool{}
	for _, space := range stage.Spaces {
		x.placed[space.ID] = slices.ContainsFunc(x.plan.Scenario.Placements, func(p scenarios.Placement) bool { return p.Space == space.Name })
	}
	return nil
}

// chooseWatched picks the host at which something came late or never, and the write if that did not become durable.
func (x *explainer) chooseWatched(s *subject, t *trace, wrong int32) {
	switch {
	case s.symptom == results.Shortfall:
		s.pickSlowWrite(t, x)
	case len(s.hosts) == 0:
	case s.slowest != nil:
		s.watchSlowest(t)
	case s.isMissing() || s.isLate():
		s.watch = s.hosts[0]
	case s.liveness:
		s.watch = s.hosts[0]
		if s.checker == "durability" && wrong < 0 {
			s.pickUndurableWrite(t)
		}
	}
}

// These take the place of a checker's name if a process ended the run, as in search.Kind.
const (
	panicChecker  = "panic"
	crashChecker  = results.Crash
	breachChecker = "ledger" // an external node broke the protocol, or reported a violation
)

// chooseVerdict picks the violation to explain: the one that the options name, or that the plan was shrunk for, or else
// the earliest. If there is none, it picks one that a known defect explains.
func (x *explainer) chooseVerdict() (*results.Verdict, error) {
	if x.opts.Parted != nil {
		return x.opts.Parted, nil
	}
	if x.opts.Checker == "" && x.shrunkFor != "" && failure(x.rec, x.shrunkFor) != nil {
		x.opts.Checker = x.shrunkFor
	}
	var failed []string
	for i := range x.rec.Verdicts {
		if v := &x.rec.Verdicts[i]; v.Outcome == results.Fail {
			failed = append(failed, v.Checker)
		}
	}
	if x.earliest(x.rec) == nil {
		x.defect = earliestDefect(x.rec, x.opts.Checker)
	}
	switch best := x.earliest(x.rec); {
	case best != nil:
		return best, nil
	case x.opts.Checker != "" && len(failed) > 0:
		return nil, fmt.Errorf("--checker %s did not fail; these did: %s", x.opts.Checker, strings.Join(failed, ", "))
	}
	return nil, fmt.Errorf("%w: the outcome is %s: %s", ErrNothing, x.rec.Outcome, x.rec.Why)
}

// aborted returns a verdict for a process that ended the run, in a step or when a checker inspected it, or nil if none did.
func aborted(r *results.Record) *results.Verdict {
	p := r.Problem
	var name string
	switch {
	case p.Panicked():
		name = panicChecker
	case p.Crashed():
		name = crashChecker
	case p.Code == string(sim.BrokenContract) && p.Event != "":
		name = breachChecker
	default:
		return nil
	}
	x := results.Violation{What: r.Broke, At: r.Virtual, Event: p.Event, Hosts: []int{p.Host}}
	return &results.Verdict{Checker: name, Outcome: results.Fail, Why: x.What, At: x.At, Event: x.Event, Violations: []results.Violation{x}}
}

// earliest returns the violation that the options name, or else the run's first. A panic takes precedence. Among
// violations at the same time, it prefers the checker that looks closest to the cause.
func (x *explainer) earliest(r *results.Record) (best *results.Verdict) {
	near := func(checker string) int {
		return slices.Index([]string{"policy", "compute", "durability", "delivery"}, checker) & 0xff
	}
	if x.defect != nil {
		return verdictOfDefect(r, x.defect)
	}
	if x.opts.Checker != "" {
		return failure(r, x.opts.Checker)
	}
	if v := aborted(r); v != nil {
		return v
	}
	for i := range r.Verdicts {
		v := &r.Verdicts[i]
		if v.Outcome != results.Fail {
			continue
		}
		if best == nil || v.At < best.At || v.At == best.At && near(v.Checker) < near(best.Checker) {
			best = v
		}
	}
	return best
}

// rerun executes the plan again, optionally with other sample times or with another network seed from some time on.
func (x *explainer) rerun(observe sim.Checker, samples []time.Duration, luck *sim.Perturb) (*scenarios.Outcome, error) {
	p := *x.plan
	if samples != nil {
		p.Plan.Samples = samples
	}
	return x.run(&p, observe, luck)
}

// run executes a variation of the plan.
func (x *explainer) run(p *scenarios.PlanFile, observe sim.Checker, luck *sim.Perturb) (*scenarios.Outcome, error) {
	set := x.opts.Set
	set.Observe, set.LuckAt = observe, luck
	if t, isTrace := observe.(*trace); isTrace {
		set = t.observing(set)
	}
	o, err := p.Run(set)
	if err == nil && luck == nil { // the others run in parallel, and last
		x.charge(&o.Record)
	}
	if err == nil && o.Record.Cut != "" && x.rec.Cut == "" && o.Record.Broke == "" {
		return nil, fmt.Errorf("a run was cut short: %s", o.Record.Cut)
	}
	return o, err
}

// failure returns the failing verdict of a checker, a property or an aborted run, or nil if there is none.
func failure(r *results.Record, name string) *results.Verdict {
	if v := aborted(r); v != nil && v.Checker == name {
		return v
	}
	if v, ok := r.Failure(name); ok {
		return &v
	}
	return nil
}
