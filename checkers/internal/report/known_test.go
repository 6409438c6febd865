package report

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestKnownDefectsExcuseOnlyTheirBuildAndProperty offers the same defect as an excuse for several releases and properties.
func TestKnownDefectsExcuseOnlyTheirBuildAndProperty(t *testing.T) {
	released := truth.Release{Name: "4c0cc62", Protocol: 3, Schema: 2, Compiled: true}
	for name, c := range map[string]struct {
		release  truth.Release
		property string
		known    bool
	}{
		"the released build":         {released, "no-stragglers", true},
		"the same by its name":       {truth.Release{Name: "v0.1", Protocol: 3, Schema: 2, Compiled: true}, "no-stragglers", true},
		"the next release":           {truth.Release{Name: "v0.2", Protocol: 4, Schema: 4, Compiled: true}, "no-stragglers", false},
		"another property":           {released, "redial", false},
		"another revision":           {truth.Release{Name: "1934ced", Protocol: 3, Schema: 2, Compiled: true}, "no-stragglers", false},
		"this build as release 3":    {truth.Release{Name: "3", Protocol: 3, Schema: 3}, "no-stragglers", false},
		"this build under that name": {truth.Release{Name: "4c0cc62", Protocol: 3, Schema: 2}, "no-stragglers", false},
	} {
		b := &Builder{CheckerName: "delivery", Checked: 2}
		p := Declare(b, func(t *Table) *Property { return t.Liveness(c.property, "It holds.") })
		for host := range sim.HostID(2) {
			p.Fail(At(1, host+1).Known(truth.GapOf(c.release, truth.NoRememberedPeers)), "host %d stayed behind", host+1)
		}
		v := b.Build(sim.End{}, "")
		if !c.known && (v.Outcome != sim.Fail || v.Known != nil) {
			t.Errorf("%s: want a failure, got %v with known defects %+v", name, v.Outcome, v.Known)
		}
		if c.known && (v.Outcome != sim.Pass || len(v.Known) != 1 || v.Known[0].Count != 2 || v.Known[0].First.What != "host 1 stayed behind") {
			t.Errorf("%s: want a pass with two known violations, got %v with %+v", name, v.Outcome, v.Known)
		}
	}
}
