package bench

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/stat/distuv"

	"github.com/lifegraph-os/lgos-sim/results"
)

// TasksTable is the result of the tasks benchmark.
type TasksTable struct {
	Rows     []TasksRow    `json:"rows,omitempty"`
	Overhead []OverheadRow `json:"overhead,omitempty"`
}

// TasksRow pools the runs of one case.
type TasksRow struct {
	TasksCase
	Accepted   Proportion `json:"wrong_accepted"`    // of the tasks
	Standing   Proportion `json:"wrong_standing"`    // of the tasks
	Surviving  Proportion `json:"surviving"`         // of the wrong results that were returned, those that stand
	Formula    *float64   `json:"formula,omitempty"` // for Standing: a prediction for a quorum, a guide for adaptive and validator, and otherwise a bound
	Redundancy float64    `json:"redundancy"`
	OwnShare   float64    `json:"requester_share_percent"`
	Bytes      float64    `json:"bytes_per_task"` // like the next two, the mean over the runs
	WorkerTime float64    `json:"worker_s_per_task"`
	Settling   float64    `json:"settle_p50_s"`
	Runs       []TasksRun `json:"runs"`
}

// Proportion is an estimate with its 95 % confidence interval.
type Proportion struct {
	Value float64 `json:"value"`
	Low   float64 `json:"low"`
	High  float64 `json:"high"`
}

// newProportion returns k of n with the Clopper-Pearson interval.
func newProportion(k, n float64) Proportion {
	p := Proportion{High: 1}
	if n > 0 {
		p.Value = k / n
	}
	if k > 0 {
		p.Low = distuv.Beta{Alpha: k, Beta: n - k + 1}.Quantile(0.025)
	}
	if k < n {
		p.High = distuv.Beta{Alpha: k + 1, Beta: n - k}.Quantile(0.975)
	}
	return p
}

func newTasksRow(c TasksCase, runs []TasksRun, formula float64) TasksRow {
	var sum TasksRun
	for _, r := range runs {
		sum.Settled += r.Settled
		sum.Returned += r.Returned
		sum.Accepted += r.Accepted
		sum.Standing += r.Standing
		sum.Upheld += r.Upheld
		sum.Redundancy += r.Redundancy
		sum.OwnShare += r.OwnShare
		sum.Bytes += r.Bytes
		sum.WorkerTime += r.WorkerTime
		sum.Settling += r.Settling
	}
	n := float64(len(runs))
	row := TasksRow{
		TasksCase: c, Runs: runs, Redundancy: sum.Redundancy / n, OwnShare: sum.OwnShare / n,
		Bytes: sum.Bytes / n, WorkerTime: sum.WorkerTime / n, Settling: sum.Settling / n,
		Accepted: newProportion(sum.Accepted, sum.Settled), Standing: newProportion(sum.Standing, sum.Settled),
		Surviving: newProportion(sum.Upheld, sum.Returned),
	}
	if !math.IsNaN(formula) {
		row.Formula = new(min(formula, 1))
	}
	return row
}

// percent formats a share with two or three significant digits.
func percent(share float64) string {
	if share == 0 {
		return "0"
	}
	return fmt.Sprintf("%.*f", max(0, 1-int(math.Floor(math.Log10(100*share)))), 100*share)
}

func (p Proportion) String() string {
	if p == newProportion(0, 0) {
		return "-"
	}
	return fmt.Sprintf("%s (%s-%s)", percent(p.Value), percent(p.Low), percent(p.High))
}

