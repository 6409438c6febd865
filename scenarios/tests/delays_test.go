package tests_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	delayHosts = `
duration: 12s
network: {latency: 10ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 3, role: member, device: laptop}
`
	// No worker has the device of this task.
	hopelessTask = "{at: 3s, by: ann, do: run_task, as: sum, with: {name: prefixsum.u32, input: [1], devices: [hidden], deadline: %s}, reply: %s}"
	publicTask   = "steps: [{at: 3s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: [1], quorum: 1, workers: 1}, reply: %s}]"
	threeTasks   = "\nwork: [{kind: tasks, requesters: [bob], workers: [rest], tasks: 3, kernels: [prefixsum.u32]}]"
	oneWrite     = "steps: [{at: 5s, by: ann, do: create_channel, with: {name: a}}]"
	beaconsLeave = `  - {name: servers, count: 3, beacon: true}
spaces: [club]
placements: [{space: club, on: [servers]}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: a}, reply: final}
  - {at: 11s, by: ann, do: create_channel, with: {name: b}, reply: [accepted, final]}
faults: [{kind: offline, groups: [servers], begin: 10s, lasting: true}]`
)

func hopeless(deadline, reply string, later ...string) string {
	return "steps: [" + strings.Join(append([]string{fmt.Sprintf(hopelessTask, deadline, reply)}, later...), ", ") + "]"
}

func lastingFault(kind, group string) string {
	return fmt.Sprintf("\nfaults: [{kind: %s, groups: [%s], begin: 3500ms, end: 4500ms, lasting: true}]", kind, group)
}

func runDelays(t *testing.T, text string) *results.Record {
	t.Helper()
	return &runStory(t, delayHosts+text, scenarios.Settings{Device: "cpu"}).Record
}

// Each story leaves some work unfinished. Every percentile of its run must then have counts, and exceed any upper bound
// exactly if work failed. Open work exceeds only the bounds that it has outlasted.
func TestEveryPercentileShowsWhatItLeftOut(t *testing.T) {
	const settle = "time to settle"
	for name, c := range map[string]struct{ story, measure, want string }{
		"deadline":          {hopeless("2s", "any") + threeTasks, settle, "3 of 4 finished, 1 failed: 1 missed the deadline"},
		"restart":           {hopeless("9s", "any", "{by: ann, do: crash}", "{by: ann, do: restart}"), settle, "1 failed: 1 missed the deadline"},
		"open task":         {hopeless("10m", "accepted"), settle, "0 of 1 finished, 1 open"},
		"no quorum":         {fmt.Sprintf(publicTask, "any"), settle, "1 failed: 1 got no quorum"},
		"expected public":   {fmt.Sprintf(publicTask, "no-quorum"), settle, "1 excused: 1 expected to fail"},
		"expected":          {hopeless("2s", "failed") + threeTasks, settle, "3 of 4 finished, 1 excused: 1 expected to fail"},
		"expected later":    {hopeless("2s", "any", "{at: 9s, by: ann, do: task_status, with: {task: $sum.task}, reply: deadline}"), settle, "1 expected to fail"},
		"cancelled":         {hopeless("9s", "any", "{by: ann, do: cancel_task, with: {task: $sum.task}}"), settle, "1 excused: 1 cancelled"},
		"requester down":    {hopeless("2s", "any", "{by: ann, do: crash}"), settle, "1 excused: 1 at a host that was down"},
		"requester cut off": {hopeless("2s", "any") + lastingFault("offline", "ann"), settle, "1 excused: 1 outside the core"},
		"denied":            {"steps: [{at: 3s, by: bob, do: revoke, with: {who: [ann]}, reply: rights}]", "time to durable", "1 excused: 1 denied"},
		"replica down":      {oneWrite + lastingFault("power-loss", "bob"), "delivery", "10 excused: 10 at a host that was down"},
		"replica cut off":   {oneWrite + lastingFault("offline", "bob"), "delivery", "10 excused: 10 outside the core"},
		"not durable":       {beaconsLeave, "time to durable", "1 of 11 finished, 10 open"}, // the core's probes make nine writes
		"not final":         {beaconsLeave, "time until final", "1 of 2 finished, 1 open"},
	} {
		t.Run(name, func(t *testing.T) {
			r := runDelays(t, c.story)
			d, _ := r.Delay(c.measure)
			if got := d.Counts("finished") + ": " + d.Why(); !strings.Contains(got, c.want) {
				t.Errorf("want %q, got %q", c.want, got)
			}
			checkDelayCounts(t, r)
			checkUpperBounds(t, c.story, r.Delays)
		})
	}
}

