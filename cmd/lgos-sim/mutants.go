//go:build !lean

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/measure/mutants"
	"github.com/lifegraph-os/lgos-sim/results"
)

func newMutants() *cobra.Command {
	var file string
	var shrink, auto bool
	var generated mutants.GeneratedOptions
	var o mutants.Options
	var a mutants.AutoOptions
	cmd := &cobra.Command{
		Use:   "mutants DIR | mutants --auto PACKAGE…",
		Short: "Test the checkers: apply known bugs one at a time, and require a catch",
		Long: `Build the command with each mutant (a known bug) that the files in DIR describe, and run the
mutant's scenario. The predicted checker must fail, and those listed as silent must not. An edit
with "caught_by: nothing" is harmless: all its runs must pass.

With --generated, ignore the mutants' scenarios, and count those that a sweep of generated runs kills.
With --directed too, also treat each mutant as a commit, and count those that a directed search kills.

With --auto, generate mutants of the given packages (node/op …) instead, with the mutation operators
of gremlins. A seeded sample of them is tested by the package's unit tests, then by scenarios.`,
		Example: "  lgos-sim mutants checkers/mutants --shard 3/13 --detections checkers/mutants/detections.json\n" +
			"  lgos-sim mutants checkers/mutants --in node/launcher --generated 130 --score 80\n" +
			"  lgos-sim mutants --auto node/op node/crdt --sample 200 --seed 1 --score 85",
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := removeOutputs(cmd, "json"); err != nil {
				return err
			}
			if err := checkMutants(cmd, args, auto, o, a); err != nil {
				return err
			}
			warnOfIgnored(cmd, noEffect{a.DryRun, "seeds score skip-tests", "with --dry-run, which tests nothing"})
			if !auto {
				printNotes(cmd.ErrOrStderr(), leftOutOf(args[0]))
			}
			o.Context = cmd.Context()
			if isTerminal(cmd.ErrOrStderr()) {
				o.Say = func(what string) { fmt.Fprintln(cmd.ErrOrStderr(), "… "+what) }
			}
			var r report
			var err error
			switch {
			case auto:
				a.Context, a.Jobs, a.Say = o.Context, o.Jobs, o.Say
				var x mutants.AutoReport
				x, err = mutants.AutoMutants(args, a)
				r = &x
			case generated.Runs > 0:
				generated.Seed = a.Seed
				generated.Score = a.Score
				if cmd.Flags().Changed("sample") {
					generated.Sample = a.Sample
				}
				r, err = mutants.GeneratedMutants(args[0], o, generated)
			default:
				r, err = mutantsReport(args[0], o, shrink)
			}
			if err != nil {
				return err
			}
			fmt.Fprint(cmd.OutOrStdout(), r.Text())
			if file != "" {
				b, err := r.JSON()
				if err != nil {
					return err
				}
				if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
					return err
				}
				if err := results.WriteFile(file, b); err != nil {
					return err
				}
			}
			if code := r.ExitCode(); code != exitPass {
				return exit{code: code}
			}
			return nil
		},
	}
	fs := cmd.Flags()
	fs.StringSliceVar(&o.Only, "only", nil, "run only the mutants with these `NAMES`")
	fs.StringSliceVar(&o.In, "in", nil, "run only the mutants of these `PATHS`, files or folders")
	fs.IntVar(&generated.Runs, "generated", 0, "test each mutant with up to `N` generated runs, not its scenario")
	fs.StringVar(&o.Share, "share", "", "run every n-th mutant by name, from the i-th, as `I/N`")
	fs.IntVarP(&o.Jobs, "jobs", "j", 0, "number of parallel jobs (default: one per core)")
	fs.BoolVar(&shrink, "shrink", false, "shrink each failing run, and check that it passes unmutated")
	fs.BoolVar(&o.Baseline, "baseline", true, "first check that the unmutated build passes")
	fs.BoolVar(&o.BaselineAtKill, "baseline-at-kill", false, "run the baseline only at the seed that kills each mutant")
	fs.StringVar(&o.Against, "against", "", "compare with the detections in `FILE`; fail if one is missing")
	fs.StringVar(&o.Keep, "keep", "", "save the detections in `FILE`, if all mutants are killed")
	fs.StringVar(&file, "json", "", "also write the report to `FILE`")
	fs.IntVar(&generated.Generator, "generator", 0, "with --generated: `VERSION` of the generator (default: the newest)")
	fs.DurationVar(&generated.CPU, "cpu", 0, "with --generated: the most CPU `TIME` of one search")
	fs.BoolVar(&generated.Directed, "directed", false, "with --generated: compare a directed search with the sweep")
	fs.BoolVar(&generated.SkipSweep, "skip-sweep", false, "with --directed: make only the directed search")
	fs.StringVar(&generated.Corpus, "corpus", "", "with --directed: `FOLDER` that sweep --corpus has filled")
	fs.BoolVar(&auto, "auto", false, "generate mutants with mutation operators")
	fs.IntVar(&a.Sample, "sample", 200, "with --auto: test up to `N` edits per package;\nwith --generated, if given: that many mutants")
	fs.Uint64Var(&a.Seed, "seed", 1, "with --auto or --generated: seed of the sample or the sweep")
	fs.IntVar(&a.Seeds, "seeds", 2, "with --auto: run every scenario at seeds 1..`N`")
	fs.Float64Var(&a.Score, "score", 100, "with --auto or --generated: lowest passing score, in `PERCENT`")
	fs.BoolVar(&a.SkipTests, "skip-tests", false, "with --auto: skip the unit tests")
	fs.BoolVar(&a.DryRun, "dry-run", false, "with --auto: print the sampled edits, and test none")
	fs.StringVar(&a.Explained, "explained", "", "with --auto: `FILE` of equivalent mutants, with reasons")
	fs.StringVar(&a.History, "history", "results/runs/mutants/auto.jsonl", "with --auto: `FILE` of earlier results, which are reused")
	return cmd
}

