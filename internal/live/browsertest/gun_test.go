package browsertest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/rotation"
)

// TestGun has a tab and the real gun.js, on a page of another origin, see each other's writes.
func TestGun(t *testing.T) {
	rotation.Turn(t, 14, 16)
	run(t, "gun.mjs")
}
