package results

import (
	"strings"
	"testing"
)

// idleRun returns the record of a run in which the given parts had nothing to do.
func idleRun(seed int, idle ...Idle) *Record {
	r := &Record{Scenario: "s", Seed: uint64(seed), Outcome: Pass, Verdicts: []Verdict{{Checker: "policy", Outcome: Pass}}}
	for _, x := range idle {
		x.Cause, x.Remedy = "the cause", "the remedy"
		r.Idle = append(r.Idle, x)
		if x.ofVerdict() {
			r.Verdicts = append(r.Verdicts, Verdict{Checker: x.Name, Outcome: Vacuous})
			r.Outcome = Worse(r.Outcome, Vacuous)
		} else {
			r.Outcome = Invalid
		}
	}
	return r
}

func TestExcuseMinorities(t *testing.T) {
	checker := Idle{Kind: IdleChecker, Name: "conservation"}
	fault := Idle{Kind: IdleFault, Name: "lossy"}
	strategy := Idle{Kind: IdleByzantine, Name: "twin"}
	workload := Idle{Kind: IdleWorkload, Name: "tasks done"}
	script := Idle{Kind: IdleScript, Name: "assertions"}
	for _, c := range []struct {
		name string
		runs [][]Idle
		edit func(runs []*Record)
		want Outcome // of the first run
	}{
		{name: "checker", runs: [][]Idle{{checker}, nil, nil}, want: Pass},
		{name: "several in one run", runs: [][]Idle{{checker, fault, strategy}, nil, nil}, want: Pass},
		{name: "each in another run", runs: [][]Idle{{checker}, {fault}, {strategy}}, want: Pass},
		{name: "single run", runs: [][]Idle{{checker}}, want: Vacuous},
		{name: "half", runs: [][]Idle{{fault}, {fault}, nil, nil}, want: Invalid},
		{name: "beside a majority", runs: [][]Idle{{fault, checker}, {checker}, nil}, want: Vacuous},
		{name: "assertion", runs: [][]Idle{{script, fault}, nil, nil}, want: Vacuous},
		{name: "workload", runs: [][]Idle{{workload, fault}, nil, nil}, want: Pass},
		{name: "workload in half", runs: [][]Idle{{workload}, nil}, want: Invalid},
		{name: "others were cut short", runs: [][]Idle{{checker}, nil, nil}, want: Vacuous,
			edit: func(runs []*Record) { runs[1].Cut = "interrupted" }},
		{name: "expected to fail", runs: [][]Idle{{checker}, nil, nil}, want: Pass,
			edit: func(runs []*Record) { runs[0].Expect = []string{"fail conservation"} }},
		{name: "expected to fail, in half", runs: [][]Idle{{checker}, nil}, want: Vacuous,
			edit: func(runs []*Record) { runs[0].Expect = []string{"fail conservation"} }},
	} {
		var runs []*Record
		for seed, idle := range c.runs {
			runs = append(runs, idleRun(seed, idle...))
		}
		if c.edit != nil {
			c.edit(runs)
		}
		if runs[0].OnlyIdle() == (c.name == "assertion") {
			t.Errorf("%s: OnlyIdle is %v", c.name, runs[0].OnlyIdle())
		}
		ExcuseMinorities(runs)
		g := runs[0].Grade()
		if g.Outcome != c.want || g.Excused != (c.want == Pass) {
			t.Errorf("%s: want %s, got %+v", c.name, c.want, g)
		}
		if c.want != Pass && !strings.Contains(g.Why, "the cause. Remedy: the remedy") {
			t.Errorf("%s: no cause and remedy in %q", c.name, g.Why)
		}
	}
}

func TestExcuseKeepsStrict(t *testing.T) {
	r := idleRun(1, Idle{Kind: IdleFault, Name: "lossy"})
	r.Strict, r.Warnings = true, []string{"assertions/1: a typo"}
	ExcuseMinorities([]*Record{r, idleRun(2), idleRun(3)})
	if g := r.Grade(); g.Outcome != Invalid || g.Why != r.StrictError() {
		t.Errorf("want invalid because of --strict, got %+v", g)
	}
}

// TestMissingFailure checks that other seeds never excuse an expected failure that did not occur, and that a cut run leaves
// it open.
func TestMissingFailure(t *testing.T) {
	for cut, want := range map[string]Outcome{"": Fail, "interrupted": Unknown} {
		r := idleRun(1)
		r.Expect, r.Cut = []string{"fail policy"}, cut
		ExcuseMinorities([]*Record{r, idleRun(2), idleRun(3)})
		if got := Decide(r.VariedResult()); got != want || r.OnlyIdle() {
			t.Errorf("cut %q: want %s, got %s", cut, want, got)
		}
	}
}
