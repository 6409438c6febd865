package main

import (
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// mainJobRecord has the shape of a passing main job on a GPU, with counts larger than a real one has.
func mainJobRecord() *results.Record {
	r := &results.Record{
		Outcome: results.Pass, Why: "every checker passed", Digest: strings.Repeat("5", 64), Events: 123_456_789, Virtual: results.Seconds(155 * time.Second),
		Cost:   results.Cost{Wall: results.Seconds(123 * time.Second), Peak: 2_345_000_000},
		Device: results.Device{Name: "webgpu", Adapter: "llvmpipe (LLVM 15.0.6, 256 bits) + ONNX Runtime 1.24.3"},
		Cast:   []results.Count{{Name: "liars", N: 1350}},
	}
	for _, name := range strings.Fields("convergence policy agreement no-framing evidence compute delivery durability overlay conservation reconciliation bounds") {
		r.Verdicts = append(r.Verdicts, results.Verdict{Checker: name, Outcome: results.Pass, Checked: 123_456_789, Why: "counters of " + name})
	}
	for _, kind := range strings.Fields("duplicate tab-crash clock-jump lost-disk partition torn-step lossy power-loss corrupt") {
		r.Faults = append(r.Faults, results.Fault{Kind: kind, Effects: []results.Count{{Name: "packets lost", N: 7}}})
	}
	return r
}

func printed(r *results.Record, verbose bool) string {
	var b strings.Builder
	p := newPrinter(&b)
	p.verbose = verbose
	p.run(r, "lgos-sim run all-at-once")
	return b.String()
}

func TestSummaryOfMainJob(t *testing.T) {
	text := printed(mainJobRecord(), false)
	if got, want := strings.Count(text, "\n"), 12+5; got != want { // faults, outcome, cost, digest, replay
		t.Errorf("%d lines, want %d:\n%s", got, want, text)
	}
	for _, want := range []string{"honest nodes reach the same state (123,456,789 checks)", "  faults  9 injected (duplicate, ", "more kinds); 1,350 Byzantine nodes", "device webgpu\n"} {
		if !strings.Contains(text, want) {
			t.Errorf("missing %q:\n%s", want, text)
		}
	}
	for _, detail := range []string{"counters of policy", "7 packets lost", "llvmpipe"} {
		if strings.Contains(text, detail) || !strings.Contains(printed(mainJobRecord(), true), detail) {
			t.Errorf("%q must be printed with -v, and only then", detail)
		}
	}
}

func TestLongSummaryFoldsSupportingCheckers(t *testing.T) {
	r := mainJobRecord()
	for _, name := range []string{"compatibility", "rollout", "agents", "migration"} {
		r.Verdicts = append(r.Verdicts, results.Verdict{Checker: name, Outcome: results.Pass, Checked: 1})
	}
	text := printed(r, false)
	want := "\n  pass    agreement, no-framing, evidence, overlay, conservation, reconciliation, bounds, migration\n"
	if !strings.Contains(text, want) || strings.Count(text, "\n") != 8+1+5 {
		t.Errorf("want 14 lines, one of them %q:\n%s", want, text)
	}

	r.Outcome = results.Fail
	r.Verdicts[11] = results.Verdict{Checker: "bounds", Outcome: results.Fail, Why: "host 3 has 900 timers"}
	text = printed(r, false)
	if !strings.HasPrefix(text, "fail    bounds: host 3") || !strings.Contains(text, "reconciliation, migration\n") {
		t.Errorf("a failure must keep its own line:\n%s", text)
	}
}

func TestEveryCheckerHasAProperty(t *testing.T) {
	for _, name := range search.Judges() {
		if n := results.Width(properties[name]); n == 0 || n > 52 {
			t.Errorf("properties[%q] has %d characters, want 1 to 52", name, n)
		}
	}
}

// TestSummaryPutsProblemsFirst checks the first line and the conclusion for every way in which a run can end.
func TestSummaryPutsProblemsFirst(t *testing.T) {
	last := func(r *results.Record, o results.Outcome, why string) *results.Verdict {
		v := &r.Verdicts[len(r.Verdicts)-1]
		v.Outcome, v.Why, r.Outcome = o, why, o
		return v
	}
	for _, c := range []struct {
		name         string
		edit         func(*results.Record)
		first, later string
	}{
		{"failure", func(r *results.Record) { last(r, results.Fail, "host 3 has 900 timers").Event = "2s/3/4.0" },
			"fail    bounds: host 3 has 900 timers\n        first at event 2s/3/4.0\n", "\nfail    1 of 12 checkers failed: bounds\n"},
		{"incompatibility", func(r *results.Record) {
			last(r, results.Fail, "host 3 has 900 timers")
			r.Verdicts = append([]results.Verdict{{Checker: "compatibility", Outcome: results.Fail, Why: "a cannot decode b's frames"}}, r.Verdicts...)
		}, "fail    compatibility: a cannot decode b's frames\n", "\nfail    the releases are incompatible, which may explain the other failures: bounds\n"},
		{"expected failure", func(r *results.Record) { last(r, results.Fail, "too many"); r.Expect = []string{"fail bounds"} },
			"  fail    bounds           expected to fail, and it did: too many\n", "\npass    as expected: bounds failed"},
		{"missing failure", func(r *results.Record) { r.Expect = []string{"fail bounds"} }, "fail    bounds: expected to fail, but", "\nfail    1 of 12"},
		{"vacuous", func(r *results.Record) { last(r, results.Vacuous, "no connections") }, "vacuous bounds: no connections\n", "\nvacuous a checker had nothing"},
		{"waived", func(r *results.Record) { last(r, results.Vacuous, "").Waived = "one host"; r.Outcome = results.Pass },
			"  pass    convergence", "\n  waived  bounds           nothing to check: one host\n"},
		{"invalid", func(r *results.Record) { r.Outcome, r.Why = results.Invalid, "no effect at all: lossy" }, "invalid no effect at all: lossy\n", "\ninvalid the run did not"},
		{"panic", func(r *results.Record) {
			r.Outcome, r.Why, r.Broke = results.Fail, "host 2 panicked", "host 2 panicked"
		}, "fail    host 2 panicked\n", "\nfail    a process panicked"},
		{"stopped", func(r *results.Record) { last(r, results.Unknown, ""); r.Why, r.Cut = "interrupted", "interrupted" },
			"unknown interrupted\n  unknown bounds           undecided", "\nunknown the run stopped"},
	} {
		r := mainJobRecord()
		c.edit(r)
		if text := printed(r, false); !strings.HasPrefix(text, c.first) || !strings.Contains(text, c.later) {
			t.Errorf("%s: want %q first and then %q:\n%s", c.name, c.first, c.later, text)
		}
	}
}

func TestPropertiesInOutput(t *testing.T) {
	r := mainJobRecord()
	v := &r.Verdicts[len(r.Verdicts)-1]
	v.Outcome, v.Why = results.Fail, "bounds/timers: host 3 set too many timers (want at most 8, got 9)"
	v.Properties = []results.Property{
		{ID: "bounds/timers", Checked: 1200, Violated: 1, Skipped: []results.Skip{{Reason: "host down", Count: 7}}},
		{ID: "bounds/walks", Checked: 5, Violated: 2, Waived: "new walk protocol"},
		{ID: "bounds/queues"},
	}
	v.Excused = []results.Violation{{Property: "bounds/walks", What: "host 4 forwarded too many"}}
	r.Outcome, r.Why = results.Fail, v.Why
	const waived = "waived bounds/walks: 2 violations excused (new walk protocol); first: host 4 forwarded too many"
	for verbose, wants := range map[bool][]string{
		false: {"FAIL " + v.Why, waived},
		true:  {"timers 1,200 checked, 1 violated, 7 skipped (host down)", "no cases: queues", waived},
	} {
		text := strings.Join(strings.Fields(printed(r, verbose)), " ")
		for _, want := range wants {
			if !strings.Contains(strings.ToLower(text), strings.ToLower(want)) {
				t.Errorf("verbose %v: want %q in:\n%s", verbose, want, text)
			}
		}
	}
}

func TestTopicsInOutput(t *testing.T) {
	r := mainJobRecord()
	r.Verdicts[0].Properties = []results.Property{
		{ID: "convergence/goals-views", Topic: "goals", Checked: 1200},
		{ID: "convergence/chat-views", Topic: "chat", Checked: 3},
		{ID: "convergence/goals-load", Topic: "goals"},
		{ID: "convergence/learn-views", Topic: "learn"},
		{ID: "convergence/hub-views", Topic: "hub"},
	}
	for verbose, want := range map[bool]string{
		false: "same state (2 of 4 topics, 123,456,789 checks)",
		true: "goals: 1,200 checked, in 1 of 2 properties goals-views 1,200 checked no cases: goals-load " +
			"chat: 3 checked, in 1 of 1 properties chat-views 3 checked topics without cases: learn, hub",
	} {
		text := printed(r, verbose)
		if !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
			t.Errorf("verbose %v: want %q in:\n%s", verbose, want, text)
		}
	}
}

