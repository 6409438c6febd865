package browsertest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestSpaces has a user found a second space on the same server, link to it from the first, see its news, drop it and get it back.
// The browser must refuse to drop what only it has, and a member of only the first space must learn no title of the second.
func TestSpaces(t *testing.T) {
	slow.Skip(t)
	run(t, "spaces.mjs")
}

// TestLostSpace restores a lone server from a backup that is older than a space. The page must say so, keep its copy, and bring the
// space back. A space that the operator has removed must stay away.
func TestLostSpace(t *testing.T) {
	slow.Skip(t)
	run(t, "lost-space.mjs")
}
