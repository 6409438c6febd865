package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The faults that Explore injects.
const (
	tabCrash  = "tab-crash"
	powerLoss = "power-loss"
	isolation = "partition"         // of a message's sender from all others
	linkCut   = "partial-partition" // of its sender from its receiver
)

// ExploredFaults returns the values of Exploring.Faults. All but the last are the default.
func ExploredFaults() []string { return []string{tabCrash, powerLoss, isolation, linkCut} }

// The defaults of Exploring.
const (
	DefaultDown = time.Second
	DefaultCut  = 35 * time.Second // a reliable channel gives up after 30 s, so the message is lost and not only late
)

// maxExploredEvents limits the run that is explored, whose points are all kept in memory.
const maxExploredEvents = 1 << 21

// ErrNothingToExplore means that a run fails without a further fault, does not end, or has no event that was asked for.
var ErrNothingToExplore = errors.New("nothing to explore")

// Exploring configures Explore. The zero value tries every point of every honest host before the quiescent period.
type Exploring struct {
	Context   context.Context    // cancelling it stops with the results so far; may be nil
	Faults    []string           // some of ExploredFaults; empty is the default
	Hosts     []sim.HostID       // whose events are tried; empty is all honest hosts
	From, To  time.Duration      // the period whose events are tried; a To of 0 is the start of the quiescent period
	Down, Cut time.Duration      // how long a crash and a cut last; 0 is the default
	Tries     int                // the most points for each kind of fault, evenly spaced; 0 is all
	Jobs      int                // parallel runs; 0 is one per core. The result does not depend on it
	Base      scenarios.Settings // settings that do not affect a digest

	Say func(fault string, tried, of int) // receives progress
}

// Explored is the result of Explore.
type Explored struct {
	Faults   []ExploredFault
	Findings []PointFailure // one for each kind of failure, in the order in which they were met
}

// ExploredFault counts the runs with one kind of fault.
type ExploredFault struct {
	Kind    string
	Effects int // of the chosen hosts and period
	Points  int // at which the fault can begin

	Tried     int // at most Points
	Failed    int
	Idle      int // tries in which the fault changed nothing, as when the link was already cut
	Undecided int // tries that did not end, or in which the event did not come at its time
}

// PointFailure is a failure that a fault at some points causes.
type PointFailure struct {
	Kind   Kind
	Points int // at which it happens

	// The rest describes the first of them.
	Why    string
	Window sim.Window // the fault that was added
	At     time.Duration
	Plan   *scenarios.PlanFile
}

// Complete reports whether every point was tried and decided.
func (e *Explored) Complete() bool {
	return !slices.ContainsFunc(e.Faults, func(f ExploredFault) bool { return f.Tried < f.Points || f.Undecided > 0 })
}

// Explore runs a plan once for each point at which one more fault can begin: a crash after every effect, and a cut at every
// message. As in a sweep, only the checkers and the invariant assertions count, and no share of durable writes is required.
func Explore(p *scenarios.PlanFile, o Exploring) (*Explored, error) {
	err := o.fillDefaults(p)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(o.Context)
	defer stop()
	o.Context = ctx
	x := &explorer{o: o, stop: stop, plan: forAnyFault(p)}
	for _, kind := range o.Faults {
		err = x.explore(kind)
		if err != nil {
			return nil, err
		}
	}
	if !slices.ContainsFunc(x.out.Faults, func(f ExploredFault) bool { return f.Points > 0 }) && ctx.Err() == nil {
		return nil, fmt.Errorf("%w: the chosen hosts have no point for these faults from %v to %v", ErrNothingToExplore, o.From, o.To)
	}
	return &x.out, nil
}

