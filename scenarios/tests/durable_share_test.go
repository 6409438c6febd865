package tests

import (
	"strings"
	"testing"

	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestLoweredDurableShareHasReason checks that a built-in scenario gives a reason exactly if it lowers the default share.
func TestLoweredDurableShareHasReason(t *testing.T) {
	for _, s := range append(All(), MassFailure(0.5), PaperFailure(0.5)) {
		unset := s
		unset.Durable = 0
		if lowered := s.LeastDurable() < unset.LeastDurable(); lowered != (s.DurableWhy != "") {
			t.Errorf("%s: durable is %v, the default is %v, and durable_why is %q",
				s.Name, s.LeastDurable(), unset.LeastDurable(), s.DurableWhy)
		}
	}
}

// TestVerdictShowsDurableWhy checks that the reason for a lowered share reaches the record.
func TestVerdictShowsDurableWhy(t *testing.T) {
	s, _ := Find("calm-day")
	s.Durable, s.DurableWhy = 0.5, "100% is too much"
	out, err := Run(s, Settings{Seed: 1, Nodes: 8, Device: "cpu"})
	if err != nil {
		t.Fatal(err)
	}
	if v, _ := out.Record.Verdict("durability"); !strings.Contains(v.Why, s.DurableWhy) {
		t.Errorf("the verdict lacks the reason: %s", v.Why)
	}
}
