package earlier

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Readable returns a plan without the key enforce, which builds up to v0.6 refuse. The run is the same, but every conformance rule
// then fails it, so the other build names all that is violated. A plan that cannot be read is left to that build.
func Readable(plan []byte) []byte {
	if !bytes.Contains(plan, []byte(conformance.Key+":")) {
		return plan
	}
	p, err := scenarios.ReadPlan(results.PlanName, plan)
	if err != nil {
		return plan
	}
	p.Scenario.Enforce = nil
	delete(p.Settings.Set, conformance.Key)
	text, err := p.Bytes()
	if err != nil {
		return plan
	}
	return text
}
