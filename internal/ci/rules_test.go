package ci

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/run/earlier"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const promptStart = "compute/prompt-start"

// departingPlan returns a plan that violates promptStart and nothing else, because an excuse is off.
func departingPlan(t *testing.T, enforce ...string) Plan {
	if conformance.WhyWaived(promptStart) != "" {
		t.Skip("this build waives " + promptStart)
	}
	s, err := scenarios.Load("../../scenarios/testdata/excuses/compute/unwilling.yaml")
	if err != nil {
		t.Fatal(err)
	}
	s.NoExcuse, s.Enforce = []string{"compute/unwilling"}, enforce
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	text, err := p.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	return Plan{"departs.yaml", text}
}

func TestRulesOfPlans(t *testing.T) {
	builtIn, err := ReadPlans("")
	if err != nil {
		t.Fatal(err)
	}
	kept := func(name string) Plan {
		for _, p := range builtIn {
			if planName(p.File) == name {
				return p
			}
		}
		t.Fatalf("there is no plan %s", name)
		return Plan{}
	}
	ordinary, ofRule := kept("appointed-twice"), kept("extension-after-acceptance")
	const rule = "compute/no-work-after-acceptance"
	for _, c := range []struct {
		plan       Plan
		flag       string
		enforced   bool
		commandEnd string
	}{
		{ordinary, "", false, ".yaml --enforce none"},
		{ordinary, "all", true, ".yaml --enforce all"},
		{ofRule, "", true, ".yaml"},
		{Plan{"mine.yaml", ordinary.Text}, "", true, ".yaml"},
		{Plan{"mine.yaml", ordinary.Text}, "none", false, ".yaml --enforce none"},
	} {
		file, err := scenarios.ReadPlan(c.plan.File, c.plan.Text)
		if err != nil {
			t.Fatal(err)
		}
		command := (&Options{Enforce: c.flag}).chooseRules(c.plan, file)
		s, err := file.Scenario.Under(file.Settings)
		if err != nil || conformance.IsEnforced(s.Enforce, rule) != c.enforced || !strings.HasSuffix(command, c.commandEnd) {
			t.Errorf("%s with %q: it enforces %v, and is replayed by %s (%v)", c.plan.File, c.flag, s.Enforce, command, err)
		}
	}
}

func TestWarningsAreInEveryOutput(t *testing.T) {
	o := options(t, calm())
	o.Runs, o.Nodes, o.Enforce = 1, 4, conformance.None
	o.Plans = []Plan{departingPlan(t), departingPlan(t, promptStart)}
	o.Plans[1].File = "other.yaml"
	r := do(t, o)
	const command = "lgos-sim replay departs.yaml --enforce " + promptStart
	if text := r.Text(); r.Outcome() != results.Pass || !strings.Contains(text, "warning "+promptStart+": 2 violations in 2 runs\n        "+command+"\n") {
		t.Errorf("want a pass with a warning, got:\n%s", text)
	}
	for name, want := range map[string]string{SummaryName: command, QualityName: command, JUnitName: "warning: " + promptStart} {
		text, err := os.ReadFile(filepath.Join(o.Out, name))
		if err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%s lacks %q (%v)", name, want, err)
		}
	}
	page := filepath.Join(o.Out, results.ReportName)
	pagetest.WantTexts(t, page, ".summary", "No finding in 4 runs; 1 conformance rule with warnings.")
	pagetest.WantTexts(t, page, "#warnings tbody .n", "2", "2")
	pagetest.WantTexts(t, page, "#warnings code", command)
}

func TestEarlierBuildsGetPlansWithoutTheKey(t *testing.T) {
	want := departingPlan(t).Text
	if got := earlier.Readable(departingPlan(t, conformance.None).Text); string(got) != string(want) {
		t.Errorf("got:\n%s", got)
	}
}
