package node

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// finishOldestJob delivers one result on a paused stage.
func (g *taskStage) finishOldestJob() {
	g.flights = append(g.flights, g.parked[0])
	g.parked = g.parked[1:]
	g.settle()
}

func TestLateResultCounts(t *testing.T) {
	for name, c := range map[string]struct {
		size, steps int
		fields      []any
	}{
		"small":     {64, 1, []any{"quorum", 1}},
		"in chunks": {40_000, 1, []any{"quorum", 1}},
		"two steps": {64, 2, []any{"quorum", 1, "steps", 2}},
		"unaudited": {64, 1, []any{"verify", "validator", "audit", 0}},
	} {
		t.Run(name, func(t *testing.T) {
			g := newTaskStageOf(t, wire.V6, 2)
			g.paused = true
			state := taskInput(0, c.size)
			request := g.run(state, c.fields...)
			g.tick(timing.TaskLease + time.Second)
			g.wantAssignments(2)
			g.parked = g.parked[:1] // the second worker never finishes
			for range c.steps {
				g.finishOldestJob()
				state = mix(state)
			}
			g.wantOutput(request, state)
		})
	}
}

func TestLateRulingCounts(t *testing.T) {
	g := newTaskStageOf(t, wire.V6, 1)
	g.paused = true
	request := g.run([]byte("input"), "verify", "validator")
	g.finishOldestJob()
	g.tick(timing.TaskLease + time.Second)
	g.finishOldestJob()
	g.wantOutput(request, mix([]byte("input")))
}

func TestLateWorkerHasOneVote(t *testing.T) {
	g := newTaskStageOf(t, wire.V6, 1)
	g.onFrame = func(_ *peer, m taskMessage) bool { return m.Type == "cancel" }
	g.paused = true
	request := g.run([]byte("input"), "quorum", 2, "deadline", 25_000)
	g.tick(timing.TaskLease + timing.TaskSilent + time.Second)
	g.wantAssignments(2)
	g.resume()
	g.tick(5 * time.Second)
	g.wantDenial(request, step.DenyDeadline)
}

func TestTaskDataWaitsForCredit(t *testing.T) {
	const chunk = 16 << 10
	for kind, size := range map[string]int{"assign": chunk - 64, "result": chunk - 64, "input": 4 * chunk, "output": 4 * chunk} {
		g := newTaskStageOf(t, wire.V6, 1)
		sent := 0
		g.onFrame = func(_ *peer, m taskMessage) (neverLeaves bool) {
			if m.Type == kind {
				sent++
			}
			return m.Type == kind
		}
		for i := range 8 {
			g.run(taskInput(i, size), "quorum", 1)
		}
		if sent == 0 || sent > step.SendCredit/chunk {
			t.Errorf("%s: %d messages were sent on a link that does not drain, want 1 to %d", kind, sent, step.SendCredit/chunk)
		}
	}
}
