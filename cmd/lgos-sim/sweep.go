//go:build !lean

package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/output/claim"
	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/internal/text/meter"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/scenarios/search/fleet"
)

// sweepDir is the default directory for a sweep's history and findings.
const sweepDir = runsDir + "/sweep"

type sweepFlags struct {
	inProcess bool // for mutants --cpu, whose limit is on one process

	seed             uint64
	runs             int
	span             time.Duration
	jobs, nodes      int
	maxNodes         int
	generator        int
	focused          bool
	themes           []string
	explain          int
	strict, failFast bool
	set              []string
	maxMem           string
	out, only        string
	fresh, repeat    float64
	resume, history  bool
	link             fleet.Link
	replicas, ahead  int
	against          againstFlags
	noExcuse         noExcuseFlag
	enforce          enforceFlag
	directed         bool
	skipTests        bool
	since, corpus    string
}

func newSweep() *cobra.Command {
	f := &sweepFlags{}
	cmd := &cobra.Command{
		Use:   "sweep [NAME|FILE|FOLDER…]",
		Short: "Search for failures with generated and mutated scenarios",
		Long: `Run one simulation after another, and save the plan of each that fails. Without a name, every
scenario is generated at random. With names, those scenarios run in turn with new seeds. A run that
shows new behaviour is varied later, in its faults, size, workload or network.

All choices follow from --seed, and repeating an interrupted command resumes it. Each finding is
printed with a command that replays it, and explained in ` + results.ReportName + ` in --out.

Exit codes: 0 no finding; 1 a failure; 2 interrupted, a run was undecided, or the sweep tested too
little; 3 usage or setup error.

See docs/guide/sweeps.md for an introduction, and docs/reference/sweeps.md for the details.`,
		Example: `  lgos-sim sweep --for 10m
  lgos-sim sweep partition-heal crash-storm --runs 500 --nodes 60 --jobs 2
  lgos-sim sweep --for 1h --fail-fast
  lgos-sim sweep --theme text,editor --for 2m
  lgos-sim sweep --directed --for 5m
  lgos-sim sweep --seed 1 --generator 3 --only 17+203
  lgos-sim sweep --for 8h --ahead 256 --nats tls://nats.example:4222 --creds sweep.creds
  lgos-sim sweep --history`,
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args) },
	}
	fs := cmd.Flags()
	fs.Uint64Var(&f.seed, "seed", 1, "seed of all random choices")
	fs.IntVar(&f.runs, "seeds", 0, "total number of runs (default: 1500 if they include focused runs,\notherwise 200, or no limit with --for)")
	fs.DurationVar(&f.span, "for", 0, "start no new run after this much real time")
	fs.IntVarP(&f.jobs, "jobs", "j", 0, "local worker processes (default: one per core, or none with --nats)")
	fs.IntVar(&f.nodes, "nodes", 0, "number of nodes (default: random, or the scenario's)")
	fs.IntVar(&f.maxNodes, "max-nodes", 0, "run larger scenarios with this many nodes, if they allow it")
	fs.StringVar(&f.maxMem, "max-mem", "", "stop a run as unknown if its worker's heap exceeds `SIZE`")
	fs.IntVar(&f.generator, "generator", 0, "`VERSION` of the generator (default: the newest; with --only,\n1 or the first that has the recipe's theme)")
	fs.BoolVar(&f.focused, "focused", false, "make only focused runs, of all themes in turn")
	fs.StringSliceVar(&f.themes, "theme", nil, "make only focused runs of this `THEME`, or of several")
	fs.BoolVar(&f.failFast, "fail-fast", false, "stop at the first run that fails")
	fs.IntVar(&f.explain, "explain", defaultExplained, "explain at most `N` kinds of failure on the page")
	fs.BoolVar(&f.inProcess, "in-process", false, "start no workers")
	_ = fs.MarkHidden("in-process") // it fails only if the flag is missing
	fs.BoolVar(&f.directed, "directed", false, "search where node/ was edited, until a run fails")
	fs.StringVar(&f.since, "since", "HEAD", "with --directed: count the edits since the merge base\nwith `REV`")
	fs.BoolVar(&f.skipTests, "skip-tests", false, "with --directed: skip the changed packages' short tests")
	fs.StringVar(&f.corpus, "corpus", "", "`FOLDER` that says which runs reach which functions:\nread with --directed, otherwise filled")
	fs.BoolVar(&f.strict, "strict", false, strictUsage)
	fs.StringArrayVar(&f.set, "set", nil, "override a setting of the scenarios, as `KEY=VALUE`")
	f.against.add(fs)
	f.noExcuse.add(fs)
	f.enforce.add(fs)
	fs.StringVar(&f.out, "out", sweepDir, "`FOLDER` for the history and findings")
	fs.Float64Var(&f.fresh, "fresh", 0, "fraction of runs that are new rather than mutated\n(default: 0.9 from generator 2 on, otherwise 0.5)")
	fs.Float64Var(&f.repeat, "repeat", 0.05, "fraction of runs repeated to check determinism")
	fs.StringVar(&f.only, "only", "", "run only this `RECIPE`, and save its plan under --out")
	fs.BoolVar(&f.resume, "resume", false, "only resume: fail unless --out holds this sweep")
	fs.StringVar(&f.link.URL, "nats", "", "use the workers of the NATS server at `URL`")
	natsFlags(fs, &f.link)
	fs.IntVar(&f.replicas, "replicas", 1, "number of NATS servers that store each message")
	fs.IntVar(&f.ahead, "ahead", 0, "maximum runs in flight; affects what is generated\n(default 32, or 8 where probes have no focused runs)")
	fs.BoolVar(&f.history, "history", false, "print this commit's sweeps stored in --out")
	groupFlags(cmd, []flagGroup{
		{"What to run", "seed focused theme nodes max-nodes set against against-share allow-exec fresh generator only"},
		{"When to stop", "for runs seeds fail-fast"},
		{"What fails a run", "enforce no-excuse strict repeat-share repeat"},
		{"Directed search", "directed since skip-tests corpus"},
		{"Output and history", "out explain verbose history resume"},
		{"Workers", "jobs max-mem ahead interrupt-code nats replicas creds tls-ca tls-cert tls-key"},
	})
	return withInterruptCode(cmd)
}

