package ci

import (
	"context"
	"encoding/xml"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const commit = "0123456789abcdef0123456789abcdef01234567"

// broken is the canary without its expectation, so it fails the compute checker alone.
func broken(t *testing.T) Source {
	t.Helper()
	s, ok := scenarios.Find("canary")
	if !ok {
		t.Fatal("there is no canary")
	}
	s.Name, s.Expect, s.Duration = "broken", nil, 8*time.Second
	return Source{"broken.yaml", s}
}

func calm() Source {
	s, _ := scenarios.Find("calm-day")
	s.Duration = 8 * time.Second
	return Source{"calm-day", s}
}

// options returns options for a run of a second or two.
func options(t *testing.T, list ...Source) Options {
	return Options{Context: t.Context(), Commit: commit, Runs: 2, Nodes: 12, Out: filepath.Join(t.TempDir(), "out"), Scenarios: list, Own: true,
		Today: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), Line: func(seed uint64, r search.Recipe) string {
			return "lgos-sim sweep --seed " + fmt.Sprint(seed) + " --only " + r.String()
		}}
}

func do(t *testing.T, o Options) *Report {
	t.Helper()
	r, err := Run(o)
	if err != nil {
		t.Fatal(err)
	}
	if err := r.Write(o.Out); err != nil {
		t.Fatal(err)
	}
	return r
}

func excuse(checker, expiry string) Known {
	day, _ := time.Parse(time.DateOnly, expiry)
	return Known{Scenario: "broken", Seeds: allSeeds(), Checker: checker, Reason: "liars collude", Expiry: day, File: "known.yaml", Line: 1}
}

// TestFind checks that a failure is shrunk, explained and reported once, however many runs show it, and that the same
// commit finds the same.
func TestFind(t *testing.T) {
	slow.Skip(t)
	var plans []string
	for _, jobs := range []int{1, 2} {
		o := options(t, broken(t), calm())
		o.Jobs = jobs
		told := 0
		o.Tell = func(*Find) { told++ }
		r := do(t, o)
		if len(r.Finds) != 1 || told != 1 || r.Outcome() != results.Fail || r.Interrupted {
			t.Fatalf("%s: %d finds, %d told\n%s", r.Outcome(), len(r.Finds), told, r.Text())
		}
		f := r.Finds[0]
		if f.Kind.Checker != "compute" || f.Phase != "a scenario" || f.Times < 2 || f.Shrunk == nil || f.Shrunk.After.Entries >= f.Shrunk.Before.Entries || !strings.Contains(f.Story, "<- the first wrong step") {
			t.Errorf("%+v\n%s", f, f.Text())
		}
		if !strings.HasPrefix(f.Line, "lgos-sim run broken.yaml --seed ") {
			t.Errorf("it is made again by %s", f.Line)
		}
		for _, name := range []string{results.PlanName, results.FileName, explainName, storyName, unshrunkName} {
			if _, err := os.Stat(filepath.Join(f.Dir, name)); err != nil {
				t.Error(err)
			}
		}
		text, err := os.ReadFile(filepath.Join(f.Dir, results.PlanName))
		if err != nil {
			t.Fatal(err)
		}
		plans = append(plans, string(text))
		p, err := scenarios.ReadPlan("plan", text)
		if err != nil {
			t.Fatal(err)
		}
		again, err := p.Run(scenarios.Settings{})
		kept, err2 := results.Load(f.Dir)
		if err != nil || err2 != nil || again.Record.Digest != kept.Digest || !slices.Contains(search.Failures(&again.Record), f.Kind) {
			t.Errorf("what is kept replays otherwise (%v, %v)", err, err2)
		}
		junit, err := os.ReadFile(filepath.Join(o.Out, JUnitName))
		if err != nil {
			t.Fatal(err)
		}
		var suites struct {
			Failures int `xml:"failures,attr"`
			Suites   []struct {
				Name  string `xml:"name,attr"`
				Cases []struct {
					Name    string `xml:"name,attr"`
					Failure string `xml:"failure"`
				} `xml:"testcase"`
			} `xml:"testsuite"`
		}
		if err := xml.Unmarshal(junit, &suites); err != nil || suites.Failures != 1 || len(suites.Suites) != 3 {
			t.Errorf("%v, %d failures in %d suites", err, suites.Failures, len(suites.Suites))
		}
		if !strings.Contains(string(junit), "the first wrong step") || !strings.Contains(string(junit), f.Replay) {
			t.Errorf("JUnit tells no story:\n%s", junit)
		}
	}
	if plans[0] != plans[1] {
		t.Errorf("two runs of one commit keep two plans:\n%s\n%s", plans[0], plans[1])
	}
}

