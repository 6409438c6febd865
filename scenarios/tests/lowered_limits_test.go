package tests

import (
	"maps"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// limitRecorder records the values of the limits that nodes have reached, by name.
type limitRecorder map[string]int

func (limitRecorder) Name() string                   { return "limits" }
func (limitRecorder) Wants() sim.Kinds               { return sim.OnNote }
func (limitRecorder) Sample(time.Duration, sim.View) {}
func (limitRecorder) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Outcome: sim.Pass, Checked: 1} }
func (r limitRecorder) Observe(e *sim.Event) {
	n := e.Effect.(*step.Note)
	if n.Kind == step.NoteLimit {
		r[n.Text] = int(n.N)
	}
}

func TestNodesReachEveryLoweredLimitAndPass(t *testing.T) {
	low, err := Load("testdata/low-limits.yaml")
	if err != nil {
		t.Fatal(err)
	}
	allowance, err := Load("testdata/trash/file-counts-against-the-allowance.yaml")
	if err != nil {
		t.Fatal(err)
	}
	reached, lowered := limitRecorder{}, map[string]int{}
	for _, s := range []Scenario{low, allowance, builtin("forgotten-tasks")} {
		maps.Copy(lowered, spec.LoweredLimits(s.Node))
		o, err := Run(s, Settings{Seed: 2, Device: "cpu", Observe: reached})
		if err != nil {
			t.Fatal(err)
		}
		if o.Record.Outcome != "pass" {
			t.Errorf("%s: %s: %s", s.Name, o.Record.Outcome, o.Record.Why)
		}
	}
	for _, f := range spec.LimitFields(&NodeLimits{}) {
		if reached[f.Name] == 0 || reached[f.Name] != lowered[f.Name] {
			t.Errorf("%s was lowered to %d and reached at %d, want one value above 0", f.Name, lowered[f.Name], reached[f.Name])
		}
	}
}
