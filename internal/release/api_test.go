package release

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/release/api"
)

// movingConstants name the newest version of something or count a list that grows, so their values are meant to change. They must still exist.
var movingConstants = []string{"node/step.NoteKinds", "node/wire.Newest", "results.BaselineVersion", "results.SchemaVersion"}

// TestReleaseAPI checks that the exported Go API of each release is still there.
func TestReleaseAPI(t *testing.T) {
	root := filepath.Join("..", "..")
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
			name, _, _ := strings.Cut(message, ": value changed")
			return slices.Contains(movingConstants, name)
		})
		if len(breaks) > 0 {
			t.Errorf("Go programs written against release %s no longer work (see docs/reference/compatibility.md):\n%s", filepath.Base(dir), strings.Join(breaks, "\n"))
		}
	}
}
