package scenarios

import (
	"cmp"
	"time"
)

// Membership sizes the views of HyParView, which kernel 3 keeps for each space.
type Membership struct {
	Active  int           `yaml:"active,omitempty"`  // neighbours; 0 is one more than the fanout, or two more than the receipts
	Passive int           `yaml:"passive,omitempty"` // further peers known; 0 is 30
	Cycle   time.Duration `yaml:"cycle,omitempty"`   // between two shuffles; 0 is 10s
}

// membership is the scenario's, completed.
func (n Node) membership() Membership {
	m := n.Membership
	return Membership{cmp.Or(m.Active, max(n.fanout()+1, n.Quorum()+2)), cmp.Or(m.Passive, 30), cmp.Or(m.Cycle, 10*time.Second)}
}

func (n Node) membershipBounds() error {
	m := n.membership()
	return cmp.Or(count("node.membership.active", m.Active, max(3, n.Quorum()+1), 100), count("node.membership.passive", m.Passive, 1, 1000),
		span("node.membership.cycle", m.Cycle, 100*time.Millisecond, maxDelay))
}