func (o *Exploring) fillDefaults(p *scenarios.PlanFile) error {
	if o.Context == nil {
		o.Context = context.Background()
	}
	if len(o.Faults) == 0 {
		o.Faults = ExploredFaults()[:3]
	}
	for i, kind := range o.Faults {
		if !slices.Contains(ExploredFaults(), kind) {
			return errors.New(suggest.Unknown("fault", kind, ExploredFaults()))
		}
		if slices.Contains(o.Faults[:i], kind) {
			return fmt.Errorf("the fault %s is listed twice", kind)
		}
	}
	o.To = min(cmp.Or(o.To, p.Plan.Calm), p.Plan.Calm)
	o.Down = cmp.Or(o.Down, DefaultDown)
	o.Cut = cmp.Or(o.Cut, DefaultCut)
	o.Jobs = cmp.Or(o.Jobs, runtime.GOMAXPROCS(0))
	switch {
	case o.From < 0 || o.From >= o.To:
		return fmt.Errorf("the period from %v to %v is empty; faults can begin from 0s until the quiescent period at %v", o.From, o.To, p.Plan.Calm)
	case min(o.Down, o.Cut) < 0 || max(o.Down, o.Cut) > time.Hour:
		return fmt.Errorf("a crash of %v and a cut of %v: each must be positive, and at most an hour", o.Down, o.Cut)
	case o.Tries < 0 || o.Jobs < 0:
		return errors.New("the numbers of tries and of jobs cannot be negative")
	}
	return o.chooseHosts(p)
}

// chooseHosts checks the hosts, or selects the honest ones.
func (o *Exploring) chooseHosts(p *scenarios.PlanFile) error {
	stage, err := p.Stage()
	if err != nil {
		return err
	}
	for _, h := range o.Hosts {
		if h == 0 || int(h) > len(stage.Hosts) || stage.Hosts[h-1].Absent {
			return fmt.Errorf("host %d does not take part in the run", h)
		}
	}
	if len(o.Hosts) > 0 {
		return nil
	}
	for i, h := range stage.Hosts {
		if h.Liar == "" && !h.Absent {
			o.Hosts = append(o.Hosts, sim.HostID(i+1))
		}
	}
	return nil
}

// forAnyFault returns a plan without the expectations that hold only for its own faults.
func forAnyFault(p *scenarios.PlanFile) *scenarios.PlanFile {
	q := *p
	q.Settings.Set = p.Scenario.ForVariation(p.Settings.Set)
	q.Scenario.Durable = noShare
	q.Scenario.DurableWhy = "the fault that explore adds may restart the author of most writes"
	q.Plan.Scripts = slices.Clone(p.Plan.Scripts)
	for i, sc := range q.Plan.Scripts {
		if sc.Kind == script.StepKind {
			q.Plan.Scripts[i] = script.WithAnyReply(sc)
		}
	}
	return &q
}

type explorer struct {
	o    Exploring
	stop func() // ends the search after a run hung in this process
	plan *scenarios.PlanFile
	out  Explored
}

// trial is the run with a fault at one point.
type trial struct {
	ran, idle, undecided bool
	failure              *PointFailure
	err                  error
}

// explore tries one kind of fault at its points.
func (x *explorer) explore(kind string) error {
	length := x.o.Cut
	if kind == tabCrash || kind == powerLoss {
		length = x.o.Down
	}
	// Clients may act until the quiescent period, so the points are those of the longer plan.
	base := *x.plan
	longer := max(0, x.o.To+length-base.Plan.Calm)
	base.Plan.Calm += longer
	base.Plan.End += longer
	finder, events, err := x.findPoints(&base)
	if err != nil {
		return err
	}
	all := finder.pointsFor(kind)
	points := evenSample(all, x.o.Tries)
	trials := make([]trial, len(points))
	var progress sync.Mutex
	tried := 0
	inorder.Each(len(points), x.o.Jobs, func(i int) {
		if x.o.Context.Err() != nil {
			return
		}
		trials[i] = x.try(&base, windowAt(points[i], kind, length, &base), points[i].at, max(16*events, 1<<20))
		progress.Lock()
		defer progress.Unlock()
		tried++
		if x.o.Say != nil {
			x.o.Say(kind, tried, len(points))
		}
	})
	return x.add(ExploredFault{Kind: kind, Effects: finder.effects, Points: len(all)}, trials)
}

