package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/output/claim"
	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
)

// pageName is what explain leaves beside the record.
const pageName = "explain.html"

// explainBudget is the CPU time within which explain makes the reruns that no flag has asked for.
const explainBudget = 8 * time.Second

func newExplain() *cobra.Command {
	f := &replayFlags{}
	var opts explain.Options
	var out, compare, base string
	cmd := &cobra.Command{
		Use:   "explain RUN",
		Short: "Explain why a run fails",
		Long: `explain repeats a failing run with a trace, and prints the violation and the steps that led to it,
with the competing writes, changes of rights or failed attempts behind it. If work came late or
never, it asks the hosts what they wait for, and follows their answers to a fault or a full link.
It names a cause only if those answers or the checker's facts establish one. If nothing failed, it
explains a violation by a known defect of a release.
Of a shrunk plan it also shows the requests and faults, so shrink first. If states diverge, it
finds the first moment at which they do. Reruns with other network seeds show whether the failure is
stable, and when it became likely. The same story, with a diagram, is written to OUT/explain.html.

--without shows what one fault changes. --compare explains the first event at which an earlier build
behaves differently; the run need not fail. With --base, the cause of a failure that the base does
not have is the first step in which the builds differ, with the changed lines that ran in it.

RUN is a record, its folder, a plan, or NAME@SEED. Exit codes: 0 explained; 2 there is no
violation, or both builds behave the same; 3 usage or setup error.`,
		Example: `  lgos-sim explain results/runs/partition-heal-7
  lgos-sim explain canary@1 --moments 0
  lgos-sim explain partition-heal@7 --without partition#1
  lgos-sim explain shrunk.yaml --base main
  lgos-sim explain roles-change@3 --compare HEAD~1`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			t, err := findRunnable(cmd, args[0])
			if err != nil {
				return err
			}
			if opts.Set, err = f.settings(cmd, t); err != nil {
				return err
			}
			if opts.Moments < 0 || opts.Moments == 1 || opts.Moments > 1000 || opts.Tries < 1 || opts.Tries > 1000 {
				return fmt.Errorf("--moments %d, --tries %d: give 0 or 2 to 1000 moments, and 1 to 1000 tries", opts.Moments, opts.Tries)
			}
			if !cmd.Flags().Changed("moments") && !cmd.Flags().Changed("tries") {
				opts.Budget = explainBudget
			}
			out = cmp.Or(out, explainDir(t))
			release, err := claimOut(cmd, out, claim.Claim{Own: []string{pageName}})
			if err != nil {
				return err
			}
			defer release()
			file := filepath.Join(out, pageName)
			err = derived.Remove(file, runInputs(args[0], t))
			if err != nil {
				return err
			}
			opts.Set.Stop = interrupted(cmd.Context())
			if isTerminal(os.Stderr) {
				opts.Say = func(what string) { fmt.Fprintln(cmd.ErrOrStderr(), "lgos-sim: "+what) }
			}
			if compare != "" {
				if opts.Parted, err = parting(cmd.Context(), t, compare, opts.Set); err != nil {
					return err
				}
				opts.Moments = 0
			}
			if base != "" {
				remove, err := explainWithBase(cmd.Context(), base, &opts)
				if err != nil {
					return err
				}
				defer remove()
			}
			r, err := explain.Run(t.run, opts)
			if errors.Is(err, explain.ErrNothing) {
				return exit{exitNotGreen, err.Error()}
			}
			if err != nil {
				return err
			}
			if _, err := io.WriteString(newPrinter(cmd.OutOrStdout()), r.Text()); err != nil {
				return err
			}
			page, err := r.Page(args[0])
			if err != nil {
				return err
			}
			if err := os.MkdirAll(out, 0o755); err != nil {
				return err
			}
			if err := results.WriteFile(file, page); err != nil {
				return err
			}
			fmt.Fprintln(cmd.OutOrStdout(), "page    "+file)
			return nil
		},
	}
	fs := cmd.Flags()
	fs.StringVar(&opts.Checker, "checker", "", "explain the violation of `CHECKER`, or of a property\n(default: that of a shrunk plan, or the earliest)")
	fs.IntVar(&opts.Moments, "moments", 8, "points in time at which reruns change the network seed;\n0 turns the reruns off")
	fs.IntVar(&opts.Tries, "tries", 6, "reruns for each of the --moments")
	fs.IntVarP(&opts.Jobs, "jobs", "j", 0, "parallel runs; 0 is one per core")
	fs.StringVar(&opts.Without, "without", "", "compare with a run without `FAULT`: KIND, or KIND#N for the N-th window")
	fs.StringVar(&compare, "compare", "", "explain how `OTHER`, an lgos-sim binary or a git revision, differs")
	fs.StringVar(&base, "base", "", "find the cause by comparing with `OTHER`, a git revision or a binary that passes")
	cmd.MarkFlagsMutuallyExclusive("base", "compare")
	fs.StringVar(&out, "out", "", "`FOLDER` for "+pageName+" (default: beside the record or plan,\nor "+runsDir+"/NAME-SEED)")
	fs.StringVar(&f.device, "device", "cpu", "compute device: cpu, webgpu or auto")
	fs.IntVar(&f.nodes, "nodes", 0, "number of nodes, for NAME@SEED")
	f.against.add(fs)
	f.noExcuse.add(fs)
	f.enforce.add(fs)
	fs.StringArrayVar(&f.set, "set", nil, "scenario setting as `KEY=VALUE`, for NAME@SEED")
	return cmd
}

// explainDir returns the default folder for the page: the run's own, or one named after the run. It is never the folder
// that make run reuses, where the page would end up beside the record of another run.
func explainDir(t *target) string {
	own, err := os.Stat(t.dir)
	latest, _ := os.Stat(filepath.Join(runsDir, "latest")) // SameFile accepts nil
	if err != nil || os.SameFile(own, latest) {
		return t.namedFolder()
	}
	return t.dir
}
