package apps

import (
	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// ChatMarkerClock returns the time and the clock up to which a ChatReadMarker reaches, given its operation and its register
// "clock". From charter version 3 on, that states both.
func ChatMarkerClock(created *model.Operation, value cbor.RawMessage) (time int64, clock uint64) {
	if created.BeforeUpgrade() {
		return 0, As[uint64](value)
	}
	both := As[struct {
		_     struct{} `cbor:",toarray"`
		Time  int64
		Clock uint64
	}](value)
	return both.Time, both.Clock
}
