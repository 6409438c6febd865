package browsertest

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestMembership links and removes a device, makes invitations final, and has the founder hand over the space and leave.
func TestMembership(t *testing.T) {
	slow.Skip(t)
	run(t, "membership.mjs")
}
