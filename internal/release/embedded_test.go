package release

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
)

// TestReleaseNodes checks that run --against knows every release.
func TestReleaseNodes(t *testing.T) {
	dirs, err := Folders(filepath.Join("..", ".."))
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range dirs {
		name := filepath.Base(dir)
		if !slices.ContainsFunc(wasmnode.Releases(), func(b *wasmnode.Build) bool { return b.Name == name }) {
			t.Errorf("the node of release %s is not embedded; run scripts/snapshot-release.sh %[1]s", name)
		}
	}
}
