package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/measure/casecount"
	"github.com/lifegraph-os/lgos-sim/internal/realrun"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func newVerify() *cobra.Command {
	return &cobra.Command{
		Use:   "verify RECORDING|FOLDER…",
		Short: "Apply the checkers to the recordings of real tabs and beacons",
		Long: `verify replays the recordings of one space's tabs and beacons, and merges them so that each packet
and operation arrives after it was sent. It then checks the safety properties that recordings can
decide, and that each driver kept its contract with its node. It lists what cannot apply, and why.

Exit codes: 0 no property is violated; 1 one is; 2 this build does not reproduce a recording.`,
		Example: `  lgos-sim verify recordings
  lgos-sim verify ann.lgoslife bob.lgoslife beacon.lgoslife -v`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			run, err := openRecordings(cmd, args...)
			if err != nil {
				return err
			}
			report, err := run.Check(cmd.Context())
			if err != nil {
				return replayError(cmd, err)
			}
			p := printerOf(cmd)
			p.recordedHosts(run)
			for _, v := range report.Verdicts {
				p.recordedVerdict(run, v)
			}
			p.omissions(report.Omitted)
			if report.Outcome() == sim.Fail {
				p.row(p.mark(results.Fail, 8), "the recordings violate a safety property")
				return exit{code: exitFail}
			}
			p.row(p.mark(results.Pass, 8), "the recordings violate no property that applies")
			return nil
		},
	}
}

// namesRecordings reports whether RUN is a recording, or a folder of recordings that is not a simulated run's.
func namesRecordings(arg string) bool {
	if isRecording(arg) {
		return true
	}
	info, err := os.Stat(arg)
	if err != nil || !info.IsDir() {
		return false
	}
	_, recordErr := os.Stat(filepath.Join(arg, results.FileName))
	_, err = realrun.List(arg)
	return recordErr != nil && err == nil
}

// openRecordings merges the recordings that some files and folders hold.
func openRecordings(cmd *cobra.Command, paths ...string) (*realrun.Run, error) {
	for _, flag := range []string{"nodes", "set", "device", "against", "against-share"} {
		if cmd.Flags().Changed(flag) {
			return nil, fmt.Errorf("a recording fixes its node and all inputs: remove --%s", flag)
		}
	}
	listing, err := realrun.List(paths...)
	if err != nil {
		return nil, err
	}
	printNotes(cmd.ErrOrStderr(), listing.Notes())
	run, err := realrun.Open(cmd.Context(), listing.Files())
	if errors.Is(err, realrun.ErrDiffers) {
		return nil, exit{exitNotGreen, err.Error()}
	}
	if err != nil {
		return nil, replayError(cmd, err)
	}
	printError(cmd.ErrOrStderr(), "warning: "+recording.Warning)
	for _, file := range run.Empty {
		printError(cmd.ErrOrStderr(), "warning: "+file+" holds no whole step")
	}
	return run, nil
}

// replayError returns the error of replaying recordings, which may have been interrupted.
func replayError(cmd *cobra.Command, err error) error {
	if cmd.Context().Err() != nil {
		return exit{exitNotGreen, "interrupted: the replay did not finish"}
	}
	return err
}

func (p *printer) recordedHosts(run *realrun.Run) {
	p.row("space   ", fmt.Sprintf("%.80q: %s inputs in %s", run.Setup().Name, results.Integer(run.Inputs()), results.Span(results.Seconds(run.End()))))
	for _, h := range run.Hosts {
		var files []string
		for _, b := range h.Boots {
			files = append(files, printable(filepath.Base(b.File)))
		}
		text := strings.Join(files, ", ")
		switch {
		case len(files) == 0:
			text = "not recorded"
		case h.Gap:
			text += "; some of its steps are not recorded"
		}
		p.row(fmt.Sprintf("host %-3d", h.ID), fmt.Sprintf("%s at address %d: %s", h.Role(), h.Address, text))
	}
}

func (p *printer) recordedVerdict(run *realrun.Run, v sim.Verdict) {
	withCases := slices.DeleteFunc(slices.Clone(v.Properties), func(x sim.PropertyResult) bool { return x.Checked == 0 })
	head, text := p.mark(results.Outcome(v.Outcome.String()), 8), "nothing to check"
	if v.Outcome == sim.Vacuous {
		head = "idle    "
	} else {
		text = fmt.Sprintf("%s of %d of its %d properties that apply", plural(v.Checked, "check"), len(withCases), len(v.Properties))
	}
	p.row(fmt.Sprintf("  %s%-16s", head, v.Checker), text)
	for _, x := range v.Violations {
		p.row("          ", printable(x.String()))
		file, input, ok := run.Locate(x)
		if ok {
			p.row("          ", fmt.Sprintf("first at event %s, which is input %d of %s", x.Event, input, printable(file)))
		}
	}
	for _, x := range v.Properties {
		if !p.verbose || x.Checked == 0 && len(x.Skipped) == 0 {
			continue
		}
		p.row(fmt.Sprintf("          %-38s", x.ID), casecount.Of(x).Counts())
	}
}

// omissions lists what cannot apply. Without -v, it only counts the properties of a long list.
func (p *printer) omissions(list []realrun.Omission) {
	const most = 8
	fmt.Fprintln(p, "cannot apply")
	for _, o := range list {
		names := strings.Join(o.Names, ", ")
		if len(o.Names) > most && !p.verbose {
			names = fmt.Sprintf("%d liveness and conformance properties, which -v names", len(o.Names))
		}
		p.row("  ", names+": "+o.Why, "    ")
	}
}
