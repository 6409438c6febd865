package catalog

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// firstRelease is the oldest embedded node, and so the one that differs most from this build's.
const firstRelease = released.V01

// thisBuild names the newest node release, where a scenario takes the name of a build.
var thisBuild = strconv.Itoa(wire.Newest)

// allReleases has a host for each release that takes part in a rollout of this build. For each node release, another host stays with
// the last release that has it. So that all fit into 11 nodes, none stays with the first release, which oldRelease covers, or
// with the newest, which the main job covers.
// It covers VER-4.
func allReleases() Scenario {
	s := shortBase("all-releases", "The real nodes of all releases share a space with this build's. Their users chat, compute and work in the applications, through a partition, crashes and a rollout.")
	s.Nodes, s.Waive = 13, nil
	s.Groups = []Group{{Name: "owners", Count: 1, Role: "owner"}, {Name: "people", Role: "member", Device: "laptop"}}
	staying := []string{"people"}
	var deployed []string
	releases := released.All()
	for i, r := range releases {
		name := strings.ReplaceAll(r.Name, ".", "-")
		lastOfNodeRelease := r != released.Newest() && releases[i+1].Node != r.Node
		if lastOfNodeRelease && r.Name != firstRelease {
			staying = append(staying, name)
			s.Groups = append(s.Groups, Group{Name: name, Count: 1, Build: r.Name, Role: "member", Device: "laptop"})
		}
		deployed = append(deployed, name+"-deployed")
		s.Groups = append(s.Groups, Group{Name: name + "-deployed", Count: 1, Build: r.Name, Role: "member"})
	}
	everyone := slices.Concat([]string{"owners"}, staying, deployed)
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: everyone, Operations: 60, Channels: 2}},
		{Spec: &workload.Apps{Groups: everyone, Apps: sevenApps(), Operations: 100}},
		{Spec: &workload.Compute{Lenders: staying, Givers: staying, Tasks: 4}},
	}
	again := restart(500*time.Millisecond, 2*time.Second)
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(5*time.Second, 10*time.Second)}},
		{Spec: &fault.PowerLossSpec{Who: fault.Who{Groups: staying}, When: between(4*time.Second, 12*time.Second), Restart: again}},
		restarts(12*time.Second, 15*time.Second, 1, deployed...),
	}
	s.Rollout = &spec.Rollout{Groups: deployed, Check: time.Second, Publish: []publication{{At: time.Second, Release: thisBuild}}}
	return s
}
