package node

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// checkInputs has the requester refuse an empty input of "mix".
func (g *taskStage) checkInputs() {
	info := g.requester.cfg.Kernels["mix"]
	info.Check = new(step.InputCheck(func(input []byte) error {
		if len(input) == 0 {
			return errors.New("mix: it must not be empty")
		}
		return nil
	}))
	g.requester.cfg.Kernels["mix"] = info
}

func TestInvalidInputIsDeniedWithoutAnyWorker(t *testing.T) {
	g := newTaskStage(t, 0)
	g.checkInputs()
	request := g.run(nil)
	g.wantDenial(request, step.DenyInvalid)
	if why := g.last(request).Why; !strings.HasSuffix(why, "input: mix: it must not be empty") {
		t.Errorf("want the kernel's message, got %q", why)
	}
}

// No number of workers that report a failure, truthfully or not, can end a valid task.
func TestFailedDevicesCostNoRetry(t *testing.T) {
	g := newTaskStage(t, 3)
	g.checkInputs()
	g.fails = func(*peer, []byte) bool { return true }
	request := g.run([]byte("valid"), "retries", 0)
	g.tick(7 * time.Second)
	if runs := g.runs[g.workers[0]]; runs != 2 {
		t.Errorf("a broken worker got %d jobs in 7 s, want 2", runs)
	}
	g.fails = nil
	g.tick(5 * time.Second)
	g.wantOutput(request, mix([]byte("valid")))
}

func TestOwnFailedDeviceCostsNoRetry(t *testing.T) {
	g := newTaskStage(t, 3)
	g.checkInputs()
	g.do(g.validator, "consent", map[string]any{"on": false})
	g.requester.cfg.Profile = "laptop"
	g.restart(g.requester)
	g.tick(2 * time.Second)
	g.fails = func(p *peer, _ []byte) bool { return p == g.requester }
	g.cheats = func(p *peer, _ []byte) bool { return p == g.workers[0] }
	for n := 0; g.runs[g.requester] == 0 && n < 10; n++ {
		g.wantOutput(g.run(taskInput(n, 0), "verify", "adaptive", "retries", 0), mix(taskInput(n, 0)))
	}
	if runs := g.runs[g.requester]; runs != 1 {
		t.Errorf("the requester refereed %d times, want once", runs)
	}
}

// The input of a graph job cannot be checked either.
func TestUncheckedJobThatFailsHoldsUpNoOtherTask(t *testing.T) {
	g := newTaskStage(t, 2)
	g.fails = func(_ *peer, input []byte) bool { return len(input) == 0 }
	failing := g.run(nil, "retries", 3, "priority", 9)
	g.wantOutput(g.run([]byte("valid")), mix([]byte("valid")))
	g.tick(6 * time.Second)
	g.wantDenial(failing, step.DenyNoQuorum)
}
