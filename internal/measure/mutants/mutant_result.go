package mutants

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/excerpt"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Status is the outcome of testing a mutant.
type Status string

const (
	Killed   Status = "killed"   // the predicted checker failed, and no checker that must be silent did
	Survived Status = "survived" // nothing failed
	Wrong    Status = "wrong"    // the predicted checker passed but another failed, or one failed that must be silent
	Stale    Status = "stale"    // it no longer applies to the source
	Undone   Status = "undone"   // its runs could not be completed
	Retired  Status = "retired"  // the build waives the conformance rule that catches it

	green      Status = "green" // a harmless edit passed all its runs
	falseAlarm Status = "alarm" // a harmless edit did not pass a run
)

// Fate is the result of testing one mutant.
type Fate struct {
	Name      string          `json:"name"`
	About     string          `json:"about"`
	File      string          `json:"file"`
	Scenario  string          `json:"scenario"`
	CaughtBy  string          `json:"caught_by"`                    // the predicted checker
	Predicted string          `json:"predicted_property,omitempty"` // if the mutant's file names one
	Property  string          `json:"property,omitempty"`           // the property whose violation killed it
	Status    Status          `json:"status"`
	By        []string        `json:"by"`     // checkers that failed
	Silent    []string        `json:"silent"` // checkers that must not fail
	Seed      int             `json:"seed"`   // the last seed that was run
	Why       string          `json:"why"`    // the failing checker's reason, or why the mutant could not be tested
	Replay    string          `json:"replay"` // the command line, for a binary with the bug
	CPU       results.Seconds `json:"cpu_s"`  // of all its runs, including those that passed
	Took      results.Seconds `json:"took_s"` // including the build
	Cells     []string        `json:"cells"`  // its row of the matrix: killed, failed, silent, loud, or empty
}

// Report is the result of testing a folder of mutants.
type Report struct {
	Dir         string          `json:"dir"`
	Checkers    []string        `json:"checkers"`      // the columns of the matrix
	Detection   Detection       `json:"detection"`     // statistics of the killed mutants
	Against     []string        `json:"against"`       // differences from the recorded detections
	Missing     []string        `json:"missing"`       // mutants without a recorded detection
	Runs        int             `json:"baseline_runs"` // number of runs of the unmutated binary
	Red         []string        `json:"baseline_red"`  // baseline runs that did not pass; if there are any, no mutant is reported
	Mutants     []Fate          `json:"mutants"`
	LeftOut     []string        `json:"left_out,omitempty"` // mutants whose scenario is ruled out, with the reason
	Interrupted bool            `json:"interrupted"`
	Took        results.Seconds `json:"took_s"`
}

// failures returns the checkers that failed a run, with their reasons.
func failures(r *results.Record, output string) (by []string, reasons map[string]string) {
	reasons = map[string]string{}
	fail := func(who, why string) {
		by = append(by, who)
		reasons[who] = why
	}
	if r == nil {
		if strings.Contains(output, "panic") {
			fail(search.Panic, output)
		}
		return by, reasons
	}
	for _, v := range r.Verdicts {
		if v.Outcome == results.Fail && !slices.Contains(r.Expect, "fail "+v.Checker) {
			fail(v.Checker, v.Why)
		}
	}
	if k, ok := search.ProblemKind(r); ok {
		fail(k.Checker, r.Why)
	}
	return by, reasons
}

// verdict classifies one run of a mutant by which checkers failed and whether that was predicted.
func verdict(m *Mutant, r *results.Record, output string) (s Status, by []string, why string) {
	by, reasons := failures(r, output)
	if r == nil && len(by) == 0 {
		return Undone, nil, output
	}
	if m.CaughtBy == harmless {
		return harmlessVerdict(r, by, output)
	}
	loud := slices.IndexFunc(by, func(c string) bool { return slices.Contains(m.Silent, c) })
	switch {
	case loud >= 0:
		return Wrong, by, by[loud] + " must be silent: " + reasons[by[loud]]
	case slices.Contains(by, m.CaughtBy) && m.Property != "":
		if v, ok := r.Failure(m.Property); ok {
			return Killed, by, v.Why
		}
		return Wrong, by, m.Property + " holds, but " + results.Attribute(m.CaughtBy, reasons[m.CaughtBy])
	case slices.Contains(by, m.CaughtBy):
		return Killed, by, reasons[m.CaughtBy]
	case len(by) > 0:
		return Wrong, by, by[0] + ": " + reasons[by[0]]
	case r != nil && r.Outcome == results.Unknown:
		return Survived, nil, "the run was cut: " + r.Why
	}
	return Survived, nil, "every checker passed"
}

