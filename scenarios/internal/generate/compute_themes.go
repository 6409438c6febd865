package generate

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// This file has the themes of private and public tasks.

// addTasks adds the workload of private tasks, after those that a strategy has required.
func (x *focusedDraft) addTasks() *workload.Tasks {
	x.addWork("tasks")
	x.workOn("register")
	if !x.Has(needs.WillingWorkers) && x.OneIn("any requests", 3) {
		x.workOn("tasks", "tasks")
	}
	x.sometimes(needs.SlowDevices, 3)
	x.sometimes(needs.OldRelease, 4) // the protocol of tasks differs from release to release
	return x.work[slices.Index(x.Work, "tasks")].(*workload.Tasks)
}

// dismissValidators saves the host of the validators.
func (x *focusedDraft) dismissValidators(t *workload.Tasks) {
	x.Groups = slices.DeleteFunc(x.Groups, func(g needs.Group) bool { return slices.Contains(t.Validators, g.Name) })
	t.Validators = nil
}

// verifiedBy returns a theme whose tasks all have one strategy of verification.
func verifiedBy(verify string) func(*focusedDraft) {
	return func(x *focusedDraft) {
		x.Require(needs.DeviceJobs)
		x.Exclude(needs.TestedProducts)
		if verify == "bisection" || x.OneIn("long jobs", 4) {
			x.Require(needs.LongJobs)
		}
		if x.Has(needs.Inexact) { // those are other jobs
			x.Exclude(needs.LongJobs)
		}
		if verify != "quorum" { // only that strategy withstands a clique
			x.Exclude(needs.LargeQuorum)
		}
		if x.OneIn("faulty device", 6) {
			x.addFault(needs.Pick(x, "fault", "gpu-loss", "gpu-loss", "poisoned-model"))
		}
		if x.Has(needs.LongJobs) {
			x.Exclude(needs.Inference)
		}
		t := x.addTasks()
		t.Verify = []string{verify}
		if t.Steps > 0 {
			t.Size, t.Steps = 8, needs.Pick(x, "steps", 2, 5, 8, 19)
		}
		if slices.ContainsFunc(t.Kernels, func(job string) bool { return slices.Contains(workload.Analyses(), job) }) {
			x.Exclude(needs.DeviceJobs) // analyses belong to the theme jobs
		}
		if verify != "validator" && (verify == "quorum" || x.OneIn("no validator", 2)) {
			x.dismissValidators(t)
		}
	}
}

// testedProducts has tasks under Freivalds' test, which needs no validator.
func (x *focusedDraft) testedProducts() {
	x.Require(needs.DeviceJobs, needs.TestedProducts)
	if x.OneIn("faulty device", 6) {
		x.addFault("gpu-loss")
	}
	x.dismissValidators(x.addTasks())
}

// addGraphJobs adds tasks as the only workload. The caller chooses their jobs.
func (x *focusedDraft) addGraphJobs() *workload.Tasks {
	t := x.addTasks()
	*t = workload.Tasks{
		Workers: t.Workers, Validators: t.Validators, Requesters: t.Requesters, Tasks: x.Int("tasks", 3, 8),
		Deadline: t.Deadline, Priorities: t.Priorities, Burst: min(t.Burst, 4), Verify: needs.Some(x, "strategies", 2, "quorum", "adaptive"),
	}
	x.dismissValidators(t)
	x.Work, x.work, x.Apps = []string{t.Kind()}, []workload.Spec{t}, nil // the users write what the jobs read
	return t
}

func queryJobs() []string { return words("graph.query graph.index graph.view") }

// jobs has tasks that query, index or analyse what users write.
func (x *focusedDraft) jobs() {
	t := x.addGraphJobs()
	if x.OneIn("queries", 3) {
		t.Kernels = queryJobs()
		x.workOn("messages", "messages")
		return
	}
	t.Kernels = needs.Some(x, "analyses", 2, workload.Analyses()...)
	t.Linked = x.Maybe("linked", 2, 40, 90)
	x.focus.Subjects = []string{"goals"}
}

func (x *focusedDraft) publicTasks() {
	x.addWork("compute")
	x.workOn("register")
	if !x.Has(needs.WillingWorkers) && x.OneIn("any requests", 2) {
		x.workOn("compute")
	}
}
