//go:build !lean

package main

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

type bisectFlags struct {
	search.Bisecting
	replay replayFlags
}

func newBisect() *cobra.Command {
	f := &bisectFlags{replay: replayFlags{device: "cpu"}}
	cmd := &cobra.Command{
		Use:   "bisect RUN --good REVISION",
		Short: "Find the first commit whose node fails a run",
		Long: `bisect searches the commits that change the node, from a good revision to a bad one, for the first
that violates the property which RUN violates. It compiles the node of each commit that it tries, as
--against does, and gives it to the honest hosts. The simulator and the checkers stay this build's,
and the working tree is left alone. Run it in a clone of lgos-sim.

A commit is skipped, with the reason, if its node does not compile or cannot run the plan. Each try
compiles for about half a minute, and runs the plan with up to four network seeds.

RUN is a record, its folder, a plan, or NAME@SEED. Exit codes: 0 found; 2 the run does not fail, the
two ends are not good and bad, or skipped commits leave several candidates; 3 usage or setup error.`,
		Example: `  lgos-sim bisect results/runs/hub-day-7/shrunk.yaml --good v0.2
  lgos-sim bisect story.yaml@1 --good HEAD~40 --checker durability`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args[0]) },
	}
	fs := cmd.Flags()
	fs.StringVar(&f.Good, "good", "", "a `REVISION` or release whose node does not fail; required")
	fs.StringVar(&f.Bad, "bad", "HEAD", "a later `REVISION` whose node fails")
	fs.StringVar(&f.Checker, "checker", "", "look for the failure of `CHECKER`, or of a property (default: the first)")
	f.replay.addForSeed(fs)
	addJobs(cmd, &f.Jobs, "runs of one commit")
	return cmd
}

func (f *bisectFlags) run(cmd *cobra.Command, arg string) error {
	if f.Good == "" {
		return errors.New("--good is required: name a revision or a release whose node does not fail, as in --good v0.2")
	}
	t, err := f.replay.findPlan(cmd, arg)
	if err != nil {
		return err
	}
	p := newPrinter(cmd.OutOrStdout())
	f.Context = cmd.Context()
	f.Begin = func(why string, commits int) {
		p.row("fails   ", why)
		p.row("range   ", fmt.Sprintf("the node changes in %s from %s to %s", plural(commits, "commit"), f.Good, f.Bad))
	}
	f.Say = func(c search.TriedCommit) {
		p.row(fmt.Sprintf("%-8s", c.Verdict), describeTried(c))
		if c.Verdict == search.SkippedCommit {
			p.row("        ", c.Why)
		}
	}
	found, err := search.Bisect(t.plan, f.Bisecting)
	if errors.Is(err, search.ErrNothingToBisect) {
		return exit{exitNotGreen, err.Error()}
	}
	if err != nil {
		return err
	}
	p.row("first   ", describeTried(found.First))
	p.row("        ", found.First.Why)
	if len(found.Skipped) == 0 {
		fmt.Fprintf(p, "see     git show %.7s\n", found.First.Hash)
		return nil
	}
	p.row("unknown ", "the first bad commit may also be one that was skipped just before it:")
	for _, c := range found.Skipped {
		p.row("        ", describeTried(c))
	}
	return exit{code: exitNotGreen}
}

func describeTried(c search.TriedCommit) string { return fmt.Sprintf("%.7s %s", c.Hash, c.Subject) }
