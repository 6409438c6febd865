package scenarios_test

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestRooms runs stories of removals, stale tabs, private titles and succession in rooms, each in a plain and a sealed space.
func TestRooms(t *testing.T) {
	files, err := filepath.Glob("testdata/rooms/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no stories: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			s, err := scenarios.Load(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, sealed := range []string{"off", "shared"} {
				err = scenarios.Check(s, scenarios.Settings{Seed: 1, Set: map[string]string{"sealed": sealed}})
				if err != nil {
					t.Errorf("sealed=%s: %v", sealed, err)
				}
			}
		})
	}
}
