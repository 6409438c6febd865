package browsertest

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestPrivateRooms has three users make, inherit, leave and delete a private room, which an outsider cannot see in Chat or Hub.
// The checkers pass on the recordings.
func TestPrivateRooms(t *testing.T) {
	slow.Skip(t)
	prepare(t)
	folder, _ := run(t, "private-rooms.mjs")
	mustVerify(t, folder, filepath.Join(folder, "beacon"))
}