// TestTopicsWrapNoLine gives the checkers that have topics more of them than they have.
func TestTopicsWrapNoLine(t *testing.T) {
	r := mainJobRecord()
	want := strings.Count(printed(r, false), "\n")
	for i := range r.Verdicts {
		v := &r.Verdicts[i]
		for topic := range map[string]int{"convergence": 99, "compute": 9}[v.Checker] {
			v.Properties = append(v.Properties, results.Property{Topic: strconv.Itoa(topic), Checked: 1})
		}
	}
	text := printed(r, false)
	if got := strings.Count(text, "\n"); got != want || !strings.Contains(text, "(99 of 99 topics, ") {
		t.Errorf("want %d lines that count topics, got %d:\n%s", want, got, text)
	}
}

func TestVerboseFlag(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "run")
	const detail = "states compared"
	if text := run(t, dir, "calm-day", "-v"); !strings.Contains(text, detail) {
		t.Errorf("run -v lacks %q:\n%s", detail, text)
	}
	if brief, full := must(t, "replay", dir), must(t, "replay", dir, "-v"); strings.Contains(brief, detail) || !strings.Contains(full, detail) {
		t.Errorf("replay:\n%s\nreplay -v:\n%s", brief, full)
	}
}

func TestKnownDefectsTakeOneLine(t *testing.T) {
	r := mainJobRecord()
	lines := strings.Count(printed(r, false), "\n")
	r.Verdicts[0].Known = []results.KnownDefect{{Build: "v0.2", Defect: "a", What: "lists ghosts", Count: 1000}, {Build: "v0.1", Defect: "b", Count: 2}}
	r.Verdicts[1].Known = []results.KnownDefect{{Build: "v0.1", Defect: "b", Count: 3}}
	const want = "  known   1,005 violations by 2 known defects of v0.1, v0.2; -v lists them\n"
	text := printed(r, false)
	if !strings.Contains(text, want) || strings.Count(text, "\n") > lines+2 { // the conclusion may wrap
		t.Errorf("want one more line, %q:\n%s", want, text)
	}
	text = printed(r, true)
	if strings.Count(text, "  known   ") != 3 || !strings.Contains(text, "v0.2 lists ghosts") {
		t.Errorf("-v must describe each defect:\n%s", text)
	}
}

