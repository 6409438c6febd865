package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// supplyRaces lets requests race with those of the workloads in half of the runs. A third of those get a host that serves as
// every writer's second device.
func (x *draft) supplyRaces(s *spec.Scenario) {
	if !x.OneIn("races", 2) {
		return
	}
	w := &workload.Races{Groups: x.groupsOf(needs.Writers), Operations: x.Int("races", 15, 40)}
	if x.Version >= 5 && x.OneIn("wider gaps", 4) {
		w.Within = x.Time("gap", 5*time.Millisecond, 200*time.Millisecond)
	}
	if x.OneIn("second device", 3) {
		g := x.group(needs.Group{Name: "devices", Role: "member", Count: 1})
		s.Groups = append(s.Groups, g)
		s.Nodes += g.Count
		w.Devices = []string{g.Name}
	}
	s.Work = append(s.Work, spec.Work{Spec: w})
}