func (f *sweepFlags) run(cmd *cobra.Command, args []string) error {
	p := printerOf(cmd)
	if err := f.checkProbed(cmd, args); err != nil {
		return err
	}
	f.warnOfIgnored(cmd, args)
	if f.history {
		return f.printHistory(p)
	}
	if err := refuseZeroFlags(cmd, f.strict); err != nil {
		return err
	}
	o, args, err := f.options(cmd.ErrOrStderr(), args)
	if err != nil {
		return err
	}
	if err := f.reportSettings(cmd, &o); err != nil {
		return err
	}
	o.InputFiles = append(o.InputFiles, flagInputs(cmd)...)
	if !cmd.Flags().Changed("fresh") {
		o.Fresh = o.DefaultFresh()
	}
	if os.Getenv("GOGC") == "" {
		defer debug.SetGCPercent(debug.SetGCPercent(scenarios.GCPercent))
	}
	if f.only != "" && !f.probes() { // it replaces nothing of a sweep, whose finding it may repeat at once
		return f.runOnly(cmd.Context(), p, &o, args)
	}
	release, err := claimOut(cmd, f.out, claim.Claim{Own: []string{results.ReportName}})
	if err != nil {
		return err
	}
	defer release()
	if f.probes() {
		return f.runProbed(cmd.Context(), p, &o)
	}
	if err := outputFolder("out", f.out, []string{search.HistoryName, unreachedName, excusesName, results.ReportName}, o.InputFiles); err != nil {
		return err
	}
	p.Writer = meter.Plain(p.Writer, 0) // it serializes writes: workers report problems concurrently
	o.Say = func(what string) { p.row("note    ", what) }
	if o.Crew, err = f.workerPool(o.Say); err != nil {
		return err
	}
	o.Open = func(k search.SweepKey) error {
		for _, name := range []string{unreachedName, excusesName, results.ReportName} {
			err := derived.Remove(filepath.Join(f.out, name), nil)
			if err != nil {
				return err
			}
		}
		draws := strings.Join(args, " ")
		switch {
		case len(f.themes) > 0:
			draws = "focused runs of " + strings.Join(f.themes, ", ")
		case f.focused:
			draws = "focused runs"
		case len(args) == 0:
			draws = "generated scenarios"
		}
		fmt.Fprintf(p, "sweep of %s · seed %d\n", draws, k.Seed)
		return nil
	}
	o.Again = func(ctx context.Context, r search.Recipe) (string, error) { return f.repeatInSubprocess(ctx, args, r) }
	o.Warn = func(scenario, warning string) { p.row("warning ", scenario+": "+warning) }
	ctx, stop := context.WithCancel(cmd.Context())
	defer stop()
	o.Found = func(r search.SweepRun) {
		f.printFinding(p, r, args)
		if f.failFast && r.Outcome == results.Fail {
			stop()
		}
	}
	lastProgress := time.Now()
	o.Tick = func(s search.SweepSummary) {
		if time.Since(lastProgress) > 20*time.Second {
			lastProgress = time.Now()
			fmt.Fprintf(p, "        %s runs: %s; %s seeds per CPU-hour\n", results.Integer(uint64(s.Runs)), s.TallyText(), short(s.PerCPUHour()))
		}
	}
	s, err := search.Sweep(ctx, o)
	if err != nil {
		return err
	}
	unwritten := f.writePage(cmd.Context(), p, f.page(&s, args), o.Limits, directedEvidence{})
	verdict := f.finish(p, s, args)
	return firstError(unwritten, verdict)
}

