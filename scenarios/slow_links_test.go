package scenarios_test

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestSlowLinks runs stories about slow links, dead peers and peers that trickle. Each asserts what its link allows.
func TestSlowLinks(t *testing.T) {
	files, err := filepath.Glob("testdata/slow-links/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no stories: %v", err)
	}
	folder := t.TempDir()
	for name, size := range map[string]int{"10s.bin": 30_000, "400kB.bin": 400_000, "2MB.bin": 2_000_000} {
		data := make([]byte, size)
		rand.NewChaCha8([32]byte{}).Read(data)
		if err := os.WriteFile(filepath.Join(folder, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			passStory(t, strings.ReplaceAll(string(text), "{path: ", "{path: "+folder+"/"), scenarios.Settings{})
		})
	}
}
