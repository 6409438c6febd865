package main

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/text/meter"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

type replayFlags struct {
	until    string
	host     hostFlag
	device   string
	nodes    int
	workers  int
	set      []string
	against  againstFlags
	noExcuse noExcuseFlag
	enforce  enforceFlag

	ignoreRecord bool
	luck, out    string
	jobs         int
}

func newReplay() *cobra.Command {
	f := &replayFlags{}
	cmd := &cobra.Command{
		Use:   "replay RUN",
		Short: "Repeat a run and compare it with its record",
		Long: `replay repeats a run. RUN is a record, its folder, a plan file, or NAME@SEED.

With a record, replay exits 0 if the digest and the verdicts are the same, and 1 if they differ. It
then prints the first event that differs and the cause. If the node has changed since the record was
written, it names the commit that reproduces the record. Without a record, it exits as run does.

A plan that passes after a change may only have met other timing. --luck runs it with other network
seeds, prints a line for each, and exits as run does for several seeds. It compares with no record.
A network without randomness gets 20 % jitter, unless the plan has assertions.

--until stops after an event and prints the state of its host. Given a time, it stops after all
events of that time, and prints the state of --host, or of host 1. Without --until, --host replays
one host alone, from the inputs that run --record saved. If none were saved, replay first repeats
the run to record them.

RUN may also be the recording of a real tab or beacon, a .lgoslife file. replay then exits 0 if every
step has its recorded digest, and 1 at the first that does not. --until also takes an input's number.`,
		Example: `  lgos-sim replay results/runs/partition-heal-7
  lgos-sim replay results/runs/partition-heal-7/shrunk.yaml --luck 1..20
  lgos-sim replay results/runs/partition-heal-7 --host 17
  lgos-sim replay partition-heal@7 --nodes 60 --until 36.000000000s/17/4411
  lgos-sim replay results/runs/partition-heal-7 --until 36s --host 17
  lgos-sim replay tab-3.lgoslife --until 1200`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args[0]) },
	}
	cmd.Flags().StringVar(&f.until, "until", "", "stop after `EVENT`, or at a time, and print the host's state")
	cmd.Flags().Var(&f.host, "host", "replay only this `HOST`, a number or a group; with --until, print its state")
	cmd.Flags().StringVar(&f.device, "device", "cpu", "device for compute jobs: cpu, webgpu or auto")
	cmd.Flags().IntVar(&f.workers, "workers", 0, workersUsage)
	cmd.Flags().IntVar(&f.nodes, "nodes", 0, "number of nodes, if RUN is NAME@SEED")
	cmd.Flags().StringArrayVar(&f.set, "set", nil, "set `KEY=VALUE` of the scenario, if RUN is NAME@SEED")
	cmd.Flags().BoolVar(&f.ignoreRecord, "ignore-record", false, "do not compare with the record, but exit as run does; to test a fix")
	cmd.Flags().StringVar(&f.luck, "luck", "", "run with every network seed of `SEEDS`, such as 1..20 or 1,2,3")
	cmd.Flags().StringVar(&f.out, "out", "", "with --luck: save the plan of each run that does not pass in `FOLDER`")
	addJobs(cmd, &f.jobs, "runs of --luck")
	f.against.add(cmd.Flags())
	f.noExcuse.add(cmd.Flags())
	f.enforce.add(cmd.Flags())
	return cmd
}

// settings returns the settings of a replay. Flags cannot override what a plan fixes, but --no-excuse and --enforce change the target.
func (f *replayFlags) settings(cmd *cobra.Command, t *target) (scenarios.Settings, error) {
	if t.plan != nil && (f.nodes != 0 || len(f.set) > 0) {
		return scenarios.Settings{}, fmt.Errorf("the plan fixes nodes and settings: remove --nodes and --set")
	}
	if t.plan != nil && f.against != (againstFlags{}) {
		return scenarios.Settings{}, fmt.Errorf("the plan fixes the builds of its hosts: remove --against")
	}
	set, err := parseSet(f.set)
	out := scenarios.Settings{Nodes: f.nodes, Set: f.enforce.addTo(f.noExcuse.addTo(set)), Device: f.device, Workers: f.workers}
	if f.against.apply(&out); t.record != nil {
		out.Limits.MaxEvents = t.record.Bound // a run that --max-events ended stops at the same event
	}
	f.noExcuse.applyTo(t)
	f.enforce.applyTo(t)
	if t.plan == nil {
		seeded := out
		seeded.Seed = t.seed
		warnOfSettings(cmd, t.scenario, seeded)
	}
	return out, firstError(err, checkWorkers(out))
}

