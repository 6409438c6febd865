package bench

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ScaleOptions configures Scale.
type ScaleOptions struct {
	Nodes    []int // the sizes to which the curves are fitted, at least three; none means 100 to 3,000
	Check    int   // a larger size, which is run to check the fits; 0 means none
	Target   int   // the size to which they are extrapolated; 0 means a million
	Seed     uint64
	Jobs     int // the most runs at once; 0 means 1. Runs that share the process have no CPU time of their own
	Progress func(string)
	Stop     func() string
}

// The sizes that Scale can run. Above the larger, the members would not fit in the space's genesis.
const (
	MinScaleNodes = 30
	MaxScaleNodes = 14_000
)

// The workload of Scale. A few writes first let the broadcast form its tree. After a pause, the measured writes follow.
const (
	scaleMemberShare = 0.1
	scaleHostsAWrite = 100 // there is one measured write for this many hosts, beside scaleFixedWrites
	scaleFixedWrites = 24
	scaleWarmUp      = 8 * time.Second
	scaleIdle        = 13 * time.Second // the start of the pause
	scaleBegin       = 18 * time.Second
	scaleWindow      = 4 * time.Second
	scaleDrain       = 2 * time.Second                         // after the window, for the last writes to arrive
	scaleEnd         = scaleBegin + scaleWindow + 3*scaleDrain // the quiescent period after it would treble the cost
)

// Scale runs one space at several sizes. It fits a curve to each metric, compares the curves with a larger run that had no part
// in the fits, and extrapolates them. The checkers watch each run, but it ends before their final checks of liveness.
func Scale(o ScaleOptions) (ScaleTable, error) {
	sizes := slices.Compact(slices.Sorted(slices.Values(o.Nodes)))
	if len(sizes) == 0 {
		sizes = []int{100, 200, 300, 500, 1000, 2000, 3000}
	}
	t := ScaleTable{Seed: o.Seed, Check: o.Check, Target: cmp.Or(o.Target, 1_000_000)}
	largest := sizes[len(sizes)-1]
	switch {
	case len(sizes) < 3:
		return t, fmt.Errorf("--nodes: a fit needs at least 3 different sizes, and there are %d", len(sizes))
	case sizes[0] < MinScaleNodes || max(largest, o.Check) > MaxScaleNodes:
		return t, fmt.Errorf("--nodes and --check must be in %d..%d", MinScaleNodes, MaxScaleNodes)
	case o.Check != 0 && o.Check <= largest:
		return t, fmt.Errorf("--check %d must be above the largest of --nodes, %d, or 0 for none", o.Check, largest)
	case t.Target < max(largest, o.Check):
		return t, fmt.Errorf("--target %d is below a size that is run", t.Target)
	case o.Check != 0:
		sizes = append(sizes, o.Check)
	}
	for run, err := range inorder.Map(sizes, o.Jobs, o.measure) {
		if err != nil {
			return t, err
		}
		t.Runs = append(t.Runs, run)
		if o.Progress != nil {
			o.Progress(fmt.Sprintf("%d nodes", run.Nodes))
		}
	}
	t.fit()
	return t, nil
}

// scaleScenario returns one space on three beacons in Europe. Both its members and its rate of writes grow with its hosts.
func scaleScenario(nodes int) scenarios.Scenario {
	writes := scaleFixedWrites + nodes/scaleHostsAWrite
	members := []string{"members"}
	return scenarios.Scenario{
		Name: "bench-scale", About: "A size of the scale benchmark.", Nodes: nodes,
		Duration: scaleBegin + scaleWindow, Sample: scaleBegin + scaleWindow,
		Network: scenarios.Network{Kind: "regions", Jitter: 0.2, Loss: 0.005},
		Spaces:  []string{"project"},
		Groups: []scenarios.Group{
			{Name: "owners", Count: 1, Role: "owner"},
			{Name: "beacons", Count: 3, Beacon: true, Site: "EU"},
			{Name: "members", Share: scaleMemberShare, Role: "member"},
			{Name: "readers"},
		},
		Placements: []scenarios.Placement{{Space: "project", On: []string{"beacons"}}},
		Work: []scenarios.Work{
			{Spec: &workload.Broadcasts{Groups: members, Operations: 4, Begin: scaleWarmUp, Every: 900 * time.Millisecond}},
			{Spec: &workload.Broadcasts{Groups: members, Operations: writes, Begin: scaleBegin, Every: scaleWindow / time.Duration(writes)}},
		},
	}
}

func (o *ScaleOptions) measure(nodes int) (ScaleRun, error) {
	runtime.GC()
	began := cpuTime()
	observer := newScaleObserver(nodes)
	set := scenarios.Settings{Seed: o.Seed, Device: "cpu", NoHashes: true, Stop: o.Stop, Observe: observer, Until: &sim.Key{At: scaleEnd}}
	out, err := scenarios.Run(scaleScenario(nodes), set)
	if err != nil {
		return ScaleRun{}, fmt.Errorf("bench: %d nodes: %w", nodes, err)
	}
	r := &out.Record
	g := r.Grade()
	if g.Outcome == results.Fail || r.Problem.Panicked() || r.Problem.Hung() || o.Stop != nil && o.Stop() != "" {
		return ScaleRun{}, fmt.Errorf("bench: %d nodes, seed %d: %s: %s: %s", nodes, o.Seed, g.Outcome, g.Name, g.Why)
	}
	for _, r := range waitingWrites(out.World) {
		observer.add(r)
	}
	run, err := observer.result()
	if err != nil {
		return run, fmt.Errorf("bench: %d nodes: %w", nodes, err)
	}
	run.Events = r.Events
	run.Digest = r.Digest
	if o.Jobs <= 1 {
		run.CPU = (cpuTime() - began).Seconds()
	}
	return run, nil
}
