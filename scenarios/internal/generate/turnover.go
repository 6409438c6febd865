package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// addTurnover removes users and admits them again in some runs. In most of those, they or others are cut off meanwhile, and go
// on working in their stale tabs. Such runs are compact, since they need further hosts.
func (x *draft) addTurnover() (added bool) {
	if !x.OneIn("turnover", 4) || !x.try(func(x *draft) { x.addWork((&workload.Turnover{}).Kind()) }) {
		return false
	}
	x.compact = true
	i := slices.IndexFunc(x.work, func(w workload.Spec) bool { return w.Kind() == (&workload.Turnover{}).Kind() })
	moving := fault.Who{Groups: x.work[i].(*workload.Turnover).Of}
	begin := x.Time("begin", x.Duration/4, x.Duration/3)
	when := fault.When{Begin: begin, End: begin + x.Time("length of the cut", 3*time.Second, 7*time.Second)}
	cut := needs.Pick[fault.Spec](x, "stale tabs", nil,
		&fault.PartitionSpec{Who: moving, When: when},
		&fault.PartitionSpec{Who: moving, When: when},
		&fault.OfflineSpec{Who: moving, When: when},
		&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: when},
	)
	if cut != nil {
		x.faults = append(x.faults, cut)
	}
	return true
}
