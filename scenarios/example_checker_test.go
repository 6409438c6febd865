package scenarios_test

import (
	"fmt"
	"log"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// packetSize checks that no host sends a packet above a limit.
type packetSize struct {
	limit   int
	verdict sim.Verdict
}

func (*packetSize) Name() string                   { return "packet-size" }
func (*packetSize) Wants() sim.Kinds               { return sim.OnSend }
func (*packetSize) Sample(time.Duration, sim.View) {}
func (c *packetSize) Verdict(sim.End) sim.Verdict  { return c.verdict }

func (c *packetSize) Observe(e *sim.Event) {
	c.verdict.Checked++
	if len(e.Effect.(*step.Send).Bytes) > c.limit && c.verdict.Outcome == sim.Pass {
		c.verdict.Outcome = sim.Fail
		c.verdict.Why = fmt.Sprintf("a packet has over %d bytes", c.limit)
		c.verdict.At, c.verdict.Event = e.Key.At, e.ID() // explain and view start from this event
	}
}

// A checker sees the events that it asks for, and can fail a run.
func ExampleCheckerKind() {
	x := scenarios.Extensions{Checkers: []scenarios.CheckerKind{{
		Name: "packet-size",
		New:  func(*checkers.Truth) sim.Checker { return &packetSize{limit: 100} },
	}}}
	s, err := scenarios.ParseWith("example.yaml", []byte(`
nodes: 5
duration: 8s
work: [{kind: chat, operations: 6}]
`), x)
	if err != nil {
		log.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(scenarios.Expected(o))
	// Output: false packet-size: a packet has over 100 bytes
}
