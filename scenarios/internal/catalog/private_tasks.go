package catalog

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// privateTaskEntries lists the scenarios of private tasks, which belong to the topic "Shared compute".
func privateTaskEntries() []Entry {
	return []Entry{
		newestOnly(rareCheats()), newestOnly(cheatingClique()), newestOnly(spotChecks()), newestOnly(validatedTasks()),
		newestOnly(bisection()), newestOnly(falseEvidence()), newestOnly(freeloaders()), newestOnly(lostGPUs()),
		newestOnly(poisonedModels()), newestOnly(taskCrashes()), newestOnly(largeInputs()), newestOnly(workerLimits()),
		newestOnly(mixedTasks()), newestOnly(cancelledTasks()), newestOnly(absentWorkers()), newestOnly(passingFailures()),
		newestOnly(forgottenTasks()), newestOnly(hostileNumbers()), newestOnly(tamperers()),
	}
}

// taskBase returns a scenario of 20 hosts with the groups "owners", "requesters" and "workers", and "people" who only
// replicate. It has no workload.
func taskBase(name, about string, requesters, workers int) Scenario {
	s := base(name, about)
	s.Nodes, s.Work, s.Waive = 20, nil, nil
	return withGroups(s, Group{Name: "requesters", Count: requesters, Role: "member", Device: "laptop"}, Group{Name: "workers", Count: workers, Role: "member", Device: "laptop"})
}

func validatorGroup(count int) Group {
	return Group{Name: "validators", Count: count, Role: "admin", Device: "desktop"}
}

// byzantineWorkers returns a group of Byzantine members with compute devices.
func byzantineWorkers(name string, count int, s byzantine.Spec) Group {
	return Group{Name: name, Count: count, Role: "member", Device: "laptop", Liar: &Liar{Spec: s}}
}

// withTasks adds workloads of private tasks. Those that name no requesters get the group "requesters". The default
// deadline would come after the end of the run, where no checker could tell a stuck task from a slow one.
func withTasks(s Scenario, all ...*workload.Tasks) Scenario {
	for _, t := range all {
		if t.Requesters == nil {
			t.Requesters = []string{"requesters"}
		}
		t.Deadline = cmp.Or(t.Deadline, time.Minute)
		s.Work = append(s.Work, Work{Spec: t})
	}
	return s
}

// rareCheats has workers who cheat too rarely for a streak of good results to mean anything.
// It covers TASK-3, SEC-3, I23, I25.
func rareCheats() Scenario {
	s := taskBase("rare-cheats", "Most workers cheat on 1 % of their jobs, under adaptive replication. The audit floor must keep checking them, and a conviction must reopen their results.", 1, 2)
	s = withGroups(s, validatorGroup(1), byzantineWorkers("cheaters", 8, &byzantine.Cheater{Rate: 0.01}))
	return withTasks(s, &workload.Tasks{
		Workers: []string{"workers", "cheaters"}, Validators: []string{"validators"}, Tasks: 750, Kernels: []string{gpu.PrefixSum}, Verify: []string{"adaptive"},
	})
}

// cheatingClique has a clique that is one short of the quorum, and whose members gain a device whenever they lose a disk.
// It covers TASK-3, SEC-3, I23.
func cheatingClique() Scenario {
	s := taskBase("cheating-clique", "Two workers agree on wrong outputs of private tasks, and the quorum is three. They must never prevail, and a majority must convict nobody.", 2, 4)
	s = withGroups(s, byzantineWorkers("clique", 2, &byzantine.Cheater{Clique: true}))
	s.Faults = []Fault{{Spec: &fault.LostDiskSpec{Groups: []string{"clique"}, When: between(8*time.Second, 20*time.Second), Times: 2, Restart: restart(200*time.Millisecond, 500*time.Millisecond)}}}
	return withTasks(s, &workload.Tasks{Workers: []string{"workers", "clique"}, Tasks: 80, Quorum: 3})
}

