package scenarios_test

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestEverydayStories runs the stories about searches, reactions and calls, whose assertions are what users expect.
func TestEverydayStories(t *testing.T) { checkStoriesIn(t, "everyday") }

// TestTaskStories runs the stories about leases, deadlines and erasures in private tasks.
func TestTaskStories(t *testing.T) { checkStoriesIn(t, "tasks") }

func checkStoriesIn(t *testing.T, folder string) {
	files, err := filepath.Glob(filepath.Join("testdata", folder, "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no stories: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			s, err := scenarios.Load(file)
			if err == nil {
				err = scenarios.Check(s, scenarios.Settings{Seed: 1})
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
}
