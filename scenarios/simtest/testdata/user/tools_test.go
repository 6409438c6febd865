package user

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/scenarios/view"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// never is a checker that fails at the first event that matches.
type never struct {
	kinds   sim.Kinds
	matches func(*sim.Event) bool
	verdict sim.Verdict
}

func forbid(kinds sim.Kinds, matches func(*sim.Event) bool) []scenarios.CheckerKind {
	return []scenarios.CheckerKind{{Name: "never", New: func(*checkers.Truth) sim.Checker { return &never{kinds: kinds, matches: matches} }}}
}

func (*never) Name() string                   { return "never" }
func (n *never) Wants() sim.Kinds             { return n.kinds }
func (*never) Sample(time.Duration, sim.View) {}
func (n *never) Verdict(sim.End) sim.Verdict  { return n.verdict }

func (n *never) Observe(e *sim.Event) {
	if n.verdict.Outcome == sim.Pass && n.matches(e) {
		n.verdict = sim.Verdict{Outcome: sim.Fail, At: e.Key.At, Event: e.ID(), Why: fmt.Sprintf("it happened at host %d", e.Host)}
	}
	n.verdict.Checked++
}

func createsNote(e *sim.Event) bool {
	return bytes.Contains(e.Input.(*step.Request).Body, []byte("graph_create"))
}

// announces ignores the empty announcement with which every node greets a neighbour.
func announces(e *sim.Event) bool {
	frame, _ := wire.Decode(wire.Newest, e.Effect.(*step.Send).Bytes, new(wire.Holder))
	announcement, ok := frame.(*wire.IHave)
	return ok && len(announcement.Ops) > 0
}

// trial is a scenario in which a checker fails only because of one extension.
type trial struct {
	name       string // of that extension, as a plan lists it
	yaml       string
	extensions scenarios.Extensions
	checker    string
}

const (
	chat  = "work: [{kind: chat, operations: 4}]\n"
	crash = "faults: [{kind: tab-crash, hosts: 2, begin: 4s, end: 7s}]"
)

