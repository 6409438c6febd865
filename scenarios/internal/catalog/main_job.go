package catalog

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/released"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// allAtOnce is the main job: everything at once, at a thousand nodes. Its spaces are these:
//
//   - project is as `lgos-sim live --sealed` makes it, but with a retention that ends within the run. It has a tenth of the hosts, since
//     the cost of sharing keys grows with the square of the members.
//   - guild has the newest charter too, but is neither sealed nor on beacons.
//   - town has the old node releases and the rollout, and hence charter version 1.
//
// It covers SIM-1..4.
func allAtOnce() Scenario {
	newest := op.CharterV3.Number()
	return Scenario{
		Name: "all-at-once", Nodes: 1000, Duration: 40 * time.Second, Sample: 10 * time.Second,
		Tail: 172 * time.Second, // so that the deadlines of the checker gone pass
		About: "The main job: partitions, crashes, Byzantine nodes and version skew at once. " +
			"One of its three spaces is sealed, on four beacons of which one is Byzantine, and has the real node of the newest release. " +
			"Another has two old node releases, of which one is being upgraded. " +
			"Amid thirteen Byzantine strategies, lost disks, bad links and wrong clocks, users work in all seven applications, " +
			"text becomes final and is erased, tasks run under all five verification strategies and agents summarize threads.",
		Network: Network{Kind: "regions", Jitter: 0.2, Loss: 0.005, Bandwidth: true, Congestion: true, Transport: "webrtc", TabTimeout: spec.BrowserTimeout},
		Spaces:  []string{"project", "guild", "town"},
		Charters: []Charter{
			{Space: "project", Version: newest, Sealed: "shared", Delegation: true, Timekeepers: mainBeacons(), Retention: 15 * time.Second},
			{Space: "guild", Version: newest},
		},
		Placements: []Placement{{Space: "project", On: mainBeacons(), Beacons: 4}},
		Groups:     mainGroups(),
		Work:       mainWork(),
		Faults:     mainFaults(),
		Rollout:    &spec.Rollout{Groups: []string{"deployed"}, Publish: []publication{{At: 5 * time.Second, Release: thisBuild, Percent: 60}}},
		Waive:      []Waiver{{Checker: "evidence", Why: "with a single equivocator, faults may hide every fork"}},
	}
}

func mainBeacons() []string { return []string{"beacons", "double-voter"} }

// mainGroups returns the hosts of the main job, which fit into 60 nodes.
//
// The compute workers are given as counts rather than shares, because the number of tasks is fixed: at every size each
// space has 4 honest workers, 1 lying worker and 1 or 2 colluders. A task selects 5 of at most 7. It misses the lying worker with
// probability 2/7, so all 20 tasks miss it with 1e-11, or 1e-7 if faults destroy a third of the tasks. A task misses both
// colluders with probability 1/21. Two colluders are always one short of the quorum of 3, and the honest workers reach it
// even with one of them down.
//
// Each compiled release costs seconds to load, so only the newest takes part; allReleases has them all.
func mainGroups() []Group {
	project, guild, town := []string{"project"}, []string{"guild"}, []string{"town"}
	inLargeSpaces := func(g Group) Group {
		g.Spaces = slices.Concat(guild, town)
		return g
	}
	groups := []Group{
		{Name: "owners", Count: 4, Role: "owner", All: true, Device: "desktop"},
		inLargeSpaces(Group{Name: "readers", Role: "member"}),
		{Name: "team", Share: 0.06, Spaces: project, Role: "member", Device: "laptop"},
		{Name: "authors", Share: 0.09, Spaces: guild, Role: "member", Device: "laptop"},
		{Name: "residents", Share: 0.05, Spaces: town, Role: "member", Device: "laptop"},
		{Name: "lenders", Count: 12, Role: "member", Device: "desktop"},
		{Name: "old", Share: 0.1, Spaces: town, Kernel: 1, Role: "member", Device: "phone"},
		{Name: "deployed", Share: 0.02, Spaces: town, Kernel: 3, Role: "member"}, // their upgrade migrates the disk
		{Name: "recent", Share: 0.003, Spaces: project, Build: released.Newest().Name, Role: "member"},
		{Name: "beacons", Count: 3, Spaces: project, Beacon: true},
		{Name: "double-voter", Count: 1, Spaces: project, Beacon: true, Liar: &Liar{Spec: &byzantine.DoubleVoter{}}},
		inLargeSpaces(byzantineShare("equivocators", "member", 0.02, &byzantine.Equivocator{})),
		inLargeSpaces(byzantineShare("forgers", "", 0.03, &byzantine.Forger{Every: 16})),
		byzantineShare("trespassers", "", 0.02, &byzantine.Trespasser{Gap: 8 * time.Second}),
		// Where no old host pushes them on, every host must pull each operation of a misfit, so these are few.
		{Name: "misfits", Share: 0.002, Spaces: slices.Concat(project, town), Role: "admin", Liar: &Liar{Spec: &byzantine.Misfit{Gap: 4 * time.Second}}},
		byzantineShare("withholders", "member", 0.023, &byzantine.Withholder{}),
		{Name: "boasters", Count: 1, Role: "member", Liar: &Liar{Spec: &byzantine.Boaster{}}},
		{Name: "hoarders", Count: 1, Role: "member", Liar: &Liar{Spec: &byzantine.Hoarder{}}},
		{Name: "meddlers", Count: 2, Role: "member", Liar: &Liar{Spec: &byzantine.Meddler{}}},
		{Name: "backdaters", Count: 1, Role: "member", Liar: &Liar{Spec: &byzantine.Backdater{}}},
		byzantineShare("squatters", "member", 0.003, &byzantine.Squatter{}),
		{Name: "lying-workers", Count: 3, Role: "member", Device: "laptop", Liar: &Liar{Spec: &byzantine.LyingWorker{}}},
		{Name: "colluders", Count: 4, Role: "member", Device: "laptop", Liar: &Liar{Spec: &byzantine.Colluder{}}},
	}
	for i, g := range groups {
		if g.Build == "" && !slices.Equal(g.Spaces, town) {
			groups[i].Kernel = wire.Newest // which the other charters need, also under --set kernel=2
		}
	}
	return groups
}