func TestKnownDefectQualifiesThePass(t *testing.T) {
	r := mainJobRecord()
	first := results.Violation{Property: "convergence/acknowledged-writes"}
	r.Verdicts[0].Known = []results.KnownDefect{{Build: "v0.5", Defect: "bad-receipts", Count: 2, First: first}}
	for _, verbose := range []bool{false, true} {
		text := printed(r, verbose)
		if !strings.Contains(text, "\npass    every checker passed, apart from 2 violations by the known defect bad-receipts of v0.5\n") {
			t.Errorf("the conclusion does not name the defect:\n%s", text)
		}
	}
	if text := printed(r, false); strings.Contains(text, "reach the same state") || strings.Contains(text, "no durable write is lost") {
		t.Errorf("a checker's line claims what the defect has violated:\n%s", text)
	}
	if got, want := tally([]*results.Record{r, mainJobRecord()}), "2 as expected; a known defect caused violations in 1"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	var b strings.Builder
	(&printer{Writer: &b}).explainKnown("explain ", r, "out")
	if want := "explain lgos-sim explain out --checker convergence/acknowledged-writes\n"; b.String() != want {
		t.Errorf("got %q, want %q", &b, want)
	}
}

func TestKnownDefectsNameTheirSpace(t *testing.T) {
	for other, want := range map[string]string{
		"town":  "3 violations in space town by 1 known defect",
		"guild": "3 violations in spaces guild, town by 1 known defect",
		"":      "3 violations by 1 known defect",
	} {
		got := knownSummary([]results.KnownDefect{{Defect: "a", Count: 2, SpaceName: "town"}, {Defect: "a", Count: 1, SpaceName: other}})
		if !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSummaryOfEverythingCountsMinorCheckers(t *testing.T) {
	r := mainJobRecord()
	for _, name := range strings.Fields("compatibility confidentiality availability finality rollout agents kept secret gone migration") {
		r.Verdicts = append(r.Verdicts, results.Verdict{Checker: name, Outcome: results.Pass, Checked: 1})
	}
	r.Verdicts = append(r.Verdicts, results.Verdict{Checker: "linearizability", Outcome: results.Vacuous, Waived: "no quorum reads"})
	text := printed(r, false)
	const want = "\n  pass    14 more checkers, which -v lists; nothing to check for linearizability\n"
	if !strings.Contains(text, want) || !strings.Contains(text, properties["gone"]) || strings.Count(text, "\n") != 8+1+5 {
		t.Errorf("want 14 lines, one for gone and one %q:\n%s", want, text)
	}
}