// String formats one table for each cheating rate.
func (t TasksTable) String() string {
	var b strings.Builder
	const line = "%-10s %5s %21s %21s %8s %16s %10s\n"
	for i, r := range t.Rows {
		if i == 0 || r.Cheat != t.Rows[i-1].Cheat {
			fmt.Fprintf(&b, "A clique cheats on %.4g %% of its jobs. Workers: %d, tasks: %d, runs: %d.\n", 100*r.Cheat, r.Workers, r.Tasks, len(r.Runs))
			fmt.Fprintf(&b, line, "", "Byz.", "wrong when accepted", "wrong at the end", "formula", "still standing", "")
			fmt.Fprintf(&b, line, "strategy", "%", "% of tasks", "% of tasks", "%", "% of all wrong", "redundancy")
		}
		fmt.Fprintf(&b, line, r.Strategy, fmt.Sprintf("%.4g", 100*r.Byzantine), r.Accepted, r.Standing, r.formulaText(), r.Surviving, fmt.Sprintf("%.2f", r.Redundancy))
		b.WriteString(r.unsettledText())
		if r.exceedsBound() {
			fmt.Fprintf(&b, "%-10s is above its bound\n", "")
		}
		if i == len(t.Rows)-1 || r.Cheat != t.Rows[i+1].Cheat {
			b.WriteString(t.costText(r.Cheat) + "\n")
		}
	}
	if audit := t.auditText(); audit != "" {
		b.WriteString("Audits check " + audit + ".\n")
	}
	if len(t.Rows) > 0 {
		b.WriteString("In parentheses: 95 % Clopper-Pearson intervals. They treat results as independent, but one\n" +
			"conviction undoes many, so give rare cheaters several runs. docs/lgos/compute.md has the formulas.\n")
	}
	if slices.ContainsFunc(t.Rows, func(r TasksRow) bool { return r.formulaKind() == guide }) {
		b.WriteString("~ marks a guide. " + guideNote + "\n")
	}
	b.WriteString(overheadText(t.Overhead))
	return b.String()
}

// costText returns a table of what a task costs under each strategy, at one cheating rate.
func (t TasksTable) costText(cheat float64) string {
	var b strings.Builder
	const line = "%-10s %5s %12s %16s %23s %23s\n"
	fmt.Fprintf(&b, "What a task costs%s:\n", strings.TrimSuffix(" in "+t.Rows[0].loadName(), " in "))
	fmt.Fprintf(&b, line, "strategy", "Byz.", "bytes", "worker-seconds", "requester's share, %", "median time to settle")
	for _, r := range where(t.Rows, func(r TasksRow) bool { return r.Cheat == cheat }) {
		fmt.Fprintf(&b, line, r.Strategy, fmt.Sprintf("%.4g", 100*r.Byzantine), results.Amount(r.Bytes, "B"), significant(r.WorkerTime),
			percent(r.OwnShare/100), results.Amount(r.Settling, "s"))
	}
	return b.String()
}

// auditText returns the audit rate, or "" if it is the default.
func (t TasksTable) auditText() string {
	i := slices.IndexFunc(t.Rows, func(r TasksRow) bool { return r.Audit > 0 })
	if i < 0 {
		return ""
	}
	return fmt.Sprintf("%.4g %% of the results", 100*t.Rows[i].Audit)
}

// formulaText returns the formula's value, after a sign for its kind.
func (r TasksRow) formulaText() string {
	if r.Formula == nil {
		return "-"
	}
	return map[formulaKind]string{upperBound: "< ", guide: "~ "}[r.formulaKind()] + percent(*r.Formula)
}

// unsettledText returns a line about the tasks that the row's shares leave out, or "" if there are none.
func (r TasksRow) unsettledText() string {
	asked, settled := r.Tasks*len(r.Runs), 0
	for _, run := range r.Runs {
		settled += int(run.Settled)
	}
	if settled >= asked {
		return ""
	}
	return fmt.Sprintf("%-10s covers the %s of %s tasks that settled\n", "", results.Integer(settled), results.Integer(asked))
}

// JSON encodes the table.
func (t TasksTable) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(t, "", " ")
	return append(b, '\n'), err
}

// measures converts the rows. Only the overhead is timed; the rest are counts.
func (t *TasksTable) measures() (out []results.Measure) {
	for _, row := range t.Rows {
		size := fmt.Sprintf("%d tasks", row.Tasks)
		if row.Workers != row.defaultWorkers() { // baselines up to v0.5 have the default, and do not name it
			size += fmt.Sprintf("/%d workers", row.Workers)
		}
		if row.Audit > 0 {
			size += fmt.Sprintf("/%.4g audit", row.Audit)
		}
		if load := row.loadName(); load != "" {
			size += "/" + load
		}
		for _, r := range row.Runs {
			name := fmt.Sprintf("%s/%.4g byzantine/%.4g cheat/%s/seed %d/", row.Strategy, row.Byzantine, row.Cheat, size, r.Seed)
			out = append(out, count(name+"wrong results standing", "", "lower", r.Standing), count(name+"redundancy", "", "lower", r.Redundancy))
			out = append(out, digest(name+"digest", r.Digest)...)
		}
	}
	for _, r := range t.Overhead {
		out = append(out, noisy(results.Timed, fmt.Sprintf("%d nodes/%s/cpu", r.Nodes, r.Load), "s", r.CPU)...)
	}
	return out
}
