package browsertest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestCrossingSpaces has users go from one space to another: by links in a document, during a call, with unsaved edits, without
// a copy and without a role. Then a founder renames a space and deletes it.
func TestCrossingSpaces(t *testing.T) {
	slow.Skip(t)
	run(t, "crossing.mjs")
}