// findHost resolves --host, and checks that the run has that host.
func (f *replayFlags) findHost(cmd *cobra.Command, t *target, set scenarios.Settings) error {
	if n := t.nodes(set); f.host.number > uint(n) {
		return fmt.Errorf("--host %[1]d: there is no host %[1]d; the run has %d", f.host.number, n)
	}
	return f.host.resolve(cmd.ErrOrStderr(), t, set)
}

func (f *replayFlags) run(cmd *cobra.Command, arg string) error {
	if f.luck != "" {
		return f.runNetworkSeeds(cmd, arg)
	}
	warnOfIgnored(cmd, noEffect{f.out != "", "out", "without --luck"}, noEffect{f.jobs > 1, "jobs", "without --luck"})
	if isRecording(arg) {
		return f.replayRecording(cmd, arg)
	}
	t, err := findRunnable(cmd, arg)
	if err != nil {
		return err
	}
	mayHaveFailed := t.plan != nil && (t.record == nil || t.record.Grade().Outcome == results.Fail)
	if f.ignoreRecord {
		t.record = nil
	}
	set, err := f.settings(cmd, t)
	if err != nil {
		return err
	}
	set.Stop = interrupted(cmd.Context())
	err = f.findHost(cmd, t, set)
	if err != nil {
		return err
	}
	switch {
	case f.untilIsTime():
		return f.runUntilTime(cmd, t, set)
	case f.until != "":
		return f.runUntil(cmd, t, set)
	case f.host.number != 0:
		return f.replayHost(cmd, t, set)
	}
	m := meter.New(cmd.OutOrStdout(), 5*time.Second)
	update, end := showRun(m, arg)
	set.Progress = update
	o, err := t.run(set)
	end()
	m.Close()
	if err != nil {
		return err
	}
	o.Record.Strict = t.record != nil && t.record.Strict
	p := printerOf(cmd)
	again := "lgos-sim replay " + shell.Path(arg)
	if f.ignoreRecord {
		again += " --ignore-record"
	}
	p.run(&o.Record, f.enforce.after(f.noExcuse.after(again)))
	p.explainKnown("explain ", &o.Record, f.enforce.after(f.noExcuse.after(shell.Path(arg))))
	if mayHaveFailed && o.Record.Outcome == results.Pass && dependsOnLuck(t.plan) {
		f.suggestNetworkSeeds(p, arg)
	}
	if t.record == nil {
		return p.conclude(&o.Record, t.plan != nil && t.plan.Generated())
	}
	return compare(p, t, o)
}

// conclude returns the exit of a single run that has been printed, and says why if that differs from the run's own outcome.
func (p *printer) conclude(r *results.Record, varied bool) error {
	result := r.Result()
	if varied {
		result = r.VariedResult()
	}
	outcome := results.Decide(result)
	if outcome != result.Outcome {
		p.row(p.mark(outcome, 8), fmt.Sprintf("a generated or varied run may be %s", result.Outcome))
	}
	return exitFor(outcome, "")
}

// compare checks a replay against its record.
func compare(p *printer, t *target, o *scenarios.Outcome) error {
	was, is := t.record, &o.Record
	for _, d := range [][3]string{
		{"commit", describeCommit(was.Build), describeCommit(is.Build)}, {"Go", was.Build.Go, is.Build.Go},
		{"target", was.Build.Target, is.Build.Target}, {"device", describeDevice(was.Device), describeDevice(is.Device)},
	} {
		switch {
		case d[0] == "commit" && was.Build.Commit == "":
			p.row("note    ", "commit not recorded: not compared")
		case d[1] != d[2]:
			p.row("differs ", fmt.Sprintf("%s: recorded with %s, replayed with %s", d[0], d[1], d[2]))
		}
	}
	if !was.Repeatable() {
		return comparePrefix(p, t, is)
	}
	if was.Digest != is.Digest {
		p.row("digest  ", "the record says "+was.Digest)
		if err := firstDifference(p, t, o); err != nil {
			return err
		}
		printCause(p, t, nodeChanged)
		return exit{exitFail, "the digest of the replay differs from the record"}
	}
	for _, v := range was.Verdicts {
		now, ok := is.Verdict(v.Checker)
		if !ok || now.Outcome != v.Outcome {
			printCause(p, t, checkersChanged)
			return exit{exitFail, fmt.Sprintf("same digest, but %s said %s and now says %q", v.Checker, v.Outcome, now.Outcome)}
		}
	}
	then, now := results.Decide(was.Result()), results.Decide(is.Result())
	if then != now { // through a new checker, for example
		printCause(p, t, checkersChanged)
		return exit{exitFail, fmt.Sprintf("same digest, but the outcome was %s and is now %s", then, now)}
	}
	fmt.Fprintln(p, "same    digest and verdicts as recorded")
	return nil
}

