//go:build !lean

package main

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// directedEvidence is what a directed sweep adds to the explanation of its failure. The zero value adds nothing.
type directedEvidence struct {
	shrunk          string // the file of the shrunk plan
	changedLines    explain.ChangedLines
	firstDifference explain.FirstDifference
}

// findCause shrinks the failing run of a directed sweep, and prints where it first differs from --since, which it builds in temp.
// All runs use the working folder's node, so the command needs no rebuild. The failure stands whatever goes wrong here.
func (f *sweepFlags) findCause(ctx context.Context, p *printer, d *search.Director, run *search.DirectedRun, finding *triage.Finding, temp string) directedEvidence {
	e := directedEvidence{changedLines: d.ChangedLines(ctx)}
	if f.explain == 0 || run.Record.Problem.Hung() || ctx.Err() != nil {
		return e
	}
	tell := func(label, text string) {
		p.row(fmt.Sprintf("        %-8s", label), text)
		finding.Details = append(finding.Details, triage.Fact{Label: label, Text: text})
	}
	file := unusedName(filepath.Join(f.out, finding.Folder, shrunkName), nil)
	s, err := f.shrinkDirected(ctx, d, run, file)
	if err != nil {
		tell("shrunk", "no: "+err.Error())
		return e
	}
	e.shrunk = file
	tell("shrunk", fmt.Sprintf("to %v; %s", s.After, s.Luck()))
	fmt.Fprintln(p, "        replay  lgos-sim replay "+shell.Path(file))
	fmt.Fprintf(p, "  building %s…\n", f.since)
	base, err := basePredecessor(ctx, f.since, temp)
	if err != nil {
		tell("change", fmt.Sprintf("%s cannot be built: %s", f.since, firstComplaint(err)))
		return e
	}
	e.firstDifference = base.FirstDifference(ctx, d)
	failure, _ := s.Record.Failure(finding.Kind.Name()) // a panic has no verdict
	cause, err := e.firstDifference(s.Plan, s.Record, &failure)
	if err != nil {
		tell("change", err.Error())
		return e
	}
	tell("cause", cause)
	return e
}

// shrinkDirected shrinks a run for at most explainTimeout, and saves the result.
func (f *sweepFlags) shrinkDirected(ctx context.Context, d *search.Director, run *search.DirectedRun, file string) (*search.Shrunk, error) {
	plan, err := scenarios.ReadPlan(results.PlanName, run.Plan)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, explainTimeout)
	defer cancel()
	s, err := search.Shrink(plan, search.Shrinking{Context: ctx, Checker: search.Failures(run.Record)[0].Name(), Was: run.Record, Jobs: f.jobs, Run: d.Run})
	if err != nil {
		return nil, err
	}
	if s.Robust != nil {
		err = saveShrunk(unusedName(robustName(file), nil), s.Robust, run.Name)
	}
	return s, firstError(err, saveShrunk(file, s, run.Name))
}