func mainWork() []Work {
	authors := []string{"team", "authors", "residents"}
	return []Work{
		{Spec: &workload.Chat{Groups: append([]string{"owners"}, authors...), Operations: 160, Channels: 3, Final: 0.5}},
		{Spec: &workload.Graph{Groups: append([]string{"lenders"}, authors...), Operations: 60}},
		{Spec: &workload.Chat{Groups: []string{"old"}, Authors: 30, Operations: 40}},
		{Spec: &workload.Chat{Groups: []string{"equivocators"}, Authors: 20, Operations: 40}},
		{Spec: &workload.Chat{Groups: []string{"deployed", "recent"}, Operations: 30}},
		{Spec: &workload.Compute{Lenders: []string{"lenders", "lying-workers", "colluders"}, Givers: authors, Tasks: 20, Quorum: 3, Workers: 5, Withdraw: 0.4}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"readers", "team"}, Changes: 12, Revoke: 0.4}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"backdaters"}, Changes: 20, Revoke: 1}},
		{Spec: &workload.Tasks{
			Workers: []string{"lenders", "lying-workers"}, Validators: []string{"owners"}, Requesters: authors,
			Tasks: 120, Verify: []string{"quorum", "adaptive", "spot-check", "validator"}, Deadline: 40 * time.Second, Once: true,
		}},
		{Spec: &workload.Tasks{Requesters: authors, Tasks: 12, Verify: []string{"bisection"}, Steps: 32, Deadline: 40 * time.Second}},
		{Spec: &workload.Agents{Groups: authors, Operations: 6, Messages: 2}},
		// Charter version 1 cannot keep the secrets of rooms and courses, so town has neither.
		{Spec: &workload.Apps{
			Groups: []string{"owners", "team", "recent"}, Apps: sevenApps(), Operations: 60, Users: 6,
			Deletes: 0.3, Erases: 0.3, Final: 0.5, Tokens: true,
		}},
		{Spec: &workload.Apps{Groups: []string{"team"}, Apps: []string{"chat"}, Operations: 24, Users: 3, Deletes: 0.7, Erases: 1, Final: 1, Tokens: true}},
		{Spec: &workload.Apps{Groups: []string{"authors"}, Apps: []string{"messenger", "learn"}, Operations: 20, Users: 3, Tokens: true}},
	}
}

// mainFaults returns the faults of the main job. The power fails twice because at 60 nodes one failure strikes only 2 hosts,
// and about 1 host in 40 is already down at any time.
func mainFaults() []Fault {
	return []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.35}, When: between(10*time.Second, 22*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.1}, When: between(4*time.Second, 36*time.Second), Restart: restart(time.Second, 5*time.Second)}},
		{Spec: &fault.PowerLossSpec{Who: fault.Who{Share: 0.03}, When: between(22*time.Second, 34*time.Second), Times: 2, Restart: restart(time.Second, 3*time.Second)}},
		{Spec: &fault.LostDiskSpec{When: between(6*time.Second, 36*time.Second), Times: 4, Restart: restart(time.Second, 4*time.Second)}},
		{Spec: &fault.TornStepSpec{Who: fault.Who{Share: 0.03}, When: between(4*time.Second, 36*time.Second), Restart: restart(time.Second, 3*time.Second)}},
		{Spec: &fault.LossySpec{Who: fault.Who{Share: 0.2}, When: between(24*time.Second, 34*time.Second), Loss: 0.2}},
		{Spec: &fault.CorruptSpec{Who: fault.Who{Share: 0.2}, When: between(26*time.Second, 36*time.Second), Corrupt: 0.02}},
		{Spec: &fault.DuplicateSpec{Who: fault.Who{Share: 0.2}, When: between(4*time.Second, 14*time.Second), Dup: 0.1}},
		{Spec: &fault.ClockJumpSpec{Who: fault.Who{Share: 0.2}, When: between(4*time.Second, 36*time.Second), Most: 48 * time.Hour, Back: 0.5}},
		restarts(20*time.Second, 36*time.Second, 1, "deployed"),
	}
}

// deployedSystem is the main job on the network that browsers have.
func deployedSystem() Scenario {
	s := allAtOnce()
	s.Name = "deployed"
	s.About = "The main job behind NATs, with signaling services and relays. Its oldest hosts run node release 3, the first that can use them."
	s.Tail = 255 * time.Second // connections take longer, and so do the deadlines
	s.Network.NAT = netsim.UsualNATs()
	old := &s.Groups[slices.IndexFunc(s.Groups, func(g Group) bool { return g.Name == "old" })]
	old.Kernel = wire.V3
	old.Share = 0.03 // which leaves room for the servers among 60 nodes
	s.Groups = append(s.Groups, Group{Name: "signaling", Count: 2, Signaling: true}, Group{Name: "relays", Count: 2, Relay: &sim.Relay{}})
	return s
}
