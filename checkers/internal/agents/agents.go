// Package agents checks the runs of agents: that an agent sees only what its user may see, acts only by allowed
// requests, stays within its limits, and ends. The other checkers verify those requests and their operations as they
// do a client's.
package agents

import (
	"encoding/binary"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker follows each run through the jobs that its host starts and the results that it gets (NODE-2, TASK-5).
type Checker struct {
	report.Builder
	History *model.History
	catalog *apps.Catalog
	props   properties

	runs      []*run
	byID      map[model.RequestID]*run // by the run's own id
	byRequest map[model.RequestID]*run // by its run_agent request
	byTask    map[decode.Key]*run      // until the task first ends

	reads    []read
	postings []posting

	finished, failed, steps, requests, refused int
	fuel                                       uint64
}

// run is what the checker knows of one run.
type run struct {
	*model.Request
	model.AgentOptions
	answers   [][]byte // for each call so far: what the agent must be told; nil for a denial
	last      *outcome // of the latest step, until the next one starts
	served    bool     // the host has begun to serve the call of that step
	waiting   awaited
	jobFailed bool // its latest step
	proposals int
	signed    [][]byte
	ended     bool
}

// awaited is what a run waits for.
type awaited struct {
	job, task, reply bool
	step, fetch      bool // the job or task is one
}

// New returns the agents checker.
func New(h *model.History, catalog *apps.Catalog) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "agents"}, History: h, catalog: catalog,
		byID: map[model.RequestID]*run{}, byRequest: map[model.RequestID]*run{}, byTask: map[decode.Key]*run{},
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds { return c.History.WantedEvents() | sim.OnRun | sim.OnJobDone }

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	if c.History.Record(e); !c.History.Truth.Host(e.Host).Honest {
		return
	}
	switch e.Kind {
	case sim.OnNote:
		c.onNote(e, e.Effect.(*step.Note))
	case sim.OnRun:
		if job := e.Effect.(*step.Run); c.runOf(e, job.ID) != nil {
			c.onJob(e, c.runOf(e, job.ID), job.Kernel, job.Input, false)
		}
	case sim.OnJobDone:
		if done := e.Input.(*step.JobDone); c.runOf(e, done.ID) != nil {
			c.onResult(e, c.runOf(e, done.ID), done.Out, done.Err == "")
		}
	case sim.OnReply:
		reply := e.Effect.(*step.Reply)
		if r := c.runOf(e, reply.Request); r != nil {
			c.onAnswer(r, reply)
		} else if r := c.byRequest[model.RequestID{Host: e.Host, ID: reply.Request}]; r != nil {
			c.onReply(e, r, reply)
		}
	}
}

// runOf returns the run that a job or a request belongs to, or nil.
func (c *Checker) runOf(e *sim.Event, id uint64) *run {
	if !model.OfAgent(id) {
		return nil
	}
	return c.byID[model.RequestID{Host: e.Host, ID: id &^ 0xff}]
}

func (c *Checker) onNote(e *sim.Event, n *step.Note) {
	switch {
	case n.Kind == step.NoteTask && (n.Text == step.TaskSettled || n.Text == step.TaskFailed):
		if r := c.byTask[n.Op]; r != nil && r.Host == e.Host && r.Life == e.Life {
			delete(c.byTask, n.Op)
			c.onResult(e, r, c.History.TaskNoteData(r.Space, r.Identity, n.Op, n.Data), n.Text == step.TaskSettled)
			r.waiting.task = true // until its commit
		}
	case n.Kind != step.NoteAgent:
	case n.Text == step.AgentStarted:
		c.onStart(e, n)
	case c.runOf(e, uint64(n.N)) == nil:
		c.props.faithfulCalls.Check()
		c.props.faithfulCalls.Fail(report.On(e, e.Host), "host %d acted for an agent that nobody started", e.Host)
	case n.Text == step.AgentRequest:
		c.onRequest(e, c.runOf(e, uint64(n.N)), c.History.RequestByID[model.RequestID{Host: e.Host, ID: uint64(n.N)}])
	case n.Text == step.AgentTask:
		r, name := c.runOf(e, uint64(n.N)), stepJob
		input := c.History.TaskNoteData(r.Space, r.Identity, n.Op, n.Data)
		if r.last != nil && r.last.Action == "infer" && !r.served && c.inference(r).matches(input) {
			name = c.inference(r).Model
		}
		c.byTask[n.Op] = r
		c.onJob(e, r, name, input, true)
	}
}

func (c *Checker) onStart(e *sim.Event, n *step.Note) {
	request := c.History.RequestByID[model.RequestID{Host: e.Host, ID: uint64(n.N)}]
	if request == nil || request.Kind != "run_agent" || len(n.Data) != 8 || c.byRequest[request.RequestID] != nil {
		return // whatever the host does for this run is reported
	}
	r := &run{Request: request, AgentOptions: c.History.AgentOptions(request)}
	c.runs, c.byRequest[request.RequestID] = append(c.runs, r), r
	c.byID[model.RequestID{Host: e.Host, ID: binary.BigEndian.Uint64(n.Data)}] = r
	c.Checked++
}

// on starts a violation in a run.
func on(e *sim.Event, r *run) report.Violation { return report.On(e, r.Host).Request(r.ID) }

// Sample implements sim.Checker.
func (*Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	c.History.TakeSnapshot(end.At, end.View, true) // it resolves the rights operations
	c.checkReadRights()
	c.checkRunsEnded(end)
	c.checkSources()
	c.Metric("agent runs finished", float64(c.finished), "")
	c.Metric("agent runs failed", float64(c.failed), "")
	c.Metric("agent steps", float64(c.steps), "")
	c.Metric("requests of agents", float64(c.requests), "")
	c.Metric("calls of agents refused", float64(c.refused), "")
	c.Metric("fuel used", float64(c.fuel), "")
	return c.Build(end, report.Counts(len(c.runs), "runs", c.finished, "finished", c.failed, "failed", c.steps, "steps",
		c.requests, "requests", c.refused, "calls refused"))
}
