package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func computeTopic() Topic {
	return Topic{"Shared compute", append([]Entry{
		portable(lendingDay()), portable(fewLenders()), portable(slowLenders()), portable(lentTwice()),
		portable(lateHome()), portable(lendersLeave()), portable(lendersReturn()), portable(dismissed()),
		portable(lyingWorkers()), portable(secondRound()), newestOnly(cartel()), portable(devices()),
		portable(meddlers()), portable(colludingWorkers()),
		portable(copiedResults()), newestOnly(commitReveal()), newestOnly(commitRevealCrashes()),
		newestOnly(graphTasks()), newestOnly(graphAnalyses()), newestOnly(criticalPathFirst()), withModel(embeddings()),
	}, privateTaskEntries()...)}
}

// lendingDay submits tasks large enough to fill tiles and ranges, to workers who change their consent.
// It covers TASK-1, TASK-2.
func lendingDay() Scenario {
	s := base("lending", "Workers run large compute tasks, and some withdraw their consent. The tasks are large enough for the tiled and parallel code paths.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.5, Role: "member", Device: "laptop"})
	s.Work = []Work{{Spec: &workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 80, Size: 400, Withdraw: 0.6}}}
	return s
}

// fewLenders has tasks whose quorum is larger than the number of workers.
// It covers TASK-3.
func fewLenders() Scenario {
	s := base("few-lenders", "Some tasks need a larger quorum than there are workers. Their requesters must be told that no result will come.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Count: 4, Role: "member", Device: "laptop"})
	s.Work = []Work{
		{Spec: &workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 12}},
		{Spec: &workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 12, Quorum: 5, Workers: 6}},
		{Spec: &workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"lenders"}, Tasks: 12, Quorum: 3, Workers: 3}}, // every worker but the requester
	}
	return s
}

// slowLenders includes background tabs among the workers. A quorum is reached before they finish, and by then other tasks
// are waiting for them.
// It covers TASK-1, TASK-3.
func slowLenders() Scenario {
	s := base("slow-lenders", "Background tabs take a second for tasks that other workers finish at once. A worker that finishes late must start its next task immediately.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "hidden", Count: 4, Role: "member", Device: "hidden"}, Group{Name: "lenders", Count: 3, Role: "member", Device: "laptop"})
	s.Work = []Work{
		{Spec: &workload.Compute{Lenders: []string{"hidden", "lenders"}, Givers: []string{"people"}, Tasks: 60, Workers: 5, Withdraw: 0.4}},
		{Spec: &workload.Compute{Lenders: []string{"hidden", "lenders"}, Givers: []string{"owners"}, Tasks: 30, Workers: 2}},
	}
	return s
}

// lentTwice queues tasks that wait for the user's consent in one space ahead of the tasks of another space.
// It covers TASK-1, TASK-2.
func lentTwice() Scenario {
	s := base("lent-twice", "Background tabs compute for two spaces and withdraw consent in one. Pending tasks of that space must not block those of the other.")
	s.Nodes, s.Waive, s.Spaces = 24, nil, []string{"project", "guild"}
	s.Groups = append(s.Groups, Group{Name: "lenders", Count: 6, Role: "member", Device: "hidden", All: true})
	s.Work = []Work{{Spec: &workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"owners", "people"}, Tasks: 200, Workers: 2, Withdraw: 0.5}}}
	return s
}

// lateHome has tabs that restart and compute while no user is signed in to sign the results.
// It covers TASK-1, TASK-3.
func lateHome() Scenario {
	s := base("late-home", "Workers restart and compute, but their users sign in only 9 s later. The results must be published then.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Count: 4, Role: "member", Device: "laptop"})
	s.Work = []Work{{Spec: &workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 30, Quorum: 4, Workers: 4, Late: 9 * time.Second}}}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(8*time.Second, 29*time.Second), Restart: restart(300*time.Millisecond, 3*time.Second)}}}
	return s
}

// lendersLeave has most workers withdraw their consent, and all of them restart.
// It covers TASK-2, NODE-2.
func lendersLeave() Scenario {
	s := base("lenders-leave", "Workers withdraw consent, and their tabs crash while tasks arrive. No node may compute without its user's consent.")
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.3, Role: "member", Device: "laptop"})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 40}},
		{Spec: &workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 70, Size: 64, Workers: 5, Withdraw: 0.8}},
	}
	s.Waive = nil
	s.Faults = []Fault{
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(15*time.Second, 29*time.Second), Times: 3, Restart: restart(300*time.Millisecond, 1500*time.Millisecond)}},
		{Spec: &fault.BadDiskSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(15*time.Second, 29*time.Second), Records: 0.2, Restart: restart(300*time.Millisecond, 1500*time.Millisecond)}},
	}
	return s
}

