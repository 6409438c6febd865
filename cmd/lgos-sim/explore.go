//go:build !lean

package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/output/claim"
	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

type exploreFlags struct {
	search.Exploring
	replay replayFlags
	hosts  []string
	out    string
}

func newExplore() *cobra.Command {
	f := &exploreFlags{replay: replayFlags{device: "cpu"}}
	cmd := &cobra.Command{
		Use:   "explore RUN",
		Short: "Try a crash after every effect of a small run, and a cut at every message",
		Long: `explore repeats a passing run once for each point at which one more fault can begin. It crashes a
tab after each of its effects, cuts the power wherever that loses more, and cuts a host off just
before each of its messages. It reports how many points it tried, and writes a plan for each
property that is violated.

Each point costs a whole run, so use 3 to 5 hosts and a few requests, and narrow the search with
--host, --from and --to. Only the checkers and invariant assertions count, not the replies to steps.

RUN is a record, its folder, a plan, or NAME@SEED. Exit codes: 0 no point fails; 1 one does; 2 the
run itself fails or has no points, or a try was undecided or interrupted; 3 usage or setup error.`,
		Example: `  lgos-sim explore story.yaml@1
  lgos-sim explore story.yaml@1 --host bob --from 5s --to 6s --faults power-loss
  lgos-sim explore calm-day@1 --nodes 5 --max-points 100`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args[0]) },
	}
	fs := cmd.Flags()
	fs.StringSliceVar(&f.Faults, "faults", nil, "`KINDS` of fault to try: tab-crash, power-loss, partition, partial-partition\n(default: the first three)")
	fs.StringSliceVar(&f.hosts, "host", nil, "try only the events of these `HOSTS` or groups (default: all honest hosts)")
	fs.DurationVar(&f.From, "from", 0, "try only events from this virtual time on")
	fs.DurationVar(&f.To, "to", 0, "try only events before this virtual time (default: the quiescent period)")
	fs.DurationVar(&f.Down, "down", search.DefaultDown, "how long a crashed host stays down")
	fs.DurationVar(&f.Cut, "cut", search.DefaultCut, "how long a cut lasts")
	fs.IntVar(&f.Tries, "tries", 0, "most points for each kind of fault, evenly spaced; 0 is all")
	fs.IntVarP(&f.Jobs, "jobs", "j", 0, "parallel runs; 0 is one per core. The result does not depend on it")
	fs.StringVar(&f.out, "out", "", "`FOLDER` for the failing plans (default: beside the record or plan,\nor "+runsDir+"/NAME-SEED)")
	f.replay.addForSeed(fs)
	return cmd
}

func (f *exploreFlags) run(cmd *cobra.Command, arg string) error {
	f.warnOfIgnored(cmd)
	t, err := f.replay.findPlan(cmd, arg)
	if err != nil {
		return err
	}
	f.Hosts, err = t.parseHosts("--host", f.hosts, scenarios.Settings{})
	if err != nil {
		return err
	}
	folder := cmp.Or(f.out, t.folder())
	err = outputFolder("out", folder, nil, nil)
	if err != nil {
		return err
	}
	release, err := claimOut(cmd, folder, claim.Claim{Own: []string{"explored-N.yaml"}})
	if err != nil {
		return err
	}
	defer release()
	inputs := runInputs(arg, t)
	err = removeExplored(folder, inputs)
	if err != nil {
		return err
	}
	status := newStatusLine(cmd.OutOrStdout())
	f.Context = cmd.Context()
	f.Say = func(fault string, tried, of int) { status.show(fmt.Sprintf("%s · point %d of %d", fault, tried, of)) }
	explored, err := search.Explore(t.plan, f.Exploring)
	status.clear()
	if errors.Is(err, search.ErrNothingToExplore) {
		return exit{exitNotGreen, err.Error()}
	}
	if err != nil {
		return err
	}
	p := newPrinter(cmd.OutOrStdout())
	tried, points, undecided := 0, 0, 0
	for i, fault := range explored.Faults {
		p.row([]string{"tried   ", "        "}[min(i, 1)], describeExplored(fault))
		tried += fault.Tried
		points += fault.Points
		undecided += fault.Undecided
	}
	for i := range explored.Findings {
		file := unusedName(filepath.Join(folder, fmt.Sprintf("explored-%d.yaml", i+1)), inputs)
		err = reportPointFailure(p, &explored.Findings[i], arg, file)
		if err != nil {
			return err
		}
	}
	switch {
	case len(explored.Findings) > 0:
		return exit{code: exitFail}
	case cmd.Context().Err() != nil || undecided > 0:
		p.row("unknown ", fmt.Sprintf("no failure, but only %d of %s were decided", tried-undecided, plural(points, "point")))
		return exit{code: exitNotGreen}
	case explored.Complete():
		p.row("pass    ", "no failure at any of the "+plural(points, "point"))
	default:
		p.row("pass    ", fmt.Sprintf("no failure at %d of the %s; --%s left out the others", tried, plural(points, "point"), nameAsGiven(cmd, "tries")))
	}
	return nil
}