// hostileNumbers has a faulty worker that only quorums check, so that it stays in use, and some that a validator checks too.
// It covers TASK-3, SEC-3, I23, I25.
func hostileNumbers() Scenario {
	s := taskBase("hostile-numbers", "Workers return NaN, infinities and wrong shapes. Of their errors at the tolerance's edge, only those within it may count.", 1, 3)
	faulty := byzantineWorkers("faulty", 1, &byzantine.Cheater{Numbers: "all", Tolerance: gpu.CosineTolerance})
	faulty.Device = "phone"
	s = withGroups(s, validatorGroup(1), faulty,
		byzantineWorkers("inside", 1, &byzantine.Cheater{Numbers: "inside"}), byzantineWorkers("outside", 1, &byzantine.Cheater{Numbers: "outside"}))
	cosine := []string{gpu.CosineTopK}
	return withTasks(s,
		&workload.Tasks{Workers: []string{"workers", "faulty", "inside", "outside"}, Tasks: 60, Kernels: cosine},
		&workload.Tasks{Tasks: 60, Size: 4, Kernels: []string{gpu.MatMul}, Compare: "tolerance", Tolerance: gpu.CosineTolerance},
		&workload.Tasks{Validators: []string{"validators"}, Tasks: 20, Kernels: cosine, Verify: []string{"validator", "adaptive"}, Devices: []string{"laptop"}})
}

// spotChecks has no validator, so each requester computes its own known answers and convicts only for itself.
// It covers TASK-3, SEC-3, I23, I25.
func spotChecks() Scenario {
	s := taskBase("spot-checks", "Workers earn trust and then cheat on every job. Hidden jobs with known answers must expose them, and their results must be revisited.", 2, 5)
	s = withGroups(s, byzantineWorkers("cheaters", 3, &byzantine.Cheater{After: 10}))
	return withTasks(s, &workload.Tasks{
		Workers: []string{"workers", "cheaters"}, Tasks: 360, Kernels: []string{gpu.Histogram, gpu.MatMul}, Verify: []string{"spot-check"}, Audit: new(0.3),
	})
}

// validatedTasks has requesters without a device, who depend on validators. Half of the tasks are always recomputed.
// It covers TASK-3, SEC-3, I23, I25.
func validatedTasks() Scenario {
	s := taskBase("validators", "Validators recompute the results of workers, some of whom cheat together. One requester's evidence must convict a cheater for all.", 4, 4)
	s.Groups[2].Device = ""
	s = withGroups(s, validatorGroup(2), byzantineWorkers("clique", 4, &byzantine.Cheater{Rate: 0.5, Clique: true, After: 8}))
	return withTasks(s,
		&workload.Tasks{Workers: []string{"workers", "clique"}, Validators: []string{"validators"}, Tasks: 100, Verify: []string{"validator"}},
		&workload.Tasks{Tasks: 100, Verify: []string{"validator"}, Audit: new(0.25)})
}

// bisection also has plain jobs, with outputs of one message and of several chunks, for the stallers' other actions.
// One result settles those, so that no second worker hides a bad one.
// It covers TASK-3, SEC-3, I23, I24, I25.
func bisection() Scenario {
	s := taskBase("bisection", "Workers falsify one of 256 steps, and some stall the dispute. A referee must settle each dispute by computing a single step.", 4, 5)
	s = withGroups(s, validatorGroup(1), byzantineWorkers("cheaters", 2, &byzantine.Cheater{}), byzantineWorkers("stallers", 3, &byzantine.Staller{}))
	return withTasks(s,
		&workload.Tasks{
			Workers: []string{"workers", "cheaters", "stallers"}, Validators: []string{"validators"},
			Tasks: 20, Size: 48, Steps: 256, Verify: []string{"bisection"}, Lease: 4 * time.Second,
		},
		&workload.Tasks{Tasks: 60, Kernels: []string{gpu.Histogram}, Quorum: 1, Lease: 2 * time.Second},
		&workload.Tasks{Tasks: 20, Size: 5000, Kernels: []string{gpu.PrefixSum}, Quorum: 1, Lease: 2 * time.Second})
}

