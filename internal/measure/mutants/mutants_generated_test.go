package mutants

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

func TestKilledSweepHasNoFailure(t *testing.T) {
	out := t.TempDir()
	err := os.CopyFS(out, fstest.MapFS{search.HistoryName: {}, ".lgos-sim-running/claim": {}})
	if err != nil {
		t.Fatal(err)
	}
	if failed, err := firstSavedFailure(out); failed != nil || err != nil {
		t.Errorf("got %+v, %v; want neither", failed, err)
	}
}
