package node

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// pastReach is enough for a requester to replace one silent worker, and not two.
const pastReach = timing.TaskReach + time.Second

func (g *taskStage) wantAssignments(want int) {
	g.t.Helper()
	got := g.notes[step.TaskAssigned]
	if got != want {
		g.t.Fatalf("the task was assigned %d times, want %d", got, want)
	}
}

func TestSilentWorkerCostsNoRetry(t *testing.T) {
	g := newTaskStageOf(t, wire.V5, 2)
	var silent *peer
	g.onFrame = func(p *peer, _ taskMessage) bool {
		if silent == nil && p != g.requester {
			silent = p
		}
		return p == silent
	}
	input := []byte("input")
	request := g.run(input, "quorum", 1, "retries", 0)
	g.tick(pastReach)
	g.wantOutput(request, mix(input))
	g.wantAssignments(2)
}

// A worker of release 5 confirms a long job. An older one cannot, and must not be replaced for that.
func TestLongJobKeepsItsLease(t *testing.T) {
	for _, release := range []uint8{wire.V4, wire.V5} {
		g := newTaskStageOf(t, release, 2)
		g.onFrame = func(_ *peer, m taskMessage) bool {
			if m.Type == "taken" && release < wire.V5 {
				t.Errorf("a worker of release %d confirmed its job", release)
			}
			return false
		}
		g.paused = true
		input := []byte("input")
		request := g.run(input, "quorum", 1)
		g.tick(2 * pastReach)
		g.resume()
		g.wantOutput(request, mix(input))
		g.wantAssignments(1)
	}
}

func TestLateAnswerEndsReplacements(t *testing.T) {
	g := newTaskStageOf(t, wire.V5, 3)
	g.onFrame = func(_ *peer, m taskMessage) bool { return m.Type == "taken" || m.Type == "cancel" }
	g.paused = true
	input := []byte("input")
	request := g.run(input, "quorum", 1)
	g.tick(pastReach)
	g.wantAssignments(2)

	g.flights = append(g.flights, g.parked[0]) // the replaced worker answers after all
	g.parked = g.parked[1:]
	g.settle()
	g.tick(pastReach)
	g.wantAssignments(2)
	g.resume()
	g.wantOutput(request, mix(input))
}
