package browsertest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/slow"
)

// TestErasure has a user erase a message through the trash, and searches the beacon's file for it.
func TestErasure(t *testing.T) {
	slow.Skip(t)
	run(t, "erasure.mjs")
}