// lendersReturn has intact disks, so no node has a reason to doubt its stored consent record.
// It covers TASK-2, NODE-2.
func lendersReturn() Scenario {
	s := base("lenders-return", "Workers withdraw consent, half of them give it again, and tabs crash. Both decisions must survive the restart.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.5, Role: "member", Device: "laptop"})
	s.Work = []Work{{Spec: &workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 20, Withdraw: 1, Once: true}}}
	s.Faults = []Fault{
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(26*time.Second, 29*time.Second), Restart: restart(300*time.Millisecond, time.Second)}},
	}
	return s
}

// dismissed has workers who have lost the right to write by the time they withdraw their consent.
// It covers TASK-2, SEC-1.
func dismissed() Scenario {
	s := base("dismissed", "Workers lose their roles and withdraw consent, with full disks and crashes. Withdrawing consent must not need a role.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Count: 8, Role: "member", Device: "laptop"})
	s.Work = []Work{
		{Spec: &workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 40, Withdraw: 0.8}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"lenders"}, Changes: 8, Revoke: 1}},
	}
	s.Faults = []Fault{
		{Spec: &fault.FullDiskSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(12*time.Second, 24*time.Second), Spells: fault.Spells{Count: 3, Length: 3 * time.Second}}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"lenders"}}, When: between(14*time.Second, 29*time.Second), Times: 3, Restart: restart(300*time.Millisecond, 1500*time.Millisecond)}},
	}
	return s
}

// lyingWorkers has workers who return wrong results, each a different one.
// It covers TASK-2, TASK-3, SEC-3, I23.
func lyingWorkers() Scenario {
	s := base("lying-workers", "A quarter of the workers return wrong results, each a different one. Requiring a quorum of equal results must keep them out.")
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, {Name: "lenders", Share: 0.3, Role: "member", Device: "laptop"},
		byzantineShare("liars", "member", 0.1, &byzantine.LyingWorker{})}
	return withCompute(s, 24, "people", "lenders", "liars")
}

// secondRound first selects only as many workers as must agree, and some of them are Byzantine. Two clients submit all
// tasks, so each waits for several at once.
// It covers TASK-2, I23.
func secondRound() Scenario {
	s := base("second-round", "A quorum needs every worker drawn, and some workers return wrong results. The requester must then ask more workers.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.4, Role: "member", Device: "laptop"}, byzantineShare("liars", "member", 0.2, &byzantine.LyingWorker{}))
	s.Work = []Work{{Spec: &workload.Compute{Lenders: []string{"lenders", "liars"}, Givers: []string{"owners"}, Tasks: 60, Quorum: 2, Workers: 2, Withdraw: 0.5}}}
	return s
}

// cartel covers SEC-3, I23.
func cartel() Scenario {
	s := shortBase("cartel", "Two workers return the same wrong result, and the quorum is three.")
	liars := byzantineCount("member", 2, &byzantine.Colluder{})
	liars.Device, s.Waive = "laptop", nil
	s.Work = []Work{{Spec: &workload.Compute{Lenders: []string{"lenders", "liars"}, Givers: []string{"people"}, Tasks: 16, Quorum: 3, Workers: 5}}}
	return withGroups(s, Group{Name: "lenders", Count: 5, Role: "member", Device: "laptop"}, liars)
}

// devices has colluders lose their disks repeatedly and return as new devices of the same users. Two users are one short
// of the quorum of 3, however many devices they have.
// It covers SEC-3, I23.
func devices() Scenario {
	s := base("devices", "Workers, colluders included, lose their disks and return with new keys. One user's devices must not count as several votes.")
	s.Nodes, s.Duration, s.Sample, s.Waive = 24, 40*time.Second, 10*time.Second, nil
	liars := byzantineShare("liars", "member", 0, &byzantine.Colluder{})
	liars.Count = 2
	s.Groups = append(s.Groups, Group{Name: "lenders", Count: 4, Role: "member", Device: "laptop"}, liars)
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 6, Operations: 40}},
		{Spec: &workload.Compute{Lenders: []string{"lenders", "liars"}, Givers: []string{"owners", "people"}, Tasks: 60, Quorum: 3, Workers: 4}},
	}
	s.Faults = []Fault{{Spec: &fault.LostDiskSpec{
		When: between(4*time.Second, 38*time.Second), Times: 24, AtOnce: 1, Restart: restart(200*time.Millisecond, 500*time.Millisecond),
	}}}
	return s
}

