package scenarios_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestRecoveryStories runs the stories of forced checkpoints, former owners and lost servers.
func TestRecoveryStories(t *testing.T) {
	files, err := filepath.Glob("testdata/recovery/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no stories: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			story, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			passStory(t, string(story), scenarios.Settings{})
		})
	}
}