// tamperers has Byzantine nodes in every part that signs messages: workers, a requester and a voter.
// It covers SEC-2, SEC-3, TASK-3, I15, I23, I25.
func tamperers() Scenario {
	s := withFourVoters("tamperers", "Nodes sign messages with one altered field. Tasks must get right results, and writes must become final.",
		&Liar{Spec: &byzantine.Tamperer{}})
	s.Nodes, s.Waive = 20, []Waiver{{Checker: "linearizability", Why: "the scenario makes no quorum read"}}
	s = withGroups(s, Group{Name: "requesters", Count: 5, Role: "member", Device: "laptop"}, Group{Name: "workers", Count: 4, Role: "member", Device: "laptop"},
		validatorGroup(1), byzantineWorkers("tamperers", 3, &byzantine.Tamperer{}))
	workers, requesters := []string{"workers", "tamperers"}, []string{"requesters", "tamperers"}
	s.Work = append(s.Work,
		Work{Spec: &workload.Compute{Lenders: workers, Givers: requesters, Tasks: 8, Quorum: 4, Workers: 7}},
		Work{Spec: &workload.Compute{Lenders: workers, Givers: requesters, Tasks: 8, Quorum: 4, Workers: 7, CommitReveal: true}})
	return withTasks(s,
		&workload.Tasks{Workers: workers, Validators: []string{"validators"}, Tasks: 160, Size: 16, Steps: 4, Verify: []string{"bisection"}, Lease: 2 * time.Second},
		&workload.Tasks{Requesters: requesters, Tasks: 30, Verify: []string{"quorum", "validator"}, Lease: 2 * time.Second})
}

// falseEvidence has only honest workers, so any conviction is wrong.
// It covers TASK-3, SEC-3, I25.
func falseEvidence() Scenario {
	s := taskBase("false-evidence", "Honest devices round differently, and accusers forge evidence against them. Their top-k results must agree, and nobody may be convicted.", 3, 3)
	s = withGroups(s, validatorGroup(1), Group{Name: "fused", Count: 5, Role: "member", Device: "fused"}, byzantineWorkers("accusers", 1, &byzantine.FalseAccuser{}))
	accusers, validator := []string{"accusers"}, []string{"validator"}
	return withTasks(s,
		&workload.Tasks{
			Workers: []string{"workers", "fused"}, Validators: []string{"validators"},
			Tasks: 90, Size: 300, Kernels: []string{gpu.CosineTopK}, Verify: []string{"quorum", "adaptive", "spot-check", "validator"},
		},
		&workload.Tasks{Requesters: accusers, Tasks: 16, Size: 300, Kernels: []string{gpu.CosineTopK}, Verify: validator},
		&workload.Tasks{Requesters: accusers, Tasks: 12, Size: 48, Steps: 8, Verify: validator})
}

// freeloaders covers TASK-2, SEC-1, I16.
func freeloaders() Scenario {
	s := taskBase("freeloaders", "Guests send jobs to workers, and a member floods them. Workers must refuse the guests and keep room for other requesters.", 2, 10)
	guests := Group{Name: "guests", Count: 2, Role: "guest", Liar: &Liar{Spec: &byzantine.Freeloader{}}}
	s = withGroups(s, guests, byzantineWorkers("flooders", 1, &byzantine.Freeloader{Flood: true}))
	return withTasks(s, &workload.Tasks{Workers: []string{"workers"}, Tasks: 40})
}

// lostGPUs has jobs of many steps, which take long enough to be interrupted.
// It covers TASK-1, TASK-3, I24.
func lostGPUs() Scenario {
	s := taskBase("lost-gpus", "Workers and the validator lose their GPUs in the middle of jobs. The tasks must move elsewhere, and a failure must not count as cheating.", 2, 8)
	s = withGroups(s, validatorGroup(1))
	spells := fault.Spells{Count: 4, Length: 1500 * time.Millisecond}
	s.Faults = []Fault{
		{Spec: &fault.GPULossSpec{Who: fault.Who{Groups: []string{"workers"}}, When: between(7*time.Second, 25*time.Second), Spells: spells}},
		{Spec: &fault.GPULossSpec{Who: fault.Who{Groups: []string{"validators"}}, When: between(12*time.Second, 18*time.Second)}},
	}
	return withTasks(s, &workload.Tasks{
		Workers: []string{"workers"}, Validators: []string{"validators"}, Tasks: 50, Size: 48, Steps: 64,
		Verify: []string{"quorum", "validator", "bisection"}, Retries: new(32),
	})
}

