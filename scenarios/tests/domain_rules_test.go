package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// TestEveryDomainRuleIsAttacked fails for a rule whose elements the scenarios' workloads never create, in a plain and in a
// sealed space. An attack on a rule that the checkers' table lacks fails the run.
func TestEveryDomainRuleIsAttacked(t *testing.T) {
	for _, name := range []string{"rule-breakers", "sealed-rule-breakers"} {
		s, _ := scenarios.Find(name)
		o, err := scenarios.Run(s, scenarios.Settings{Seed: 5, Nodes: 14})
		if err != nil {
			t.Fatal(err)
		}
		for _, attack := range new(byzantine.RuleBreaker).Lies() {
			if o.Result.Ledger.Lie(attack).Delivered == 0 {
				t.Errorf("%s: %q was never delivered; does a workload create such elements?", name, attack)
			}
		}
		for _, v := range o.Result.Verdicts {
			if v.Outcome == sim.Fail {
				t.Errorf("%s: %s: %s", name, v.Checker, v.Why)
			}
		}
	}
}