// findPoints runs a plan as it is, and also returns its number of events.
func (x *explorer) findPoints(p *scenarios.PlanFile) (*pointFinder, uint64, error) {
	hosts := netsim.Hosts(x.o.Hosts...)
	finder := &pointFinder{hosts: map[sim.HostID]*observedHost{}}
	finder.selects = func(h sim.HostID, at time.Duration) bool { return hosts.Has(h) && at >= x.o.From && at < x.o.To }
	set := x.o.Base
	set.Observe, set.Limits.MaxEvents = finder, maxExploredEvents
	o, err := p.Run(set)
	switch {
	case err != nil:
		return nil, 0, err
	case o.Record.Outcome == results.Fail:
		return nil, 0, fmt.Errorf("%w: the run fails without a further fault: %s", ErrNothingToExplore, o.Record.Why)
	case o.Record.Cut != "":
		return nil, 0, fmt.Errorf("%w: the run is cut short (%s); explore a smaller one", ErrNothingToExplore, o.Record.Cut)
	}
	return finder, o.Record.Events, nil
}

// windowAt returns the window of a fault that begins at a point.
func windowAt(at point, kind string, length time.Duration, p *scenarios.PlanFile) sim.Window {
	own := netsim.Hosts(at.host)
	at.trigger.Length = length
	w := sim.Window{Kind: kind, End: p.Plan.Calm, Trigger: &at.trigger}
	switch kind {
	case isolation:
		others := netsim.HostRange(1, sim.HostID(p.Settings.Nodes)).Without(own)
		w.Args = []sim.Arg{{Name: "from", Value: own.String()}, {Name: "to", Value: others.String()}}
	case linkCut:
		w.Args = []sim.Arg{{Name: "from", Value: own.String()}, {Name: "to", Value: netsim.Hosts(at.peer).String()}}
	default:
		w.Args = []sim.Arg{{Name: "hosts", Value: own.String()}}
	}
	return w
}

// try runs a plan with one more window, whose fault is due at a time.
func (x *explorer) try(base *scenarios.PlanFile, w sim.Window, at time.Duration, maxEvents uint64) trial {
	p := *base
	p.Plan.Faults = append(slices.Clip(base.Plan.Faults), w)
	set := x.o.Base
	set.Limits.MaxEvents, set.NoHashes = maxEvents, true
	r, err := runCandidate(x.o.Context, &p, set, nil)
	if err != nil {
		return trial{err: err}
	}
	if r.Problem.Hung() {
		x.stop()
	} else if x.o.Context.Err() != nil {
		return trial{}
	}
	if r.Outcome == results.Fail {
		kind := Failures(r)[0]
		p.Bound = r.Bound
		return trial{ran: true, failure: &PointFailure{Kind: kind, Why: kind.Why(r), Window: w, At: at, Plan: &p}}
	}
	added := r.Faults[len(r.Faults)-1]
	undecided := r.Cut != "" || r.Outcome == results.Unknown || time.Duration(added.Begin) != at
	return trial{ran: true, undecided: undecided, idle: !undecided && len(added.Effects) == 0}
}

// add counts the trials of one kind of fault.
func (x *explorer) add(f ExploredFault, trials []trial) error {
	for _, t := range trials {
		switch {
		case t.err != nil && x.o.Context.Err() == nil:
			return t.err
		case !t.ran:
			continue
		case t.failure != nil:
			f.Failed++
			x.addFailure(t.failure)
		case t.undecided:
			f.Undecided++
		case t.idle:
			f.Idle++
		}
		f.Tried++
	}
	x.out.Faults = append(x.out.Faults, f)
	return nil
}

func (x *explorer) addFailure(f *PointFailure) {
	i := slices.IndexFunc(x.out.Findings, func(known PointFailure) bool { return known.Kind == f.Kind })
	if i < 0 {
		i = len(x.out.Findings)
		x.out.Findings = append(x.out.Findings, *f)
	}
	x.out.Findings[i].Points++
}
