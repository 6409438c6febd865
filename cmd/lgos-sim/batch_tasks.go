package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/measure/confidence"
	"github.com/lifegraph-os/lgos-sim/results"
)

// taskTimesOfSeeds prints the task times of several seeds of a scenario. Tasks of one run share a network and queues, so the
// intervals are over runs. In full, it adds the parts of the time and the comparison with computing locally.
func (p *printer) taskTimesOfSeeds(records []*results.Record, inFull bool) {
	var all results.Delay
	var names []string
	for _, r := range records {
		d, _ := r.Delay(settleTime)
		all.Asked += d.Asked
		all.Finished += d.Finished
		all.Failed += d.Failed
		all.Open += d.Open
		all.Excused += d.Excused
		for _, part := range r.TaskTimes() {
			if !slices.Contains(names, part.Name) {
				names = append(names, part.Name)
			}
		}
	}
	if len(records) < 2 || all.Asked == 0 {
		return
	}
	text := records[0].Scenario + ": " + all.Counts("settled")
	if all.Finished > 0 {
		text += "; means over seeds ± 95 % confidence"
	}
	p.row("tasks   ", text)
	if !inFull {
		p.percentilesOfSeeds(records, settleTime)
		p.costOfSeeds(records)
		return
	}
	for _, name := range append(names, localTime) {
		p.percentilesOfSeeds(records, name)
	}
	p.costOfSeeds(records)
	p.sharingOfSeeds(records)
}

// costOfSeeds prints the mean of the runs' costs of a task, if any run has one.
func (p *printer) costOfSeeds(records []*results.Record) {
	var bytes, seconds []float64
	for _, r := range records {
		if cost, ok := r.TaskCost(); ok {
			bytes, seconds = append(bytes, cost.Bytes), append(seconds, cost.WorkerSeconds)
		}
	}
	if len(bytes) > 0 {
		p.row("        ", results.TaskCost{Bytes: confidence.Of(bytes).Mean, WorkerSeconds: confidence.Of(seconds).Mean}.String())
	}
}

// percentilesOfSeeds prints one row of task times, if any run has them.
func (p *printer) percentilesOfSeeds(records []*results.Record, name string) {
	line := fmt.Sprintf("        %-15s", taskRowName(name))
	for _, percent := range []float64{50, 90, 99} {
		var values []float64
		for _, r := range records {
			if d, _ := r.Distribution(name); d.Count > 0 {
				values = append(values, d.At(percent/100))
			}
		}
		if len(values) == 0 {
			return
		}
		x := confidence.Of(values)
		margin := "?"
		if len(values) > 1 {
			margin = results.Amount(x.Margin, "s")
		}
		line += fmt.Sprintf("  p%g %7s ± %-8s", percent, results.Amount(x.Mean, "s"), margin)
	}
	fmt.Fprintln(p, strings.TrimRight(line, " "))
}

// sharingOfSeeds says whether sharing was faster for most tasks. A task that failed or is still open counts against it.
func (p *printer) sharingOfSeeds(records []*results.Record) {
	if slices.ContainsFunc(records, func(r *results.Record) bool { return r.LocalComparison() == results.NoVerdictOnSharing }) {
		p.row("        ", results.NoVerdictOnSharing)
		return
	}
	var shares []float64
	for _, r := range records {
		local, _ := r.Distribution(localTime)
		all, _ := r.Delay(settleTime)
		won := float64(local.Count)
		v, _ := r.Verdict("compute")
		for _, m := range v.Metrics {
			if m.Name == "tasks faster locally" {
				won -= m.Value
			}
		}
		if tasks := local.Count + all.Failed + all.Open; tasks > 0 {
			shares = append(shares, 100*won/float64(tasks))
		}
	}
	hasLocalTimes := slices.ContainsFunc(records, func(r *results.Record) bool { return r.LocalComparison() != "" })
	if len(shares) < 2 || !hasLocalTimes {
		return
	}
	x := confidence.Of(shares)
	verdict := "no clear winner"
	switch {
	case x.Mean-x.Margin > 50:
		verdict = "sharing wins"
	case x.Mean+x.Margin < 50:
		verdict = "computing locally wins"
	}
	p.row("        ", fmt.Sprintf("sharing was faster for %.0f ± %.0f %% of the tasks: %s", x.Mean, x.Margin, verdict))
}