func trials() []trial {
	x := Extensions(1)
	return []trial{
		{"checker uptime", chat + crash, scenarios.Extensions{Checkers: x.Checkers}, "uptime"},
		{"workload notes", "work: notes", scenarios.Extensions{Workloads: x.Workloads, Checkers: forbid(sim.OnRequest, createsNote)}, "never"},
		{"fault reboot", chat + "faults: [{kind: reboot, host: 2, at: 5s}]", x, "uptime"},
		{"strategy pull", chat + "node: {strategy: pull}", scenarios.Extensions{Strategies: scenarios.Strategies{"pull": newPull}, Checkers: forbid(sim.OnSend, announces)}, "never"},
		{"process deaf", chat, scenarios.Extensions{Processes: []scenarios.ProcessKind{{Name: "deaf", Seat: deafenSecond}}}, "convergence"},
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (c trial) scenario(t *testing.T) scenarios.Scenario {
	s, err := scenarios.ParseWith("trial.yaml", []byte("nodes: 4\nduration: 8s\n"+c.yaml), c.extensions)
	must(t, err)
	return s
}

func (c trial) mustFail(t *testing.T, r *results.Record) {
	t.Helper()
	if _, failed := r.Failure(c.checker); !failed || r.Grade().Outcome != results.Fail {
		t.Errorf("want %s to fail, got %s: %s", c.checker, r.Outcome, r.Why)
	}
}

// TestTools takes each kind of extension through each tool.
func TestTools(t *testing.T) {
	for _, c := range trials() {
		t.Run(strings.Fields(c.name)[0], func(t *testing.T) {
			o, err := scenarios.Run(c.scenario(t), scenarios.Settings{Seed: 1})
			must(t, err)
			plan, err := o.PlanFile()
			must(t, err)
			t.Run("run", func(t *testing.T) { c.replay(t, o.Plan, &o.Record) })
			t.Run("sweep", c.sweep)
			t.Run("shrink", func(t *testing.T) { c.shrink(t, plan) })
			t.Run("explain", func(t *testing.T) { c.explain(t, plan) })
			t.Run("view", func(t *testing.T) { c.view(t, plan) })
		})
	}
}

// replay checks that a run failed, that its plan repeats it, and that the plan is refused without the extension.
func (c trial) replay(t *testing.T, text []byte, was *results.Record) {
	c.mustFail(t, was)
	plan, err := scenarios.ReadPlanWith("plan.yaml", text, c.extensions)
	must(t, err)
	o, err := plan.Run(scenarios.Settings{})
	must(t, err)
	c.mustFail(t, &o.Record)
	if o.Record.Digest != was.Digest {
		t.Errorf("want the digest %s, got %s", was.Digest, o.Record.Digest)
	}
	others, err := c.extensions.Select(slices.DeleteFunc(c.extensions.Names(), func(name string) bool { return name == c.name }))
	must(t, err)
	_, err = scenarios.ReadPlanWith("plan.yaml", text, others)
	if err == nil || !strings.Contains(err.Error(), "lacks: "+c.name+";") {
		t.Errorf("without the %s: %v", c.name, err)
	}
}

func (c trial) sweep(t *testing.T) {
	o := search.SweepOptions{Runs: 2, Out: t.TempDir()}
	must(t, o.AddBase(c.scenario(t)))
	sum, err := search.Sweep(t.Context(), o)
	must(t, err)
	if sum.Outcome() != results.Fail || sum.Finds() != o.Runs {
		t.Errorf("want every run to fail, got %s", sum.TallyText())
	}
	for _, finding := range sum.First {
		record, err := results.Load(finding.Dir)
		must(t, err)
		c.mustFail(t, record)
	}
	for mutation := range 12 {
		s, _, _, err := o.Make(search.Recipe{0, mutation})
		must(t, err)
		text, err := search.TextOf(s)
		must(t, err)
		if !slices.Contains(text.Extensions.Names(), c.name) {
			t.Errorf("mutation %d lost the %s", mutation, c.name)
		}
	}
}

func (c trial) shrink(t *testing.T, plan *scenarios.PlanFile) {
	o := search.Shrinking{Checker: c.checker, Tries: 20, Jobs: 1}
	shrunk, err := search.Shrink(plan, o)
	must(t, err)
	if shrunk.After.Hosts >= shrunk.Before.Hosts {
		t.Errorf("shrunk from %v to %v", shrunk.Before, shrunk.After)
	}
	text, err := shrunk.Bytes(t.Name())
	must(t, err)
	c.replay(t, text, shrunk.Record)

	story, err := search.WriteStory(shrunk, o)
	must(t, err)
	if !strings.HasPrefix(story.Why, c.checker) {
		t.Errorf("the story fails with %s:\n%s", story.Why, story.Text)
	}
}

func (c trial) explain(t *testing.T, plan *scenarios.PlanFile) {
	report, err := explain.Run(plan.Run, explain.Options{Checker: c.checker})
	must(t, err)
	c.mustFail(t, report.Record)
	if len(report.Story) < 2 || !strings.Contains(report.Text(), "fails the "+c.checker+" check") {
		t.Errorf("no story leads to the failure:\n%s", report.Text())
	}
}

func (c trial) view(t *testing.T, plan *scenarios.PlanFile) {
	viewer, err := view.Open("plan.yaml", plan.Run, scenarios.Settings{})
	must(t, err)
	defer viewer.Close()
	get := func(path string, into any) {
		w := httptest.NewRecorder()
		viewer.Handler().ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://localhost"+path, nil))
		if w.Code != http.StatusOK {
			t.Fatalf("%s: %s", path, w.Body)
		}
		must(t, json.Unmarshal(w.Body.Bytes(), into))
	}
	type verdict struct{ Checker, Grade string }
	var run struct{ Verdicts []verdict }
	get("/api/run", &run)
	if !slices.Contains(run.Verdicts, verdict{c.checker, "fail"}) {
		t.Errorf("want %s to fail, got %v", c.checker, run.Verdicts)
	}
	var end struct{ Host struct{ Checked bool } }
	get("/api/moment?host=2&at=1h", &end)
	if !end.Host.Checked {
		t.Error("host 2 was not replayed to the digest that it had in the run")
	}
}

// TestControl checks that the trials' checkers pass without the other extensions.
func TestControl(t *testing.T) {
	for _, c := range trials()[1:] {
		c.yaml = chat + "node: {strategy: flood}"
		c.extensions.Processes = nil
		must(t, scenarios.Check(c.scenario(t), scenarios.Settings{Seed: 1}))
	}
}

// TestSettings checks that the tools also keep what only the first run's settings had.
func TestSettings(t *testing.T) {
	c := trial{yaml: chat + "node: {strategy: pull}", checker: "convergence"}
	o, err := scenarios.Run(c.scenario(t), scenarios.Settings{Seed: 1, Seat: deafenSecond, Strategies: scenarios.Strategies{"pull": newPull}})
	must(t, err)
	plan, err := o.PlanFile()
	must(t, err)
	c.explain(t, plan)
	c.view(t, plan)
}