// TestShortestFind checks that the shortest of the runs that fail alike is reported.
func TestShortestFind(t *testing.T) {
	kinds := []search.Kind{{Checker: "policy", Reason: "it is wrong"}}
	var runs []Trial
	for _, events := range []uint64{900, 30, 500} {
		runs = append(runs, Trial{Name: fmt.Sprint(events), Outcome: results.Fail, Kinds: kinds, Record: &results.Record{Events: events}})
	}
	r := &runner{time: newBudget(0), seen: map[failureKey]*Find{}}
	if err := r.collectFindings(runs, "a scenario"); err != nil || len(r.report.Finds) != 1 || r.report.Finds[0].Run != "30" || r.report.Finds[0].Times != 3 {
		t.Errorf("%+v, %v", r.report.Finds, err)
	}
}

// TestOtherFailuresUnmasked checks that the other failures of a finding's run are shown with their real reasons.
func TestOtherFailuresUnmasked(t *testing.T) {
	rec := &results.Record{Verdicts: []results.Verdict{
		{Checker: "policy", Outcome: results.Fail, Why: "host 3 denied request 7"},
		{Checker: "delivery", Outcome: results.Fail, Why: "host 4 lacks 2 operations", At: 1},
	}}
	r := &runner{time: newBudget(0), seen: map[failureKey]*Find{}}
	f, err := r.addFinding(search.Failures(rec), &Find{}, "calm-day", 1, nil, rec)
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{f.Text(), r.report.Markdown()} {
		if !strings.Contains(text, "delivery: host 4 lacks 2 operations") {
			t.Errorf("the second failure is not shown as the checker reported it:\n%s", text)
		}
	}
}

// TestRounds checks that a failure that only other seeds show is found, shrunk and reported, and that the rounds follow
// from the commit.
func TestRounds(t *testing.T) {
	slow.Skip(t)
	o := options(t, broken(t), calm())
	o.Own, o.Runs = false, 4
	at, err := Seed(commit)
	if err != nil {
		t.Fatal(err)
	}
	first := sim.Seed(at).Stream("ci/broken").Uint64()>>12 + 1
	k := excuse("compute", "2026-12-31")
	k.Seeds = Seeds{first, first}
	o.Known = []Known{k}
	var lines []string
	for range 2 {
		o.Out = filepath.Join(t.TempDir(), "out")
		r := do(t, o)
		if len(r.Rounds) != 4 || len(r.Scenarios) != 2 || r.Sweep.Runs != 4 || len(r.Finds) != 1 || !r.Scenarios[0].Excused() {
			t.Fatalf("%d runs in rounds, %d finds\n%s", len(r.Rounds), len(r.Finds), r.Text())
		}
		for i, run := range r.Rounds { // calm-day in the first round
			if strings.Contains(run.Line, "--set kernel=2") != (i == 1) {
				t.Errorf("run %d of the rounds: %s", i, run.Line)
			}
		}
		f := r.Finds[0]
		if f.Phase != roundsPhase || f.Times != 2 || f.Shrunk == nil || f.Story == "" || r.Outcome() != results.Fail || !strings.Contains(r.Text(), "rounds  4 runs: 2 as expected, 2 fail") {
			t.Errorf("%+v\n%s", f, r.Text())
		}
		junit, err := os.ReadFile(filepath.Join(o.Out, JUnitName))
		if err != nil || !strings.Contains(string(junit), `<testcase classname="lgos-sim.rounds" name="rounds"`) || !strings.Contains(string(junit), f.Replay) || !strings.Contains(r.Markdown(), "| scenarios with more seeds | 4 runs: ") {
			t.Errorf("%v\n%s", err, junit)
		}
		lines = append(lines, f.Line)
	}
	if lines[0] != lines[1] {
		t.Errorf("one commit, two rounds: %q", lines)
	}
}

