package tests_test

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestExampleFiles runs each file of the folder examples, which must pass without a warning.
func TestExampleFiles(t *testing.T) {
	files, err := filepath.Glob("examples/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no examples: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			s, err := scenarios.Load(file)
			if err != nil {
				t.Fatal(err)
			}
			if warnings := scenarios.Warnings(s); len(warnings) > 0 {
				t.Error(warnings)
			}
			if err := scenarios.Check(s, scenarios.Settings{Seed: 1}); err != nil {
				t.Error(err)
			}
		})
	}
}
