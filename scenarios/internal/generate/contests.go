package generate

import (
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

var contestsKind = (&workload.Contests{}).Kind()

// addContests lets users contest one value of each CRDT in some runs. The rival and the people are cut off meanwhile, so the
// people apply the rival's writes, and the owners' revocation then invalidates them.
func (x *draft) addContests() {
	if !x.OneIn("contests", 5) || !x.try(func(x *draft) { x.addWork(contestsKind) }) {
		return
	}
	w := x.work[len(x.work)-1].(*workload.Contests)
	x.faults = append(x.faults, &fault.PartitionSpec{
		Who:  fault.Who{Groups: append([]string{needs.People}, w.Of...)},
		When: fault.When{Begin: w.At, End: w.At + workload.ContestsLength},
	})
}
