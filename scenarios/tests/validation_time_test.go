package tests

import (
	"math"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// lastApplied records when the last operation was applied anywhere.
type lastApplied struct{ at time.Duration }

func (*lastApplied) Name() string                   { return "applied" }
func (*lastApplied) Wants() sim.Kinds               { return sim.OnNote }
func (*lastApplied) Sample(time.Duration, sim.View) {}
func (*lastApplied) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Outcome: sim.Pass, Checked: 1} }
func (l *lastApplied) Observe(e *sim.Event) {
	if e.Effect.(*step.Note).Kind == step.NoteApplied {
		l.at = e.Key.At
	}
}

// TestValidationDelaysEveryHop sends one operation along a line of four links. A note has the time at which its step began,
// so only the three hosts that forward it count.
func TestValidationDelaysEveryHop(t *testing.T) {
	s := parsed(t, `{duration: 6s, network: {latency: 10ms}, topology: line, node: {strategy: flood, gossip: 20s},
		groups: [{name: a, count: 1, role: owner}, {name: b, count: 4, role: member}],
		work: {kind: broadcasts, groups: a, begin: 5s, every: 1s, operations: 1}}`)
	arrival := func(validation string) time.Duration {
		var last lastApplied
		if err := Check(s, Settings{Seed: 1, Set: map[string]string{"validation": validation}, Observe: &last}); err != nil {
			t.Fatal(err)
		}
		return last.at
	}
	if added := arrival("50ms") - arrival("0s"); math.Abs(added.Seconds()-0.15) > 0.001 {
		t.Errorf("50 ms at each of three hosts added %v", added)
	}
}

// TestValidationMayOverloadACPU has operations arrive five times as fast as they are validated, so that timers fire late.
func TestValidationMayOverloadACPU(t *testing.T) {
	s := parsed(t, `{duration: 10s, network: {latency: 10ms}, node: {validation: 50ms},
		groups: [{name: a, count: 1, role: owner}, {name: b, count: 4, role: member}],
		work: {kind: broadcasts, groups: a, begin: 3s, every: 10ms, operations: 60}}`)
	if err := Check(s, Settings{Seed: 1}); err != nil {
		t.Error(err)
	}
}
