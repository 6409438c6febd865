package tests_test

import (
	"fmt"
	"testing"

	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestRoundingTestsAComparator runs products on devices with three roundings. Every checker must pass, whatever the comparator.
func TestRoundingTestsAComparator(t *testing.T) {
	const scenario = `
duration: 14s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: plain, count: 2, role: member, device: laptop}
  - {name: fusing, count: 2, role: member, device: fused, rounding: fma}
  - {name: splitting, count: 2, role: member, device: phone, rounding: split}
  - {name: cheater, count: 1, role: member, device: laptop, rounding: fma, liar: {kind: cheater}}
work:
  - {kind: tasks, requesters: [ann], workers: [plain, fusing, splitting, cheater], tasks: 24, kernels: [matmul.f32], shape: 2x768x8, %s}
  - {kind: compute, givers: [ann], lenders: [fusing, splitting], tasks: 2, kernels: [matmul.f32], size: 200}
assert:
  - {metric: wrong results returned, above: 0}
  - {metric: rounding differences, above: 0}
  - {metric: rounding disagreements, %s}
  - {metric: %s}
`
	const tolerant, referees = "compare: tolerance, tolerance: 1e-4, ", "verify: [adaptive, spot-check, validator]"
	for _, c := range []struct{ task, disagreements, outcome string }{
		{"compare: exact", "above: 0", "wrong results accepted, equals: 0"},
		{"compare: tolerance, tolerance: 1e-6", "above: 0", "wrong results accepted, equals: 0"},
		{referees, "above: 0", "workers convicted, above: 1"},
		{tolerant + referees, "equals: 0", "workers convicted, equals: 1"},
		{tolerant + "operands: 2", "equals: 0", "private tasks settled, equals: 24"},
	} {
		s, err := Parse("rounding.yaml", fmt.Appendf(nil, scenario, c.task, c.disagreements, c.outcome))
		if err == nil {
			err = Check(s, Settings{Seed: 1})
		}
		if err != nil {
			t.Errorf("%s: %v", c.task, err)
		}
	}
}