// warnOfIgnored warns of the flags that apply to no fault of --faults.
func (f *exploreFlags) warnOfIgnored(cmd *cobra.Command) {
	isCut := func(kind string) bool { return strings.HasSuffix(kind, "partition") }
	isCrash := func(kind string) bool { return !isCut(kind) }
	chosen := len(f.Faults) > 0
	warnOfIgnored(cmd,
		noEffect{chosen && !slices.ContainsFunc(f.Faults, isCrash), "down", "because --faults names no crash"},
		noEffect{chosen && !slices.ContainsFunc(f.Faults, isCut), "cut", "because --faults names no partition"},
		noEffect{f.Down == 0, "down", "with the value 0, which stands for the default"},
		noEffect{f.Cut == 0, "cut", "with the value 0, which stands for the default"},
	)
}

// exploredName matches the plans that explore writes.
var exploredName = regexp.MustCompile(`^explored-\d+(-again)*\.yaml$`)

// removeExplored removes the plans of an earlier exploration.
func removeExplored(folder string, inputs []string) error {
	entries, _ := os.ReadDir(folder) // it may be new
	var errs []error
	for _, e := range entries {
		if exploredName.MatchString(e.Name()) {
			errs = append(errs, derived.RemoveUnedited(filepath.Join(folder, e.Name()), inputs))
		}
	}
	return errors.Join(errs...)
}

// describeExplored says how often a kind of fault was tried, and with what results.
func describeExplored(f search.ExploredFault) string {
	text := fmt.Sprintf("%s at %d of %s", f.Kind, f.Tried, plural(f.Points, "point"))
	switch f.Kind {
	case "tab-crash":
		text += ", which cover " + plural(f.Effects, "effect")
	case "power-loss":
		text += " with unflushed commits"
	default:
		text += ", one for each message"
	}
	var outcomes []string
	add := func(n int, what string) {
		if n > 0 {
			outcomes = append(outcomes, fmt.Sprintf("%d %s", n, what))
		}
	}
	add(f.Failed, "failed")
	add(f.Idle, "without effect")
	add(f.Undecided, "undecided")
	if len(outcomes) > 0 {
		text += ": " + strings.Join(outcomes, ", ")
	}
	return text
}

// reportPointFailure writes the plan of a failure, and prints it with its first point.
func reportPointFailure(p *printer, f *search.PointFailure, of, file string) error {
	where := fmt.Sprintf("%s %v, at %v", f.Window.Kind, f.Window.Trigger, f.At)
	plan, err := f.Plan.Bytes()
	if err != nil {
		return err
	}
	comment := fmt.Sprintf("# Found by exploring %q. The last fault makes it fail with %s.\n", of, f.Kind)
	err = writeInto(file, derived.WithChecksum(append([]byte(comment), plan...)))
	if err != nil {
		return err
	}
	p.row("fail    ", f.Why)
	if f.Points > 1 {
		where += "; and " + plural(f.Points-1, "more point")
	}
	p.row("  point ", where)
	fmt.Fprintln(p, withExec("replay  lgos-sim replay "+shell.Path(file)))
	return nil
}
