package main

import (
	"fmt"
	"io"
	"math"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/realrun"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// momentFlags are the flags of a command that inspects one host at one time of a run.
type momentFlags struct {
	replay    replayFlags
	inspected hostFlag
	at        time.Duration
}

// add declares the flags. The verb says what the command does at that time.
func (f *momentFlags) add(cmd *cobra.Command, hostUsage, verb string) {
	fs := cmd.Flags()
	fs.Var(&f.inspected, "host", hostUsage)
	fs.DurationVar(&f.at, "at", 0, verb+" at this virtual time (default: the end of the run)")
	fs.StringVar(&f.replay.device, "device", "cpu", "device for compute jobs: cpu, webgpu or auto")
	fs.IntVar(&f.replay.nodes, "nodes", 0, "number of nodes, if RUN is NAME@SEED")
	f.replay.against.add(fs)
	fs.StringArrayVar(&f.replay.set, "set", nil, "change a setting, as `KEY=VALUE`, if RUN is NAME@SEED")
}

// runToMoment replays a run up to the time. It first resolves --host, which may print a note.
func (f *momentFlags) runToMoment(cmd *cobra.Command, run string, notes io.Writer) (*shownRun, error) {
	if f.at < 0 {
		return nil, fmt.Errorf("--at %v: virtual time begins at 0", f.at)
	}
	if namesRecordings(run) {
		return f.playToMoment(cmd, run)
	}
	t, err := findRun(run)
	if err != nil {
		return nil, err
	}
	if t.external() {
		return nil, fmt.Errorf("%s has external nodes, which show their state only to clients; trace prints their replies", run)
	}
	set, err := f.replay.settings(cmd, t)
	if err != nil {
		return nil, err
	}
	err = f.inspected.resolve(notes, t, set)
	if err != nil {
		return nil, err
	}
	if h, n := f.inspected.number, t.nodes(set); cmd.Flags().Changed("host") && (h < 1 || h > uint(n)) {
		return nil, fmt.Errorf("--host %d: the run has hosts 1 to %d", h, n)
	}
	if cmd.Flags().Changed("at") {
		set.Until = &sim.Key{At: f.at, Src: math.MaxUint32, N: math.MaxUint32}
	}
	set.Stop = interrupted(cmd.Context())
	o, err := t.run(set)
	if err != nil {
		return nil, err
	}
	return newShownRun(o)
}

// playToMoment is runToMoment for recordings.
func (f *momentFlags) playToMoment(cmd *cobra.Command, path string) (*shownRun, error) {
	run, err := openRecordings(cmd, path)
	if err != nil {
		return nil, err
	}
	shown := &shownRun{stage: run.Stage(), clients: map[sim.HostID]bool{}}
	for _, h := range run.Hosts {
		if len(h.Boots) > 0 {
			shown.clients[h.ID] = true
		}
	}
	if cmd.Flags().Changed("host") && (f.inspected.number < 1 || f.inspected.number > uint(len(shown.clients))) {
		return nil, fmt.Errorf("--host %s: the recordings are of hosts 1 to %d, which verify lists", &f.inspected, len(shown.clients))
	}
	until := realrun.Forever
	if cmd.Flags().Changed("at") {
		until = f.at
	}
	shown.world, err = run.Play(cmd.Context(), until)
	return shown, replayError(cmd, err)
}
