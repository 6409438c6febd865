package main

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// target is what a RUN argument names: a plan, or a scenario and a seed. It includes the run's record, if there is one.
type target struct {
	plan     *scenarios.PlanFile
	scenario scenarios.Scenario
	seed     uint64
	record   *results.Record
	dir      string // the record's directory
}

// run executes the target.
func (t *target) run(set scenarios.Settings) (*scenarios.Outcome, error) {
	if t.plan != nil {
		return t.plan.Run(set)
	}
	set.Seed = t.seed
	return scenarios.Run(t.scenario, set)
}

// nodes returns the target's number of nodes.
func (t *target) nodes(set scenarios.Settings) int {
	if t.plan != nil {
		return cmp.Or(t.plan.Settings.Nodes, t.plan.Scenario.Nodes)
	}
	return cmp.Or(set.Nodes, t.scenario.Nodes)
}

// namedFolder returns the folder in which run saves the target by default.
func (t *target) namedFolder() string {
	j := job{scenario: t.scenario, seed: t.seed}
	if t.plan != nil {
		j = job{scenario: t.plan.Scenario, seed: t.plan.Settings.Seed}
	}
	return filepath.Join(runsDir, j.folderName())
}

// external reports whether the target's hosts run commands.
func (t *target) external() bool {
	return scenarios.IsExternal(t.scenario) || t.plan != nil && scenarios.IsExternal(t.plan.Scenario)
}

// runFileLimit is that of a plan, which is the largest of the files that name a run.
var runFileLimit = bounded.Limit{Bytes: 256 << 20, Of: "a scenario, a plan or a record"}

// readFile reads a scenario, a plan or a record.
func readFile(name string) ([]byte, error) {
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		return nil, fmt.Errorf("%s is a folder; give a scenario's name or file", name)
	}
	return bounded.ReadRegular(name, runFileLimit)
}

// findScenario resolves the name of a built-in scenario or of a file.
func findScenario(name string) (scenarios.Scenario, error) {
	if s, ok := scenarios.Find(name); ok {
		return s, nil
	}
	b, err := readFile(name)
	if os.IsNotExist(err) {
		names := scenarios.Names()
		return scenarios.Scenario{}, fmt.Errorf("there is no scenario and no file %q%s; lgos-sim list shows the scenarios", name, suggest.Hint(name, names))
	}
	if err != nil {
		return scenarios.Scenario{}, err
	}
	if isPlan(b) {
		return scenarios.Scenario{}, fmt.Errorf("%s is a plan, not a scenario; run it with lgos-sim replay %s", name, shell.Path(name))
	}
	return scenarios.Load(name)
}

// printWarnings prints the warnings about the file that a scenario was loaded from.
func printWarnings(w io.Writer, s scenarios.Scenario) {
	for _, warning := range scenarios.Warnings(s) {
		printError(w, "warning: "+warning)
	}
}

// strictUsage describes --strict.
const strictUsage = "treat warnings about a scenario as errors"

// reportWarnings prints the warnings about a scenario's file. With strict, it returns an error if there are any.
func reportWarnings(w io.Writer, name string, s scenarios.Scenario, strict bool) error {
	printWarnings(w, s)
	n := len(scenarios.Warnings(s))
	if strict && n > 0 {
		return fmt.Errorf("%s: --strict allows no warning, and the file has %d", name, n)
	}
	return nil
}

// splitNodes splits NAME:NODES. The size is 0 if there is none.
func splitNodes(arg string) (string, int) {
	if i := strings.LastIndexByte(arg, ':'); i > 0 {
		if n, err := strconv.Atoi(arg[i+1:]); err == nil && n > 0 {
			return arg[:i], n
		}
	}
	return arg, 0
}

// splitSeed splits NAME@SEED.
func splitSeed(arg string) (name string, seed uint64, ok bool) {
	i := strings.LastIndexByte(arg, '@')
	if i < 0 {
		return arg, 0, false
	}
	seed, err := strconv.ParseUint(arg[i+1:], 10, 64)
	if err != nil {
		return arg, 0, false
	}
	return arg[:i], seed, true
}

// hasSeed reports whether arg is NAME@SEED, with or without a size.
func hasSeed(arg string) bool {
	name, _ := splitNodes(arg)
	_, _, own := splitSeed(name)
	return own
}

// findRun resolves RUN: a record, its folder, a plan, NAME@SEED, or a scenario's file that has a seed.
func findRun(arg string) (*target, error) {
	info, err := os.Stat(arg)
	if err != nil {
		if name, seed, ok := splitSeed(arg); ok {
			s, err := findScenario(name)
			return &target{scenario: s, seed: seed}, err
		}
		if _, ok := scenarios.Find(arg); ok {
			return nil, fmt.Errorf("%s is a scenario, not a run: say which seed, as in %s@1", arg, arg)
		}
		return nil, fmt.Errorf("%q is not a run: give a record, its folder, a plan, or NAME@SEED", arg)
	}
	if info.IsDir() {
		file := filepath.Join(arg, results.FileName)
		if _, err := os.Stat(file); os.IsNotExist(err) {
			return nil, fmt.Errorf("%s holds no %s; give the folder of one run", arg, results.FileName)
		}
		return findRecord(file)
	}
	if isRecording(arg) {
		return nil, fmt.Errorf("%s is the recording of one real node, not a run: only replay, verify, view, query, show and trace read it", arg)
	}
	b, err := readFile(arg)
	if err != nil {
		return nil, err
	}
	switch {
	case isPlan(b):
		plan, err := scenarios.ReadPlan(arg, b)
		if err != nil {
			return nil, err
		}
		t := &target{plan: plan, dir: filepath.Dir(arg)}
		if r, err := results.Load(t.dir); err == nil && r.Plan.SHA256 == hash(b) && hasDigest(r) {
			t.record = r // this plan's record
		}
		return t, nil
	case strings.HasPrefix(string(bytes.TrimSpace(b)), "{"):
		return findRecord(arg)
	}
	if s, err := scenarios.Load(arg); err == nil && s.Seed != 0 {
		return &target{scenario: s, seed: s.Seed}, nil
	}
	return nil, fmt.Errorf("%s is neither a record nor a plan; for a scenario say which seed, as in %s@1", arg, arg)
}

func findRecord(file string) (*target, error) {
	r, err := results.Load(file)
	if err != nil {
		return nil, err
	}
	t := &target{record: r, dir: filepath.Dir(file)}
	path := filepath.Join(t.dir, filepath.Base(r.Plan.Name))
	b, err := bounded.ReadFile(path, runFileLimit)
	if err != nil {
		return nil, fmt.Errorf("%s names its plan %s: %w; to repeat the run without it: %s", file, r.Plan.Name, err, r.Command())
	}
	if sum := hash(b); sum != r.Plan.SHA256 {
		return nil, fmt.Errorf("%s is not the plan of %s: its SHA-256 is %s, the record says %s", path, file, sum, r.Plan.SHA256)
	}
	if !hasDigest(r) {
		t.record = nil
	}
	t.plan, err = scenarios.ReadPlan(path, b)
	return t, err
}

// hasDigest reports whether a replay can be compared with a record. That of a panic of the simulator has only the panic.
func hasDigest(r *results.Record) bool { return r.Digest != "" || !r.Problem.Panicked() }

// isPlan distinguishes a plan file from a scenario by its first key.
func isPlan(b []byte) bool { return bytes.Contains(b[:min(len(b), 4096)], []byte("lgos-sim-plan:")) }

func hash(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}
