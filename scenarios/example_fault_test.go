package scenarios_test

import (
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// blackoutSpec is the entry in a scenario. It generates the windows that the plan stores.
type blackoutSpec struct {
	fault.When `yaml:",inline"` // begin and end, which a sweep may move
}

func (*blackoutSpec) Kind() string { return "blackout" }

func (s *blackoutSpec) Windows(env fault.DrawEnv, _ *rand.Rand) ([]sim.Window, error) {
	hosts := sim.Arg{Name: "hosts", Value: fmt.Sprintf("1-%d", env.Hosts)}
	return []sim.Window{{Kind: s.Kind(), Begin: s.Begin, End: s.End, Args: []sim.Arg{hosts}}}, nil
}

// blackout carries out one window: all of its hosts are down at once.
type blackout struct{ window sim.Window }

func (blackout) Name() string { return "blackout" }

func (b blackout) Begin(w *sim.World) {
	for h := range fault.Hosts(b.window).All() {
		w.Crash(h, sim.TabCrash)
	}
}

func (b blackout) End(w *sim.World) {
	for h := range fault.Hosts(b.window).All() {
		w.Boot(h, 0)
	}
}

// A fault changes the simulated world at the beginning and the end of a window.
func ExampleFaultKind() {
	x := scenarios.Extensions{Faults: []scenarios.FaultKind{{
		NewSpec:  func() fault.Spec { return &blackoutSpec{} },
		NewFault: func(w sim.Window) (sim.Fault, error) { return blackout{w}, nil },
	}}}
	s, err := scenarios.ParseWith("example.yaml", []byte(`
nodes: 5
duration: 8s
work: [{kind: chat, operations: 6}]
faults: [{kind: blackout, begin: 6s, end: 7s}]
`), x)
	if err != nil {
		log.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(o.Record.Outcome, "after", o.World.Life(1), "boots")
	// Output: pass after 2 boots
}
