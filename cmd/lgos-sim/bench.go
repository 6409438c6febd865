//go:build !lean

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// benchTable is the result of a benchmark.
type benchTable interface {
	bench.Result
	JSON() ([]byte, error)
}

// errPartialTable comes with the table of an interrupted benchmark, which is printed and written like a whole one.
var errPartialTable = errors.New("interrupted: the table has only the cases that were finished")

// keepFinished returns errPartialTable in place of the error of an interrupted benchmark that has finished a case.
func keepFinished(ctx context.Context, err error, cases int) error {
	if err != nil && ctx.Err() != nil && cases > 0 {
		return errPartialTable
	}
	return err
}

// crdtSize is CRDTOptions.Size. Tests lower it.
var crdtSize int

func newBench() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "bench",
		Short: "Benchmark the engine, broadcast, CRDTs, compute devices, task verification or scaling",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				return fmt.Errorf("bench %s: there is no such benchmark; there are engine, gossip, crdt, gpu, tasks and scale", args[0])
			}
			return cmd.Help()
		},
	}
	var peers string
	var hosts, workers []int
	var loads []string
	engine := benchCommand("engine", "Measure the engine's message deliveries per CPU-second", func() error {
		for _, l := range loads {
			if all := append(bench.Workloads(), bench.WholeNodes); !slices.Contains(all, l) {
				return fmt.Errorf("--load %s: there is no such load; there are %s", l, strings.Join(all, ", "))
			}
		}
		if slices.Contains(loads, bench.WholeNodes) && len(hosts) == 0 {
			return fmt.Errorf("--load %s: give their number with --hosts", bench.WholeNodes)
		}
		return firstError(eachWithin("--hosts", hosts, 17, 1_000_000), eachWithin("--workers", workers, 1, sim.MaxWorkers))
	}, func(_ context.Context, say func(string)) (benchTable, error) {
		o := bench.EngineOptions{Hosts: hosts, Workloads: loads, Workers: workers, Progress: func(r bench.Row) { say(fmt.Sprintf("%s, %d hosts", r.Workload, r.Hosts)) }}
		if peers != "" {
			rows, err := bounded.ReadFile(peers, bounded.Limit{Bytes: 16 << 20, Of: "a table of peers"})
			if err != nil {
				return nil, err
			}
			if o.Peers, err = bench.ReadRows(bytes.NewReader(rows)); err != nil {
				return nil, fmt.Errorf("--peers %s: %w", peers, err)
			}
		}
		return bench.Engine(o)
	})
	engine.Flags().StringVar(&peers, "peers", "", "add other simulators' results, which sim/bench wrote to `FILE`")
	engine.Flags().IntSliceVar(&hosts, "hosts", nil, "numbers of hosts (default 1000,10000,100000)")
	engine.Flags().StringSliceVar(&loads, "load", nil, "workloads: jitter, ties, queues, lan (the default), or nodes")
	engine.Flags().IntSliceVarP(&workers, "workers", "j", nil, "also measure the parallel engine with these thread counts, as in 1,2\n(also --threads, --jobs)")
	acceptAliases(engine, map[string]string{"threads": "workers", "jobs": "workers"})
	crdt := bench.CRDTOptions{Size: crdtSize}
	types := benchCommand("crdt", "Time the text, tree and map CRDTs, optionally against other libraries", func() error { return nil }, func(ctx context.Context, say func(string)) (benchTable, error) {
		crdt.Stop, crdt.Progress = interrupted(ctx), say
		return bench.CRDT(crdt)
	})
	types.Flags().StringSliceVar(&crdt.Traces, "trace", nil, "time the editing trace in `FILE`, gzip or plain")
	types.Flags().StringSliceVar(&crdt.Conformance, "conformance", nil, "exit 1 unless the traces in `FILE` produce their recorded texts")
	types.Flags().BoolVar(&crdt.Node, "node", false, "also time whole nodes, and measure the memory of 1,000 replicas")
	types.Flags().StringVar(&crdt.Peers, "peers", "", "also time Yjs, Loro and Automerge from `FOLDER` (see scripts/peers.sh)")
	cmd.AddCommand(engine, newBenchGossip(), types, newBenchGPU(), newBenchTasks(), newBenchScale())
	return cmd
}

