//go:build !lean

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

const (
	defaultExplained = 8           // of --explain, and as many as ci explains
	explainTimeout   = time.Minute // for one finding
)

// determinismChecker is the checker of a finding whose run had another digest when it was repeated.
const determinismChecker = "determinism"

// writePage explains the first findings of a page, new ones before older ones, and writes it to --out. It also writes the page
// before it repeats any run, in case the process is killed.
func (f *sweepFlags) writePage(ctx context.Context, p *printer, page *triage.Page, limits scenarios.Limits, e directedEvidence) error {
	slices.SortStableFunc(page.Findings, func(a, b triage.Finding) int { return cmp.Compare(a.Status, b.Status) })
	var chosen []*triage.Finding
	for i := range page.Findings {
		finding := &page.Findings[i]
		finding.Unexplained = cmp.Or(finding.Unexplained, f.whyUnexplained(finding, len(chosen)))
		if finding.Unexplained == "" {
			finding.Unexplained = "the sweep ended before it had explained the finding"
			chosen = append(chosen, finding)
		}
	}
	err := f.savePage(page)
	if err != nil || len(chosen) == 0 || ctx.Err() != nil {
		return err
	}
	fmt.Fprintf(p, "  explaining %s…\n", plural(len(chosen), "finding"))
	for _, finding := range chosen {
		finding.Explanation, err = explainSaved(ctx, filepath.Join(f.out, finding.Folder), finding.Kind, limits, e)
		if err != nil {
			finding.Unexplained = err.Error()
		}
	}
	return f.savePage(page)
}

func (f *sweepFlags) savePage(page *triage.Page) error {
	err := page.Write(f.out)
	if err != nil {
		return fmt.Errorf("--out: %w", err)
	}
	return nil
}

// whyUnexplained returns why a finding gets no explanation after so many others have got one, or "".
func (f *sweepFlags) whyUnexplained(finding *triage.Finding, others int) string {
	switch {
	case finding.Outcome != results.Fail:
		return "no check failed"
	case finding.Kind.Checker == determinismChecker:
		return "the run is not repeatable"
	case finding.Folder == "":
		return "no plan was saved"
	case others >= f.explain:
		return fmt.Sprintf("the sweep was given --explain %d", f.explain)
	}
	return ""
}

// explainSaved explains a failure of the run in a folder, and leaves explain's page there. It does not try other network seeds.
func explainSaved(ctx context.Context, dir string, kind search.Kind, limits scenarios.Limits, e directedEvidence) (_ triage.Explanation, err error) {
	defer func() { // the sweep's verdict stands whatever happens here
		if x := recover(); x != nil {
			err = fmt.Errorf("explaining the run panicked: %v", x)
		}
	}()
	t, err := findRun(dir)
	switch {
	case err != nil:
		return triage.Explanation{}, err
	case t.record == nil:
		return triage.Explanation{}, errors.New("the simulator itself panicked")
	case t.record.Problem.Hung():
		return triage.Explanation{}, errors.New("a run that hangs cannot be repeated in this process")
	}
	name := t.record.Name()
	if e.shrunk != "" {
		t, err = findRun(e.shrunk)
		if err != nil {
			return triage.Explanation{}, err
		}
	}
	began := time.Now()
	o := explain.Options{Checker: kind.Name(), ChangedLines: e.changedLines, FirstDifference: e.firstDifference}
	o.Set = scenarios.Settings{Device: "cpu", Limits: scenarios.Limits{MaxEvents: search.SweepEvents, MaxMem: limits.MaxMem}}
	o.Set.Stop = func() string {
		if time.Since(began) > explainTimeout {
			return "the explanation took over a minute; lgos-sim explain has no limit"
		}
		return interrupted(ctx)()
	}
	story, err := explain.Run(t.run, o)
	if err != nil {
		return triage.Explanation{}, err
	}
	page, err := story.Page(name)
	if err == nil {
		err = results.WriteFile(filepath.Join(dir, pageName), page)
	}
	if err != nil {
		return triage.Explanation{}, err
	}
	return triage.Explained(story), nil
}