// poisonedModels has public and private tasks share the workers' model caches.
// It covers TASK-4, VER-2, SEC-3.
func poisonedModels() Scenario {
	s := taskBase("poisoned-models", "Some workers download an altered model file. They must decline the inference, and fetch the model again later.", 2, 4)
	s = withGroups(s, Group{Name: "poisoned", Count: 4, Role: "member", Device: "laptop"})
	s.Faults = []Fault{{Spec: &fault.PoisonedModelSpec{Who: fault.Who{Groups: []string{"poisoned"}}, When: between(0, 16*time.Second)}}}
	workers, classify := []string{"workers", "poisoned"}, []string{gpu.Classify}
	s.Work = []Work{{Spec: &workload.Compute{Lenders: workers, Givers: []string{"people"}, Tasks: 10, Kernels: classify}}}
	return withTasks(s, &workload.Tasks{Workers: workers, Tasks: 50, Size: 4, Kernels: classify})
}

// taskCrashes has slow jobs, so that most crashes find tasks open, and a cheater, so that some find a dispute or a revisit.
// It covers TASK-1, NODE-2, I24.
func taskCrashes() Scenario {
	s := taskBase("task-crashes", "Requesters, workers and the validator crash while private tasks run. Every stored task must resume and finish, also after its disk was full.", 3, 7)
	s = withGroups(s, validatorGroup(1), byzantineWorkers("cheaters", 1, &byzantine.Cheater{After: 2}))
	when, again := between(6*time.Second, 28*time.Second), restart(200*time.Millisecond, 2*time.Second)
	requesters := fault.Who{Groups: []string{"requesters"}}
	s.Faults = []Fault{
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"requesters", "workers", "validators"}}, When: when, Times: 2, Restart: again}},
		{Spec: &fault.PowerLossSpec{Who: requesters, When: when, Times: 2, Restart: again}},
		{Spec: &fault.TornStepSpec{Who: requesters, When: when, Times: 2, Restart: again}},
		{Spec: &fault.FullDiskSpec{Who: requesters, When: between(12*time.Second, 17*time.Second)}},
	}
	return withTasks(s, &workload.Tasks{
		Workers: []string{"workers", "cheaters"}, Validators: []string{"validators"}, Tasks: 90, Burst: 3, Size: 48, Steps: 32,
		Verify: []string{"quorum", "adaptive", "spot-check", "validator", "bisection"}, Lease: 3 * time.Second, Cancel: 0.1,
	})
}

// largeInputs interrupts transfers by a crash, and by an outage that is long enough for links to time out.
// It covers TASK-1, I24.
func largeInputs() Scenario {
	s := taskBase("large-inputs", "Inputs and outputs of a megabyte cross slow links that break. Transfers must resume where they stopped.", 2, 4)
	s.Nodes, s.Duration, s.Sample = 12, 75*time.Second, 15*time.Second
	requesters := fault.Who{Groups: []string{"requesters"}}
	s.Faults = []Fault{
		{Spec: &fault.SlowSpec{Who: requesters, When: between(5*time.Second, s.Duration), Bandwidth: 5e5}},
		{Spec: &fault.OfflineSpec{Who: requesters, When: between(40*time.Second, 73*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: requesters, When: between(25*time.Second, 38*time.Second), Restart: restart(200*time.Millisecond, time.Second)}},
	}
	return withTasks(s, &workload.Tasks{Workers: []string{"workers"}, Tasks: 4, Size: 1 << 18, Kernels: []string{gpu.PrefixSum}, Lease: 45 * time.Second, Deadline: 90 * time.Second})
}

// workerLimits gives each group of workers one limit. Bursts of long jobs make queues form.
// It covers TASK-1, TASK-2, NODE-2.
func workerLimits() Scenario {
	s := taskBase("worker-limits", "Users limit their devices by share, hours, battery and kind of job. Tasks have priorities and deadlines, and some are cancelled.", 2, 3)
	s = withGroups(s,
		Group{Name: "office", Count: 2, Role: "member", Device: "desktop"}, Group{Name: "phones", Count: 3, Role: "member", Device: "phone"},
		Group{Name: "choosy", Count: 2, Role: "member", Device: "laptop"})
	workers := []string{"workers", "office", "phones", "choosy"}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: workers}, When: between(8*time.Second, 28*time.Second), Restart: restart(300*time.Millisecond, time.Second)}}}
	const start = 8 * time.Hour // of a run
	return withTasks(s,
		&workload.Tasks{Workers: []string{"workers"}, Share: 0.25, Withdraw: 0.3, Once: true, Tasks: 48, Burst: 12, Size: 48, Steps: 16, Priorities: []int{0, 4, 9}, Cancel: 0.2},
		&workload.Tasks{Workers: []string{"office"}, Hours: []time.Duration{start + 10*time.Second, start + 20*time.Second}, Once: true, Tasks: 30, Quorum: 1, Devices: []string{"desktop"}, Deadline: 4 * time.Second},
		&workload.Tasks{Workers: []string{"phones"}, Battery: 0.5, Once: true, Tasks: 20, Quorum: 1, Devices: []string{"phone"}},
		&workload.Tasks{Workers: []string{"choosy"}, Kinds: []string{step.KindInference}, Once: true, Tasks: 12, Size: 4, Kernels: []string{gpu.Classify}})
}

