package search

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ErrNotFailing is why a run cannot be shrunk: it does not fail, or not as it did before.
var ErrNotFailing = errors.New("nothing to shrink")

// Shrinking says how a run is shrunk. The zero value shrinks its first failure in 200 runs.
type Shrinking struct {
	Context context.Context    // ends it early with the least plan so far; nil never does
	Checker string             // the checker or property whose failure is preserved; empty is the first
	Was     *results.Record    // the failing run, which must fail the same way again; nil is unknown
	Tries   int                // runs that it may take in all; 0 is 200
	Jobs    int                // runs side by side; 0 is one for each core. The result does not depend on it
	Base    scenarios.Settings // what does not change a digest
	Say     func(Step)         // told of each step

	// Run carries a plan out in another way than by itself, as beside an earlier build; nil does not.
	Run func(ctx context.Context, p *scenarios.PlanFile, set scenarios.Settings) (*results.Record, error)
}

// Step is how far shrinking has come.
type Step struct {
	Doing string
	Tries int
	Size  Size
}

// lucks is under how many fresh perturbation seeds a plan must fail; wobble is the least jitter with which it does, so that
// a network without luck of its own has some.
const (
	lucks      = 3
	wobble     = 0.2
	shrinkRuns = 200
)

// shrinker holds the least plan that fails so far.
type shrinker struct {
	o         Shrinking
	kind      Kind
	secondary bool // the kind is not the first violation of its checker
	cur       *scenarios.PlanFile
	bound     uint64 // events of a try
	fails     func(ctx context.Context, p *scenarios.PlanFile) bool
	runs      map[[32]byte]*try
	needed    map[[32]byte]bool // tries that were counted
	out       Shrunk
	doing     string
	pending   int
	violation results.Violation // of the original run
	servers   netsim.HostSet
}

// try is one run of a candidate, perhaps still under way.
type try struct {
	done   chan struct{}
	cancel context.CancelFunc
	held   bool
}

// Shrink cuts a failing plan down while the same checker fails for the same kind of reason.
func Shrink(p *scenarios.PlanFile, o Shrinking) (*Shrunk, error) {
	started := time.Now()
	if o.Context == nil {
		o.Context = context.Background()
	}
	if o.Tries == 0 {
		o.Tries = shrinkRuns
	}
	if o.Tries < lucks+3 {
		return nil, fmt.Errorf("%d tries are too few: give %d or more, since confirming the failure and trying other network seeds take that many", o.Tries, lucks+3)
	}
	if o.Jobs <= 0 {
		o.Jobs = runtime.GOMAXPROCS(0)
	}
	s := &shrinker{o: o, runs: map[[32]byte]*try{}, needed: map[[32]byte]bool{}}
	s.fails = s.holds
	err := s.reproduce(p)
	if err != nil {
		return nil, err
	}
	s.out.Kind, s.out.Before = s.kind.String(), sizeOf(p)
	if !s.adopt("confirming the failure", p) {
		if o.Context.Err() != nil {
			return nil, fmt.Errorf("%w: interrupted", ErrNotFailing)
		}
		return nil, fmt.Errorf("%w: a second run does not repeat the failure %q", ErrNotFailing, s.out.Why)
	}
	s.passes()
	s.perturb()
	if s.out.Record, err = s.whole(context.Background(), s.cur, ""); err != nil {
		return nil, err
	}
	s.out.Tries++
	if s.shows(s.out.Record) {
		s.out.Why = s.kind.Why(s.out.Record)
	}
	s.out.Plan = s.excused()
	s.out.Took = time.Since(started).Round(time.Millisecond).Seconds()
	return &s.out, nil
}

// firstBound is after how many events a run that was cut is looked at first: several times what a few hosts need to their end.
const firstBound = 1 << 15

// reproduce finds the failure that must stay, and how many events a try may take. A run that was cut may never rest, and have failed
// long before: it is given twice as many events each time, and tries get no more than showed the failure.
func (s *shrinker) reproduce(p *scenarios.PlanFile) error {
	var cutAt uint64
	if was := s.o.Was; was != nil && was.Cut != "" && was.Broke == "" {
		cutAt = was.Events
	}
	s.out.Tries = 1
	for s.bound = min(firstBound, cutAt); ; s.bound = min(2*s.bound, cutAt) {
		r, err := s.whole(s.o.Context, p, "")
		if err != nil {
			return err
		}
		err = s.choose(r)
		if r.Bound == 0 { // it came to an end by itself
			s.bound = max(4*r.Events, 1<<20)
			return err
		}
		if s.bound == cutAt || err == nil && (s.o.Checker != "" || s.isFirstRecorded()) {
			return err
		}
	}
}

// isFirstRecorded reports whether the chosen failure is the first one of the stored record.
func (s *shrinker) isFirstRecorded() bool {
	first := Failures(s.o.Was)[0]
	return first == s.kind || first == Kind{Checker: s.kind.Checker} // the latter in a record without properties
}

