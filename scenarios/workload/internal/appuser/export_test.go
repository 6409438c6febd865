package appuser

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/viewkeys"
)

// RecordKeys records the keys that are read from views until the test ends.
func RecordKeys(t *testing.T) *viewkeys.Log {
	keysRead = new(viewkeys.Log)
	t.Cleanup(func() { keysRead = nil })
	return keysRead
}
