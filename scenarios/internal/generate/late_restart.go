package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// lateRestart marks a run in which hosts boot from what concurrent work has left on their disks, and then get more such work.
const lateRestart needs.Feature = "late restart"

// addLateRestart lets all users work apart for a while, in some runs. The owners and the people then merge their work and
// restart. Only afterwards do the others return.
func (x *draft) addLateRestart() {
	if x.Version < 5 || !x.OneIn("late restart", 6) {
		return
	}
	kind := needs.Pick(x, "shared work", "typing", "typing", "typing", "outline", "coediting", "graph")
	x.try(func(x *draft) {
		x.Require(lateRestart)
		x.Last(20 * time.Second)
		absent := x.Add(needs.Group{Name: "absentees", Role: "member", Count: x.Int("absentees", 1, 2), Parts: []needs.Part{needs.Writers}})
		x.addWork(kind)
		x.addRestartBeforeReturn(absent)
	})
	if !x.Has(lateRestart) {
		return
	}
	w := x.work[slices.IndexFunc(x.work, func(w workload.Spec) bool { return w.Kind() == kind })]
	workload.Scale(w, func(n int) int { return 100 + n/2 }) // so that most users write while they are apart
	if t, types := w.(*workload.Typing); types {
		t.Presence = false                   // with absentees, nothing is seen by all
		t.Blocks = t.Blocks && !t.Boundaries // clients that edit boundaries split no blocks
	}
}

func (x *draft) addRestartBeforeReturn(absent []string) {
	const toMergeAndSave, toRestart = 3 * time.Second, 2 * time.Second
	apart := x.Time("apart", x.Duration/4, x.Duration*2/5)
	together := apart + x.Time("time apart", 2*time.Second, 5*time.Second)
	restart := x.Time("restart", together+toMergeAndSave/2, min(together+2*toMergeAndSave, x.Duration-2*toRestart))
	back := x.Time("return", restart+toRestart, x.Duration)

	who := fault.Who{Groups: []string{needs.Owners, needs.People}}
	when := fault.When{Begin: restart, End: restart + toRestart}
	downtime := fault.Restart{Least: 50 * time.Millisecond, Most: 400 * time.Millisecond}
	x.faults = append(x.faults,
		&fault.OfflineSpec{Who: fault.Who{Groups: absent}, When: fault.When{Begin: apart, End: back}},
		&fault.OfflineSpec{Who: fault.Who{Groups: []string{needs.People}}, When: fault.When{Begin: apart, End: together}},
		needs.Pick[fault.Spec](x, "restart",
			&fault.TabCrashSpec{Who: who, When: when, Restart: downtime},
			&fault.PowerLossSpec{Who: who, When: when, Restart: downtime},
		),
	)
}