// mixedTasks has old nodes as most of the network, so that terms and evidence pass through them.
// It covers VER-4, TASK-3, I26.
func mixedTasks() Scenario {
	s := taskBase("mixed-tasks", "Private and public tasks run among nodes of all three releases. The older ones must keep and forward terms and evidence.", 2, 4)
	s.Nodes, s.Groups[1].Kernel = 24, 2
	s = withGroups(s, validatorGroup(1), Group{Name: "old", Count: 5, Kernel: 1, Role: "member", Device: "laptop"}, byzantineWorkers("cheaters", 2, &byzantine.Cheater{After: 4}))
	s.Work = []Work{{Spec: &workload.Compute{Lenders: []string{"workers", "old"}, Givers: []string{"people", "requesters"}, Tasks: 12}}}
	return withTasks(s, &workload.Tasks{Workers: []string{"workers", "cheaters"}, Validators: []string{"validators"}, Tasks: 60, Verify: []string{"quorum", "validator"}})
}

// cancelledTasks has slow devices, on which most cancellations find a job running.
// It covers TASK-1, I24.
func cancelledTasks() Scenario {
	s := taskBase("cancelled-tasks", "Users cancel half of their tasks in the middle of a job. The workers must take the next ones.", 2, 3)
	s.Nodes, s.Duration, s.Groups[3].Device = 10, 20*time.Second, "phone"
	return withTasks(s, &workload.Tasks{Workers: []string{"workers"}, Tasks: 40, Size: 48, Steps: 64, Cancel: 0.5})
}

// absentWorkers has tasks with fewer retries than there are bad workers to draw, and a deadline of three leases.
// It covers TASK-1, I24.
func absentWorkers() Scenario {
	s := taskBase("absent-workers", "Most workers have closed their tabs or lost their GPUs. Every task must still reach the one that is left.", 2, 1)
	s.Nodes, s.Duration = 12, 90*time.Second
	s = withGroups(s, Group{Name: "absent", Count: 3, Role: "member", Device: "laptop"}, Group{Name: "broken", Count: 2, Role: "member", Device: "laptop"})
	s.Faults = []Fault{
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"absent"}}, When: between(5*time.Second, 87*time.Second), Restart: restart(80*time.Second, 81*time.Second)}},
		{Spec: &fault.GPULossSpec{Who: fault.Who{Groups: []string{"broken"}}, When: between(5*time.Second, s.Duration)}},
	}
	return withTasks(s, &workload.Tasks{
		Workers: []string{"workers", "absent", "broken"}, Tasks: 30, Kernels: []string{gpu.PrefixSum}, Quorum: 1, Retries: new(2), Deadline: 30 * time.Second,
	})
}

// passingFailures has as many workers as the quorum, so that none can stand in for another.
// It covers TASK-1, TASK-4.
func passingFailures() Scenario {
	s := taskBase("passing-failures", "For a few seconds one worker gets an altered model and the other has no GPU. The public tasks of that time must still settle.", 2, 1)
	s.Nodes, s.Duration = 10, 14*time.Second
	s = withGroups(s, Group{Name: "poisoned", Count: 1, Role: "member", Device: "laptop"})
	s.Faults = []Fault{
		{Spec: &fault.PoisonedModelSpec{Who: fault.Who{Groups: []string{"poisoned"}}, When: between(0, 10*time.Second)}},
		{Spec: &fault.GPULossSpec{Who: fault.Who{Groups: []string{"workers"}}, When: between(10*time.Second, 13*time.Second)}},
	}
	s.Work = []Work{{Spec: &workload.Compute{
		Lenders: []string{"workers", "poisoned"}, Givers: []string{"requesters"}, Tasks: 12, Workers: 2, Kernels: []string{gpu.Classify},
	}}}
	return s
}
