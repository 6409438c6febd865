package mutants

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/gobuild"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// mutantBuilder builds and runs binaries in a temporary directory.
type mutantBuilder struct {
	gobuild.Builder
	env []string // extra environment for the binaries
	limits

	switched map[string]bool // the mutants in switchedBinary
}

// limits bounds one run, since a mutant may cause endless traffic, an infinite loop or unbounded memory use. The limits
// count work, not wall time, so that a busy machine does not trigger them.
type limits struct {
	events int           // per simulation
	cpu    time.Duration // per process
	memory int           // address space per process, in MiB
}

func newMutantBuilder(ctx context.Context) (*mutantBuilder, error) {
	builder, err := gobuild.New(ctx)
	if err != nil {
		return nil, fmt.Errorf("mutants are built from the source: %w", err)
	}
	bounds := limits{events: 20_000_000, cpu: 10 * time.Minute, memory: 20 << 10} // compiled nodes reserve far more than they touch
	return &mutantBuilder{Builder: builder, limits: bounds}, nil
}

// suiting returns a builder whose binaries can run the scenarios of the given mutants.
func (w *mutantBuilder) suiting(list ...Mutant) *mutantBuilder {
	suited := *w
	suited.Cgo = slices.ContainsFunc(list, func(m Mutant) bool { return scenarios.NeedsModel(m.Scenario) })
	return &suited
}

// Lean is the build tag for a command that can run, replay and explain, but has no search, benchmark or server tools.
const Lean = "lean"

// build builds the command with some files replaced. why is the compiler's output if it does not compile.
func (w *mutantBuilder) build(binary, name string, files map[string][]byte, tags ...string) (why string, err error) {
	if !w.Cgo {
		tags = append(slices.Clone(tags), gobuild.NoGPU)
	}
	return w.Compile(binary, files, "build", "./cmd/lgos-sim", "-tags", strings.Join(tags, ","), "-ldflags", "-s -w -X github.com/lifegraph-os/lgos-sim/scenarios.Mutant="+name)
}

// Plant builds the command with the mutant in file applied, and returns that mutant.
func Plant(ctx context.Context, file, binary string, tags ...string) (Mutant, error) {
	m, err := ReadMutant(file)
	if err != nil {
		return m, err
	}
	w, err := newMutantBuilder(ctx)
	if err != nil {
		return m, err
	}
	defer os.RemoveAll(w.Temp)
	sources, why := m.apply(w.Root)
	if why == "" {
		why, err = w.suiting(m).build(binary, m.Name, sources, tags...)
	}
	if why != "" {
		err = fmt.Errorf("%s: %s", file, why)
	}
	return m, err
}

// processResult is the result of running a binary.
type processResult struct {
	record *results.Record // nil if it wrote none
	output string          // stdout and stderr
	cpu    time.Duration
	err    error // exit status
	hung   bool  // it was killed at a limit
}

// run executes one simulation and reads its record.
func (w *mutantBuilder) run(binary string, args []string) processResult {
	out, err := os.MkdirTemp(w.Temp, "run-")
	if err != nil {
		return processResult{output: err.Error(), err: err}
	}
	defer os.RemoveAll(out)
	args = append(args, "--device", "cpu", "--max-events", fmt.Sprint(w.events), "--out", out)
	r := w.process(w.Root, binary, args...)
	if r.record, err = results.Load(out); err != nil {
		if r.output == "" {
			r.output = errors.Join(r.err, err).Error()
		}
		r.record = nil
	}
	return r
}

// command returns a binary's command within the limits: a shell sets them and execs the binary. Windows has no such limits.
func (w *mutantBuilder) command(ctx context.Context, dir, binary string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, binary, args...)
	if shell, err := exec.LookPath("sh"); err == nil {
		bound := fmt.Sprintf(`ulimit -t %d 2>/dev/null; ulimit -v %d 2>/dev/null; exec "$0" "$@"`, int(w.cpu.Seconds()), w.memory<<10)
		cmd = exec.CommandContext(ctx, shell, append([]string{"-c", bound, binary}, args...)...)
	}
	cmd.Dir, cmd.Env = dir, append(os.Environ(), w.env...)
	return cmd
}

// process runs a binary within the limits.
func (w *mutantBuilder) process(dir, binary string, args ...string) (r processResult) {
	ctx, cancel := context.WithTimeout(w.Ctx, time.Hour) // for a process that blocks without using CPU
	defer cancel()
	cmd := w.command(ctx, dir, binary, args...)
	var output bytes.Buffer
	cmd.Stdout, cmd.Stderr = &output, &output
	r.err = cmd.Run()
	r.output = strings.TrimSpace(output.String())
	if cmd.ProcessState != nil {
		r.cpu = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
		status, ok := cmd.ProcessState.Sys().(interface{ Signaled() bool })
		r.hung = ok && status.Signaled() && w.Ctx.Err() == nil && (r.cpu >= w.cpu/2 || ctx.Err() != nil) // the OS accounts CPU time in ticks
	}
	return r
}
