package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// turnover cuts off those who are being removed, so that they go on adding others to their rooms.
// It covers SEC-1, APP.
func turnover() Scenario {
	s := base("turnover", "Users are removed from rooms and the space, and admitted again. Nobody may read what is not meant for them.")
	s.Nodes, s.Duration, s.Sample = 10, 24*time.Second, 8*time.Second
	s.Groups = []Group{
		{Name: "owners", Count: 1, Kernel: wire.Newest, Role: "owner"},
		{Name: "people", Kernel: wire.Newest, Role: "member"},
		{Name: "movers", Count: 3, Kernel: wire.Newest, Role: "member"},
		{Name: "phones", Count: 3, Kernel: wire.Newest},
	}
	s.Work = []Work{{Spec: &workload.Turnover{
		Groups: []string{"owners", "people"}, Of: []string{"movers"}, Devices: []string{"phones"}, Operations: 260, Claim: true,
	}}}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"movers"}}, When: between(7*time.Second, 13*time.Second)}}}
	return s
}
