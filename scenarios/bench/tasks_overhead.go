package bench

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// OverheadRow is one run of the comparison of a network with and without tasks.
type OverheadRow struct {
	Load    string  `json:"load"`
	Nodes   int     `json:"nodes"`
	Settled float64 `json:"settled"`
	Events  uint64  `json:"events"`
	CPU     float64 `json:"cpu_s"` // over all cores, with the checkers
}

// TasksOverhead measures what tasks cost the simulation. It runs steady-gossip without tasks, and then with workers that
// announce themselves and do tasks under four strategies. Of the options it reads Workers, Tasks and Seed.
func TasksOverhead(nodes int, o TasksOptions) (t TasksTable, err error) {
	workers, tasks := cmp.Or(o.Workers, max(nodes/20, 4)), cmp.Or(o.Tasks, 10*nodes)
	without := scenarios.SteadyGossip()
	without.Nodes = nodes
	without.Groups = append(without.Groups,
		scenarios.Group{Name: "validators", Count: 2, Role: "admin", Device: "desktop"},
		scenarios.Group{Name: "workers", Count: workers, Role: "member", Device: "laptop"},
		scenarios.Group{Name: "requesters", Count: max(nodes/20, 1), Role: "member"})
	with := without
	with.Waive = nil
	with.Work = append(slices.Clone(without.Work), scenarios.Work{Spec: &workload.Tasks{
		Workers: []string{"workers"}, Validators: []string{"validators"}, Requesters: []string{"requesters"},
		Tasks: tasks, Verify: []string{"quorum", "adaptive", "spot-check", "validator"}, Audit: new(benchAudit),
	}})
	for i, s := range []scenarios.Scenario{without, with} {
		row := OverheadRow{Load: []string{"no tasks", fmt.Sprintf("%d tasks on %d workers", tasks, workers)}[i], Nodes: nodes}
		runtime.GC()
		began := cpuTime()
		r, err := runChecked(row.Load, s, o.Seed, o.Stop)
		if err == nil && i > 0 {
			err = readMetrics(r, map[string]*float64{"private tasks settled": &row.Settled})
		}
		if err != nil {
			return t, err
		}
		row.Events, row.CPU = r.Events, (cpuTime() - began).Seconds()
		if t.Overhead = append(t.Overhead, row); o.Progress != nil {
			o.Progress(row.Load)
		}
	}
	return t, nil
}

func overheadText(rows []OverheadRow) string {
	if len(rows) == 0 {
		return ""
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%-34s %9s %11s %12s %7s\n", fmt.Sprintf("steady-gossip, %d nodes", rows[0].Nodes), "settled", "events", "CPU-seconds", "ratio")
	for _, r := range rows {
		fmt.Fprintf(&b, "%-34s %9.0f %11d %12.1f %7.2f\n", r.Load, r.Settled, r.Events, r.CPU, r.CPU/rows[0].CPU)
	}
	return b.String()
}