// options also returns the arguments that stand for the scenarios of the sweep.
func (f *sweepFlags) options(stderr io.Writer, args []string) (o search.SweepOptions, swept []string, err error) {
	err = f.check(len(args) > 0)
	if err != nil {
		return o, nil, err
	}
	if f.generator == 0 && len(args) == 0 {
		f.generator = f.defaultGenerator()
	}
	themes := f.themes
	if f.focused && len(themes) == 0 {
		themes = search.ThemesOf(f.generator)
	}
	o = search.SweepOptions{Fresh: f.fresh, Runs: f.runs, For: f.span, Jobs: f.jobs, Ahead: f.ahead, Out: f.out, Repeat: f.repeat}
	if o.Runs == 0 && o.For == 0 {
		o.Runs = 200
		fillsCorpus := f.corpus != "" && !f.directed
		if f.generator >= search.FocusedGenerator && f.nodes == 0 && !fillsCorpus { // most of its runs are focused, and take a tenth of the time
			o.Runs = 1500
		}
	}
	o.Limits.MaxMem, err = parseMaxMem(f.maxMem)
	if err != nil {
		return o, nil, err
	}
	o.Resume, o.Strict = f.resume, f.strict
	o.Swarm = search.Swarm{Seed: f.seed, Nodes: f.nodes, MaxNodes: f.maxNodes, Generator: f.generator, Themes: themes}
	if err := o.CheckThemes(); err != nil {
		return o, nil, fmt.Errorf("--focused or --theme: %w", err)
	}
	if o.Against.SHA256, err = f.against.pin(); err != nil {
		return o, nil, err
	}
	o.Against.Build, o.Against.Share = f.against.build, f.against.share
	if o.Set, err = parseSet(f.set); err != nil {
		return o, nil, err
	}
	o.Set = f.enforce.addTo(f.noExcuse.addTo(o.Set))
	swept, err = f.addBases(stderr, &o, args)
	return o, swept, err
}

