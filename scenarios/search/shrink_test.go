package search

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestMinimizeLaws checks that for a monotone test the result is a subset that passes it, and from which no single
// element can be removed.
func TestMinimizeLaws(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(0, 40).Draw(t, "n")
		var needs [][]int // any one of these sets suffices
		for range rapid.IntRange(1, 3).Draw(t, "causes") {
			need := []int{}
			if n > 0 {
				need = rapid.SliceOfNDistinct(rapid.IntRange(0, n-1), 0, min(n, 6), rapid.ID[int]).Draw(t, "cause")
			}
			needs = append(needs, need)
		}
		holds := func(part []int) bool {
			return slices.ContainsFunc(needs, func(need []int) bool {
				return !slices.ContainsFunc(need, func(i int) bool { return !slices.Contains(part, i) })
			})
		}
		tried, budget := 0, rapid.SampledFrom([]int{5, 1 << 30}).Draw(t, "budget")
		first := func(parts [][]int) (int, bool) {
			for i, part := range parts {
				if tried++; tried > budget {
					return -1, false
				}
				if holds(part) {
					return i, true
				}
			}
			return -1, true
		}
		left := minimize(n, first)
		if !holds(left) || !slices.IsSorted(left) || len(slices.Compact(slices.Clone(left))) != len(left) {
			t.Fatalf("%v of %d with causes %v", left, n, needs)
		}
		for i := range left {
			if tried <= budget && holds(slices.Delete(slices.Clone(left), i, i+1)) {
				t.Fatalf("%v of %d with causes %v: %d can go", left, n, needs, left[i])
			}
		}
	})
}

// TestShrinkerMinimizes checks that ever smaller parts are removed, until the plan is minimal or the budget is used up.
func TestShrinkerMinimizes(t *testing.T) {
	need := []sim.HostID{4, 18, 30}
	for _, c := range []struct {
		tries, left int
	}{{1000, len(need)}, {8, 32}} {
		p := &scenarios.PlanFile{}
		for h := range sim.HostID(32) {
			p.Plan.Scripts = append(p.Plan.Scripts, sim.Script{Host: h + 1, Kind: "chat"})
		}
		s := &shrinker{o: Shrinking{Context: t.Context(), Tries: c.tries, Jobs: 2}, cur: p, runs: map[[32]byte]*attempt{}, needed: map[[32]byte]bool{}}
		s.fails = func(_ context.Context, p *scenarios.PlanFile) bool {
			return !slices.ContainsFunc(need, func(h sim.HostID) bool {
				return !slices.ContainsFunc(p.Plan.Scripts, func(s sim.Script) bool { return s.Host == h })
			})
		}
		if s.minimize("leave out entries", len(p.Plan.Scripts), keepEntries); len(s.cur.Plan.Scripts) != c.left || s.out.Spent != (c.tries < 1000) {
			t.Errorf("in %d runs %d entries are left, spent %t", c.tries, len(s.cur.Plan.Scripts), s.out.Spent)
		}
	}
}

// TestExcused checks that a shrunk plan requires a share of durable requests only if that is what fails.
func TestExcused(t *testing.T) {
	for symptom, want := range map[results.Symptom]float64{results.Shortfall: 0.8, results.Missing: noShare, results.Incorrect: noShare} {
		s := &shrinker{violation: results.Violation{Symptom: symptom}, cur: &scenarios.PlanFile{Scenario: scenarios.Scenario{Durable: 0.8}}}
		s.out.Record = &results.Record{}
		if got := s.withWaivers(s.cur, &s.out).Scenario.Durable; got != want {
			t.Errorf("symptom %q: a share of %v is required, want %v", symptom, got, want)
		}
	}
}