// checkMutants validates the arguments and flags.
func checkMutants(cmd *cobra.Command, args []string, auto bool, o mutants.Options, a mutants.AutoOptions) error {
	err := checkMutantMode(cmd, auto)
	if err != nil {
		return err
	}
	switch info, err := os.Stat(args[0]); {
	case o.Jobs < 0:
		return fmt.Errorf("--jobs %d is negative", o.Jobs)
	case o.BaselineAtKill && !o.Baseline:
		return fmt.Errorf("--baseline-at-kill cannot be combined with --baseline=false: remove one of them")
	case a.Sample < 1:
		return fmt.Errorf("--sample %d: give at least 1", a.Sample)
	case auto && (a.Seeds < 1 || a.Seeds > 100):
		return fmt.Errorf("--seeds %d is not in 1..100", a.Seeds)
	case !(a.Score >= 0 && a.Score <= 100):
		return fmt.Errorf("--score %v is not in 0..100", a.Score)
	case !auto && len(args) > 1:
		return fmt.Errorf("%q is one folder too many; packages need --auto", args[1])
	case !auto && (err != nil || !info.IsDir()):
		return fmt.Errorf("there is no folder %q", args[0])
	}
	return nil
}

// checkMutantMode refuses the flags that belong to another way of testing.
func checkMutantMode(cmd *cobra.Command, auto bool) error {
	runs, _ := cmd.Flags().GetInt("generated")
	shrink, _ := cmd.Flags().GetBool("shrink")
	generated := cmd.Flags().Changed("generated")
	if generated && runs < 1 {
		return fmt.Errorf("--generated %d: give at least 1", runs)
	}
	cpu, _ := cmd.Flags().GetDuration("cpu")
	if cmd.Flags().Changed("cpu") && (cpu < time.Second || cpu%time.Second != 0) {
		return fmt.Errorf("--cpu %v: give whole seconds, and at least 1s", cpu)
	}
	directed, _ := cmd.Flags().GetBool("directed")
	for _, rule := range []struct {
		applies bool
		flags   []string
		mistake string
	}{
		{auto, []string{"only", "in", "share", "shrink", "baseline", "baseline-at-kill", "against", "keep", "generated"}, "cannot be combined with --auto"},
		{generated, []string{"shrink", "baseline", "baseline-at-kill", "against", "keep"}, "cannot be combined with --generated"},
		{shrink, []string{"baseline-at-kill"}, "cannot be combined with --shrink"},
		{!auto, []string{"seeds", "skip-tests", "dry-run", "explained", "history"}, "needs --auto"},
		{!generated, []string{"generator", "cpu", "directed"}, "needs --generated"},
		{!directed, []string{"corpus", "skip-sweep"}, "needs --directed"},
		{!auto && !generated, []string{"seed", "score", "sample"}, "needs --auto or --generated"},
	} {
		i := slices.IndexFunc(rule.flags, cmd.Flags().Changed)
		if rule.applies && i >= 0 {
			return fmt.Errorf("--%s %s", nameAsGiven(cmd, rule.flags[i]), rule.mistake)
		}
	}
	return nil
}

// report is the result of any kind of mutation testing.
type report interface {
	Text() string
	JSON() ([]byte, error)
	ExitCode() int
}

// mutantsReport runs or shrinks the mutants in a directory.
func mutantsReport(dir string, o mutants.Options, shrink bool) (report, error) {
	if shrink {
		report, err := mutants.ShrinkMutants(dir, o)
		return &report, err
	}
	report, err := mutants.Mutants(dir, o)
	return &report, err
}
