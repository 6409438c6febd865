package ci

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/earlier"
	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// This file decides whether the base has a failure too. To call a new failure older would be a false pass, so:
//
//   - Each failing run is tried, since an old bug and a new one may violate the same property.
//   - The base must show everything that is wrong with the run.
//   - Nothing of the commit may run on the base. A wrong assertion, scenario or plan fails with any node.
//   - Whatever cannot be decided counts.

// failedRun is a run to try on the base.
type failedRun struct {
	*Find
	scenario string // its name in known failures
	text     []byte // the whole plan
	record   *results.Record
}

// blame tries a finding on the base. If that fails in the same way, the finding moves to Report.Older.
func (r *runner) blame(run failedRun) {
	if r.Base == nil {
		return
	}
	f := run.Find
	err := r.tryOnBase(run)
	if _, decided := errors.AsType[notOnBase](err); decided {
		f.OnBase = err.Error()
		return
	}
	if err != nil {
		f.OnBase = "undecided, so the failure counts: " + err.Error()
		return
	}
	f.OnBase = r.base.Name + " fails in the same way, so this does not fail the job"
	f.older = true
	r.report.Finds = slices.DeleteFunc(r.report.Finds, func(other *Find) bool { return other == f })
	r.report.Older = append(r.report.Older, f)
	maps.DeleteFunc(r.seen, func(_ failureKey, other *Find) bool { return other == f })
}

// countAsOlder adds a failing run to the older finding of its kind, and returns that, if there is one and the base fails this run too.
func (r *runner) countAsOlder(run failedRun, kinds []search.Kind) *Find {
	i := slices.IndexFunc(r.report.Older, func(f *Find) bool {
		return slices.Contains(kinds, f.Kind) && f.key == keyOf(f.Kind, run.Outcome, run.scenario)
	})
	if i < 0 || r.tryOnBase(run) != nil {
		return nil
	}
	r.report.Older[i].countRepeat(run.Phase)
	return r.report.Older[i]
}

// excuseAsOlder keeps a plan's or a scenario's run from failing the job.
func (r *runner) excuseAsOlder(run *Trial) {
	run.older = true
	if run.Known == nil {
		run.Known = map[string]string{}
	}
	for _, k := range run.Kinds {
		run.Known[k.Checker] = "the base fails too: " + reasonOf(k, run.Record)
	}
	run.Kinds = nil
}

// notOnBase is the error for a failure that the base was seen not to have.
type notOnBase string

func (e notOnBase) Error() string { return string(e) }

var errNoFailure = errors.New("only a failed run that left a plan can be compared with the base")

// tryOnBase returns nil if the base fails as a run does.
func (r *runner) tryOnBase(run failedRun) error {
	rec := run.record
	if run.text == nil || rec == nil || rec.Problem.Hung() || rec.Grade().Outcome != results.Fail {
		return errNoFailure
	}
	whole, err := r.readPlan(results.PlanName, run.text, rec.Scenario)
	if err != nil {
		return err
	}
	err = r.checkNothingOfCommit(run, whole)
	if err != nil {
		return err
	}
	share, done := r.time.startFinding()
	defer done()
	err = r.buildBase()
	if err != nil {
		return err
	}
	if share != 0 {
		share = max(share, minRunTime) + 2*time.Duration(rec.Cost.Wall) // the verdict matters more than the budget
	}
	ctx, cancel := within(r.ctx, share)
	defer cancel()
	left, samePlan, err := r.repeatOnBase(ctx, run, whole)
	switch {
	case err != nil || len(left) == 0:
		return err
	case run.Phase == plansPhase: // it is one fixed run, which the base passes
		return r.notViolated(left, "in this plan")
	case !samePlan:
		return r.notViolated(left, "in its own version of this run")
	}
	ctx, cancel = within(r.ctx, 2*share)
	defer cancel()
	left, err = r.varyOnBase(ctx, run, whole, left)
	if err != nil || len(left) == 0 {
		return err
	}
	return r.notViolated(left, "with any of the network seeds tried")
}

// buildBase sets r.base. It tries only once.
func (r *runner) buildBase() error {
	if r.base == nil && r.baseErr == nil {
		r.base, r.baseErr = r.Base(r.ctx)
	}
	return r.baseErr
}

func (r *runner) notViolated(properties []string, where string) error {
	return notOnBase(fmt.Sprintf("%s does not violate %s %s", r.base.Name, strings.Join(properties, ", "), where))
}

