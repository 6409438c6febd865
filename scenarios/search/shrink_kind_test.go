package search

import (
	"context"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// violating returns the record of a run in which a checker found these properties violated, with the given message.
func violating(checker, what string, properties ...string) *results.Record {
	v := results.Verdict{Checker: checker, Outcome: results.Fail, Why: what}
	for _, p := range properties {
		v.Violations = append(v.Violations, results.Violation{Property: p, What: what})
	}
	if len(properties) > 0 {
		v.Why = properties[0] + ": " + what
	}
	return &results.Record{Outcome: results.Fail, Why: v.Why, Verdicts: []results.Verdict{v}}
}

func broken(why, code, subject string) *results.Record {
	return &results.Record{Outcome: results.Fail, Why: why, Broke: why, Problem: results.Problem{Code: code, Subject: subject}}
}

// TestKinds checks that a kind follows from fields alone, and survives the key under which a sweep stores it.
func TestKinds(t *testing.T) {
	for _, c := range []struct {
		r    *results.Record
		want Kind
	}{
		{violating("policy", "host 3 panicked at once", "policy/a", "policy/b"), Kind{"policy", "policy/a"}},
		{violating("policy", "other words", "policy/a"), Kind{"policy", "policy/a"}},
		{violating("policy", "other words", "policy/b"), Kind{"policy", "policy/b"}},
		{violating("mine", "host 7: bad"), Kind{Checker: "mine"}},
		{broken("oops", string(sim.Panicked), "node/node.go:12"), Kind{Panic, "node/node.go:12"}},
		{broken("host 3 panicked at once", string(sim.Unconserved), "push"), Kind{Ledger, "unconserved push"}},
		{PanicRecord("oops"), Kind{Panic, "simulator"}},
		{&results.Record{Outcome: results.Invalid, Problem: results.Problem{Code: "idle-fault", Subject: "partition"}}, Kind{Ledger, "idle-fault partition"}},
	} {
		if got := Failures(c.r); !slices.Equal(got, []Kind{c.want}) {
			t.Errorf("%s: got %v, want %v", c.r.Why, got, c.want)
		}
		g := c.r.Grade()
		run := &SweepRun{Outcome: g.Outcome, Checker: g.Name, Record: c.r}
		if run.Sort = sortOf(run); run.Kind() != c.want {
			t.Errorf("the key %q decodes to %#v, want %#v", run.Sort, run.Kind(), c.want)
		}
		for _, v := range c.r.Verdicts {
			if got := KindOf(v.Checker, v.Why); got != c.want {
				t.Errorf("KindOf(%q) = %#v, want %#v", v.Why, got, c.want)
			}
		}
	}
}

// TestKindRecordedIn covers stored records, also those of layout 1, which have neither properties nor problems.
func TestKindRecordedIn(t *testing.T) {
	policy, panics := Kind{"policy", "policy/a"}, Kind{Panic, "node/node.go:12"}
	for i, c := range []struct {
		k    Kind
		r    *results.Record
		want bool
	}{
		{policy, violating("policy", "", "policy/a"), true},
		{policy, violating("policy", "", "policy/b"), false},
		{policy, violating("policy", "layout 1"), true},
		{policy, violating("compute", "layout 1"), false},
		{policy, broken("layout 1", "", ""), false},
		{panics, broken("layout 1", "", ""), true},
		{panics, broken("another build", "panic", "node/node.go:14"), true},
		{panics, broken("oops", "unconserved", "push"), false},
	} {
		if got := c.k.recordedIn(c.r); got != c.want {
			t.Errorf("case %d: got %t", i, got)
		}
	}
}

// TestShrinkKeepsTheProperty shrinks a run that violates one property while the first host has a script, and a second
// while the last host has one.
func TestShrinkKeepsTheProperty(t *testing.T) {
	p, _ := planted(t, "calm-day", nil)
	first, last := p.Plan.Scripts[0].Host, p.Plan.Scripts[len(p.Plan.Scripts)-1].Host
	scripted := func(p *scenarios.PlanFile, h sim.HostID) bool {
		return slices.ContainsFunc(p.Plan.Scripts, func(s sim.Script) bool { return s.Host == h })
	}
	run := func(_ context.Context, p *scenarios.PlanFile, _ scenarios.Settings) (*results.Record, error) {
		var violated []string
		if scripted(p, first) {
			violated = append(violated, "mine/a")
		}
		if scripted(p, last) {
			violated = append(violated, "mine/b")
		}
		if violated == nil {
			return &results.Record{Outcome: results.Pass}, nil
		}
		return violating("mine", "the same words", violated...), nil
	}
	for name, want := range map[string]sim.HostID{"": first, "mine": first, "mine/a": first, "mine/b": last} {
		s, err := Shrink(p, Shrinking{Checker: name, Run: run})
		if err != nil {
			t.Fatal(err)
		}
		if left := s.Plan.Plan.Scripts; first == last || len(left) != 1 || left[0].Host != want {
			t.Errorf("%q leaves %v as %s, want one script of host %d", name, left, s.Kind, want)
		}
	}
}
