package release

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/api"
)

// movingConstants name the newest version of something or count a list that grows, so their values are meant to change. They must still exist.
var movingConstants = []string{"node/step.NoteKinds", "node/wire.Newest", "results.BaselineVersion", "results.SchemaVersion", "scenarios/search.NewestGenerator"}

// tunableLimits are exported limits that the node declares to the checkers. They may be retuned.
var tunableLimits = []string{
	"node/journal.MaxWaiting", "node/journal.MaxWaitingBytes", "node/overlay.SideLinks", "node/launcher.ServeRate", "node/launcher.PeerTimeout",
}

// risingLimits are limits on input. Raising one keeps all that a release accepted, so their values may grow, but never shrink.
var risingLimits = []string{
	"node/ingest.MaxFile", "node/ingest.MaxUnpacked", "node/ingest.MaxPages", "node/ingest.MaxMemory", "node/ingest.MaxFuel",
	"node/ingest.MaxText", "node/ingest.MaxNodes", "node/ingest.MaxResult", "scenarios.MaxIngestedFile",
}

// isRaised reports whether the rest of a message about a changed value shows a greater one.
func isRaised(change string) bool {
	var from, to int64
	_, err := fmt.Sscanf(change, " from %d to %d", &from, &to)
	return err == nil && to > from
}

// TestReleaseAPI checks that the exported Go API of each release is still there.
func TestReleaseAPI(t *testing.T) {
	root := filepath.Join("..", "..", "..")
	dirs, err := Folders(root)
	if err != nil {
		t.Fatal(err)
	}
	snapshots := make([][]byte, len(dirs))
	for i, dir := range dirs {
		if snapshots[i], err = os.ReadFile(filepath.Join(dir, APIFile)); err != nil {
			t.Fatal(err)
		}
	}
	module, err := api.Load(root, snapshots...)
	if err != nil {
		t.Fatal(err)
	}
	for i, dir := range dirs {
		breaks, err := module.Breaks(snapshots[i])
		if err != nil {
			t.Fatalf("%s: %v", dir, err)
		}
		breaks = slices.DeleteFunc(breaks, func(message string) bool {
			name, change, _ := strings.Cut(message, ": value changed")
			return slices.Contains(movingConstants, name) || slices.Contains(tunableLimits, name) ||
				slices.Contains(risingLimits, name) && isRaised(change)
		})
		if len(breaks) > 0 {
			t.Errorf("Go programs written against release %s no longer work (see docs/reference/compatibility.md):\n%s", filepath.Base(dir), strings.Join(breaks, "\n"))
		}
	}
}
