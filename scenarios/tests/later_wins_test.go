package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestCharter2KeepsLogicalOrder checks that stored spaces show the value that they always have.
func TestCharter2KeepsLogicalOrder(t *testing.T) {
	s := withCharter(t, "testdata/later-wins/offline-value.yaml", scenarios.Charter{Version: 2})
	s.Assert[0].Equals = "doing"
	err := scenarios.Check(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Error(err)
	}
}

func withCharter(t *testing.T, file string, charter scenarios.Charter) scenarios.Scenario {
	s, err := scenarios.Load(file)
	if err != nil {
		t.Fatal(err)
	}
	charter.Space = s.Spaces[0]
	s.Charters = []scenarios.Charter{charter}
	return s
}
