package membership

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestPassiveViewIsBoundedBeforeTheNetworkSettles(t *testing.T) {
	s := newRing(t)
	s.passive = 4
	s.Checkers[0].Sample(s.Now, s)
	s.passive = 3
	v := s.verdicts()[0]
	if v.Outcome != sim.Fail || v.Violations[0].Property != "overlay/passive-view-size" {
		t.Errorf("%v: %s; want a passive view that is too large", v.Outcome, v.Why)
	}
}
