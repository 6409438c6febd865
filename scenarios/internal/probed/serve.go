// Package probed runs plans in a build whose node has probes, and reports which of them each run has reached. The probes' flags
// are global, so each child process makes one run at a time.
package probed

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/earlier"
	"github.com/lifegraph-os/lgos-sim/internal/source/change/probe"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// ChildPackage is the main package that calls Serve, relative to the module.
const ChildPackage = "./scenarios/internal/probed/child"

// Request asks for one run.
type Request struct {
	Plan              []byte
	Limits            scenarios.Limits
	Blocks, Functions int  // the numbers of probes in the build
	Brief             bool // if the run passes, its Result has no Plan, and its Record only Outcome, Events and Nodes

	Steps []int // for Result.InSteps: numbers of steps, which count the inputs of all hosts from 0

	Enough, OnlyChecker string // see scenarios.Settings

	// Base is another binary. The Result then has the comparison with it, and the History up to the first difference.
	Base string
}

// Result describes a run.
type Result struct {
	Record    *results.Record `json:"-"`
	Plan      []byte          // as the run left it
	Reached   []Reach
	Setup     []int  // blocks that ran before the first host booted. Some do so only once in a process
	Functions []byte // a bit set, with the lowest bit first
	CPU       time.Duration

	InSteps [][]int // for each of the request's Steps, the blocks that ran in it

	Compared *earlier.Compared
	History  []Use
}

// reply is a Result or an error, as it travels.
type reply struct {
	Result
	RecordText []byte
	Passed     *passedRun // in its place
	Error      string
}

// passedRun is what a brief request learns of a run that has passed. To send the whole record would take a fifth of a small run's time.
type passedRun struct {
	Events uint64
	Nodes  int
}

// Run runs a plan in this process, in which no other run may be in progress.
func Run(q Request) (*Result, error) {
	began := scenarios.CPUTime()
	plan, err := scenarios.ReadPlan(results.PlanName, q.Plan)
	if err != nil {
		return nil, err
	}
	var compared *earlier.Compared
	if q.Base != "" {
		compared, err = earlier.Compare(context.Background(), q.Base, plan, scenarios.Settings{Limits: q.Limits})
		if err != nil {
			return nil, err
		}
		clear(probe.Blocks[:q.Blocks])
	}
	clear(probe.Functions[:q.Functions])
	r := &recorder{flags: probe.Blocks[:q.Blocks], calm: plan.Plan.Calm, reaches: make([]*Reach, q.Blocks)}
	r.wanted, r.inSteps = q.Steps, make([][]int, len(q.Steps))
	r.history = newHistory(compared)
	set := scenarios.Settings{Limits: q.Limits, NoHashes: true, Brief: q.Brief, Enough: q.Enough, OnlyChecker: q.OnlyChecker}
	if q.Blocks > 0 {
		set.Observe = r
	}
	o, err := plan.Run(set)
	r.collect(false)
	if err != nil {
		return nil, err
	}
	functions := make([]byte, (q.Functions+7)/8)
	for i, flag := range probe.Functions[:q.Functions] {
		functions[i/8] |= flag << (i % 8)
	}
	return &Result{Record: &o.Record, Plan: o.Plan, Reached: r.reached(), Setup: r.setup, Functions: functions,
		CPU: scenarios.CPUTime() - began, InSteps: r.inSteps, Compared: compared, History: r.history.uses}, nil
}

// Serve answers requests until its input ends. It then returns at once, even during a run: the parent is gone.
func Serve(in io.Reader, out io.Writer) error {
	requests := make(chan Request, 1)
	go func() {
		for q := range requests {
			_ = json.NewEncoder(out).Encode(answer(q)) // if the parent is gone, the input ends too
		}
	}()
	defer close(requests)
	for decoder := json.NewDecoder(in); ; {
		var q Request
		err := decoder.Decode(&q)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		requests <- q
	}
}

func answer(q Request) reply {
	result, err := Run(q)
	if err != nil {
		return reply{Error: err.Error()}
	}
	if rec := result.Record; q.Brief && rec.Outcome == results.Pass {
		return reply{Result: *result, Passed: &passedRun{rec.Events, rec.Nodes}}
	}
	record, err := result.Record.JSON()
	if err != nil {
		return reply{Error: err.Error()}
	}
	return reply{Result: *result, RecordText: record}
}