func checkDelayCounts(t *testing.T, r *results.Record) {
	for _, v := range r.Verdicts {
		for _, m := range v.Metrics {
			name, isMedian := strings.CutSuffix(m.Name, " p50")
			if d, _ := r.Delay(name); isMedian && d.Finished == 0 {
				t.Errorf("%s has percentiles but no counts", name)
			}
		}
	}
	for _, d := range r.Delays {
		values, kept := r.Distribution(d.Name)
		if d.Asked != d.Finished+d.Failed+d.Open+d.Excused || kept && (values.Count != d.Finished || values.Total > d.Asked) {
			t.Errorf("%+v does not add up, or differs from its distribution's %d of %d", d, values.Count, values.Total)
		}
	}
}

func checkUpperBounds(t *testing.T, story string, all []results.Delay) {
	story += "\nassert:\n"
	for _, d := range all {
		story += fmt.Sprintf("  - {metric: %[1]s/%[2]s p100, below: 1h}\n  - {metric: %[1]s/%[2]s p100, below: 1s}\n", d.Checker, d.Name)
	}
	v, _ := runDelays(t, story).Verdict("assertions")
	for i, d := range all {
		if violated := v.Properties[2*i].Violated > 0; violated != (d.Failed > 0) {
			t.Errorf("%s, %s: bound of an hour violated: %v", d.Name, d.Counts("finished"), violated)
		}
		tight, violated := v.Focus(v.Properties[2*i+1].ID)
		if late := violated && tight.FirstViolation().Got == "unfinished work"; late != (d.Failed+d.Open > 0) {
			t.Errorf("%s, %s: bound of a second violated by unfinished work: %v", d.Name, d.Counts("finished"), late)
		}
	}
}

// Bob's three tasks settle, and Ann's fails.
func TestLateWorkRanksLast(t *testing.T) {
	cases := []struct {
		assertion string
		violated  int
	}{
		{"p50, below: 1s", 0}, {"p50, below: 1ms", 1}, {"p90, at_most: 1h", 1}, {"p90, above: 1ms", 0}, {"count, equals: 3", 0},
		{"p100, groups: [bob], below: 1s", 0}, {"p50, groups: [ann], below: 1h", 1},
	}
	story := hopeless("2s", "any") + threeTasks + "\nassert:\n"
	for _, c := range cases {
		story += "  - {metric: time to settle " + c.assertion + "}\n"
	}
	v, _ := runDelays(t, story).Verdict("assertions")
	for i, c := range cases {
		if p := v.Properties[i]; p.Checked != 1 || p.Violated != c.violated {
			t.Errorf("%s: %s", c.assertion, p.Counts())
		}
	}
	if !strings.Contains(v.Why, "1 of 4 count as too late (1 missed the deadline)") {
		t.Errorf("the failure does not say why: %s", v.Why)
	}
}

func TestOpenDeliveries(t *testing.T) {
	story := delayHosts + oneWrite + "\nfaults: [{kind: offline, groups: [bob], begin: 4s, end: 11s}]"
	r := runStory(t, story, scenarios.Settings{Device: "cpu", Until: &sim.Key{At: 9 * time.Second}}).Record
	for name, want := range map[string]string{
		"delivery": "3 of 4 made, 1 open", "time to 50% of hosts": "1 of 1 made", "time to 100% of hosts": "0 of 1 made, 1 open",
	} {
		if d, _ := r.Delay(name); d.Counts("made") != want {
			t.Errorf("%s: want %s, got %s", name, want, d.Counts("made"))
		}
	}
}

func TestRemedyIfEveryTaskFails(t *testing.T) {
	for setting, want := range map[string]string{"deadline: 500ms": "3 tasks missed the deadline", "lease: 100ms, retries: 0": "3 tasks ran out of retries"} {
		slowWorkers := strings.Replace(delayHosts, "laptop", "hidden", 1)
		work := strings.Replace(threeTasks, "tasks: 3", "tasks: 3, "+setting, 1)
		why := runStory(t, slowWorkers+work, scenarios.Settings{Device: "cpu"}).Record.Grade().Why
		if !strings.Contains(why, want) || !strings.Contains(why, "lease") {
			t.Errorf("%s: %s", setting, why)
		}
	}
}