// choose finds the failure that must stay.
func (s *shrinker) choose(r *results.Record) error {
	all := Failures(r)
	if s.o.Checker != "" {
		all = slices.DeleteFunc(all, func(k Kind) bool { return k.Name() != s.o.Checker && k.Checker != s.o.Checker })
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
	if s.o.Was != nil && !s.kind.recordedIn(s.o.Was) {
		return fmt.Errorf("%w: the record says %q, but this build reports %q", ErrNotFailing, s.o.Was.Why, r.Why)
	}
	return nil
}

// whole carries a plan out and gives its record. A panic of the simulator is a failure like one of a node.
func (s *shrinker) whole(ctx context.Context, p *scenarios.PlanFile, enough string) (r *results.Record, err error) {
	defer func() {
		if x := recover(); x != nil {
			r = PanicRecord(fmt.Sprintf("the simulator panicked: %v", x))
		}
	}()
	set := s.o.Base
	set.Enough, set.Limits.MaxEvents, set.Progress = enough, s.bound, nil
	set.Stop = func() string {
		if ctx.Err() != nil {
			return "interrupted"
		}
		return ""
	}
	if s.o.Run != nil {
		return s.o.Run(ctx, p, set)
	}
	o, err := p.Run(set)
	if err != nil {
		return nil, err
	}
	return &o.Record, nil
}

// adopt tries one candidate and keeps it where the run still fails.
func (s *shrinker) adopt(doing string, p *scenarios.PlanFile) bool {
	_, ok := s.first(doing, []*scenarios.PlanFile{p})
	return ok
}

// first tries candidates, so many at a time, and keeps the first in their order that still fails, whichever is done first.
func (s *shrinker) first(doing string, list []*scenarios.PlanFile) (int, bool) {
	s.doing = doing
	keys := make([][32]byte, len(list))
	for i, p := range list {
		if p != nil {
			keys[i] = keyOf(p)
		}
	}
	known := func(i int) bool {
		t := s.runs[keys[i]]
		return t != nil && s.needed[keys[i]]
	}
	for i, p := range list {
		if p == nil || s.cur != nil && keys[i] == keyOf(s.cur) {
			continue
		}
		if s.over() && !known(i) {
			s.out.Spent = true
			s.drop(keys[i:])
			return -1, false
		}
		for k := i; k < len(list) && s.pending < s.o.Jobs; k++ {
			if list[k] != nil {
				s.begin(keys[k], list[k])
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
		if t.held {
			s.drop(keys[i+1:])
			s.cur, s.out.After = p, sizeOf(p)
			s.say()
			return i, true
		}
		s.say()
	}
	return -1, false
}

// begin runs a candidate unless its verdict is known.
func (s *shrinker) begin(key [32]byte, p *scenarios.PlanFile) {
	if s.runs[key] != nil {
		return
	}
	ctx, cancel := context.WithCancel(s.o.Context)
	t := &try{done: make(chan struct{}), cancel: cancel}
	s.runs[key] = t
	s.pending++
	go func() {
		defer close(t.done)
		defer cancel()
		t.held = s.fails(ctx, p)
	}()
}

// drop forgets runs begun ahead that nobody needs now.
func (s *shrinker) drop(keys [][32]byte) {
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

// holds tells whether a plan fails for the same kind of reason.
func (s *shrinker) holds(ctx context.Context, p *scenarios.PlanFile) bool {
	enough := s.kind.Checker
	if s.secondary {
		enough = "" // the run must go on after the checker's first violation
	}
	r, err := s.whole(ctx, p, enough)
	return err == nil && ctx.Err() == nil && s.shows(r)
}

// shows reports whether a run has the preserved failure. If that was its checker's first violation, it must stay first.
func (s *shrinker) shows(r *results.Record) bool {
	if s.secondary {
		_, violated := r.Failure(s.kind.Reason)
		return violated
	}
	return slices.Contains(Failures(r), s.kind)
}

// over tells whether the budget is spent. Runs are kept back to look at what is left.
func (s *shrinker) over() bool {
	return s.out.Tries >= s.o.Tries-lucks-1 || s.o.Context.Err() != nil
}

func (s *shrinker) say() {
	if s.o.Say != nil {
		s.o.Say(Step{s.doing, s.out.Tries, s.out.After})
	}
}

// perturb runs what is left under other lucks, side by side.
func (s *shrinker) perturb() {
	s.doing = "trying other network seeds"
	s.say()
	held := make([]bool, lucks)
	parallel(lucks, s.o.Jobs, func(i int) {
		p := *s.cur
		p.Settings.Luck ^= uint64(i+1) << 32
		p.Scenario.Network.Jitter = max(p.Scenario.Network.Jitter, wobble)
		held[i] = s.holds(s.o.Context, &p)
	})
	if s.o.Context.Err() != nil {
		return
	}
	s.out.Lucks, s.out.Tries = lucks, s.out.Tries+lucks
	for _, h := range held {
		if h {
			s.out.Failing++
		}
	}
}

// keyOf is the hash of a plan's canonical text.
func keyOf(p *scenarios.PlanFile) [32]byte {
	b, err := p.Bytes()
	if err != nil {
		return [32]byte{}
	}
	return sha256.Sum256(b)
}

// requests counts what a script says when to ask.
func requests(sc *sim.Script) (n int) {
	for _, a := range sc.Args {
		switch a.Name {
		case "times":
			n += len(strings.Fields(a.Value))
		case "opens":
			if a.Value == "1" {
				n++
			}
		}
	}
	return n
}