// TestSimulatorPanics checks that a panic of the simulator has the kind that the shrinker gives it.
func TestSimulatorPanics(t *testing.T) {
	rec, err := attempt(func(scenarios.Settings) (*scenarios.Outcome, error) { panic("oops") }, scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if kinds := kindsOf(rec); len(kinds) != 1 || kinds[0].Checker != search.Panic || !strings.Contains(rec.Grade().Why, "oops") {
		t.Errorf("%v: %s", kinds, rec.Grade().Why)
	}
}

// TestKnownFailures checks that a known failure is skipped, an expired one fails, and one that passes is reported.
func TestKnownFailures(t *testing.T) {
	o := options(t, broken(t))
	o.Runs, o.Known = 1, []Known{excuse("compute", "2026-01-01"), excuse("policy", "2026-12-31")}
	r := do(t, o)
	if len(r.Finds) != 0 || r.Outcome() != results.Pass || !r.Scenarios[0].Excused() || r.Excused != 1 {
		t.Errorf("%s\n%s", r.Outcome(), r.Text())
	}
	if a, b := r.Known[0], r.Known[1]; a.Failed != 2 || a.Stale() || !b.Stale() || b.Passed != 2 {
		t.Errorf("%+v", r.Known)
	}
	var said []string
	for _, a := range r.Annotations() {
		said = append(said, a.Level+" "+a.Title)
	}
	if strings.Join(said, ", ") != "notice the binary that ran, notice known: compute in broken, warning known: policy in broken" {
		t.Errorf("%s", said)
	}
	b, err := os.ReadFile(filepath.Join(o.Out, JUnitName))
	if err != nil || !strings.Contains(string(b), `<skipped message="known until 2026-01-01: liars collude (known.yaml:1)">`) || strings.Contains(string(b), "<failure") {
		t.Errorf("%v\n%s", err, b)
	}

	o = options(t, broken(t))
	o.Runs, o.Known = 1, []Known{excuse("compute", "2025-12-31")}
	r = do(t, o)
	if len(r.Finds) != 1 || r.Outcome() != results.Fail || !strings.Contains(r.Finds[0].Text(), "expired known until 2025-12-31: liars collude") || !strings.Contains(r.Text(), "expired after 2025-12-31 and still fails") {
		t.Errorf("%s\n%s", r.Outcome(), r.Text())
	}
}

// TestGreen checks that the regression plans pass, and that an earlier ci's files are removed but other files are not.
func TestGreen(t *testing.T) {
	o := options(t, calm())
	o.Runs = 1
	var err error
	if o.Plans, err = ReadPlans(""); err != nil || len(o.Plans) == 0 {
		t.Fatalf("%d kept plans, %v", len(o.Plans), err)
	}
	if onDisk, err := ReadPlans(filepath.Join("..", "..", "scenarios", "testdata", "plans")); err != nil || len(onDisk) != len(o.Plans) {
		t.Errorf("%d plans on the disk, %d in the build, %v", len(onDisk), len(o.Plans), err)
	}
	o.Plans = o.Plans[:2] // TestKeptPlans runs them all
	stale := filepath.Join(o.Out, findsName, "old")
	if err := os.MkdirAll(stale, 0o755); err != nil {
		t.Fatal(err)
	}
	if _, err := Run(o); err == nil || !strings.Contains(err.Error(), "name a new or empty folder") {
		t.Errorf("another's files: %v", err)
	}
	if err := os.WriteFile(filepath.Join(o.Out, SummaryName), []byte("# lgos-sim: pass\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	r := do(t, o)
	if r.Outcome() != results.Pass || len(r.Plans) != len(o.Plans) || r.Sweep.Runs != 1 {
		t.Errorf("%s\n%s", r.Outcome(), r.Text())
	}
	if _, err := os.Stat(stale); !os.IsNotExist(err) {
		t.Errorf("an old find stays: %v", err)
	}
}

// TestInterrupted checks that unfinished work makes the outcome unknown, and that all files are still written.
func TestInterrupted(t *testing.T) {
	o := options(t, calm(), broken(t))
	ctx, stop := context.WithCancel(t.Context())
	o.Context = ctx
	o.Phase = func(_ *Report, what string) {
		if what == "scenarios" {
			stop()
		}
	}
	r := do(t, o)
	if r.Outcome() != results.Unknown || !r.Interrupted || len(r.Left) != 3 || !strings.Contains(r.Markdown(), "calm-day@") {
		t.Errorf("%s, %q\n%s", r.Outcome(), r.Left, r.Text())
	}
	if text := r.Text(); strings.Count(text, "undone") != 1 || !strings.Contains(text, "undone  2 of 2 scenarios, the sweep: interrupted\n") {
		t.Errorf("unfinished runs are not summed up in one line:\n%s", text)
	}
}

// TestSeed checks that the seed follows from the commit or any abbreviation of it.
func TestSeed(t *testing.T) {
	whole, err := Seed(commit)
	short, err2 := Seed(strings.ToUpper(commit[:7]))
	other, err3 := Seed("1" + commit[1:])
	if err != nil || err2 != nil || err3 != nil || whole != short || whole == other {
		t.Errorf("%d %d %d: %v %v %v", whole, short, other, err, err2, err3)
	}
	for _, bad := range []string{"", "HEAD", "012345", strings.Repeat("0", 65)} {
		if _, err := Seed(bad); err == nil || !strings.Contains(err.Error(), "is not a commit") {
			t.Errorf("%q: %v", bad, err)
		}
	}
}
