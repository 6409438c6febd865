package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/released"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func baselineTopic() Topic {
	return Topic{"Baseline and combined", []Entry{
		portable(calmDay()), portable(allAtOnce()), newestOnly(pandemonium()), portable(canary()),
	}}
}

// calmDay has no faults, so every request must become durable.
// It covers VM-5, VM-6, VM-9.
func calmDay() Scenario {
	return base("calm-day", "Clients chat and edit with no faults. Every request must become durable.")
}

// allAtOnce is the main job: everything at once, at a thousand nodes.
//
// The compute workers are given as counts rather than shares, because the number of tasks is fixed: at every size each
// space has 4 honest workers, 1 lying worker and 2 colluders. A task selects 5 of these 7. It misses the lying worker with
// probability 2/7, so all 20 tasks miss it with 1e-11, or 1e-7 if faults destroy a third of the tasks. A task misses both
// colluders with probability 1/21. Two colluders are always one short of the quorum of 3, and the honest workers reach it
// even with one of them down.
//
// The power fails twice because at 60 nodes one failure strikes only 2 hosts, and 1 host in 40 is already down at any
// time.
//
// Each compiled release costs seconds to load, so only the newest takes part; allReleases has them all.
//
// It covers SIM-1..4.
func allAtOnce() Scenario {
	s := Scenario{
		Name: "all-at-once", Nodes: 1000, Duration: 60 * time.Second, Sample: 10 * time.Second,
		About:   "The main job: partitions, crashes, Byzantine nodes and version skew at once. It has three spaces, twelve Byzantine strategies, the real node of the newest release, two old node releases, of which one is being upgraded, lost disks, bad links and wrong clocks, while users work in all seven applications, tasks run under all five verification strategies and agents summarize threads.",
		Network: Network{Kind: "regions", Jitter: 0.2, Loss: 0.005, Bandwidth: true, Congestion: true, Transport: "webrtc"},
		Spaces:  []string{"project", "guild", "town"},
		Waive:   []Waiver{{Checker: "evidence", Why: "with a single equivocator, faults may hide every fork"}},
	}
	s.Groups = []Group{
		{Name: "owners", Count: 4, Role: "owner", All: true, Device: "desktop"},
		{Name: "readers", Role: "member"},
		{Name: "authors", Share: 0.2, Role: "member", Device: "laptop"},
		{Name: "lenders", Count: 12, Role: "member", Device: "desktop"},
		{Name: "old", Share: 0.174, Kernel: 1, Role: "member", Device: "phone"},
		{Name: "deployed", Share: 0.02, Kernel: 3, Role: "member"},                    // their upgrade migrates the disk
		{Name: "recent", Share: 0.006, Build: released.Newest().Name, Role: "member"}, // a fifth of the hosts are old, deployed or recent
		byzantineShare("equivocators", "member", 0.02, &byzantine.Equivocator{}),
		byzantineShare("forgers", "", 0.03, &byzantine.Forger{Every: 16}),
		byzantineShare("trespassers", "", 0.02, &byzantine.Trespasser{Gap: 8 * time.Second}),
		byzantineShare("misfits", "admin", 0.005, &byzantine.Misfit{Gap: 4 * time.Second}),
		byzantineShare("withholders", "member", 0.02, &byzantine.Withholder{}),
		{Name: "boasters", Count: 1, Role: "member", Liar: &Liar{Spec: &byzantine.Boaster{}}},
		{Name: "hoarders", Count: 1, Role: "member", Liar: &Liar{Spec: &byzantine.Hoarder{}}},
		{Name: "meddlers", Count: 2, Role: "member", Liar: &Liar{Spec: &byzantine.Meddler{}}},
		{Name: "backdaters", Count: 1, Role: "member", Liar: &Liar{Spec: &byzantine.Backdater{}}},
		byzantineShare("squatters", "member", 0.003, &byzantine.Squatter{}),
		{Name: "lying-workers", Count: 3, Role: "member", Device: "laptop", Liar: &Liar{Spec: &byzantine.LyingWorker{}}},
		{Name: "colluders", Count: 4, Role: "member", Device: "laptop", Liar: &Liar{Spec: &byzantine.Colluder{}}},
	}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "authors"}, Operations: 400, Channels: 3}},
		{Spec: &workload.Graph{Groups: []string{"authors", "lenders"}, Operations: 140}},
		{Spec: &workload.Chat{Groups: []string{"old"}, Authors: 60, Operations: 100}},
		{Spec: &workload.Chat{Groups: []string{"equivocators"}, Authors: 20, Operations: 40}},
		{Spec: &workload.Chat{Groups: []string{"deployed", "recent"}, Operations: 40}},
		{Spec: &workload.Compute{Lenders: []string{"lenders", "lying-workers", "colluders"}, Givers: []string{"authors"}, Tasks: 20, Quorum: 3, Workers: 5, Withdraw: 0.4}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"readers"}, Changes: 12, Revoke: 0.4}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"backdaters"}, Changes: 20, Revoke: 1}},
		{Spec: &workload.Tasks{
			Workers: []string{"lenders", "lying-workers"}, Validators: []string{"owners"}, Requesters: []string{"authors"},
			Tasks: 120, Verify: []string{"quorum", "adaptive", "spot-check", "validator"}, Deadline: 40 * time.Second, Once: true, Optional: true,
		}},
		{Spec: &workload.Tasks{Requesters: []string{"authors"}, Tasks: 12, Verify: []string{"bisection"}, Steps: 32, Deadline: 40 * time.Second, Optional: true}},
		{Spec: &workload.Agents{Groups: []string{"authors"}, Operations: 6, Messages: 2, Optional: true}},
		{Spec: &workload.Apps{Groups: []string{"owners", "authors", "recent"}, Apps: sevenApps(), Operations: 100, Users: 10, Optional: true}},
		// Confidentiality needs a write in a closed room, which the few actions above may lack.
		{Spec: &workload.Apps{Groups: []string{"owners"}, Apps: []string{"messenger"}, Operations: 16, Optional: true}},
	}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.35}, When: between(15*time.Second, 30*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.1}, When: between(5*time.Second, 55*time.Second), Restart: restart(time.Second, 8*time.Second)}},
		{Spec: &fault.PowerLossSpec{Who: fault.Who{Share: 0.03}, When: between(32*time.Second, 50*time.Second), Times: 2, Restart: restart(time.Second, 5*time.Second)}},
		{Spec: &fault.LostDiskSpec{When: between(8*time.Second, 56*time.Second), Times: 4, Restart: restart(time.Second, 4*time.Second)}},
		{Spec: &fault.TornStepSpec{Who: fault.Who{Share: 0.03}, When: between(5*time.Second, 55*time.Second), Restart: restart(time.Second, 3*time.Second)}},
		{Spec: &fault.LossySpec{Who: fault.Who{Share: 0.2}, When: between(35*time.Second, 50*time.Second), Loss: 0.2}},
		{Spec: &fault.CorruptSpec{Who: fault.Who{Share: 0.2}, When: between(40*time.Second, 55*time.Second), Corrupt: 0.02}},
		{Spec: &fault.DuplicateSpec{Who: fault.Who{Share: 0.2}, When: between(5*time.Second, 20*time.Second), Dup: 0.1}},
		{Spec: &fault.ClockJumpSpec{Who: fault.Who{Share: 0.2}, When: between(5*time.Second, 55*time.Second), Most: 48 * time.Hour, Back: 0.5}},
		restarts(25*time.Second, 45*time.Second, 1, "deployed"),
	}
	s.Rollout = &spec.Rollout{Groups: []string{"deployed"}, Publish: []publication{{At: 10 * time.Second, Release: thisBuild, Percent: 60}}}
	return s
}

