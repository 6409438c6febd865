package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/output/claim"
	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/internal/text/meter"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// This file has replay --luck, which tells a fix from other timing.

// suggestNetworkSeeds points from a plan that passes to --luck.
func (f *replayFlags) suggestNetworkSeeds(p *printer, arg string) {
	p.row("note    ", "if this plan failed before, other timing may hide its bug; to try other network seeds:")
	fmt.Fprintln(p, "        "+withExec(f.enforce.after(f.noExcuse.after("lgos-sim replay "+shell.Path(arg)+" --luck 1..20"))))
}

// dependsOnLuck reports whether --luck is certain to vary the timing of a plan.
func dependsOnLuck(p *scenarios.PlanFile) bool { return p.HasRandomNetwork() || p.NeedsJitter() }

// runNetworkSeeds runs a plan with each network seed of --luck.
func (f *replayFlags) runNetworkSeeds(cmd *cobra.Command, arg string) error {
	seeds, err := listSeeds(f.luck)
	if err != nil {
		return fmt.Errorf("--luck %s: %w", f.luck, err)
	}
	if f.until != "" || cmd.Flags().Changed("host") {
		return fmt.Errorf("--until and --host look into one run: save its plan with --luck and --out, and give them that")
	}
	warnOfIgnored(cmd, noEffect{true, "ignore-record", "beside --luck, which compares with no record"})
	t, err := findRunnable(cmd, arg)
	if err != nil {
		return err
	}
	set, err := f.settings(cmd, t)
	if err != nil {
		return err
	}
	release, err := claimOut(cmd, f.out, claim.Claim{Own: []string{"luck-N.yaml"}})
	if err != nil {
		return err
	}
	defer release()
	inputs := runInputs(arg, t)
	err = f.removeSavedPlans(inputs)
	if err != nil {
		return err
	}
	set.Stop = interrupted(cmd.Context())
	if t.plan == nil {
		set.Seed = t.seed
		t.plan, err = scenarios.NewPlan(t.scenario, set)
		if err != nil {
			return err
		}
	}
	m := meter.New(cmd.OutOrStdout(), 5*time.Second)
	defer m.Close()
	p := printerOf(cmd)
	p.Writer = m
	noteChangesForLuck(p, t.plan)
	var records []*results.Record
	run := func(seed uint64) (*luckRun, error) { return runWithNetworkSeed(t.plan, seed, set, m) }
	for r, err := range inorder.Map(seeds, f.jobs, run) {
		if err != nil {
			return err
		}
		record := r.record
		record.Strict = t.record != nil && t.record.Strict
		records = append(records, &record)
		err = f.reportNetworkSeed(p, &record, r.plan, inputs)
		if err != nil {
			return err
		}
		if cmd.Context().Err() != nil || record.Problem.Hung() {
			break
		}
	}
	return f.concludeNetworkSeeds(p, records, len(seeds), t.plan.Generated())
}

// luckRun is what is kept of a run. Its whole outcome would keep all its nodes.
type luckRun struct {
	record results.Record
	plan   []byte
}

func runWithNetworkSeed(p *scenarios.PlanFile, seed uint64, set scenarios.Settings, m meter.Meter) (*luckRun, error) {
	update, end := showRun(m, fmt.Sprint("network seed ", seed))
	defer end()
	set.Progress = update
	plan := p.WithNetworkSeed(seed)
	o, err := plan.Run(set)
	if err != nil {
		return nil, err
	}
	return &luckRun{o.Record, o.Plan}, nil
}

// removeSavedPlans removes the plans that an earlier replay saved in --out, so that they cannot pass for new failures.
func (f *replayFlags) removeSavedPlans(inputs []string) error {
	if f.out == "" {
		return nil
	}
	entries, _ := os.ReadDir(f.out) // missing until a plan is saved
	var errs []error
	for _, e := range entries {
		if saved, _ := filepath.Match("luck-*.yaml", e.Name()); saved {
			errs = append(errs, derived.RemoveUnedited(filepath.Join(f.out, e.Name()), inputs))
		}
	}
	return errors.Join(errs...)
}

// noteChangesForLuck says what PlanFile.WithNetworkSeed changes in a plan, beside the seed.
func noteChangesForLuck(p *printer, plan *scenarios.PlanFile) {
	if plan.LuckAt.Luck != 0 {
		p.row("note    ", fmt.Sprintf("each network seed holds for the whole run, in place of the plan's luck-at from %v", plan.LuckAt.From))
	}
	if plan.NeedsJitter() {
		p.row("note    ", "the plan's network has no randomness, so these runs add 20 % jitter")
	}
}

// reportNetworkSeed prints the line of one run. If that did not pass, it also says why, and saves its plan in --out.
func (f *replayFlags) reportNetworkSeed(p *printer, r *results.Record, plan []byte, inputs []string) error {
	grade := r.Grade()
	fmt.Fprintf(p, "%s network seed %-6d digest %.12s\n", p.mark(grade.Outcome, 7), r.Luck, r.Digest)
	if grade.Outcome == results.Pass {
		return nil
	}
	p.row("        ", results.Attribute(grade.Name, grade.Why))
	if f.out == "" {
		return nil
	}
	file := unusedName(filepath.Join(f.out, fmt.Sprintf("luck-%d.yaml", r.Luck)), inputs)
	err := writeInto(file, derived.WithChecksum(plan))
	if err != nil {
		return fmt.Errorf("--out %s: %w; choose another folder", f.out, cause(err))
	}
	fmt.Fprintln(p, "        replay  "+withExec("lgos-sim replay "+shell.Path(file)))
	return nil
}

// concludeNetworkSeeds prints the summary, and returns the exit. asked is the number of seeds that were to run.
func (f *replayFlags) concludeNetworkSeeds(p *printer, records []*results.Record, asked int, generated bool) error {
	for _, idle := range results.ExcuseMinorities(records) {
		if idle.Minority() {
			p.row(excusedWord+" ", idle.String())
		}
	}
	var all []results.Result
	var failed []uint64
	for _, r := range records {
		result := r.Result()
		if generated {
			result = r.VariedResult()
		}
		if result.Outcome == results.Fail {
			failed = append(failed, r.Luck)
		}
		all = append(all, result)
	}
	summary := plural(len(records), "network seed") + ": " + tally(records)
	if len(failed) > 0 {
		summary += "; it fails with " + seedList(failed)
	}
	if len(records) < asked {
		all = append(all, results.Result{Outcome: results.Unknown})
		summary += fmt.Sprintf("; %d not run", asked-len(records))
	}
	differs := func(r *results.Record) bool { return r.Digest != records[0].Digest }
	if len(records) > 1 && !slices.ContainsFunc(records, differs) {
		p.row("note    ", "all runs are the same, so they tell no more than one; give the scenario's network some jitter to vary them")
	}
	if len(failed) > 0 && f.out == "" {
		p.row("note    ", "--out FOLDER saves the plans of the failing runs, for shrink and explain")
	}
	outcome := results.Decide(all...)
	p.row(p.mark(outcome, 8), summary)
	return exitFor(outcome, "")
}