// check validates the flags.
func (f *sweepFlags) check(named bool) error {
	switch {
	case f.runs < 0:
		return fmt.Errorf("--seeds %d: give a count", f.runs)
	case f.jobs < 0:
		return fmt.Errorf("--jobs %d is negative", f.jobs)
	case f.explain < 0:
		return fmt.Errorf("--explain %d: give a count of 0 or more", f.explain)
	case f.ahead < 0:
		return fmt.Errorf("--ahead %d is negative", f.ahead)
	case f.generator < 0 || f.generator > search.NewestGenerator:
		return fmt.Errorf("--generator %d: give a version from 1 to %d", f.generator, search.NewestGenerator)
	case f.generator != 0 && named:
		return fmt.Errorf("--generator: named scenarios are not generated; remove the flag or the names")
	case (f.focused || len(f.themes) > 0) && named:
		return fmt.Errorf("--focused and --theme choose among generated runs: remove the flag or the names")
	case f.span < 0:
		return fmt.Errorf("--for %v: give a time such as 10m", f.span)
	case !(f.fresh >= 0 && f.fresh <= 1) || !(f.repeat >= 0 && f.repeat <= 1):
		return fmt.Errorf("--fresh and --repeat are fractions in 0..1")
	case f.nodes != 0 && f.nodes < 8 && !named:
		return fmt.Errorf("--nodes %d: a sweep needs 8 or more", f.nodes)
	case f.nodes != 0 && f.nodes < 2:
		return fmt.Errorf("--nodes %d: a run needs 2 or more", f.nodes)
	case f.maxNodes != 0 && f.maxNodes < 2:
		return fmt.Errorf("--max-nodes %d: a run needs 2 or more", f.maxNodes)
	case f.maxNodes != 0 && (f.nodes != 0 || !named):
		return fmt.Errorf("--max-nodes limits the size of named scenarios: name some, and remove --nodes")
	}
	return nil
}

// addBases adds the named scenarios to a sweep, and returns the arguments that stand for them. Of a folder, it leaves out
// those that need a model that is not installed, unless other machines do the runs or a recipe counts on them.
func (f *sweepFlags) addBases(stderr io.Writer, w *search.SweepOptions, args []string) ([]string, error) {
	sources, err := loadSources(stderr, args, f.strict)
	if err != nil {
		return nil, err
	}
	err = checkDistinctNames(sources)
	if err != nil && f.only == "" {
		printError(stderr, "warning: "+err.Error())
	}
	note := func(format string, a ...any) { newPrinter(stderr).row("note    ", fmt.Sprintf(format, a...)) }
	var models scenarios.ModelCheck
	var kept []string
	for _, s := range sources {
		if s.IsFile() {
			w.InputFiles = append(w.InputFiles, scenarioInputs(s.Arg)...)
		}
		if !slices.Contains(args, s.Arg) && f.only == "" && leftOutForExec(stderr, s.Arg, s.Scenario) {
			continue
		}
		if !slices.Contains(args, s.Arg) && f.link.URL == "" && f.only == "" {
			why := models.Missing(s.Scenario)
			if why != "" {
				note("left out %s: %s", s.Arg, why)
				continue
			}
		}
		if f.nodes != 0 && w.NodesOf(s.Scenario) != f.nodes {
			note("%s keeps its %d nodes, because each of its groups has a count", s.Arg, s.Scenario.Nodes)
		}
		err := w.AddBase(s.Scenario)
		if err != nil {
			return nil, err
		}
		kept = append(kept, s.Arg)
	}
	switch {
	case len(kept) == len(sources):
		return args, nil
	case len(kept) == 0:
		return nil, exit{exitNotGreen, "there is nothing to sweep: every scenario was left out"}
	}
	return kept, nil
}

// replayArgs returns the arguments that repeat one run of the sweep.
func (f *sweepFlags) replayArgs(args []string, r search.Recipe) []string {
	line := append([]string{"sweep"}, args...)
	line = append(line, "--seed", strconv.FormatUint(f.seed, 10))
	if f.nodes != 0 {
		line = append(line, "--nodes", strconv.Itoa(f.nodes))
	}
	if f.maxNodes != 0 {
		line = append(line, "--max-nodes", strconv.Itoa(f.maxNodes))
	}
	if f.maxMem != "" {
		line = append(line, "--max-mem", f.maxMem)
	}
	if f.strict {
		line = append(line, "--strict")
	}
	for _, kv := range f.set {
		line = append(line, "--set", kv)
	}
	line = append(line, f.against.args()...)
	line = append(line, f.noExcuse.args()...)
	line = append(line, f.enforce.args()...)
	line = append(line, execArgs()...)
	return append(line, f.recipeArgs(args, r)...)
}

