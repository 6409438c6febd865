//go:build !lean

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/ci"
	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// ciDir is where ci leaves what it found unless --out says otherwise.
const ciDir = runsDir + "/ci"

// ciBudget bounds a ci that was given no bound.
const ciBudget = 10 * time.Minute

type ciFlags struct {
	ci.Options
	plans, known, annotations, compare string
	shard, base, maxMem, failSlower    string
	against                            againstFlags
	enforce                            enforceFlag
	undirected                         bool

	clone        string // the top folder of the source of lgos-sim, if the working folder is in it
	testedCommit string // the hash of --commit, if that clone has it, and this binary has its node
}

func newCI() *cobra.Command {
	f := &ciFlags{}
	cmd := &cobra.Command{
		Use:   "ci [NAME|FILE|FOLDER…]",
		Short: "Check a commit within a time budget",
		Long: `Replay the regression plans, run every scenario at a small size, and search for new failures with
the rest of the budget. Each distinct failure is shrunk and explained. If nothing fails, the runs
are compared with those of an earlier build. If you name scenarios, ci runs and varies only those.

All seeds are derived from the commit. With --seeds and no --budget, a commit gives the same result
on any machine. Open ` + results.ReportName + ` in --out first; ` + ci.JUnitName + ` beside it is for your CI service.

Exit codes: 0 pass; 1 a failure; 2 nothing was proved, as when the budget was too short, a run was
vacuous, or this binary has another node than the commit; 3 usage or setup error.

See docs/guide/ci.md for an introduction, and docs/reference/ci.md for the details.`,
		Example: `  lgos-sim ci --budget 15m --base HEAD~1 --commit $(git rev-parse HEAD)
  lgos-sim ci --performance only --compare HEAD~1 --fail-slower 25%
  lgos-sim ci --seeds 100 --known scripts/ci-examples/known-failures.yaml
  lgos-sim ci scenarios/examples --strict --shard 2/4 --budget 5m
  lgos-sim ci partition-heal scenarios/examples/chat.yaml --budget 2m`,
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args) },
	}
	fs := cmd.Flags()
	fs.StringVar(&f.Commit, "commit", "", "`SHA` of the commit to test, whose first 7 digits seed all runs\n(default: this build's commit)")
	fs.Uint64Var(&f.Seed, "seed", 0, "derive all seeds from `N` instead, such as the number of a nightly job")
	fs.DurationVar(&f.Budget, "budget", 0, "total wall-clock time (default: 10m, or no limit with --seeds\nor --performance only)")
	fs.IntVar(&f.Runs, "seeds", 0, "number of sweep runs, and the most directed ones or further seeds;\n0 leaves it to the budget (also --runs)")
	fs.IntVarP(&f.Jobs, "jobs", "j", 0, "parallel runs; 0 is one per core")
	fs.IntVar(&f.Nodes, "nodes", 0, "the most nodes of a scenario (default 60, or a file's own),\nand the fewest of a generated run (default: random)")
	fs.StringVar(&f.shard, "shard", "", "do only part `I/N` of the plans, scenarios and --seeds; I is 1 to N")
	fs.StringVar(&f.maxMem, "max-mem", "", "stop runs as unknown if the heap, which they share, exceeds `SIZE`")
	fs.BoolVar(&f.Strict, "strict", false, strictUsage)
	f.against.add(fs)
	f.enforce.add(fs)
	fs.StringVar(&f.Out, "out", ciDir, "write the results to `FOLDER`")
	fs.StringVar(&f.plans, "plans", "", "replay the plans in `FOLDER` instead of the built-in regression plans")
	fs.StringVar(&f.known, "known", "", "`FILE` of known failures")
	fs.Float64Var(&f.Repeat, "repeat", 0.05, "fraction of sweep runs repeated in a second process\n(also --repeat-share)")
	fs.StringVar(&f.compare, "compare", "auto", "compare with `OTHER`: an lgos-sim binary, a git revision, none,\nor auto (the previous commit, given a budget\nor --fail-slower)")
	fs.StringVar(&f.failSlower, "fail-slower", "", "exit 1 if delays or bytes exceed OTHER's by over `PERCENT`, as in 25%")
	fs.StringVar((*string)(&f.Performance), "performance", string(ci.PerformanceOn), "`MODE` of the comparison of delays and bytes: on, off,\nor only (no plans, scenarios or sweep)")
	fs.StringVar(&f.base, "base", "", "do not count failures that `REV` has too:\na git revision or an lgos-sim binary")
	fs.BoolVar(&f.undirected, "undirected", false, "do not direct the search at the changes since --base")
	fs.BoolVar(&f.SkipTests, "skip-tests", false, "do not run the short tests of the packages changed since --base")
	fs.StringVar(&f.Corpus, "corpus", "", "`FOLDER` that says which runs reach which functions:\nread with --base, otherwise filled")
	fs.StringVar(&f.annotations, "annotations", "auto", "`FORMAT` of annotations: github, none,\nor auto (github if $GITHUB_ACTIONS is true)")
	acceptAliases(cmd, map[string]string{"repeat-share": "repeat", "runs": "seeds"})
	groupFlags(cmd, []flagGroup{
		{"What to test", "commit seed plans nodes against against-share allow-exec exec-folder"},
		{"Time and resources", "budget seeds shard jobs max-mem repeat"},
		{"What fails the job", "base known enforce strict"},
		{"Directed search", "corpus skip-tests undirected"},
		{"Comparison with an earlier build", "compare performance fail-slower"},
		{"Output", "out annotations"},
	})
	return cmd
}

