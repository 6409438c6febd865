package scenarios_test

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestCheckpointsKeepTime runs stories in which beacons have wrong clocks or slow disks.
func TestCheckpointsKeepTime(t *testing.T) { checkEachFile(t, "testdata/clocks/*.yaml") }

// TestOtherReplicasAreAsked runs stories in which the replicas that a node asks first are full or outdated.
func TestOtherReplicasAreAsked(t *testing.T) { checkEachFile(t, "testdata/replicas/*.yaml") }

// TestInvalidatedImportEnds runs the story of a user who is removed during an import.
func TestInvalidatedImportEnds(t *testing.T) {
	checkEachFile(t, "testdata/defects/invalidated-import.yaml")
}

// TestRingDoesNotCutOffStrangers runs the story of owners without contacts, whom Byzantine replicas surround.
func TestRingDoesNotCutOffStrangers(t *testing.T) {
	checkEachFile(t, "testdata/defects/ring-around-a-stranger.yaml")
}

// TestReceiptsCoverAncestors runs the stories of tabs that have no room for a write's ancestors, after or before a receipt.
func TestReceiptsCoverAncestors(t *testing.T) {
	checkEachFile(t, "testdata/defects/quota-falls-after-a-receipt.yaml")
	checkEachFile(t, "testdata/defects/receipt-on-a-half-full-disk.yaml")
}

// TestRegressionStories runs the stories of failures that generated runs have found.
func TestRegressionStories(t *testing.T) { checkEachFile(t, "testdata/stories/*.yaml") }

func checkEachFile(t *testing.T, pattern string) {
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("no stories: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			s, err := scenarios.Load(file)
			if err != nil {
				t.Fatal(err)
			}
			err = scenarios.Check(s, scenarios.Settings{Seed: max(s.Seed, 1)})
			if err != nil {
				t.Error(err)
			}
		})
	}
}