// defaultGenerator returns the version of the generator if none is given, where 0 means 1. A recipe that a user has noted without its
// generator must keep its meaning, so it gets the first version that has such recipes.
func (f *sweepFlags) defaultGenerator() int {
	only, _ := search.ParseRecipe(f.only) // runOnly reports a malformed one
	switch {
	case f.only == "":
		return search.NewestGenerator
	case only.Theme() != "":
		return search.FirstGeneratorOf(only.Theme())
	case f.focused || len(f.themes) > 0:
		return search.FocusedGenerator
	}
	return 0
}

// recipeArgs returns the flags that name one run of the sweep. They include its generator, because --only alone means
// generator 1, as it did in the first releases.
func (f *sweepFlags) recipeArgs(args []string, r search.Recipe) []string {
	if len(args) > 0 || f.generator == 0 {
		return []string{"--only", r.String()}
	}
	return []string{"--generator", strconv.Itoa(f.generator), "--only", r.String()}
}

// sayGenerator prints which generator makes the run of --only. It warns if --out holds sweeps of this seed and another generator
// made them all, because the recipe then names another run there.
func (f *sweepFlags) sayGenerator(p *printer, r search.Recipe) {
	version, reason := f.generator, ""
	if version == 0 {
		version, reason = 1, fmt.Sprintf(", the default with --only; that of a sweep is %d", search.NewestGenerator)
	}
	p.row("recipe  ", fmt.Sprintf("%s of generator %d%s", r, version, reason))
	sweeps, _ := search.ReadHistory(f.out) // without a history, there is nothing to compare with
	other := 0
	for _, s := range sweeps {
		switch {
		case s.Seed != f.seed || s.Generator() == 0:
		case s.Generator() == version:
			return
		default:
			other = s.Generator()
		}
	}
	if other != 0 {
		p.row("warning ", fmt.Sprintf("the sweep in %s used generator %d, so its run %s is another one; for that run, add --generator %[2]d", f.out, other, r))
	}
}

// runOnly executes, saves and prints the run that --only names.
func (f *sweepFlags) runOnly(ctx context.Context, p *printer, o *search.SweepOptions, args []string) error {
	r, err := search.ParseRecipe(f.only)
	if err != nil {
		return fmt.Errorf("--only: %w", err)
	}
	s, _, _, err := o.Make(r)
	if err != nil {
		return err
	}
	if len(args) == 0 {
		f.sayGenerator(p, r)
	}
	dir := filepath.Join(f.out, fmt.Sprintf("%s-%d-only-%s", s.Name, f.seed, r))
	err = derived.RemoveRun(dir, o.InputFiles)
	if err != nil {
		p.row("note    ", err.Error())
	}
	out, varied, err := o.Only(r, interrupted(ctx))
	if err != nil {
		return err
	}
	rec := &out.Record
	p.head(fmt.Sprintf("%s seed %d, network seed %d", rec.Scenario, rec.Seed, rec.Luck), rec.Nodes, "cpu")
	p.run(rec, "lgos-sim "+shell.Join(f.replayArgs(args, r)))
	if out.Plan == nil { // generating it panicked
		return p.conclude(rec, varied)
	}
	err = rec.Save(dir, out.Plan)
	for name, content := range out.Evidence {
		err = firstError(err, results.WriteFile(filepath.Join(dir, name), content))
	}
	if err != nil { // the verdict stands, also in a read-only folder
		p.row("note    ", fmt.Sprintf("the plan was not saved: %v; choose another folder with --out", err))
	} else {
		fmt.Fprintln(p, "plan    "+filepath.Join(dir, results.PlanName))
	}
	return p.conclude(rec, varied)
}

// repeatInSubprocess repeats a run in a separate process and returns its digest.
func (f *sweepFlags) repeatInSubprocess(ctx context.Context, args []string, r search.Recipe) (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	dir, err := os.MkdirTemp("", "lgos-repeat-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	unlimited := *f // a repetition that the limit cuts short would look like nondeterminism
	unlimited.maxMem = ""
	return search.DigestOf(ctx, self, append(unlimited.replayArgs(args, r), "--out", dir)...)
}
