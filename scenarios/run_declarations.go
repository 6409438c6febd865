package scenarios

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// undeclaredCode is the code of the problem of a run with an undeclaredRequest.
const undeclaredCode = "undeclared-request"

// undeclaredRequest is a request that contradicts its client's declaration, so that the run may lack a checker.
type undeclaredRequest struct {
	client  sim.Script
	request string
	at      time.Duration
	lacks   workload.Abilities
}

func (u *undeclaredRequest) String() string {
	return fmt.Sprintf("the client of workload %s at host %d requested %s at %v, which it did not declare. Remedy: add %v to the workload's Abilities",
		u.client.Kind, u.client.Host, u.request, u.at, u.lacks)
}

// simulateWithDeclarations is simulate, and also compares the clients' requests with their declarations, and counts their
// denials.
func (b *builder) simulateWithDeclarations(c sim.Config) (*sim.World, *sim.Result, error) {
	if b.truth.External || len(c.Checkers) == 0 { // no checker depends on them
		return b.simulate(c)
	}
	monitor := &declarationMonitor{scripts: c.Plan.Scripts, declarations: b.declarations}
	denials := newDenialMonitor(c.Plan.Scripts)
	c.Checkers = append(slices.Clip(c.Checkers), monitor, denials)
	w, res, err := b.simulate(c)
	if err != nil {
		return nil, nil, err
	}
	res.Verdicts = slices.DeleteFunc(res.Verdicts, func(v sim.Verdict) bool { return v.Checker == monitor.Name() || v.Checker == denials.Name() })
	if res.Problem.Code != sim.Hung { // else the stuck run may still be using the monitors
		b.undeclared, b.denials = monitor.first, denials.byKind
	}
	return w, res, nil
}

// declarationMonitor finds the first undeclaredRequest of a run. It has no verdict of its own.
type declarationMonitor struct {
	scripts      []sim.Script
	declarations []declaration
	first        *undeclaredRequest
}

func (*declarationMonitor) Name() string                   { return "(declarations)" }
func (*declarationMonitor) Wants() sim.Kinds               { return sim.OnRequest }
func (*declarationMonitor) Sample(time.Duration, sim.View) {}

func (m *declarationMonitor) Verdict(sim.End) sim.Verdict {
	return sim.Verdict{Checker: m.Name(), Checked: 1}
}

func (m *declarationMonitor) Observe(e *sim.Event) {
	r := e.Input.(*step.Request)
	client := r.ID >> 32 // counted from 1
	if m.first != nil || client == 0 || client > uint64(len(m.scripts)) {
		return
	}
	var name string
	var fields []string
	for key, value := range replycbor.Item(r.Body).Entries() {
		if field := string(key.Text()); field == "do" {
			name = string(value.Text())
		} else {
			fields = append(fields, field)
		}
	}
	script := m.scripts[client-1]
	lacks := workload.AbilitiesFor(name, fields...) &^ m.declarations[client-1].abilities
	if lacks != workload.BasicRequests && !workload.FollowsOthers(script.Kind) {
		m.first = &undeclaredRequest{client: script, request: name, at: e.Key.At, lacks: lacks}
	}
}
