package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// withErasure returns a small space on three beacons, whose retention ends within the run.
func withErasure(name, about string) Scenario {
	s := withVoters(name, about)
	s.Nodes, s.Tail = 12, 3*time.Minute // so that the deadlines of the checker gone pass
	s.Charters = []spec.Charter{{Space: "project", Retention: 15 * time.Second}}
	return s
}

// erasureDay restarts tabs throughout, so that erasures find packs on their disks.
func erasureDay() Scenario {
	s := withErasure("erasure-day", "Deleted text is erased after 15 s, or at once if its author asks. Tabs crash meanwhile.")
	s.Duration = 40 * time.Second
	s.Work = []Work{{Spec: &workload.Apps{Groups: []string{"owners", "people"}, Operations: 120, Users: 5, Trash: 0.5, Erases: 0.2, Tokens: true}}}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{
		Who: fault.Who{Groups: []string{"people"}}, When: between(10*time.Second, 38*time.Second), Restart: restart(200*time.Millisecond, 2*time.Second),
	}}}
	return s
}

func falseErasers() Scenario {
	s := withErasure("false-erasers", "Byzantine peers forward operations as if their text were erased. Every honest host must get the text.")
	s.Work = []Work{{Spec: &workload.Apps{
		Groups: []string{"owners", "people"}, Apps: []string{"chat", "editor"}, Operations: 40, Users: 4, Trash: 0.2, Erases: 0.2, Tokens: true,
	}}}
	return withGroups(s, byzantineCount("member", 3, &byzantine.Withholder{Payloads: true}))
}