// comparePrefix compares a replay with a record that was cut short, up to the point where the record ends.
func comparePrefix(p *printer, t *target, is *results.Record) error {
	was := t.record
	period, differs := firstDivergence(was.Checkpoints, is)
	if differs {
		printCause(p, t, nodeChanged)
		return exit{exitFail, fmt.Sprintf("the replay differs %v", period)}
	}
	if was.Problem.Crashed() && (!is.Problem.Crashed() || is.Problem.Event != was.Problem.Event) {
		printCause(p, t, nodeChanged)
		return exit{exitFail, "the replay lacks the recorded crash at " + was.Problem.Event}
	}
	if time.Duration(was.Virtual-period.after) > time.Second {
		p.row("same    ", fmt.Sprintf("digests up to %v, the last that the record has; its run was cut short at %v (%s)", period.after, was.Virtual, was.Cut))
		return nil
	}
	p.row("same    ", fmt.Sprintf("digests up to %s, where the recorded run was cut short (%s)", results.Span(was.Virtual), was.Cut))
	return nil
}

// firstDifference prints where a replay first differs from its record.
func firstDifference(p *printer, t *target, o *scenarios.Outcome) error {
	if period, differs := firstDivergence(t.record.Checkpoints, &o.Record); differs {
		p.row("differs ", fmt.Sprintf("first %v", period))
	}
	old, err := loadHashes(t.dir)
	if err != nil || len(old.List) == 0 {
		return err
	}
	h, ok := old.FirstDifference(o.Result.EventHashes)
	if !ok {
		p.row("differs ", "at an event whose hash "+hashesName+" does not keep")
		return nil
	}
	p.row("differs ", describeDifference(h, max(old.Stride, o.Result.EventHashes.Stride)))
	return nil
}

// describeDifference names the first event whose hash differs between two runs that kept every stride-th hash.
func describeDifference(h sim.EventHash, stride uint64) string {
	text := fmt.Sprintf("first at event %s of host %d", h.Key, h.Host)
	if stride > 1 {
		text += fmt.Sprintf(", or in the %d before it", stride-1)
	}
	return text
}

func describeCommit(b results.Build) string {
	if b.Dirty {
		return b.Commit + " with uncommitted changes"
	}
	if b.Commit == "" {
		return "an unknown commit"
	}
	return b.Commit
}

func describeDevice(d results.Device) string {
	return strings.Join(strings.Fields(d.Name+" "+d.Adapter+" "+d.Driver), " ")
}

// runUntil stops after an event and prints the state of its host.
func (f *replayFlags) runUntil(cmd *cobra.Command, t *target, set scenarios.Settings) error {
	key, err := parseEvent(f.until)
	if err != nil {
		return err
	}
	if n := t.nodes(set); int(key.Src) > n {
		return fmt.Errorf("--until %s: there is no host %d; the run has %d", f.until, key.Src, n)
	}
	host := sim.HostID(f.host.number)
	tracer := &scenarios.Tracer{Out: cmd.OutOrStdout(), Key: &key, External: t.external(), Last: func(e *sim.Event) {
		if host == 0 {
			host = e.Host
		}
	}}
	set.Until, set.Observe = &key, tracer
	o, err := t.run(set)
	if err != nil {
		return err
	}
	f.warnIfDivergedBefore(cmd, t, o, key.At)
	if tracer.Lines() > 0 {
		scenarios.Look(cmd.OutOrStdout(), o.World, host, o.Builds(host))
		return nil
	}
	if host = cmp.Or(host, key.Src); host != 0 {
		fmt.Fprintf(cmd.OutOrStdout(), "no event has the key %s; the state at that time:\n", key)
		scenarios.Look(cmd.OutOrStdout(), o.World, host, o.Builds(host))
	}
	return exit{exitFail, fmt.Sprintf("--until %s: no event of a host has this key", f.until)}
}

// untilIsTime reports whether --until has the form of a time, and not of an event or an input's number.
func (f *replayFlags) untilIsTime() bool {
	return !strings.Contains(f.until, "/") && strings.ContainsFunc(f.until, unicode.IsLetter)
}

// untilTime returns the time that --until names.
func (f *replayFlags) untilTime() (time.Duration, error) {
	at, err := quantity.Duration(f.until)
	if err != nil || at < 0 {
		return 0, fmt.Errorf("--until %s: give a virtual time, such as 5s, or an event, as in 1.234567890s/17/42", f.until)
	}
	return at, nil
}

