package main

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/output/traceevent"
	"github.com/lifegraph-os/lgos-sim/internal/realrun"
	"github.com/lifegraph-os/lgos-sim/internal/run/idname"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func newTrace() *cobra.Command {
	var hosts, kinds []string
	var op string
	var from, to time.Duration
	var output traceOutput
	f := &replayFlags{}
	cmd := &cobra.Command{
		Use:   "trace RUN",
		Short: "Replay a run and print its events, one per line",
		Long: `trace replays a run and prints the events that match all the filters. A line has the event's id
(TIME/SENDER/NUMBER.INDEX), the host and its boot number, and then <- for an input or -> for an
effect. Pass an event's id to replay --until to see the host's state at that point. What an
external node writes to standard error has the kind log.

The number after packet, send or close is the host's own number for a connection. The line ends
with the host at its other end.

Timers, commits, jobs and requests have numeric ids. Add --names to print their names instead.

--format perfetto prints the same events as JSON in the Trace Event format, which ui.perfetto.dev
opens: a track for each host, a slice for each step, and a flow from each send to its arrival.
It adds the faults, the violations and counters for the hosts' links, and leaves out timers unless
you give --timers or --kind.

RUN is a run's folder, a plan file, or a scenario and seed as NAME@SEED. It may also be the
recording of a real tab or beacon, or a folder of them, with the hosts that verify lists.`,
		Example: `  lgos-sim trace partition-heal@7 --host 17 --from 35s --to 36s --names
  lgos-sim trace results/runs/partition-heal-7 --op 9f31a2c4 --kind packet,applied
  lgos-sim trace partition-heal@7 --from 35s --to 40s --format perfetto > trace.json`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if from < 0 || to < 0 {
				return fmt.Errorf("--from %v --to %v: virtual time begins at 0", from, to)
			}
			if to > 0 && to < from {
				return fmt.Errorf("--to %v is before --from %v", to, from)
			}
			out := bufio.NewWriterSize(cmd.OutOrStdout(), 1<<16)
			tracer := &scenarios.Tracer{From: from, To: to}
			output.timers = output.timers || len(kinds) > 0
			if err := output.attach(tracer, out); err != nil {
				return err
			}
			if err := tracer.Only(kinds); err != nil {
				return err
			}
			if op != "" {
				if err := tracer.About(op); err != nil {
					return err
				}
			}
			play := func() error { return f.traceRun(cmd, args[0], hosts, tracer, &output) }
			if namesRecordings(args[0]) {
				play = func() error { return traceRecordings(cmd, args[0], hosts, tracer) }
			}
			if err := play(); err != nil {
				return err
			}
			if err := cmp.Or(output.finish(args[0]), out.Flush()); err != nil {
				return err
			}
			if tracer.Lines() == 0 {
				fmt.Fprintln(cmd.ErrOrStderr(), "lgos-sim: no event matches the filters")
			}
			return nil
		},
	}
	fs := cmd.Flags()
	fs.StringSliceVar(&hosts, "host", nil, "only events of these `HOSTS`, such as 3,7-9 or a group")
	fs.StringSliceVar(&kinds, "kind", nil, "only these `KINDS` of event or note, such as packet,commit,applied")
	fs.StringVar(&op, "op", "", "only events about the operation whose id starts with `HEX`")
	fs.DurationVar(&from, "from", 0, "start at this virtual time")
	fs.DurationVar(&to, "to", 0, "stop at this virtual time")
	fs.BoolVar(&output.names, "names", false, "print names for commits, jobs and requests too, and not only for timers")
	fs.StringVar(&output.format, "format", "text", "text, or perfetto for JSON in the Trace Event format")
	fs.BoolVar(&output.timers, "timers", false, "include timers in the format perfetto; text always has them")
	fs.StringVar(&f.device, "device", "cpu", "device for compute jobs: cpu, webgpu or auto")
	fs.IntVar(&f.nodes, "nodes", 0, "number of nodes, if RUN is NAME@SEED")
	f.against.add(fs)
	fs.StringArrayVar(&f.set, "set", nil, "change a setting, as `KEY=VALUE`, if RUN is NAME@SEED")
	return cmd
}

// traceOutput prints the events that pass a tracer's filters.
type traceOutput struct {
	format string
	timers bool
	names  bool // of other ids than timers; not the default, because builds are compared by their traces, line by line

	hosts    []scenarios.StageHost // empty for recordings
	perfetto *traceevent.Writer    // nil for text
	err      error
}

func (o *traceOutput) attach(tracer *scenarios.Tracer, out io.Writer) error {
	line := tracer.Line
	if o.names {
		line = func(e *sim.Event) string { return idname.Line(e, tracer.Line(e)) }
	}
	switch o.format {
	case "text":
		tracer.Last = func(e *sim.Event) { _, o.err = fmt.Fprintln(out, line(e)) }
	case "perfetto":
		o.perfetto = traceevent.New(out, o.hostName)
		o.perfetto.Timers = o.timers
		tracer.Every = o.perfetto.Observe
		tracer.Last = func(e *sim.Event) {
			o.perfetto.Write(e, line(e))
			o.err = o.perfetto.Err()
		}
	default:
		return fmt.Errorf("--format %s: give text or perfetto", o.format)
	}
	return nil
}

func (o *traceOutput) hostName(h sim.HostID) string {
	if int(h) > len(o.hosts) || o.hosts[h-1].Group == "" {
		return fmt.Sprintf("host %d", h)
	}
	return fmt.Sprintf("host %d (%s)", h, o.hosts[h-1].Group)
}

// finish completes the output, and returns any error in writing it.
func (o *traceOutput) finish(run string) error {
	if o.perfetto != nil {
		return o.perfetto.Close(run)
	}
	return o.err
}

// traceRun shows the events of a simulated run to a tracer, until that has seen enough or the output has failed.
func (f *replayFlags) traceRun(cmd *cobra.Command, arg string, hosts []string, tracer *scenarios.Tracer, output *traceOutput) error {
	t, err := findRunnable(cmd, arg)
	if err != nil {
		return err
	}
	set, err := f.settings(cmd, t)
	if err != nil {
		return err
	}
	tracer.External = t.external()
	tracer.Hosts, err = t.parseHosts("--host", hosts, set)
	if err != nil {
		return err
	}
	stop := interrupted(cmd.Context())
	set.Observe = tracer
	set.Stop = func() string {
		isComplete := tracer.Past() && output.perfetto == nil // a checker may find a violation long after its time
		if isComplete || output.err != nil {
			return "the trace is complete"
		}
		return stop()
	}
	if output.perfetto != nil {
		return output.runForPerfetto(t, set, tracer)
	}
	_, err = t.run(set)
	return err
}

// traceRecordings shows the merged events of recordings to a tracer.
func traceRecordings(cmd *cobra.Command, path string, hosts []string, tracer *scenarios.Tracer) error {
	run, err := openRecordings(cmd, path)
	if err != nil {
		return err
	}
	tracer.Hosts, err = scenarios.ParseHosts("--host", hosts, len(run.Hosts))
	if err != nil {
		return err
	}
	_, err = run.Play(cmd.Context(), cmp.Or(tracer.To, realrun.Forever), tracer)
	return replayError(cmd, err)
}
