package ci

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// maxChanges limits how many kinds of changed behaviour are shrunk and explained. One edit shows in many ways, and the
// first few are enough to identify it.
const maxChanges = 3

// Comparison is the result of comparing runs with an earlier build.
type Comparison struct {
	With    string // the earlier build's name; empty if there is none
	Same    int    // runs that are identical in both builds, event for event
	Other   int    // runs that differ
	Kinds   int    // distinct kinds of differences
	Foreign int    // runs that the earlier build cannot execute
	Why     string // the error of the first such run
	Changes []*Find
}

// compareBuilds compares the passing runs with an earlier build. It does nothing after a failure, which is the better
// lead, or after a difference, since later phases would only report the same change again.
func (r *runner) compareBuilds(runs []Trial, phase string) error {
	c := &r.report.Compared
	if r.Before == nil || len(r.report.Finds) > 0 || c.Other > 0 || r.ctx.Err() != nil || r.time.over() {
		return nil
	}
	var share time.Duration
	if r.Budget > 0 {
		share = r.time.searchLeft() / 2
	}
	ctx, cancel := within(r.ctx, share)
	defer cancel()
	if c.With == "" {
		r.begin("behaviour")
		err := r.findEarlierBuild(ctx)
		if r.before == nil {
			return err
		}
		c.With = r.before.Name
	}
	parted := make([]*results.Record, len(runs))
	foreign := make([]error, len(runs))
	var same atomic.Int64
	r.parallel(len(runs), func(i int) {
		t := &runs[i]
		if t.Outcome != results.Pass || t.plan == nil || t.Record == nil || t.Record.Cut != "" || ctx.Err() != nil {
			return
		}
		digest, err := r.before.Digest(ctx, t.plan)
		if err == nil && digest == t.Record.Digest {
			same.Add(1)
			return
		}
		if err == nil {
			parted[i], err = r.firstDifference(ctx, t)
		}
		if ctx.Err() == nil {
			foreign[i] = err
		}
	})
	c.Same += int(same.Load())
	var kinds []search.Kind
	for i, rec := range parted {
		if foreign[i] != nil {
			if c.Foreign++; c.Why == "" {
				c.Why = foreign[i].Error()
			}
		}
		if rec == nil {
			continue
		}
		c.Other++
		all := search.Failures(rec)
		if len(all) == 0 { // only the digests differ, because their encoding changed
			continue
		}
		if slices.Contains(kinds, all[0]) {
			c.countRepeat(all[0])
			continue
		}
		kinds = append(kinds, all[0])
		if c.Kinds++; len(c.Changes) < maxChanges {
			if err := r.investigateChange(&runs[i], rec, all[0], phase); err != nil {
				return err
			}
		}
	}
	return nil
}

// countRepeat counts a further run for the change of a kind, if that was investigated. Find.Times counts only failures.
func (c *Comparison) countRepeat(kind search.Kind) {
	for _, f := range c.Changes {
		if f.Kind == kind {
			f.repeats = append(f.repeats, comparisonPhase)
		}
	}
}

// NoEarlierBuild is an error of Options.Before that does not end ci. It says why there is no earlier build.
type NoEarlierBuild string

func (e NoEarlierBuild) Error() string { return string(e) }

func (r *runner) nothingToCompare() string {
	if r.whyNotEarlier == "" {
		return "there is no earlier build"
	}
	return "there is nothing to compare with: " + r.whyNotEarlier
}

// findEarlierBuild sets r.before, if there is an earlier build. It asks for one only once.
func (r *runner) findEarlierBuild(ctx context.Context) (err error) {
	if r.before != nil || r.Before == nil {
		return nil
	}
	r.before, err = r.Before(ctx)
	if r.before != nil {
		return nil
	}
	r.Before = nil
	if why, none := errors.AsType[NoEarlierBuild](err); none {
		r.whyNotEarlier = string(why)
		if errors.Is(ctx.Err(), context.DeadlineExceeded) { // why is then only the signal that stopped the compiler
			r.whyNotEarlier = "the earlier build did not compile within its share of the budget"
		}
		r.say(r.nothingToCompare())
		return nil
	}
	if err != nil && ctx.Err() != nil { // without an error, the comparison was optional
		r.report.Left = append(r.report.Left, "the comparison with an earlier build: "+cutBudget)
		return nil
	}
	return err
}

// parallel calls do for 0..n-1 on Jobs goroutines.
func (r *runner) parallel(n int, do func(i int)) {
	var next atomic.Int64
	var wait sync.WaitGroup
	for range min(r.Jobs, n) {
		wait.Go(func() {
			for i := int(next.Add(1)) - 1; i < n; i = int(next.Add(1)) - 1 {
				do(i)
			}
		})
	}
	wait.Wait()
}

// firstDifference finds where a run first differs from that of the earlier build.
func (r *runner) firstDifference(ctx context.Context, t *Trial) (*results.Record, error) {
	p, err := r.readPlan(t.Name, t.plan, t.Scenario)
	if err != nil {
		return nil, err
	}
	return r.before.Compare(ctx, p, scenarios.Settings{Limits: r.limits()})
}

// investigateChange shrinks a run while it differs from the earlier build in the same way, and explains the difference.
func (r *runner) investigateChange(t *Trial, parted *results.Record, kind search.Kind, phase string) error {
	share, done := r.time.startFinding()
	defer done()
	if t.File != "" {
		phase = plansPhase
	}
	f := &Find{Kind: kind, Outcome: results.Pass, Phase: phase, Run: t.Name, File: t.File, Why: parted.Why, Line: t.Line, Runs: r.started, Times: 1, CPU: r.cpuSpent(), difference: &parted.Verdicts[0]}
	f.Name = r.uniqueName(fmt.Sprintf("%s-%s-%d", kind.Checker, t.Scenario, t.Seed))
	c := &r.report.Compared
	c.Changes = append(c.Changes, f)
	whole, err := r.readPlan(t.Name, t.plan, t.Scenario)
	if err != nil {
		return err
	}
	plan := whole
	if share < 0 {
		f.Unshrunk = reserveSpent
	} else if plan, err = r.shrink(f, whole, search.Shrinking{Run: r.before.Compare}, share); err != nil {
		return err
	}
	if f.Shrunk != nil && len(f.Shrunk.Record.Verdicts) > 0 {
		f.difference = &f.Shrunk.Record.Verdicts[0]
	}
	if err := r.save(f, plan, t.plan, t.Record, share); err != nil {
		return err
	}
	f.Replay = fmt.Sprintf("lgos-sim explain %s --compare %s", shell.Path(filepath.Join(f.Dir, results.PlanName)), shell.Word(r.before.Name)) + execFlag()
	if r.Tell != nil {
		r.Tell(f)
	}
	return nil
}

// String summarizes the comparison in a sentence.
func (c *Comparison) String() string {
	text := fmt.Sprintf("%d of %s identical to %s, event for event", c.Same, plural.Count(c.Same+c.Other+c.Foreign, "run"), c.With)
	switch {
	case c.Other == 0:
	case c.Kinds == 0:
		text += fmt.Sprintf("; %d different in the digest only", c.Other)
	default:
		text += fmt.Sprintf("; %d different, in %s", c.Other, plural.Count(c.Kinds, "way"))
	}
	if c.Foreign > 0 {
		text += fmt.Sprintf("; %d that the earlier build cannot run: %s", c.Foreign, c.Why)
	}
	return text
}
