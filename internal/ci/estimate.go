package ci

import (
	"slices"
	"strings"
	"time"
)

// margin is the factor by which an estimate of the budget exceeds the expected time.
const margin = 1.25

// work is the measured and the expected time of a run.
type work struct {
	took     time.Duration
	cost     time.Duration // from the table of the built-in scenarios; 0 if it is not known
	finished bool
}

// sufficientBudget estimates the budget in which all plans and scenarios would have run, or returns 0 if the budget
// stopped none.
func (r *runner) sufficientBudget() time.Duration {
	cutByBudget := func(t Trial) bool { return t.unfinished && (t.Why == cutBudget || t.Why == cutShare) }
	if !slices.ContainsFunc(slices.Concat(r.report.Plans, r.report.Scenarios), cutByBudget) {
		return 0
	}
	var all []work
	for _, t := range r.report.Plans {
		all = append(all, work{took: t.took, finished: !t.unfinished})
	}
	plans := expectedTimes(all)
	all = nil
	for i, t := range r.report.Scenarios {
		all = append(all, work{took: t.took, cost: r.chosen[i].entry.CostAt(t.nodes), finished: !t.unfinished})
	}
	return budgetFor(slices.Concat(plans, expectedTimes(all)), r.Jobs, r.Budget)
}

// typicalRun is the time that is assumed of a run of which nothing is known.
const typicalRun = 2 * time.Second

// expectedTimes returns how long each run takes on this machine. The table's costs are scaled by the median speed of the
// runs that finished: one that had to compile a build says little about the others. A run without a cost is taken to be
// an average one, and one that was stopped to have been half done.
func expectedTimes(all []work) []time.Duration {
	var total time.Duration
	finished := 0
	ratios := []float64{1} // the speed of the table's machine counts as one measurement
	for _, w := range all {
		if w.finished {
			finished++
			total += w.took
		}
		if w.finished && w.cost > 0 {
			ratios = append(ratios, float64(w.took)/float64(w.cost))
		}
	}
	average := typicalRun
	if finished > 0 {
		average = total / time.Duration(finished)
	}
	slices.Sort(ratios)
	slowness := ratios[len(ratios)/2]
	times := make([]time.Duration, len(all))
	for i, w := range all {
		switch {
		case w.finished:
			times[i] = w.took
		case w.cost > 0:
			times[i] = max(time.Duration(slowness*float64(w.cost)), 2*w.took)
		default:
			times[i] = max(average, 2*w.took)
		}
	}
	return times
}

// budgetFor returns the budget in which runs of these times finish on so many cores. It is more than the budget that
// did not suffice, and a round number.
func budgetFor(times []time.Duration, jobs int, tooShort time.Duration) time.Duration {
	var total, longest time.Duration
	for _, t := range times {
		total += t
		longest = max(longest, t)
	}
	search := total/time.Duration(jobs) + longest
	if longest > minRunTime {
		search += (runDivisor - 1) * longest // see runLimit
	}
	needed := time.Duration(margin * max(float64(search)/(1-reserved/2), float64(tooShort)))
	unit := time.Minute
	if needed < time.Minute {
		unit = 10 * time.Second
	}
	return needed.Truncate(unit) + unit
}

// advice says what budget would suffice, or returns "".
func (r *Report) advice() string {
	if r.Needed == 0 {
		return ""
	}
	text := r.Needed.String()
	if strings.HasSuffix(text, "m0s") {
		text = strings.TrimSuffix(text, "0s")
	}
	return "--budget " + text + " should suffice on this machine; or split the work with --shard"
}
