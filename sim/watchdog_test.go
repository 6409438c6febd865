//go:build !wasm

package sim

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// trap spins in the method that it names, until the test ends. It is a process, a client and a checker.
type trap struct {
	method  string
	release <-chan struct{}
}

func (p trap) spin(method string) {
	for p.method == method {
		select {
		case <-p.release:
			return
		default:
		}
	}
}

func (p trap) Step(_ step.Now, in step.Input, out *step.Effects) {
	if _, boot := in.(*step.Boot); boot {
		out.SetTimer(1, time.Millisecond)
		return
	}
	p.spin("Step")
}

func (p trap) Inspect(string) []byte           { p.spin("Inspect"); return nil }
func (p trap) Wake(step.Now, *Hands)           { p.spin("Wake") }
func (trap) See(step.Now, *step.Reply, *Hands) {}
func (trap) Name() string                      { return "trap" }
func (trap) Wants() Kinds                      { return OnTimer }
func (p trap) Observe(*Event)                  { p.spin("Observe") }
func (p trap) Sample(_ time.Duration, v View)  { v.Inspect(2, "state") }
func (p trap) Verdict(End) Verdict             { p.spin("Verdict"); return Verdict{} }

func TestWatchdogNamesTheCallThatHangs(t *testing.T) {
	for _, want := range []struct {
		method string
		host   HostID
		at     time.Duration
		limit  time.Duration
	}{
		{"Step", 2, time.Millisecond, 40 * time.Millisecond},
		{"Inspect", 2, 2 * time.Millisecond, 40 * time.Millisecond},
		{"Wake", 2, 0, 40 * time.Millisecond},
		{"Observe", 2, time.Millisecond, 4 * time.Millisecond},
		{"Verdict", 0, time.Second, 4 * time.Millisecond},
	} {
		for _, engine := range []Config{{}, {ConcurrentCheckers: true}, {BatchCheckers: true}, {Workers: 2}} {
			t.Run(fmt.Sprint(want.method, engine.Workers, engine.ConcurrentCheckers, engine.BatchCheckers), func(t *testing.T) {
				p := trap{want.method, t.Context().Done()}
				c := secondHostRuns(t, engine.Workers, p, p)
				c.ConcurrentCheckers, c.BatchCheckers = engine.ConcurrentCheckers, engine.BatchCheckers
				c.Checkers, c.Plan.Samples, c.HangLimit = []Checker{p}, []time.Duration{2 * time.Millisecond}, want.limit
				r := carryOut(t, c)
				if got := r.Problem; r.Outcome != Fail || got.Code != Hung || got.Host != want.host || got.Subject != "sim.trap."+want.method {
					t.Fatalf("%v, %+v: %s", r.Outcome, got, r.Why)
				}
				if !strings.HasPrefix(r.Problem.Event, strings.Split(Key{At: want.at}.String(), "/")[0]) || !strings.Contains(r.Why, "sim.trap.spin (watchdog_test.go:") {
					t.Errorf("the event or the stack is wrong: %s", r.Why)
				}
			})
		}
	}
}

// slowRunner spins for twice the longest limit of the watchdog.
type slowRunner struct{ limit time.Duration }

func (r slowRunner) Do(*step.Run) ([]byte, uint64, bool, error) {
	for began := time.Now(); time.Since(began) < 2*checkerFactor*r.limit; {
	}
	return nil, 1, true, nil
}

func TestWatchdogWaitsForAComputeJob(t *testing.T) {
	c := secondHostRuns(t, 0, stepFunc(func(in step.Input, out *step.Effects) {
		if _, boot := in.(*step.Boot); boot {
			out.List = append(out.List, &step.Run{Kernel: "slow"})
		}
	}), nil)
	c.HangLimit = 5 * time.Millisecond
	c.Seats[1].Device, c.Devices = "slow", map[string]Device{"slow": {Runner: slowRunner{c.HangLimit}}}
	if r := carryOut(t, c); r.Outcome != Pass {
		t.Errorf("%v: %s", r.Outcome, r.Why)
	}
}

func TestStallTimeIgnoresLoadAndSuspension(t *testing.T) {
	for name, c := range map[string]struct{ cpu, want time.Duration }{
		"a fifth of a core":        {200 * time.Millisecond, 200 * time.Millisecond},
		"blocked or suspended":     {0, 100 * time.Millisecond},
		"other runs use the cores": {8 * time.Second, time.Second},
	} {
		if got := stallTime(time.Second, c.cpu); got != c.want {
			t.Errorf("%s: a tick counts %v, want %v", name, got, c.want)
		}
	}
}
