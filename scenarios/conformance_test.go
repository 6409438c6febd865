package scenarios

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/results"
)

// skipIfWaived skips a test that needs a rule to fail, in a build that waives it.
func skipIfWaived(t *testing.T, rule string) {
	if why := conformance.WhyWaived(rule); why != "" {
		t.Skipf("this build waives %s: %s", rule, why)
	}
}

const (
	promptStart   = "compute/prompt-start"
	departingFile = "testdata/excuses/compute/unwilling.yaml"
)

// departing returns a story that violates promptStart and nothing else, because an excuse is off.
func departing(t *testing.T, enforce ...string) Scenario {
	skipIfWaived(t, promptStart)
	s, err := Load(departingFile)
	if err != nil {
		t.Fatal(err)
	}
	s.NoExcuse, s.Enforce = []string{"compute/unwilling"}, enforce
	return s
}

// runChanged runs a scenario after a change of its builder.
func runChanged(t *testing.T, s Scenario, change func(*builder)) results.Record {
	b, err := prepare(s, Settings{Seed: 1}, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	cpu, err := openDevice("cpu", device.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer cpu.Close()
	_, err = b.equip(runner.New(cpu), nil)
	if err != nil {
		t.Fatal(err)
	}
	change(b)
	w, res, err := b.execute()
	if err != nil {
		t.Fatal(err)
	}
	r := b.record(res, startMeter())
	b.addScriptVerdicts(&r, res, w)
	return r
}

func TestEnforceChoosesBetweenFailureAndWarning(t *testing.T) {
	digests := map[string]bool{}
	for list, fails := range map[string]bool{"": true, "all": true, promptStart: true, "none": false, "compute/model-cached": false} {
		r := runWithSettings(t, departing(t, strings.Fields(list)...), Settings{Seed: 1}).Record
		digests[r.Digest] = true
		v, _ := r.Verdict("compute")
		p, _ := v.Property(promptStart)
		if fails {
			advice := `No promise failed. If the node is meant to work this way, add the line "compute/prompt-start: REASON" to ` + conformance.WaiversFile
			if r.Outcome != results.Fail || len(v.Warnings) > 0 || !strings.Contains(r.Why, advice) || !strings.Contains(r.Grade().Why, advice) {
				t.Errorf("enforce %q: want a failure with advice, got %s: %s", list, r.Outcome, r.Why)
			}
			continue
		}
		if r.Grade().Outcome != results.Pass || len(v.Warnings) != 1 || len(v.Excused) > 0 || !p.OnlyWarns || p.Waived != "" {
			t.Errorf("enforce %q: want a pass with a warning, got %s: %s; %+v", list, r.Outcome, r.Why, p)
		}
		if !slices.ContainsFunc(r.Warnings, func(w string) bool { return strings.HasPrefix(w, promptStart+": 1 violation") }) {
			t.Errorf("enforce %q: the record's warnings are %q", list, r.Warnings)
		}
	}
	if len(digests) != 1 {
		t.Errorf("the key changes the digest: %v", digests)
	}
}

// TestOnlyRulesWarn covers the checkers behind launchers too, which other checkers wrap.
func TestOnlyRulesWarn(t *testing.T) {
	s, _ := Find("rolling-upgrade")
	r := runWithSettings(t, s, Settings{Seed: 1, Nodes: 16, Set: map[string]string{"enforce": "none"}, Limits: Limits{MaxEvents: 100}}).Record
	warning := 0
	for _, v := range r.Verdicts {
		for _, p := range v.Properties {
			want := p.Class == results.Conformance && !conformance.ProtectsUsers(p.ID) && conformance.WhyWaived(p.ID) == ""
			if p.OnlyWarns != want {
				t.Errorf("%s (%s): only_warns is %v", p.ID, p.Class, p.OnlyWarns)
			}
			if p.OnlyWarns {
				warning++
			}
		}
	}
	if warning == 0 {
		t.Error("no rule only warns")
	}
}

func TestExpectedFailureOfARuleStillFails(t *testing.T) {
	s := departing(t, conformance.None)
	s.Expect = []string{"fail compute"}
	r := runChanged(t, s, func(b *builder) { b.relaxRules([]results.WaivedRule{{Rule: promptStart, Why: "x"}}) })
	if v, _ := r.Verdict("compute"); v.Outcome != results.Fail || r.Grade().Outcome != results.Pass {
		t.Errorf("compute says %s, and the run %s", v.Outcome, r.Grade().Why)
	}
}

func TestWaiverOfTheBuild(t *testing.T) {
	waivers := []results.WaivedRule{{Rule: promptStart, Why: "workers batch"}, {Rule: "signaling/client-lease", Why: "no leases"}}
	r := runChanged(t, departing(t, promptStart), func(b *builder) { b.relaxRules(waivers) })
	v, _ := r.Verdict("compute")
	p, _ := v.Property(promptStart)
	if r.Grade().Outcome != results.Pass || len(v.Excused) != 1 || len(v.Warnings) > 0 || !strings.Contains(p.Waived, "workers batch") {
		t.Errorf("want a pass with a waiver, got %s: %s; %+v", r.Outcome, r.Why, p)
	}
	if !slices.Equal(r.WaivedRules, waivers) {
		t.Errorf("the record says that %v are waived", r.WaivedRules)
	}
}

// TestWarningHidesNoPromiseOfItsChecker breaks a promise of compute after the rule, by a task that nobody serves, with all excuses off.
func TestWarningHidesNoPromiseOfItsChecker(t *testing.T) {
	skipIfWaived(t, promptStart)
	story, err := os.ReadFile(departingFile)
	if err != nil {
		t.Fatal(err)
	}
	const unserved = `  - {at: 12s, by: bob, do: consent, with: {on: false}}
  - {at: 12s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000006000000", quorum: 1, workers: 1}, reply: any}
`
	s, err := Parse("story.yaml", append(story, unserved...))
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range checkers.Excuses() {
		if strings.HasPrefix(e.ID, "compute/") {
			s.NoExcuse = append(s.NoExcuse, e.ID)
		}
	}
	strict := runWithSettings(t, s, Settings{Seed: 1}).Record
	was, _ := strict.Verdict("compute")
	if len(was.Violations) < 2 || was.Violations[0].Property != promptStart || strings.Contains(strict.Why, "No promise") {
		t.Fatalf("want the rule and then a promise, without advice; got %s", strict.Why)
	}
	r := runWithSettings(t, s, Settings{Seed: 1, Set: map[string]string{"enforce": "none"}, Enough: "compute"}).Record
	v, _ := r.Verdict("compute")
	first, _ := v.Property(v.FirstViolation().Property)
	if r.Outcome != results.Fail || first.Class == results.Conformance || !strings.HasPrefix(r.Why, first.ID) || len(v.Warnings) == 0 {
		t.Errorf("want the failure of a promise beside a warning, got %s: %s", r.Outcome, r.Why)
	}
}

// TestLateAcceptanceLeavesPromisesChecked makes every acceptance late, by a ground truth that allows no time for it.
func TestLateAcceptanceLeavesPromisesChecked(t *testing.T) {
	counts := func(change func(*builder)) (late, shown int) {
		r := runChanged(t, departing(t, conformance.None), change)
		v, _ := r.Verdict("compute")
		rule, _ := v.Property("compute/prompt-acceptance")
		promise, _ := v.Property("compute/result-shown")
		return rule.Violated, promise.Checked
	}
	_, want := counts(func(*builder) {})
	late, got := counts(func(b *builder) { b.truth.Node.StepCPU = -time.Nanosecond })
	if late == 0 || want == 0 || got != want {
		t.Errorf("with %d late acceptances, result-shown had %d of its %d cases", late, got, want)
	}
}

func TestAdviceOfAStoppedRun(t *testing.T) {
	whole := runWithSettings(t, departing(t), Settings{Seed: 1}).Record
	r := runWithSettings(t, departing(t), Settings{Seed: 1, Limits: Limits{MaxEvents: whole.Events - 1}}).Record
	if why := r.Grade().Why; !strings.Contains(why, "No promise had failed when the run was stopped") {
		t.Errorf("got %s", why)
	}
}

// TestPlansOfRulesSayWhatTheyEnforce keeps the plan of a conformance bug from passing with a warning when the bug returns.
func TestPlansOfRulesSayWhatTheyEnforce(t *testing.T) {
	files, _ := filepath.Glob("testdata/*plans/*.yaml")
	found := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		_, about, _ := strings.Cut(string(text), "Shrunk from a run that failed with ")
		rule, _, _ := strings.Cut(about, ":")
		if !slices.Contains(conformance.Rules(), rule) || strings.Contains(file, "failing-plans") {
			continue
		}
		found++
		p, err := ReadPlan(file, text)
		if err != nil {
			t.Fatal(err)
		}
		if len(p.Scenario.Enforce) == 0 {
			t.Errorf("%s: under scenario, write enforce: [%s] if that was a bug of the node, or else enforce: [none]", file, rule)
		}
	}
	if found == 0 {
		t.Error("no plan was shrunk for a conformance rule")
	}
}
