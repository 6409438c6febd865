package browsertest

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestDocuments has two users see each other's carets and images, comment, suggest, merge a branch, compare versions and run
// the editor's agents (APP-EDITOR).
func TestDocuments(t *testing.T) {
	slow.Skip(t)
	prepare(t)
	err := runMake("web") // agents and imports need the jobs
	if err != nil {
		t.Fatal(err)
	}
	folder, _ := run(t, "documents.mjs")
	mustVerify(t, folder, filepath.Join(folder, "beacon"))
}