// runUntilTime stops after the events of a time, and prints the state of one host.
func (f *replayFlags) runUntilTime(cmd *cobra.Command, t *target, set scenarios.Settings) error {
	at, err := f.untilTime()
	if err != nil {
		return err
	}
	set.Until = &sim.Key{At: at, Src: math.MaxUint32, N: math.MaxUint32}
	o, err := t.run(set)
	if err != nil {
		return err
	}
	f.warnIfDivergedBefore(cmd, t, o, at)
	p := printerOf(cmd)
	ended := o.Record.Cut == "" || o.Record.Broke != ""
	if ended && time.Duration(o.Record.Virtual) < at {
		p.row("note    ", fmt.Sprintf("the run ends at %s, so this is the state at that time", results.Span(o.Record.Virtual)))
	}
	if cmd.Context().Err() != nil {
		return exit{exitNotGreen, "interrupted: the replay did not reach " + f.until}
	}
	if f.host.number == 0 {
		p.row("note    ", "this is host 1; --host chooses another")
	}
	host := sim.HostID(max(f.host.number, 1))
	scenarios.Look(cmd.OutOrStdout(), o.World, host, o.Builds(host))
	return nil
}

// warnIfDivergedBefore warns if a replay that --until stopped differs from its record before that time.
func (f *replayFlags) warnIfDivergedBefore(cmd *cobra.Command, t *target, o *scenarios.Outcome, at time.Duration) {
	if t.record == nil {
		return
	}
	passed := t.record.Checkpoints
	if i := slices.IndexFunc(passed, func(c results.Checkpoint) bool { return time.Duration(c.At) >= at }); i >= 0 {
		passed = passed[:i]
	}
	warnIfDiverged(printerOf(cmd), t, passed, o, "--until", shell.Word(f.until))
}

// warnIfDiverged reports whether a replay differs from the given checkpoints of its record. If so, it warns that what is
// printed next is not from the recorded run.
func warnIfDiverged(p *printer, t *target, recorded []results.Checkpoint, o *scenarios.Outcome, flags ...string) bool {
	period, differs := firstDivergence(recorded, &o.Record)
	if differs {
		p.row("differs ", fmt.Sprintf("from the record, first %v: what follows is not the recorded run", period))
		printCause(p, t, nodeChanged, flags...)
	}
	return differs
}

// parseEvent parses an event's id, KEY.INDEX, or only the key of its step.
func parseEvent(s string) (sim.Key, error) {
	if i := strings.LastIndexByte(s, '.'); i > strings.LastIndexByte(s, '/') {
		if _, err := strconv.Atoi(s[i+1:]); err == nil {
			s = s[:i]
		}
	}
	k, err := sim.ParseKey(s)
	if err != nil {
		return k, fmt.Errorf("--until: %w; or give a time, such as 5s", err)
	}
	return k, nil
}

// replayHost replays one host from its recorded inputs. If the record's folder has no recording of the host, it repeats
// the run to make one.
func (f *replayFlags) replayHost(cmd *cobra.Command, t *target, set scenarios.Settings) error {
	host, p := sim.HostID(f.host.number), printerOf(cmd)
	flags := []string{"--host", strconv.Itoa(int(host))}
	plan, dir := t.plan, t.dir
	if _, err := os.Stat(filepath.Join(dir, results.FileName)); err == nil && t.record == nil {
		dir = "" // the recordings there belong to another run, as next to a shrunk plan
	}
	var rec *sim.Recording
	if dir != "" {
		r, err := loadRecording(dir, host)
		if err != nil && !os.IsNotExist(err) {
			return err
		}
		rec = r
	}
	stored := rec != nil
	if !stored {
		set.Record = []sim.HostID{host}
		o, err := t.run(set)
		if err != nil {
			return err
		}
		if rec = o.Result.Recordings[host]; rec == nil {
			return fmt.Errorf("the run left no recording of host %d", host)
		}
		// Do not save the recording of a diverged run: the record's own build would later treat it as its own.
		if diverged := t.record != nil && warnIfDiverged(p, t, t.record.Checkpoints, o, flags...); dir != "" && !diverged {
			if err := saveRecording(dir, rec); err != nil {
				return err
			}
		}
		if plan, err = o.PlanFile(); err != nil {
			return err
		}
	}
	digest, differs, err := plan.ReplayHost(rec)
	if err != nil {
		return err
	}
	fmt.Fprintf(p, "host %d recorded %s\nhost %d replayed %s\n", host, rec.Digest, host, digest)
	if digest == rec.Digest {
		return nil
	}
	if differs != "" {
		fmt.Fprintf(p, "first differing event: %s\n", differs)
	}
	if stored {
		printCause(p, t, nodeChanged, flags...)
	} else {
		p.row("cause   ", "nondeterminism: this build has just made the recording, and the host acted differently on the same inputs.")
	}
	return exit{exitFail, fmt.Sprintf("the digest of host %d differs from its recording", host)}
}