// pandemonium is the worst mix: 30% of the hosts are Byzantine, with 22 strategies, and so is one beacon of three.
// It covers SIM-3, SEC-1..5.
func pandemonium() Scenario {
	s := shortBase("pandemonium", "30% of the nodes are Byzantine, with 22 strategies, as is 1 of 3 beacons. In one plain and one sealed space, no unauthorized operation may take effect, no secret may leak and no honest device may be blamed.")
	s.Nodes, s.Sample, s.Spaces = 100, 20*time.Second, []string{"project", "vault"}
	s.Charters = []Charter{{Space: "project", Delegation: true}, {Space: "vault", Sealed: "shared"}}
	s.Groups = append(s.Groups, beacons("beacons", 2), beacons("forgetful", 1))
	s.Groups[3].Liar = &Liar{Spec: &byzantine.Amnesiac{}}
	s.Placements = []Placement{{Space: "project", On: []string{"beacons", "forgetful"}}}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "no quorum reads: tolerating one Byzantine beacon takes four"})
	add := func(space, role string, shares float64, specs ...byzantine.Spec) {
		for _, spec := range specs {
			s.Groups = append(s.Groups, Group{Name: spec.Kind(), Share: shares / 100, Role: role, Spaces: []string{space}, Liar: &Liar{Spec: spec}})
		}
	}
	add("project", "admin", 1, &byzantine.Backdater{}, &byzantine.Usurper{}, &byzantine.Accomplice{}, &byzantine.Misfit{Gap: 250 * time.Millisecond})
	add("project", "admin", 3, &byzantine.Mutineer{})
	add("project", "member", 1, &byzantine.Equivocator{Every: 1}, &byzantine.Timewarper{}, &byzantine.Framer{}, &byzantine.Hoarder{Orphans: 128})
	add("project", "member", 2, &byzantine.Twin{}, &byzantine.Shuffler{})
	add("vault", "member", 1, &byzantine.Thief{}, &byzantine.Replayer{}, &byzantine.Boaster{}, &byzantine.Squatter{})
	add("vault", "member", 2, &byzantine.Withholder{}, &byzantine.Censor{Of: "people"}, &byzantine.Sleeper{}, &byzantine.Impostor{})
	add("vault", "", 1, &byzantine.Forger{}, &byzantine.Trespasser{}, &byzantine.Eclipser{Of: "owners"})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners"}, Operations: 16, Canaries: true}},
		{Spec: &workload.Chat{Groups: []string{"people"}, Authors: 24, Operations: 80, Canaries: true}},
		{Spec: &workload.Graph{Groups: []string{"people"}, Authors: 8, Operations: 24, Canaries: true}},
		{Spec: &workload.Graph{Groups: []string{"equivocator"}, Operations: 6}},
		{Spec: &workload.Graph{Groups: []string{"twin"}, Operations: 12}},
	}
	for i, liars := range [][]string{{"backdater", "usurper"}, {"thief"}} {
		warden := Group{Name: "warden-" + s.Spaces[i], Count: 1, Role: "owner", Spaces: s.Spaces[i : i+1]} // of one space only, so that every revocation reaches its target
		s.Groups = append(s.Groups, warden)
		for _, whom := range liars {
			s.Work = append(s.Work, Work{Spec: &workload.Roles{By: []string{warden.Name}, Of: []string{whom}, Changes: 4, Revoke: 1}})
		}
	}
	return s
}

// canary must fail, because all its workers collude. It shows that the pipeline can report a failure.
func canary() Scenario {
	s := base("canary", "All compute workers collude, so the compute checker must fail. If it passes, the checkers are broken.")
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, byzantineShare("liars", "member", 0.3, &byzantine.Colluder{})}
	s = withCompute(s, 12, "people", "liars")
	s.Expect = []string{"fail compute"}
	return s
}
