package browsertest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/rotation"
)

// TestGun has a tab and the real gun.js, on a page of another origin, see each other's writes.
func TestGun(t *testing.T) {
	rotation.Turn(t, 2, 4)
	run(t, "gun.mjs")
}
