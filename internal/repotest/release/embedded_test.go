package release

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/snapshot"
	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
)

// TestReleaseNodes checks that the list of releases, their snapshots and their embedded nodes agree.
func TestReleaseNodes(t *testing.T) {
	dirs, err := snapshot.Folders("testdata")
	if err != nil {
		t.Fatal(err)
	}
	all := released.All()
	if len(dirs) != len(all) || len(wasmnode.Releases()) != len(all) {
		t.Errorf("released.All lists %d releases, but there are %d snapshots and %d nodes", len(all), len(dirs), len(wasmnode.Releases()))
	}
	for _, r := range all {
		b := wasmnode.Released(r.Name)
		switch {
		case b == nil || !Has("testdata", r.Name):
			t.Errorf("release %s lacks its node or its snapshot; run scripts/snapshot-release.sh %[1]s %s", r.Name, r.Commit)
		case b.Protocol != r.Node:
			t.Errorf("release %s is listed with node release %d, and has %d", r.Name, r.Node, b.Protocol)
		}
	}
}

// TestReleaseGapsFollowBothNames checks that the checkers know each release by its commit as well as by its name.
func TestReleaseGapsFollowBothNames(t *testing.T) {
	for _, b := range wasmnode.Releases() {
		if got := checkers.ReleaseName(b.Commit[:7]); got != b.Name {
			t.Errorf("the checkers call commit %.7s %q, want %q: add it to released.All", b.Commit, got, b.Name)
		}
	}
}
