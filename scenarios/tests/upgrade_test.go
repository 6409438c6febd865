package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestUpgradeKeepsRoomsAndAnswers runs one story in a space of each old charter version.
func TestUpgradeKeepsRoomsAndAnswers(t *testing.T) {
	for _, version := range []uint8{1, 2} {
		err := scenarios.Check(loadWithCharter(t, "testdata/upgraded-room-and-course.yaml", version), scenarios.Settings{Seed: 1})
		if err != nil {
			t.Errorf("version %d: %v", version, err)
		}
	}
}