// checkNothingOfCommit returns an error if a run of the base could read what the commit has changed.
func (r *runner) checkNothingOfCommit(run failedRun, whole *scenarios.PlanFile) error {
	if scenarios.IsExternal(whole.Scenario) {
		return errors.New("the base would run the same external programs")
	}
	for _, build := range slices.Sorted(maps.Keys(whole.Scenario.PinnedBuilds())) {
		if wasmnode.Released(build) == nil && build != r.Against.Build {
			return fmt.Errorf("the base would run the same node build %s", build)
		}
	}
	file := run.File
	for _, s := range r.Scenarios {
		if file == "" && s.Scenario.Name == run.scenario && s.IsFile() {
			file = s.Arg
		}
	}
	switch {
	case file == "":
		return nil
	case r.CheckUnchanged == nil:
		return fmt.Errorf("the commit may have changed %s", file)
	}
	return r.CheckUnchanged(r.ctx, file)
}

// repeatOnBase makes the very same run with the base, and returns the violated properties that it does not show. The base makes a
// scenario's plan itself, since the commit may have broken that step; samePlan reports whether the result is equal.
func (r *runner) repeatOnBase(ctx context.Context, run failedRun, whole *scenarios.PlanFile) (left []string, samePlan bool, err error) {
	var there *earlier.Result
	if run.ofScenario {
		there, err = earlier.Run(ctx, r.base.Binary, run.record)
	} else {
		there, err = earlier.Replay(ctx, r.base.Binary, run.text)
	}
	if err != nil {
		return nil, false, fmt.Errorf("%s: %w", r.base.Name, err)
	}
	rec := run.record
	for _, g := range rec.Grades() {
		if g.Outcome != results.Fail && g.Outcome != results.Invalid {
			continue
		}
		why := g.Why
		if g.Name != "run" {
			why = results.Attribute(g.Name, why)
		}
		v, _ := rec.Failure(g.Name)
		sameReason := there.Says(g.Outcome, why)
		switch {
		case len(v.Violations) == 0 && !sameReason: // such as a panic
			return nil, false, notOnBase(fmt.Sprintf("%s does not report this in the same run: %s", r.base.Name, firstLine(why)))
		case sameReason && there.Digest == rec.Digest: // the summary may not list every property
			continue
		}
		for _, x := range v.Violations {
			known := r.excuse(search.Kind{Checker: v.Checker, Reason: x.Property}, run.scenario, rec.Seed) != ""
			if !known && !slices.Contains(there.Violated, x.Property) {
				left = append(left, x.Property)
			}
		}
	}
	return left, !run.ofScenario || isSamePlan(there.Plan, whole), nil
}

func isSamePlan(text []byte, p *scenarios.PlanFile) bool {
	other, err := scenarios.ReadPlan(results.PlanName, text)
	if err != nil {
		return false
	}
	theirs, err := other.Bytes()
	if err != nil {
		return false
	}
	ours, err := p.Bytes()
	return err == nil && bytes.Equal(ours, theirs)
}

// varyOnBase returns those of the properties that the base violates neither with other network seeds nor in the shrunk plan. Its node
// sends other packets, so it may need other timing to show the same bug.
//
// Shrinking can lead from a new bug to an old one. So the shrunk plan does not speak for a step or an assertion, whose failure can have
// any cause, nor for a property that this build violates with every network seed and the base with none.
func (r *runner) varyOnBase(ctx context.Context, run failedRun, whole *scenarios.PlanFile, properties []string) ([]string, error) {
	left, err := r.base.NotViolated(ctx, whole, properties)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.base.Name, err)
	}
	isScripted := func(id string) bool {
		checker, _, _ := strings.Cut(id, "/")
		return search.Kind{Checker: checker}.Scripted()
	}
	if len(left) == 0 || run.Shrunk == nil || slices.ContainsFunc(left, isScripted) {
		return left, nil
	}
	leftInShrunk, err := r.base.NotViolated(ctx, run.Shrunk.Plan, left)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.base.Name, err)
	}
	if len(leftInShrunk) > 0 {
		return leftInShrunk, nil
	}
	return r.violatedWithEverySeed(ctx, whole, left)
}

// violatedWithEverySeed returns those of the properties that this build violates with each of the other network seeds.
func (r *runner) violatedWithEverySeed(ctx context.Context, p *scenarios.PlanFile, properties []string) ([]string, error) {
	always := slices.Clone(properties)
	for n := 1; n <= shrunk.OtherSeeds && len(always) > 0; n++ {
		other := shrunk.WithOtherSeed(*p, n)
		rec, err := attempt(other.Run, scenarios.Settings{Device: "cpu", Limits: r.limits(), Stop: stopWith(ctx, cutShare)})
		if err != nil {
			return nil, err
		}
		if rec.Problem.Hung() {
			r.hung.Store(true)
		}
		if rec.Cut != "" || rec.Broke != "" {
			return nil, errors.New("with another network seed, this build does not reach the end of the run")
		}
		always = slices.DeleteFunc(always, func(id string) bool { return !shrunk.Recurs(rec, id) })
	}
	return always, nil
}