// benchFormat is a machine-readable table format and the flag that selects it.
type benchFormat struct {
	flag   string
	encode func(benchTable) ([]byte, error)
}

// stdout is the file name that stands for standard output.
const stdout = "-"

func (f benchFormat) write(cmd *cobra.Command, t benchTable, file string) error {
	if file == "" {
		return nil
	}
	b, err := f.encode(t)
	if err != nil {
		return err
	}
	if file != stdout {
		return writeInFolder(file, b)
	}
	_, err = cmd.OutOrStdout().Write(b)
	return err
}

func writeInFolder(file string, b []byte) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return results.WriteFile(file, b)
}

// benchCommand returns the subcommand for one benchmark. check validates its flags before any work starts.
func benchCommand(name, short string, check func() error, measure func(ctx context.Context, say func(string)) (benchTable, error), formats ...benchFormat) *cobra.Command {
	formats = append(formats, benchFormat{"json", benchTable.JSON})
	files := make([]string, len(formats))
	var rounds benchRounds
	var plot benchPlot
	cmd := &cobra.Command{
		Use:   name,
		Short: short,
		Args: func(cmd *cobra.Command, args []string) error {
			switch i := slices.Index(files, stdout); {
			case i >= 0 && slices.Contains(files[i+1:], stdout):
				return errors.New("--csv and --json: give one, or write --csv=FILE --json=FILE")
			case i >= 0 && len(args) == 1: // the flag's value is optional, so "--json FILE" parses FILE as an argument
				files[i] = args[0]
				return nil
			}
			return cobra.NoArgs(cmd, args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			say := func(string) {}
			if isTerminal(cmd.ErrOrStderr()) {
				say = func(what string) { fmt.Fprintln(cmd.ErrOrStderr(), "done: "+what) }
			}
			repeated, err := rounds.enabled(cmd)
			if err == nil {
				err = firstError(check(), plot.check())
			}
			if err == nil {
				err = outputFiles(cmd, flagInputs(cmd, "peers", "trace", "conformance"), "json", "csv", "plot", "save", "save-profile")
			}
			if err == nil { // only --save may replace the baseline
				err = outputFile("plot", plot.file, flagInputs(cmd, "compare"))
			}
			if err == nil {
				err = removeOutputs(cmd, "json", "csv", "plot")
			}
			if err != nil {
				return err
			}
			plot.noteSetup(cmd)
			if busy := bench.BusyWarning(plot.setup.Baseline); busy != "" {
				printError(cmd.ErrOrStderr(), "warning: "+busy)
			}
			if repeated {
				return rounds.run(cmd, name, &plot, say)
			}
			table, err := measure(cmd.Context(), say)
			var failed error // the exit after the table is written
			switch {
			case errors.Is(err, bench.ErrMismatch):
				failed = exit{exitFail, err.Error()}
			case errors.Is(err, errPartialTable):
				failed = exit{exitNotGreen, err.Error()}
				plot.setup.Warning = "The benchmark was interrupted. These are the cases that it had finished."
			case err != nil:
				return interruptedOr(cmd.Context(), err)
			}
			if !slices.Contains(files, stdout) {
				fmt.Fprint(cmd.OutOrStdout(), table)
			}
			unwritten := plot.write(table)
			for i, f := range formats {
				unwritten = errors.Join(unwritten, f.write(cmd, table, files[i]))
			}
			return firstError(unwritten, failed)
		},
	}
	for i, f := range formats {
		cmd.Flags().StringVar(&files[i], f.flag, "", "also write "+strings.ToUpper(f.flag)+" to `FILE`; without a file, print only that")
		cmd.Flag(f.flag).NoOptDefVal = stdout
	}
	plot.register(cmd)
	rounds.register(cmd)
	return cmd
}