// harmlessVerdict classifies one run of a harmless edit.
func harmlessVerdict(r *results.Record, by []string, output string) (Status, []string, string) {
	if r == nil {
		return falseAlarm, by, output
	}
	if g := r.Grade(); g.Outcome != results.Pass {
		return falseAlarm, by, results.Attribute(g.Name, g.Why)
	}
	return green, nil, "every checker passed"
}

// catchingProperty returns the property that killed a mutant in a run: the predicted one, or else the first that the
// predicted checker found violated. It is empty if the mutant was not caught by a checker.
func catchingProperty(m *Mutant, r *results.Record) string {
	if r == nil {
		return ""
	}
	v, _ := r.Failure(cmp.Or(m.Property, m.CaughtBy))
	return v.FirstViolation().Property
}

// Count returns the number of mutants with a status.
func (r *Report) Count(s Status) (n int) {
	for i := range r.Mutants {
		if r.Mutants[i].Status == s {
			n++
		}
	}
	return n
}

// ExitCode returns 0 if the baseline passed and every mutant was killed, retired or, if harmless, stayed green; 2 if testing was
// interrupted or there was no mutant to run, and 1 otherwise.
func (r *Report) ExitCode() int {
	switch {
	case len(r.Red) > 0 || len(r.Missing) > 0:
		return 1
	case r.Interrupted || len(r.Mutants) == 0:
		return 2
	case r.Count(Killed)+r.Count(green)+r.Count(Retired) < len(r.Mutants):
		return 1
	}
	return 0
}

// JSON encodes the report.
func (r *Report) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(r, "", "  ")
	return append(b, '\n'), err
}

// Text returns a table of at most 100 columns, with a line for each mutant and the reason for each that was not killed.
func (r *Report) Text() string {
	var b strings.Builder
	if r.Runs > 0 {
		fmt.Fprintf(&b, "baseline  %d of %d runs of the unmutated binary pass\n", r.Runs-len(r.Red), r.Runs)
	}
	for _, red := range r.Red {
		excerpt.Wrap(&b, "          ", red)
	}
	if len(r.Mutants) > 0 {
		fmt.Fprintf(&b, "%-9s %-31s %-15s %4s %6s  %s\n", "fate", "mutant", "scenario", "seed", "cpu", heads(r.Checkers))
	}
	for i := range r.Mutants {
		f := &r.Mutants[i]
		scenario := strings.TrimSuffix(path.Base(f.Scenario), ".yaml")
		line := fmt.Sprintf("%-9s %-31s %-15s %4d %5.1fs  %s", f.Status, excerpt.Clip(f.Name, 31), excerpt.Clip(scenario, 15), f.Seed, float64(f.CPU)/1e9, marks(f.Cells))
		b.WriteString(strings.TrimRight(line, " ") + "\n")
		if f.Status == falseAlarm {
			excerpt.Wrap(&b, "          ", "a harmless edit must pass, but "+f.Why)
		} else if f.Status == Retired {
			excerpt.Wrap(&b, "          ", f.Why)
		} else if f.Status != Killed && f.Status != green {
			excerpt.Wrap(&b, "          ", "predicted "+cmp.Or(f.Predicted, f.CaughtBy)+"; "+f.Why)
		} else if f.Property != "" {
			excerpt.Wrap(&b, "          ", "caught by "+f.Property)
		}
	}
	if len(r.Mutants) > 0 {
		fmt.Fprintf(&b, "%-70s  %s\n", "killed of them", totals(r))
		b.WriteString("K killed it, as predicted   x failed too   · silent, as it must be   ! must be silent and is not\n")
	}
	var parts []string
	for _, s := range []Status{Killed, green, Retired, falseAlarm, Survived, Wrong, Stale, Undone} {
		if n := r.Count(s); n > 0 || s == Killed && r.Count(green) == 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, s))
		}
	}
	fmt.Fprintf(&b, "%d mutants: %s, in %.0f s\n", len(r.Mutants), strings.Join(parts, ", "), float64(r.Took)/1e9)
	for _, line := range r.LeftOut {
		excerpt.Wrap(&b, "", "left out "+line)
	}
	if d := r.Detection; d.Killed > 0 {
		fmt.Fprintf(&b, "detection: %.1f %% killed; median %d seeds (most %d), %.1f CPU-seconds (most %.1f)\n", d.Rate, d.Seeds, d.MostSeeds,
			float64(d.CPU)/1e9, float64(d.MostCPU)/1e9)
	}
	for _, line := range r.Against {
		excerpt.Wrap(&b, "", line)
	}
	if len(r.Missing) > 0 {
		excerpt.Wrap(&b, "", "no detection is kept of "+strings.Join(r.Missing, ", ")+": run them with --keep")
	}
	if r.Interrupted {
		b.WriteString("interrupted\n")
	}
	return b.String()
}
