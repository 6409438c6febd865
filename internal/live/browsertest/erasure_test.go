package browsertest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestErasure erases a word from every text field, and searches the screens, the export, the server's files and a backup.
func TestErasure(t *testing.T) {
	slow.Skip(t)
	run(t, "erasure.mjs")
}
