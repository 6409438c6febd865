package gossip

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestOutageCostsOneTimeout checks that three claimants which go offline together do not each hold the turn.
func TestOutageCostsOneTimeout(t *testing.T) {
	s := newStar(1, 3)
	claim := wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: 2, Settled: true})
	for _, conn := range []step.Conn{2, 3, 4} {
		s.hub.hear(conn, claim)
	}
	s.rays[0].write(5)
	s.run(syncTimeout + time.Second)
	s.agreed(t, 5)
}