func TestSizeString(t *testing.T) {
	for want, size := range map[string]Size{
		"3 hosts, 1 client script, 1 request, 56.2 s virtual":                                 {Hosts: 3, Entries: 1, Requests: 1, Virtual: 56.2},
		"9 hosts (1 Byzantine), 4 client scripts, 1 fault window, 0 requests, 56.2 s virtual": {Hosts: 9, Liars: 1, Entries: 5, Windows: 1, Virtual: 56.2},
	} {
		if got := size.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// forgetful is a node with a bug.
type forgetful struct {
	sim.Process
	asked int
}

// Step loses every third request of its user.
func (f *forgetful) Step(now step.Now, in step.Input, out *step.Effects) {
	if _, ok := in.(*step.Request); ok {
		if f.asked++; f.asked%3 == 0 {
			return
		}
	}
	f.Process.Step(now, in, out)
}

// planted is a run with a bug: the nodes of every fifth host lose every third request.
func planted(t *testing.T, scenario string, changes map[string]string) (*scenarios.PlanFile, scenarios.Settings) {
	t.Helper()
	set := scenarios.Settings{Seed: 1, Nodes: 12, Set: changes, Seat: func(h sim.HostID, s sim.Seat) sim.Seat {
		if inner := s.New; h%5 == 0 && s.Liar == "" {
			s.New = func(life uint32) sim.Process { return &forgetful{Process: inner(life)} }
		}
		return s
	}}
	s, _ := scenarios.Find(scenario)
	p, err := scenarios.NewPlan(s, set)
	if err != nil {
		t.Fatal(err)
	}
	return p, scenarios.Settings{Seat: set.Seat}
}

// TestShrinkPlanted checks that a plan shrinks to the buggy host for any number of jobs, and that the resulting file
// fails in the same way with the bug and passes without it.
func TestShrinkPlanted(t *testing.T) {
	slow.Skip(t)
	p, base := planted(t, "crash-storm", nil)
	var texts []string
	for _, jobs := range []int{1, 4} {
		s, err := Shrink(p, Shrinking{Base: base, Jobs: jobs, Checker: "delivery"})
		if err != nil {
			t.Fatal(err)
		}
		t.Logf("%s\nbefore %s\nafter  %s\n%s; %s", s.Kind, s.Before, s.After, s.Effort(), s.Luck())
		if s.After.Entries > 2 || s.After.Hosts > 3 || s.After.Windows > 0 || s.After.Requests > 4 || s.Tries > 200 || s.Spent || s.Fragile() {
			t.Errorf("%d jobs leave %s after %s; %s", jobs, s.After, s.Effort(), s.Luck())
		}
		b, err := s.Bytes("planted")
		if err != nil {
			t.Fatal(err)
		}
		texts = append(texts, string(b))
		if v, _ := s.Record.Verdict("delivery"); s.Why != v.Why || strings.Contains(string(b), "host #") {
			t.Errorf("the reason is %q, want the verdict %q, unmasked in the plan too:\n%s", s.Why, v.Why, b)
		}
		again, err := scenarios.ReadPlan("shrunk", b)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range []struct {
			set  scenarios.Settings
			want results.Outcome
		}{{base, results.Fail}, {scenarios.Settings{}, results.Pass}} {
			o, err := again.Run(c.set)
			if err != nil {
				t.Fatal(err)
			}
			if o.Record.Outcome != c.want || c.want == results.Fail && Failures(&o.Record)[0].String() != s.Kind {
				t.Errorf("the plan that is left ends as %s: %s; want %s", o.Record.Outcome, o.Record.Why, c.want)
			}
		}
	}
	if texts[0] != texts[1] {
		t.Errorf("1 and 4 jobs leave different plans:\n%s\n%s", texts[0], texts[1])
	}
}

// restless is a buggy node that reports no rights and sets a timer every 2 µs, just too rarely to count as a livelock.
type restless struct{ sim.Process }

func (r restless) Step(now step.Now, in step.Input, out *step.Effects) {
	const again step.TimerID = 1<<64 - 1
	if t, ok := in.(*step.Timer); !ok || t.ID != again {
		r.Process.Step(now, in, out)
		if _, boots := in.(*step.Boot); !boots {
			return
		}
	}
	out.SetTimer(again, 2*time.Microsecond)
}

func (r restless) Inspect(query string) []byte {
	if strings.HasPrefix(query, step.InspectRights) {
		return nil
	}
	return r.Process.Inspect(query)
}

// TestShrinkRunaway shrinks a failing run that had to be cut short. No try may be as long, and the shrunk plan must end
// by itself, failing with the bug and passing without it.
func TestShrinkRunaway(t *testing.T) {
	const cut = 300_000
	p, _ := planted(t, "calm-day", nil)
	bug := scenarios.Settings{Limits: scenarios.Limits{MaxEvents: cut}, Seat: func(h sim.HostID, s sim.Seat) sim.Seat {
		if inner := s.New; h == 5 {
			s.New = func(life uint32) sim.Process { return restless{inner(life)} }
		}
		return s
	}}
	was, err := p.Run(bug)
	if err != nil || was.Record.Bound != cut {
		t.Fatalf("it is not cut: %v", err)
	}
	s, err := Shrink(p, Shrinking{Base: bug, Was: &was.Record, Run: func(_ context.Context, p *scenarios.PlanFile, set scenarios.Settings) (*results.Record, error) {
		if n := set.Limits.MaxEvents; n == 0 || n >= cut {
			return nil, fmt.Errorf("a try is bounded by %d events", n)
		}
		o, err := p.Run(set)
		if err != nil {
			return nil, err
		}
		return &o.Record, nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	text, err := s.Bytes("runaway")
	if err != nil || s.After.Hosts > 3 {
		t.Fatal(s.After, err)
	}
	least, err := scenarios.ReadPlan("shrunk", text)
	if err != nil {
		t.Fatal(err)
	}
	for want, set := range map[results.Outcome]scenarios.Settings{results.Fail: bug, results.Pass: {}} {
		if o, err := least.Run(set); err != nil {
			t.Error(err)
		} else if r := &o.Record; r.Outcome != want || r.Events > firstBound {
			t.Errorf("%s after %d events, want %s: %s", r.Outcome, r.Events, want, r.Why)
		}
	}
}

// TestShrinkEndsEarly checks that a small budget or an interruption leaves a plan that still fails. A passing run, a
// passing checker and a failure other than the recorded one are errors.
func TestShrinkEndsEarly(t *testing.T) {
	p, base := planted(t, "calm-day", map[string]string{"duration": "5s", "operations": "20"})
	s, err := Shrink(p, Shrinking{Base: base, Tries: 12, Jobs: 2})
	if err != nil {
		t.Fatal(err)
	}
	if !s.Spent || s.Tries > 12 || s.After.Hosts > s.Before.Hosts || len(Failures(s.Record)) == 0 {
		t.Errorf("a budget of 12: %s; %s", s.After, s.Effort())
	}
	ctx, cancel := context.WithCancel(t.Context())
	s, err = Shrink(p, Shrinking{Base: base, Jobs: 2, Context: ctx, Say: func(s Step) {
		if s.Tries == 8 {
			cancel()
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	if !s.Spent || s.Lucks != 0 || len(Failures(s.Record)) == 0 {
		t.Errorf("interrupted: %s; %s", s.After, s.Effort())
	}
	soon, stop := context.WithCancel(t.Context())
	seats, second := 0, base
	second.Seat = func(h sim.HostID, seat sim.Seat) sim.Seat {
		if seats++; seats > p.Settings.Nodes {
			stop()
		}
		return base.Seat(h, seat)
	}
	if _, err := Shrink(p, Shrinking{Base: second, Jobs: 1, Context: soon}); err == nil || !strings.Contains(err.Error(), "interrupted") {
		t.Errorf("interrupted while it is carried out again: %v", err)
	}
	was := &results.Record{Outcome: results.Fail, Why: "policy: bad", Verdicts: []results.Verdict{{Checker: "policy", Outcome: results.Fail, Why: "bad"}}}
	for _, c := range []struct {
		o    Shrinking
		want string
	}{
		{Shrinking{}, "the run does not fail"},
		{Shrinking{Base: base, Checker: "compute"}, "compute does not fail"},
		{Shrinking{Base: base, Was: was}, "the record says"},
		{Shrinking{Base: base, Tries: 3}, "too few"},
	} {
		if _, err := Shrink(p, c.o); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v, want %q", err, c.want)
		}
	}
}

// TestTrialsRunOnlyTheFailingChecker also checks that shrinking falls back to all checkers if the failure needs them.
func TestTrialsRunOnlyTheFailingChecker(t *testing.T) {
	s, _ := scenarios.Find("calm-day")
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1, Nodes: 8})
	if err != nil {
		t.Fatal(err)
	}
	for _, failsAlone := range []bool{true, false} {
		var only []string
		run := func(_ context.Context, _ *scenarios.PlanFile, set scenarios.Settings) (*results.Record, error) {
			only = append(only, set.OnlyChecker)
			if set.OnlyChecker != "" && !failsAlone {
				return &results.Record{Outcome: results.Pass}, nil
			}
			return &results.Record{Outcome: results.Fail, Verdicts: []results.Verdict{{Checker: "delivery", Outcome: results.Fail}}}, nil
		}
		shrunk, err := Shrink(p, Shrinking{Tries: 12, Jobs: 1, Run: run})
		if err != nil {
			t.Fatal(err)
		}
		want := []string{"", "delivery", ""}
		if got := slices.Compact(slices.Clone(only)); !slices.Equal(got, want) || shrunk.After == shrunk.Before {
			t.Errorf("want a smaller plan from runs with the checkers %q, got %q", want, only)
		}
		if focused := only[len(only)-2] != ""; focused != failsAlone {
			t.Errorf("the failure shows alone: %v, but the runs had the checkers %q", failsAlone, only)
		}
	}
}

func TestPlanWithoutGeneratorsKeepsItsAgents(t *testing.T) {
	s, _ := scenarios.Find("summaries")
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1, Nodes: 8})
	if err != nil {
		t.Fatal(err)
	}
	o, err := withoutGenerators(p).Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if v, _ := o.Record.Verdict("agents"); v.Outcome != results.Pass || len(Failures(&o.Record)) > 0 {
		t.Errorf("want a pass with the checker agents, got %q for it and %s: %s", v.Outcome, o.Record.Outcome, o.Record.Why)
	}
}
