package search

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/gobuild"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// mutantBuilder builds and runs binaries in a temporary directory.
type mutantBuilder struct {
	ctx        context.Context
	root, temp string
	env        []string // extra environment for the binaries
	cgo        bool     // link ONNX Runtime, which takes several times as long
	discard    bool     // remove what a build compiled from edited files from Go's build cache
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
	out, err := exec.CommandContext(ctx, "go", "env", "GOMOD").Output()
	if err != nil {
		return nil, fmt.Errorf("mutants are built with the go command: %w", err)
	}
	mod := strings.TrimSpace(string(out))
	if mod == "" || mod == os.DevNull {
		return nil, fmt.Errorf("mutants are built from the source: run this within the module")
	}
	temp, err := os.MkdirTemp("", "lgos-mutants-")
	bounds := limits{events: 20_000_000, cpu: 10 * time.Minute, memory: 20 << 10} // compiled nodes reserve far more than they touch
	return &mutantBuilder{ctx: ctx, root: filepath.Dir(mod), temp: temp, limits: bounds}, err
}

// suiting returns a builder whose binaries can run the scenarios of the given mutants.
func (w *mutantBuilder) suiting(list ...Mutant) *mutantBuilder {
	suited := *w
	suited.cgo = slices.ContainsFunc(list, func(m Mutant) bool { return scenarios.NeedsModel(m.Scenario) })
	return &suited
}

// Lean is the build tag for a command that can run, replay and explain, but has no search, benchmark or server tools.
const Lean = "lean"

// noGPU is the build tag that leaves out WebGPU and ONNX Runtime. Turning cgo off does too, but then all that imports package
// net misses the cache of the full build.
const noGPU = "nogpu"

// build builds the command with some files replaced. why is the compiler's output if it does not compile.
func (w *mutantBuilder) build(binary, name string, files map[string][]byte, tags ...string) (why string, err error) {
	if !w.cgo {
		tags = append(slices.Clone(tags), noGPU)
	}
	return w.compile(binary, files, "build", "./cmd/lgos-sim", "-tags", strings.Join(tags, ","), "-ldflags", "-s -w -X github.com/lifegraph-os/lgos-sim/scenarios.Mutant="+name)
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
	defer os.RemoveAll(w.temp)
	sources, why := m.apply(w.root)
	if why == "" {
		why, err = w.suiting(m).build(binary, m.Name, sources, tags...)
	}
	if why != "" {
		err = fmt.Errorf("%s: %s", file, why)
	}
	return m, err
}

// compile runs the go command on a package, with some files of the module replaced or added.
func (w *mutantBuilder) compile(binary string, files map[string][]byte, verb, pkg string, flags ...string) (why string, err error) {
	args := append([]string{"-buildvcs=false"}, flags...)
	unedited := slices.Concat(args, []string{pkg})
	if len(files) > 0 {
		edited := binary + ".edited"
		defer os.RemoveAll(edited)
		replace := map[string]string{}
		err := os.Mkdir(edited, 0o755)
		for name, source := range files {
			file := filepath.Join(edited, strings.ReplaceAll(name, "/", "-"))
			replace[filepath.Join(w.root, filepath.FromSlash(name))] = file
			err = errors.Join(err, os.WriteFile(file, source, 0o644))
		}
		b, errJSON := json.Marshal(map[string]any{"Replace": replace})
		overlay := filepath.Join(edited, "overlay.json")
		if err := errors.Join(err, errJSON, os.WriteFile(overlay, b, 0o644)); err != nil {
			return "", err
		}
		args = append(args, "-overlay", overlay)
	}
	args = append(args, pkg)
	buildCache.RLock()
	out, err := w.goCommand(slices.Concat(strings.Fields(verb), []string{"-o", binary}, args)...).CombinedOutput()
	buildCache.RUnlock()
	if err == nil && w.discard {
		return "", w.discardCompiled(args, unedited)
	}
	var failed *exec.ExitError
	if errors.As(err, &failed) && w.ctx.Err() == nil {
		return strings.TrimSpace(string(out)), nil
	}
	return "", err
}

// goCommand returns the go command, as it runs for this builder's binaries.
func (w *mutantBuilder) goCommand(args ...string) *exec.Cmd {
	cmd := exec.CommandContext(w.ctx, "go", args...)
	cmd.Dir, cmd.Env = w.root, gobuild.Env()
	if w.cgo {
		cmd.Env = append(cmd.Env, "CGO_ENABLED=1")
	}
	return cmd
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
	out, err := os.MkdirTemp(w.temp, "run-")
	if err != nil {
		return processResult{output: err.Error(), err: err}
	}
	defer os.RemoveAll(out)
	args = append(args, "--device", "cpu", "--max-events", fmt.Sprint(w.events), "--out", out)
	r := w.process(w.root, binary, args...)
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
	ctx, cancel := context.WithTimeout(w.ctx, time.Hour) // for a process that blocks without using CPU
	defer cancel()
	cmd := w.command(ctx, dir, binary, args...)
	var output bytes.Buffer
	cmd.Stdout, cmd.Stderr = &output, &output
	r.err = cmd.Run()
	r.output = strings.TrimSpace(output.String())
	if cmd.ProcessState != nil {
		r.cpu = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
		status, ok := cmd.ProcessState.Sys().(interface{ Signaled() bool })
		r.hung = ok && status.Signaled() && w.ctx.Err() == nil && (r.cpu >= w.cpu/2 || ctx.Err() != nil) // the OS accounts CPU time in ticks
	}
	return r
}
