package browsertest

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestSlowConnectionSetting switches the page's setting on and off. The node must be a leaf in the boot between, and only in
// that, and each boot must replay.
func TestSlowConnectionSetting(t *testing.T) {
	slow.Skip(t)
	folder, _ := run(t, "slow-connection.mjs")
	if lives, _ := replayAll(t, folder); lives != 3 {
		t.Fatalf("replayed %d lives, want 3", lives)
	}
	files, _ := filepath.Glob(filepath.Join(folder, "*"+recording.Extension))
	for i, want := range []bool{false, true, false} {
		if l := replayLife(t, files[i]); l.Setup.Leaf != want || l.isLeaf != want {
			t.Errorf("boot %d: the setup's leaf is %v, and the node's %v; want both %v", i, l.Setup.Leaf, l.isLeaf, want)
		}
	}
}
