package release

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/api"
	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/snapshot"
)

const root = "../../.."

// movingConstants name the newest version of something, so their values are meant to change. They must still exist.
var movingConstants = []string{"node/wire.Newest"}

// TestReleaseAPI checks that the Go names which the releases' manuals and examples show are still there, with their types.
func TestReleaseAPI(t *testing.T) {
	frozen, err := os.ReadFile(filepath.Join("testdata", snapshot.APIFile))
	check(t, err)
	module, err := api.Load(root, frozen)
	check(t, err)
	breaks, err := module.Breaks(frozen)
	check(t, err)
	breaks = slices.DeleteFunc(breaks, func(message string) bool {
		name, _, _ := strings.Cut(message, ": value changed")
		return slices.Contains(movingConstants, name)
	})
	if len(breaks) > 0 {
		t.Errorf("Go programs that follow a release's manual no longer work (see docs/reference/compatibility.md):\n%s", strings.Join(breaks, "\n"))
	}
}

// TestReleaseExamples compiles each release's Go examples, unchanged, against today's source.
func TestReleaseExamples(t *testing.T) {
	archives, _ := filepath.Glob(filepath.Join("testdata", "*", snapshot.ExamplesFile))
	if len(archives) == 0 {
		t.Fatal("no release has stored its examples")
	}
	for _, file := range archives {
		archive, err := os.ReadFile(file)
		check(t, err)
		err = api.ParseExamples(archive).Compile(root, t.TempDir())
		if err != nil {
			t.Errorf("the programs in %s no longer compile (see docs/reference/compatibility.md): %v", file, err)
		}
	}
}
