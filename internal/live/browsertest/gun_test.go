package browsertest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestGun has a tab and the real gun.js, on a page of another origin, see each other's writes.
func TestGun(t *testing.T) {
	slow.Skip(t)
	run(t, "gun.mjs")
}