// meddlers has nodes interfere with tasks to which they were not assigned.
// It covers SEC-3, TASK-3.
func meddlers() Scenario {
	s := base("meddlers", "Uninvited nodes answer tasks, add workers to them and accept results. Honest nodes must ignore them.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.4, Role: "member", Device: "laptop"}, byzantineShare("meddlers", "member", 0.2, &byzantine.Meddler{}))
	s.Work = []Work{{Spec: &workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 30, Spoilt: 0.2}}}
	return s
}

// colludingWorkers has so many colluders that a wrong result is almost certainly accepted.
// It covers SEC-3, I23.
func colludingWorkers() Scenario {
	s := base("colluding-workers", "Most workers return the same wrong result; the compute checker must fail. A quorum of two cannot withstand this.")
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, {Name: "lenders", Share: 0.1, Role: "member", Device: "laptop"},
		byzantineShare("liars", "member", 0.4, &byzantine.Colluder{})}
	s = withCompute(s, 24, "people", "lenders", "liars")
	s.Expect = []string{"fail compute"}
	return s
}

// withCopier returns a scenario whose workers are three slow honest ones, a fast one that lies, and a copier.
func withCopier(name, about string, commitReveal bool) Scenario {
	s := shortBase(name, about)
	s.Nodes, s.Waive = 12, nil
	liar, copier := byzantineCount("member", 1, &byzantine.LyingWorker{}), byzantineCount("member", 1, &byzantine.Copier{CommitReveal: commitReveal})
	liar.Device, copier.Device, copier.Name = "laptop", "laptop", "copiers"
	s.Work = []Work{{Spec: &workload.Compute{
		Lenders: []string{"lenders", "liars", "copiers"}, Givers: []string{"people"}, Tasks: 16, Workers: 4, CommitReveal: commitReveal,
	}}}
	return withGroups(s, Group{Name: "lenders", Count: 3, Role: "member", Device: "hidden"}, liar, copier)
}

// copiedResults shows that a plain quorum needs no collusion to fail.
// It covers SEC-3, I23.
func copiedResults() Scenario {
	s := withCopier("copied-results", "One worker lies and another copies its results; the compute checker must fail. Results that everybody can read are not independent votes.", false)
	s.Expect = []string{"fail compute"}
	return s
}

// commitReveal asks only three workers. If two of them are Byzantine, a task must end without a result, since every
// worker asked after the reveals could copy.
// It covers SEC-3, TASK-3, I23.
func commitReveal() Scenario {
	s := withCopier("commit-reveal", "One worker lies and another copies commitments and reveals. With commit-reveal, no copy may count.", true)
	s.Work[0].Spec.(*workload.Compute).Workers = 3
	return s
}

// commitRevealCrashes has workers of old releases, which win the lottery and stay silent. Rounds then stay open until a
// timeout, so that crashes and withdrawals of consent fall between commitment and reveal.
// It covers SEC-3, TASK-1..3, VER-4, I23, I26.
func commitRevealCrashes() Scenario {
	s := withCopier("commit-reveal-crashes", "Workers and requesters crash between commitment and reveal. Nodes of releases 1 and 2 forward such tasks but never run them.", true)
	s.Nodes, s.Duration = 14, 20*time.Second
	s.Groups[2].Count, s.Groups[2].Device = 4, "laptop"
	s.Work = []Work{{Spec: &workload.Compute{
		Lenders: []string{"lenders", "first", "second", "liars", "copiers"}, Givers: []string{"owners"}, Tasks: 22, Workers: 5, Withdraw: 0.3, CommitReveal: true,
	}}}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{
		Who: fault.Who{Groups: []string{"lenders", "owners"}}, When: between(5*time.Second, 19*time.Second), Times: 2, Restart: restart(300*time.Millisecond, 1500*time.Millisecond),
	}}}
	return withGroups(s, Group{Name: "first", Count: 1, Kernel: 1, Role: "member", Device: "laptop"}, Group{Name: "second", Count: 1, Kernel: 2, Role: "member", Device: "laptop"})
}
