package release

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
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
			t.Errorf("the node of release %s is not embedded; run scripts/snapshot-release.sh %[1]s COMMIT", name)
		}
	}
}

// TestReleaseGapsFollowBothNames checks that the checkers know each release by its commit as well as by its name.
func TestReleaseGapsFollowBothNames(t *testing.T) {
	for _, b := range wasmnode.Releases() {
		if got := checkers.ReleaseName(b.Commit[:7]); got != b.Name {
			t.Errorf("the checkers call commit %.7s %q, want %q: add it to truth.ReleaseName", b.Commit, got, b.Name)
		}
	}
}
