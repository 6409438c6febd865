//go:build !lean

package main

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// shrunkName is what a shrunk plan is called beside the record of its run.
const shrunkName = "shrunk.yaml"

// storyName is what its story is called beside it.
const storyName = "story.yaml"

type shrinkFlags struct {
	search.Shrinking
	replay    replayFlags
	out, json string
	story     bool
}

func newShrink() *cobra.Command {
	f := &shrinkFlags{replay: replayFlags{device: "cpu"}}
	cmd := &cobra.Command{
		Use:   "shrink RUN",
		Short: "Reduce a failing run to a small plan that still fails",
		Long: `shrink removes spaces, hosts, Byzantine behaviour, faults and requests from a failing run's plan,
simplifies the times and numbers of its faults, and simplifies its network. It keeps a change if the
same property is still violated, and a bound on a metric must also keep its cause. The result is a
plan that replay and explain accept. It is called fragile unless it also fails with 3 other network
seeds. If it fails with fewer of them than RUN does, the last plan that did not is saved beside it,
with -robust in its name.

--story also writes the remaining requests as a scenario with steps, beside the plan. It fails in
the same way with the seed that it names, and is meant to be read, and kept as a test.

RUN is a record, its folder, a plan, or NAME@SEED. Ctrl-C keeps the smallest plan so far.
Exit codes: 0 shrunk; 2 the run does not fail, or fails differently than recorded, or no story fails
as it does; 3 usage or setup error.`,
		Example: `  lgos-sim shrink results/runs/partition-heal-7
  lgos-sim shrink partition-heal@7 --nodes 60 --checker durability --out small.yaml
  lgos-sim replay small.yaml
  lgos-sim shrink results/runs/hub-day-3 --story`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args[0]) },
	}
	fs := cmd.Flags()
	fs.IntVar(&f.Tries, "tries", 200, "maximum number of runs")
	fs.IntVarP(&f.Jobs, "jobs", "j", 0, "parallel runs; 0 is one per core. The result does not depend on it")
	fs.StringVar(&f.Checker, "checker", "", "preserve the failure of `CHECKER`, or of a property (default: the first)")
	fs.StringVar(&f.out, "out", "", "write the plan to `FILE` (default: "+shrunkName+" beside the record or plan,\nor in "+runsDir+"/NAME-SEED)")
	fs.StringVar(&f.json, "json", "", "also write the reason, sizes and run counts to `FILE` as JSON")
	fs.BoolVar(&f.story, "story", false, "also write the requests as a scenario with steps, to "+storyName)
	f.replay.addForSeed(fs)
	f.replay.noExcuse.add(fs)
	f.replay.enforce.add(fs)
	return cmd
}

func (f *shrinkFlags) run(cmd *cobra.Command, arg string) error {
	if f.Tries <= 0 {
		return fmt.Errorf("--%s %d: give the maximum number of runs, such as 200", nameAsGiven(cmd, "tries"), f.Tries)
	}
	t, err := f.replay.findPlan(cmd, arg)
	if err != nil {
		return err
	}
	f.out = cmp.Or(f.out, filepath.Join(t.folder(), shrunkName))
	if !cmd.Flags().Changed("out") { // otherwise it is claimed already
		release, err := claimFile(cmd, "out", f.out)
		if err != nil {
			return err
		}
		defer release()
	}
	inputs := runInputs(arg, t)
	storyFile := filepath.Join(filepath.Dir(f.out), storyName)
	robustFile := robustName(f.out)
	err = errors.Join(derived.RemoveUnedited(f.out, inputs), derived.RemoveUnedited(robustFile, inputs), removeOutputs(cmd, "json"))
	if err == nil && f.story {
		err = derived.RemoveUnedited(unusedName(storyFile, inputs), inputs)
	}
	if err != nil {
		return err
	}
	w := cmd.OutOrStdout()
	status := newStatusLine(w)
	f.Context, f.Was = cmd.Context(), t.record
	f.Say = func(s search.Step) { status.show(fmt.Sprintf("try %d · %v · %s", s.Tries, s.Size, s.Doing)) }
	s, err := search.Shrink(t.plan, f.Shrinking)
	status.clear()
	switch {
	case errors.Is(err, search.ErrNotFailing):
		return exit{exitNotGreen, err.Error()}
	case err != nil:
		return err
	}
	if err := saveShrunk(f.out, s, arg); err != nil {
		return err
	}
	if f.json != "" {
		b, err := s.JSON()
		if err != nil {
			return err
		}
		if err := writeInto(f.json, b); err != nil {
			return err
		}
	}
	p := newPrinter(w)
	stage, _ := s.Plan.Stage() // without one, spaces keep their ids
	p.row("fails   ", stage.NameSpaces(s.Why))
	if s.Cause != "" {
		p.row("cause   ", s.Cause+", without which the plan does not fail")
	}
	p.row("before  ", s.Before.String())
	p.row("after   ", s.After.String())
	p.row("tries   ", s.Effort())
	if s.Fragile() {
		p.row("fragile ", s.Luck())
	} else {
		p.row("stable  ", s.Luck())
	}
	fmt.Fprintln(p, withExec("replay  lgos-sim replay "+shell.Path(f.out)))
	if s.Robust != nil {
		robustFile = unusedName(robustFile, append(inputs, f.json))
		if err := saveShrunk(robustFile, s.Robust, arg); err != nil {
			return err
		}
		p.row("robust  ", fmt.Sprintf("%v; %s", s.Robust.After, s.Robust.Luck()))
		fmt.Fprintln(p, withExec("replay  lgos-sim replay "+shell.Path(robustFile)))
	}
	if !f.story {
		return nil
	}
	file := unusedName(storyFile, append(inputs, f.out, f.json))
	return f.writeStory(p, status, s, file)
}

// robustName returns the file for the larger plan beside a fragile one.
func robustName(file string) string {
	return strings.TrimSuffix(file, filepath.Ext(file)) + "-robust.yaml"
}

// saveShrunk writes a plan that was shrunk from a run, so that it is known as a derived file.
func saveShrunk(file string, s *search.Shrunk, run string) error {
	text, err := s.Bytes(run)
	if err != nil {
		return err
	}
	return writeInto(file, derived.WithChecksum(text))
}

func (f *shrinkFlags) writeStory(p *printer, status *statusLine, s *search.Shrunk, file string) error {
	story, err := search.WriteStory(s, f.Shrinking)
	status.clear()
	if errors.Is(err, search.ErrNoStory) {
		return exit{exitNotGreen, err.Error()}
	}
	if err != nil {
		return err
	}
	err = writeInto(file, derived.WithChecksum(story.TextIn(filepath.Dir(file))))
	if err != nil {
		return err
	}
	p.row("story   ", fmt.Sprintf("%s with seed %d; fails in the same way with %d of the first %d seeds", plural(story.Steps, "step"), story.Seed, story.Failing, story.Seeds))
	fmt.Fprintln(p, withExec("run     lgos-sim run "+shell.Path(file)))
	return nil
}
