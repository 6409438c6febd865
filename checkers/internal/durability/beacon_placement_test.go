package durability

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestImpliedReceiptOfALostCopy checks that a beacon's receipt covers an ancestor only if the beacon lost that after the receipt.
func TestImpliedReceiptOfALostCopy(t *testing.T) {
	const beacon, givenAt = 2, 2 * time.Second
	for lostAt, want := range map[time.Duration]bool{givenAt - time.Second: false, givenAt + time.Second: true} {
		ground := fixtureTruth(t)
		ground.Spaces[0].Beacons = []sim.HostID{beacon}
		s := newOneWrite(ground)
		later := &trackedOp{op: &model.Operation{Host: 1}, number: 1, receipts: []receipt{{beacon, 1, givenAt}}}
		later.op.Header.Space = s.op.op.Header.Space
		s.authored = []*trackedOp{s.op, later}
		s.op.safe.Add(beacon)
		s.op.loseCopy(beacon, lostAt)
		if _, got := s.impliedReceipt(s.op, beacon, -1); got != want {
			t.Errorf("with the copy lost at %v, the receipt of %v covers it: %t, want %t", lostAt, givenAt, got, want)
		}
	}
}
