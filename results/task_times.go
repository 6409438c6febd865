package results

import (
	"fmt"
	"slices"
	"strings"
)

// TaskTimes returns the distribution of the time to settle, followed by those of its parts. It is empty if no task settled.
func (r *Record) TaskTimes() (times []Distribution) {
	for _, name := range []string{"time to settle", "task waiting time", "task transfer time", "task computing time", "task verification time"} {
		d, _ := r.Distribution(name)
		if d.Count > 0 {
			times = append(times, d)
		}
	}
	return times
}

// LocalComparison says whether the requesters would have been faster on their own. It is empty if no task ran on a device.
func (r *Record) LocalComparison() string {
	local, _ := r.Distribution("time to compute locally")
	if local.Count == 0 {
		return ""
	}
	verdict, _ := r.Verdict("compute")
	count := func(name string) int {
		i := slices.IndexFunc(verdict.Metrics, func(m Metric) bool { return m.Name == name })
		if i < 0 {
			return 0
		}
		return int(verdict.Metrics[i].Value)
	}
	winner, tasks := "computing locally would have been faster", count("tasks faster locally")
	if 2*tasks < local.Count {
		winner, tasks = "sharing was faster", local.Count-tasks
	}
	noun := "tasks"
	if all, _ := r.Delay("time to settle"); all.Finished < all.Asked {
		noun = "settled tasks, but " + Integer(all.Asked-all.Finished) + " did not settle"
	}
	text := fmt.Sprintf("%s for %s of %s %s; locally, p50 is %s", winner, Integer(tasks), Integer(local.Count), noun, Amount(local.At(0.5), local.Unit))
	if count("tasks without a local device") > 0 {
		text += ", if a requester without a device had its worker's"
	}
	return text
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
	for i := range times {
		times[i].Total = times[0].Total // a task that did not settle has no parts either
	}
	f := figure{ID: v.ID + "-tasks", Title: "Time for a task to settle"}
	f.plotDistributions(times)
	f.Caption = "The share of tasks by the time that they took, in all and in each part." + v.unfinished(times[0].Name)
	if local := v.LocalComparison(); local != "" {
		f.Caption += " In this run, " + local + "."
	}
	for _, w := range v.Warnings {
		if aboutProfile(w) {
			f.Caption += " The profile " + w + "."
		}
	}
	return f
}
