package bench

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Rounds measures builds alternately. Each round is a separate process, so that builds share no heap or cache state.
type Rounds struct {
	Benchmark string           // engine, gossip or gpu
	Args      []string         // its flags
	Binaries  []string         // one build, or two to compare
	N         int              // rounds per build, at most results.MaxRounds
	Progress  func(say string) // called after each round
	First     func(rows []results.Measure) error

	// Saved has the rows of a baseline with which the one build will be compared. The last build measures gossip on their
	// transport, or on that of the first build.
	Saved []results.Measure
}

// Repeat runs the rounds, all at the same seed, and returns each build's rows. Two builds alternate as in Series.Extend.
// First receives the first round's rows and may abort with an error.
func (o Rounds) Repeat(ctx context.Context) (rows [][]results.Measure, err error) {
	s := Series{Rounds: o}
	err = s.Extend(ctx, o.N)
	if err != nil {
		return nil, err
	}
	for i := range o.Binaries {
		rows = append(rows, s.Rows(i))
	}
	return rows, nil
}

// runBenchmark runs a build in a separate process, and returns the table that it wrote to file.
func runBenchmark(ctx context.Context, binary, benchmark string, args []string, file string) ([]byte, error) {
	c := exec.CommandContext(ctx, binary, slices.Concat([]string{"bench", benchmark}, args, []string{"--json", file})...)
	c.Cancel = func() error { return c.Process.Signal(os.Interrupt) }
	c.WaitDelay = 10 * time.Second
	var output bytes.Buffer
	c.Stdout, c.Stderr = &output, &output
	failure := c.Run()
	b, err := os.ReadFile(file)
	switch {
	case failure != nil && err == nil && c.ProcessState.ExitCode() == 1: // only a mismatch fails with a table
		return nil, mismatch(fmt.Sprintf("a round had a wrong result\n%s", bytes.TrimSpace(output.Bytes())))
	case failure != nil:
		return nil, fmt.Errorf("%w\n%s", failure, bytes.TrimSpace(output.Bytes()))
	case errors.Is(err, os.ErrNotExist):
		return nil, fmt.Errorf("it wrote no table: is this lgos-sim? Its output:\n%s", bytes.TrimSpace(output.Bytes()))
	}
	return b, err
}

// appendRound adds a round's values to those of the n earlier rounds.
func appendRound(rows, round []results.Measure, n int) ([]results.Measure, error) {
	if n == 0 {
		return round, nil
	}
	if len(rows) != len(round) {
		return nil, fmt.Errorf("it made %d rows, and %d before", len(round), len(rows))
	}
	for i := range rows {
		r, now := &rows[i], &round[i]
		if r.Name != now.Name || r.Kind != now.Kind {
			return nil, fmt.Errorf("its row %d is %s, and was %s before", i+1, now.Name, r.Name)
		}
		if r.Text != now.Text {
			return nil, fmt.Errorf("%s is %s, and was %s before: the same seed gave different runs", r.Name, now.Text, r.Text)
		}
		r.Values = append(r.Values, now.Values...)
	}
	return rows, nil
}

// Baseline returns a baseline without rows for this machine and build. made is its timestamp.
func Baseline(benchmark, made string) results.Baseline {
	b := results.Baseline{Benchmark: benchmark, Made: made, Build: scenarios.Build(), Load: loadAverage()}
	b.Machine.CPU, b.Machine.Memory, b.Machine.Kernel = describeMachine()
	b.Machine.Cores = runtime.NumCPU()
	return b
}

// Measures reads a table that --json wrote. It ignores unknown fields, since the table may come from another build.
func Measures(benchmark string, b []byte) ([]results.Measure, error) {
	table, err := readTable(benchmark, b)
	if err != nil {
		return nil, err
	}
	return uniqueMeasures(table)
}

// measuredTable is the table of any benchmark.
type measuredTable interface {
	Result
	measures() []results.Measure
}

func readTable(benchmark string, b []byte) (table measuredTable, err error) {
	switch benchmark {
	case "engine":
		table = new(Table)
	case "gossip":
		table = new(GossipTable)
	case "gpu":
		table = new(GPUTable)
	case "tasks":
		table = new(TasksTable)
	case "scale":
		table = new(ScaleTable)
	case "crdt":
		table = new(CRDTTable)
	default:
		return nil, fmt.Errorf("bench: there is no benchmark %q", benchmark)
	}
	if err := json.Unmarshal(b, table); err != nil {
		return nil, fmt.Errorf("bench: its table: %w", err)
	}
	return table, nil
}

func uniqueMeasures(table measuredTable) ([]results.Measure, error) {
	rows := table.measures()
	if len(rows) == 0 {
		return nil, errors.New("bench: its table has no row")
	}
	names := map[string]bool{}
	for _, r := range rows {
		if names[r.Name] {
			return nil, fmt.Errorf("bench: %s is measured twice: give each size and load once", r.Name)
		}
		names[r.Name] = true
	}
	return rows, nil
}
