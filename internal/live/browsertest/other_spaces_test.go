package browsertest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestClosedSpaces checks what the page says of a space that is not open: its news, whether it waits for the user, its drafts, and
// whether a recovery file has it.
func TestClosedSpaces(t *testing.T) {
	slow.Skip(t)
	run(t, "closed-spaces.mjs")
}

// TestStoragePressure gives Chromium a small quota. The page must drop as many spaces as make room, and no more.
func TestStoragePressure(t *testing.T) {
	slow.Skip(t)
	run(t, "pressure.mjs")
}

// TestFoundedSpacesOnTwoServers kills the server that has served the page. Two members go on in both of their spaces.
func TestFoundedSpacesOnTwoServers(t *testing.T) {
	slow.Skip(t)
	run(t, "spaces-on-two-servers.mjs")
}

// TestFirefoxFoundsSpace has Firefox found a space, switch between two, and show the news of the closed one.
func TestFirefoxFoundsSpace(t *testing.T) {
	slow.Skip(t)
	prepare(t)
	runUnder(t, isolation(t), "spaces-in-firefox.mjs")
}
