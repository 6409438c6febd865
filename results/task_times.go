package results

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// localTime names the measure of how long a settled task would have taken its requester.
const localTime = "time to compute locally"

// taskParts names the measures that add up to a task's time to settle.
var taskParts = []string{"task waiting time", "task transfer time", "task computing time", "task verification time"}

// TaskTimes returns the distribution of the time to settle, followed by those of its parts. It is empty if no task settled.
func (r *Record) TaskTimes() (times []Distribution) {
	for _, name := range append([]string{"time to settle"}, taskParts...) {
		d, _ := r.Distribution(name)
		if d.Count > 0 {
			times = append(times, d)
		}
	}
	return times
}

// computeMetric returns a metric of the checker compute.
func (r *Record) computeMetric(name string) (value float64, ok bool) {
	verdict, _ := r.Verdict("compute")
	i := slices.IndexFunc(verdict.Metrics, func(m Metric) bool { return m.Name == name })
	if i < 0 {
		return 0, false
	}
	return verdict.Metrics[i].Value, true
}

// TaskCost is what a run spent for each task that settled.
type TaskCost struct {
	WorkerSeconds float64
	Bytes         float64 // for each private task; 0 if none settled, since a public one travels as operations to every replica
}

// TaskCost returns false if no task settled.
func (r *Record) TaskCost() (c TaskCost, ok bool) {
	c.Bytes, _ = r.computeMetric("bytes per private task")
	c.WorkerSeconds, ok = r.computeMetric("worker time per task")
	return c, ok
}

// String returns a sentence without a full stop.
func (c TaskCost) String() string {
	seconds, _ := strconv.ParseFloat(fmt.Sprintf("%.3g", c.WorkerSeconds), 64) // three digits, without an exponent
	text := strconv.FormatFloat(seconds, 'f', -1, 64) + " worker-seconds"
	if c.Bytes > 0 {
		text = Amount(c.Bytes, "B") + " and " + text
	}
	return "a task cost " + text + " on average"
}

// NoVerdictOnSharing stands for the comparison with computing locally, where that would rest on round numbers.
const NoVerdictOnSharing = "no verdict on sharing: it needs a measured device, such as xeon, for requesters and workers"

// HasMeasuredTasks reports whether tasks ran on devices, and all their times, local and shared, are from measured profiles.
func (r *Record) HasMeasuredTasks() bool {
	local, _ := r.Distribution(localTime)
	measured, _ := r.computeMetric("tasks between measured devices")
	return local.Count > 0 && int(measured) == local.Count
}

// LocalComparison says whether the requesters would have been faster on their own. It is empty if no task ran on a device.
func (r *Record) LocalComparison() string {
	local, _ := r.Distribution(localTime)
	switch {
	case local.Count == 0:
		return ""
	case !r.HasMeasuredTasks():
		return NoVerdictOnSharing
	}
	faster, _ := r.computeMetric("tasks faster locally")
	winner, tasks := "computing locally would have been faster", int(faster)
	if 2*tasks < local.Count {
		winner, tasks = "sharing was faster", local.Count-tasks
	}
	all, _ := r.Delay("time to settle")
	noun := "tasks"
	switch {
	case local.Count < all.Finished: // the others needed no device, or settled without an honest worker's result
		noun = "comparable tasks among the " + Integer(all.Finished) + " that settled"
	case all.Finished < all.Asked:
		noun = "settled tasks"
	}
	if all.Finished < all.Asked {
		noun += ", but " + Integer(all.Asked-all.Finished) + " did not settle"
	}
	return fmt.Sprintf("%s for %s of %s %s; locally, p50 is %s", winner, Integer(tasks), Integer(local.Count), noun, Amount(local.At(0.5), local.Unit))
}

// SoftwareRenderer follows the name of a device profile in the warning that it is not of a GPU.
const SoftwareRenderer = " was measured on a software renderer, and says nothing about a real GPU"

// ProfileFallback ends the warning that some of a device profile's times are not those of its adapter.
const ProfileFallback = ", which its adapter may not run"

// aboutProfile reports whether a warning says that a device profile's times are not those of a GPU.
func aboutProfile(warning string) bool {
	return strings.HasSuffix(warning, SoftwareRenderer) || strings.HasSuffix(warning, ProfileFallback)
}

// taskTimes plots the time to settle and its parts.
func (v *runView) taskTimes(times []Distribution) figure {
	times[0] = v.ofAllAsked(times[0])
	settled := times[0].Count
	for i := range times[1:] {
		times[1+i].Total = settled
	}
	f := figure{ID: v.ID + "-tasks", Title: "Time for a task to settle"}
	f.plotDistributions(times)
	f.Caption = "The share of the settled tasks by the time that they took, in all and in each part." + v.unfinished(times[0].Name)
	if last := times[len(times)-1]; last.Count < settled {
		f.Caption += fmt.Sprintf(" The parts leave out the %s that settled without an honest worker's result.", Integer(settled-last.Count))
	}
	if cost, ok := v.TaskCost(); ok {
		f.Caption += " Here " + cost.String() + "."
	}
	switch local := v.LocalComparison(); local {
	case "":
	case NoVerdictOnSharing:
		f.Caption += " There is " + local + "."
	default:
		f.Caption += " In this run, " + local + "."
	}
	for _, w := range v.Warnings {
		if aboutProfile(w) {
			f.Caption += " The profile " + w + "."
		}
	}
	return f
}
