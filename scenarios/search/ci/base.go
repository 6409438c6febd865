package ci

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// hasBase reports whether failures of the sweep may be older findings. A sweep over named scenarios tests the user's
// files and programs, of which the base's binary says nothing.
func (r *runner) hasBase() bool { return r.Base != nil && !r.Own }

// blame tries a finding of the sweep or the directed search on the base. If that fails in the same way, the finding moves to Report.Older.
func (r *runner) blame(f *Find, whole []byte, rec *results.Record) {
	if f.Phase != sweepPhase && f.Phase != directedPhase || !r.hasBase() {
		return
	}
	left, err := r.notViolatedByBase(f.Shrunk, whole, rec)
	switch {
	case err != nil:
		f.OnBase = "undecided, so the failure counts: " + err.Error()
	case len(left) > 0:
		f.OnBase = fmt.Sprintf("%s does not violate %s with any of the network seeds tried", r.base.Name, strings.Join(left, ", "))
	default:
		f.OnBase = r.base.Name + " fails in the same way, so this does not fail the job"
		f.older = true
		r.report.Finds = slices.DeleteFunc(r.report.Finds, func(other *Find) bool { return other == f })
		r.report.Older = append(r.report.Older, f)
		// An old bug must not hide a new one that violates the same property.
		maps.DeleteFunc(r.seen, func(_ failureKey, other *Find) bool { return other == f })
	}
}

// countAsOlder adds a failing run to the older finding of its kind, if there is one and the base fails this run too.
func (r *runner) countAsOlder(phase string, kinds []search.Kind, whole []byte, rec *results.Record) bool {
	i := slices.IndexFunc(r.report.Older, func(f *Find) bool { return slices.Contains(kinds, f.Kind) })
	if i < 0 {
		return false
	}
	left, err := r.notViolatedByBase(nil, whole, rec)
	if err != nil || len(left) > 0 {
		return false
	}
	r.report.Older[i].countRepeat(phase)
	return true
}

// notViolatedByBase returns the properties that a run violates and the base does not. A shrunk plan, which may be nil,
// need show only one of them, so the whole plan is tried for the rest.
func (r *runner) notViolatedByBase(shrunk *search.Shrunk, whole []byte, rec *results.Record) ([]string, error) {
	left, err := r.violatedProperties(rec)
	if err != nil {
		return nil, err
	}
	plan, err := r.readPlan(results.PlanName, whole, rec.Scenario)
	if err != nil {
		return nil, err
	}
	share, done := r.time.startFinding()
	defer done()
	if r.base == nil && r.baseErr == nil {
		r.base, r.baseErr = r.Base(r.ctx)
	}
	if r.baseErr != nil {
		return nil, r.baseErr
	}
	if share != 0 {
		share = max(share, minRunTime) // the verdict matters more than the budget
	}
	ctx, cancel := within(r.ctx, share)
	defer cancel()
	if shrunk != nil {
		left, err = r.base.NotViolated(ctx, shrunk.Plan, left)
	}
	if err == nil {
		left, err = r.base.NotViolated(ctx, plan, left)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.base.Name, err)
	}
	return left, nil
}

var errNoProperty = errors.New("only the violation of a property can be compared with the base")

// violatedProperties returns all that a generated run violates, apart from known failures.
func (r *runner) violatedProperties(rec *results.Record) (ids []string, err error) {
	if rec == nil {
		return nil, errNoProperty
	}
	for _, kind := range kindsOf(rec) {
		v, failed := rec.Failure(kind.Checker)
		if !failed || len(v.Violations) == 0 {
			return nil, errNoProperty
		}
		for _, x := range v.Violations {
			if r.excuse(search.Kind{Checker: v.Checker, Reason: x.Property}, drawnName, rec.Seed) == "" {
				ids = append(ids, x.Property)
			}
		}
	}
	if len(ids) == 0 {
		return nil, errNoProperty
	}
	return ids, nil
}
