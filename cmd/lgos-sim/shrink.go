//go:build !lean

package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// shrunkName is what a shrunk plan is called beside the record of its run.
const shrunkName = "shrunk.yaml"

type shrinkFlags struct {
	search.Shrinking
	nodes     int
	set       []string
	out, json string
	against   againstFlags
}

func newShrink() *cobra.Command {
	f := &shrinkFlags{}
	cmd := &cobra.Command{
		Use:   "shrink RUN",
		Short: "Reduce a failing run to a small plan that still fails",
		Long: `shrink removes hosts, Byzantine behaviour, faults and requests from the plan of a failing run,
shortens its fault windows and simplifies its network. It keeps a change if the same property is
still violated. The result is a plan that replay and explain accept. It is called fragile unless it
also fails with 3 other network seeds.

RUN is a record, its folder, a plan, or NAME@SEED. Ctrl-C keeps the smallest plan so far.
Exit codes: 0 shrunk; 2 the run does not fail, or fails differently than recorded; 3 usage or setup
error.`,
		Example: `  lgos-sim shrink results/runs/partition-heal-7
  lgos-sim shrink partition-heal@7 --nodes 60 --checker durability --out small.yaml
  lgos-sim replay small.yaml`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args[0]) },
	}
	fs := cmd.Flags()
	fs.IntVar(&f.Tries, "tries", 200, "maximum number of runs")
	fs.IntVarP(&f.Jobs, "jobs", "j", 0, "parallel runs; 0 is one per core. The result does not depend on it")
	fs.StringVar(&f.Checker, "checker", "", "preserve the failure of `CHECKER`, or of a property (default: the first)")
	fs.StringVar(&f.out, "out", "", "write the plan to `FILE` (default: "+shrunkName+" beside the record or plan,\nor in "+runsDir+"/NAME-SEED)")
	fs.StringVar(&f.json, "json", "", "also write the reason, sizes and run counts to `FILE` as JSON")
	fs.IntVar(&f.nodes, "nodes", 0, "number of nodes, for NAME@SEED")
	fs.StringArrayVar(&f.set, "set", nil, "scenario setting as `KEY=VALUE`, for NAME@SEED")
	f.against.add(fs)
	return cmd
}

func (f *shrinkFlags) run(cmd *cobra.Command, arg string) error {
	t, err := findRun(arg)
	if err != nil {
		return err
	}
	set, err := (&replayFlags{nodes: f.nodes, set: f.set, against: f.against, device: "cpu"}).settings(t)
	if err != nil {
		return err
	}
	if f.Tries <= 0 {
		return fmt.Errorf("--tries %d: give the maximum number of runs, such as 200", f.Tries)
	}
	if t.plan == nil {
		set.Seed = t.seed
		if t.plan, err = scenarios.NewPlan(t.scenario, set); err != nil {
			return err
		}
	}
	name := fmt.Sprintf("%s-%d", t.plan.Scenario.Name, t.plan.Settings.Seed)
	if f.out == "" && t.dir != "" {
		f.out = filepath.Join(t.dir, shrunkName)
	} else if f.out == "" {
		f.out = filepath.Join(runsDir, name, shrunkName)
	}
	w := cmd.OutOrStdout()
	f.Context, f.Was = cmd.Context(), t.record
	f.Say = shrinkProgress(cmd)
	s, err := search.Shrink(t.plan, f.Shrinking)
	if isTerminal(w) {
		fmt.Fprint(w, "\r\x1b[K")
	}
	switch {
	case errors.Is(err, search.ErrNotFailing):
		return exit{exitNotGreen, err.Error()}
	case err != nil:
		return err
	}
	b, err := s.Bytes(arg)
	if err != nil {
		return err
	}
	if err := writeInto(f.out, b); err != nil {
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
	p.row("fails   ", s.Why)
	p.row("before  ", s.Before.String())
	p.row("after   ", s.After.String())
	p.row("tries   ", s.Effort())
	if s.Fragile() {
		p.row("fragile ", s.Luck())
	} else {
		p.row("stable  ", s.Luck())
	}
	fmt.Fprintln(p, "replay  lgos-sim replay "+shell.Path(f.out))
	return nil
}

func writeInto(file string, b []byte) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return results.WriteFile(file, b)
}

// shrinkProgress is one line that is written over on a terminal; elsewhere a line now and then.
func shrinkProgress(cmd *cobra.Command) func(search.Step) {
	w := cmd.OutOrStdout()
	terminal, next := isTerminal(w), time.Now().Add(5*time.Second)
	return func(s search.Step) {
		text := fmt.Sprintf("try %d · %s · %s", s.Tries, s.Size.String(), s.Doing)
		switch {
		case terminal:
			fmt.Fprintf(w, "\r\x1b[K%.98s", text)
		case time.Now().After(next):
			next = time.Now().Add(5 * time.Second)
			fmt.Fprintln(w, "  "+strings.TrimSpace(text))
		}
	}
}
