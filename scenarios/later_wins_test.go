package scenarios_test

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestLaterWins runs the stories about the order of values and messages, in plain and in sealed spaces.
func TestLaterWins(t *testing.T) {
	files, err := filepath.Glob("testdata/later-wins/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no stories: %v", err)
	}
	for _, file := range files {
		for _, sealed := range []string{"", "shared"} {
			t.Run(filepath.Base(file)+" "+sealed, func(t *testing.T) {
				err := scenarios.Check(withCharter(t, file, scenarios.Charter{Sealed: sealed}), scenarios.Settings{Seed: 1})
				if err != nil {
					t.Error(err)
				}
			})
		}
	}
}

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