// run writes and publishes the report however ci ends, as long as --out can take it.
func (f *ciFlags) run(cmd *cobra.Command, args []string) error {
	release, err := claimOut(cmd, f.Out, ciClaim(f.Commit, f.Seed, f.shard))
	if err != nil {
		return err
	}
	defer release()
	p := newPrinter(cmd.OutOrStdout())
	r, cause := f.test(cmd, p, args)
	began := r != nil
	if !began {
		r, err = ci.Aborted(f.Options, cause)
		if err != nil {
			return cause
		}
	}
	err = r.Write(f.Out)
	if err == nil {
		err = f.publish(cmd.OutOrStdout(), r) // the printer would disarm the annotations
	}
	if err != nil {
		return errors.Join(cause, err)
	}
	if began {
		fmt.Fprint(p, r.Text())
	}
	fmt.Fprintln(p, "report  "+filepath.Join(f.Out, results.ReportName))
	fmt.Fprintln(p, "summary "+filepath.Join(f.Out, ci.SummaryName))
	switch {
	case cause != nil:
		return cause
	case r.Interrupted:
		return exitFor(r.Outcome(), "interrupted: the results so far are in "+f.Out)
	}
	return exitFor(r.Outcome(), "")
}

// test runs ci. It returns an error, a report or both.
func (f *ciFlags) test(cmd *cobra.Command, p *printer, args []string) (*ci.Report, error) {
	if err := refuseZeroFlags(cmd, f.Strict); err != nil {
		return nil, err
	}
	warnOfIgnored(cmd,
		noEffect{f.onlyPerformance(), "seeds plans known repeat base undirected skip-tests corpus against against-share enforce", "with --performance only"},
		noEffect{f.onlyPerformance() && len(args) == 0, "nodes", "with --performance only, unless you name scenarios"},
		noEffect{len(args) > 0 && f.plans == "" && !slices.ContainsFunc(args, isBuiltIn), "enforce", "on your files, which have the key enforce"},
		noEffect{f.Seed == 0, "seed", "because 0 stands for the commit's seed"},
	)
	commitIsGiven := f.Commit != ""
	err := f.options(cmd.ErrOrStderr(), args)
	if err == nil && cmd.Flags().Changed("fail-slower") {
		err = f.readFailSlower()
	}
	if err == nil && f.plans != "" {
		err = f.findPrograms(cmd)
	}
	if err != nil {
		return nil, err
	}
	if os.Getenv("GOGC") == "" {
		defer debug.SetGCPercent(debug.SetGCPercent(scenarios.GCPercent))
	}
	dir, err := os.MkdirTemp("", "lgos-sim-before-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	f.clone = change.CloneAround(".")
	f.comparing(dir)
	f.useBase(cmd.ErrOrStderr(), dir)
	f.Context = cmd.Context()
	swept := args
	f.Again = func(ctx context.Context, seed uint64, r search.Recipe) (string, error) {
		return f.sweep(seed).repeatInSubprocess(ctx, swept, r)
	}
	f.Line = func(seed uint64, r search.Recipe) string {
		return "lgos-sim " + shell.Join(f.sweep(seed).replayArgs(swept, r))
	}
	f.DirectedLine = func(run *search.DirectedRun) string { return f.sweep(run.SweepSeed).directedCommand(run) }
	f.Phase = func(r *ci.Report, what string) {
		if what == "sweep" && f.Own && len(r.SweepArgs) < len(f.Scenarios) {
			swept = r.SweepArgs // a folder would stand for more
		}
		fmt.Fprintf(p, "  %s…\n", what)
	}
	f.Tell = func(find *ci.Find) { io.WriteString(p, find.Text()) }
	f.Say = func(what string) { p.row("note    ", what) }
	seed, err := f.RootSeed()
	if err != nil {
		return nil, err
	}
	fmt.Fprintf(p, "ci of commit %s · seed %d%s\n", f.Commit, seed, f.shardText())
	f.direct()
	err = f.checkNode(commitIsGiven)
	p.row("binary  ", f.Binary())
	if err != nil {
		return nil, err
	}
	return ci.Run(f.Options)
}

func isBuiltIn(name string) bool {
	_, found := scenarios.Find(name)
	return found
}

func (f *ciFlags) onlyPerformance() bool { return f.Performance == ci.PerformanceOnly }

// direct sets the revision at whose changes the search is directed, or the reason why it cannot be.
func (f *ciFlags) direct() {
	switch {
	case f.base == "":
	case f.Own:
		f.Undirected = "only the named scenarios run"
	case f.undirected:
		f.Undirected = "--undirected is given"
	case exists(f.base):
		f.Undirected = "--base is a binary, not a git revision"
	default:
		f.Since = f.base
	}
}

func (f *ciFlags) readFailSlower() error {
	if f.compare == "none" {
		return errors.New("--fail-slower needs an earlier build: give --compare a binary, a revision or auto")
	}
	share, err := parseFailSlower(f.failSlower)
	f.FailSlower = &share
	return err
}

func (f *ciFlags) shardText() string {
	if f.shard == "" {
		return ""
	}
	return " · shard " + f.Shard.String()
}

// sweep returns the flags with which lgos-sim sweep makes the same runs as ci's sweep.
func (f *ciFlags) sweep(seed uint64) *sweepFlags {
	if f.Own {
		return &sweepFlags{seed: seed, maxNodes: cmp.Or(f.Nodes, ci.SmallNodes), against: f.against, strict: f.Strict, maxMem: f.maxMem}
	}
	return &sweepFlags{seed: seed, nodes: f.Nodes, generator: search.NewestGenerator, against: f.against, enforce: f.enforce, maxMem: f.maxMem}
}

// loadSources reads the named scenarios, files and folders, and prints their warnings. The error has the mistakes of all.
func loadSources(stderr io.Writer, args []string, strict bool) (list []ci.Source, err error) {
	names, err := expandFolders(stderr, args)
	if err != nil {
		return nil, err
	}
	var errs []error
	for _, name := range names {
		s, err := findScenario(name)
		if err == nil {
			err = reportWarnings(stderr, name, s, strict)
		}
		errs = append(errs, err)
		list = append(list, ci.Source{Arg: name, Scenario: s})
	}
	return list, errors.Join(errs...)
}

// options reads what the flags name, and replaces earlier results as soon as it knows the commit and the shard.
func (f *ciFlags) options(stderr io.Writer, args []string) (err error) {
	if f.annotations == "auto" && os.Getenv("GITHUB_ACTIONS") == "true" {
		f.annotations = "github"
	}
	if f.shard != "" {
		f.Shard, err = ci.ParseShard(f.shard)
		if err != nil {
			return err
		}
	}
	if f.Commit == "" {
		if f.Commit = scenarios.Build().Commit; f.Commit == "" {
			return fmt.Errorf("--commit: this build has no commit of its own: give one, as in --commit $(git rev-parse HEAD)")
		}
	}
	if f.Budget == 0 && f.Runs == 0 && !f.onlyPerformance() {
		f.Budget = ciBudget
	}
	err = ci.Begin(f.Options) // what follows may compile a node
	if err != nil {
		return err
	}
	f.MaxMem, err = parseMaxMem(f.maxMem)
	if err != nil {
		return err
	}
	if !(f.Repeat >= 0 && f.Repeat <= 1) {
		return fmt.Errorf("--repeat %v: give a fraction from 0 to 1", f.Repeat)
	}
	if !slices.Contains([]string{"auto", "github", "none"}, f.annotations) {
		return fmt.Errorf("--annotations %s: give auto, github or none", f.annotations)
	}
	if f.compare == "none" && f.onlyPerformance() {
		return errors.New("--performance only needs an earlier build: give --compare a binary, a revision or auto")
	}
	if f.compare != "auto" && f.compare != "none" {
		if err := checkOther(context.Background(), "--compare", f.compare); err != nil {
			return err
		}
	}
	if f.base != "" {
		err = checkOther(context.Background(), "--base", f.base)
		if err != nil {
			return err
		}
	}
	if f.Corpus != "" && len(args) > 0 {
		return errors.New("--corpus is about generated runs: remove the flag or the names")
	}
	if err := checkCorpus(f.Corpus, f.base != ""); err != nil {
		return err
	}
	if f.Against.SHA256, err = f.against.pin(); err != nil {
		return err
	}
	f.Against.Build, f.Against.Share = f.against.build, f.against.share
	f.Enforce = f.enforce.String()
	f.Scenarios, err = loadSources(stderr, args, f.Strict)
	err = cmp.Or(err, checkDistinctNames(f.Scenarios))
	if err != nil {
		return err
	}
	for _, s := range f.Scenarios {
		if !s.IsFile() || !slices.Contains(args, s.Arg) {
			continue
		}
		f.Required = append(f.Required, s.Arg)
		err = scenarios.CheckExec(s.Scenario)
		if err != nil {
			return err
		}
	}
	if f.Own = len(args) > 0; !f.Own {
		for _, s := range f.against.mixable(stderr, scenarios.All(), cmp.Or(f.Nodes, ci.SmallNodes)) {
			f.Scenarios = append(f.Scenarios, ci.Source{Arg: s.Name, Scenario: s})
		}
	}
	if f.Plans, err = ci.ReadPlans(f.plans); err != nil {
		return err
	}
	if f.plans != "" {
		f.Notes = append(f.Notes, leftOutOf(f.plans)...)
	}
	f.Today = time.Now()
	if f.known != "" {
		f.Known, err = f.ReadKnown(f.known)
	}
	if f.plans == "" && slices.ContainsFunc(f.Scenarios, ci.Source.IsFile) {
		f.Plans = nil // only now, since a known failure may name a built-in plan
	}
	return err
}

// findPrograms points the regression plans of external nodes at their programs.
func (f *ciFlags) findPrograms(cmd *cobra.Command) error {
	for i, p := range f.Plans {
		plan, err := scenarios.ReadPlan(p.File, p.Text)
		if err != nil || !scenarios.IsExternal(plan.Scenario) {
			continue // the replay reports a broken plan
		}
		err = findProgram(cmd, plan, p.File)
		if err == nil {
			f.Plans[i].Text, err = plan.Bytes()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// publish tells the system that runs this.
func (f *ciFlags) publish(w io.Writer, r *ci.Report) error {
	if f.annotations == "github" {
		for _, a := range r.GitHubAnnotations() {
			fmt.Fprintln(w, a.GitHub())
		}
	}
	file := os.Getenv("GITHUB_STEP_SUMMARY")
	if file == "" {
		return nil
	}
	s, err := os.OpenFile(file, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return fmt.Errorf("$GITHUB_STEP_SUMMARY: %w", err)
	}
	_, err = s.WriteString(r.Markdown())
	return cmp.Or(err, s.Close())
}
