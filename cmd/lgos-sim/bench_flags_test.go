//go:build !lean

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

// No flag makes bench crdt small. This also holds in the processes of its rounds, which run no test.
func init() { crdtSize = 10_000 }

// smallBenchmarks has the flags that make each benchmark cheap.
var smallBenchmarks = map[string]string{
	"engine": "--hosts=100 --load=lan",
	"gossip": "--nodes=8 --strategy=flood --set=broadcasts=9",
	"crdt":   "",
	"gpu":    "--kernel=prefixsum.u32 --device=cpu --size=64",
	"tasks":  "--strategy=quorum-2 --byzantine=0.2 --cheat=1 --workers=5 --tasks=10 --repeat=1",
	"scale":  "--nodes=30,31,32 --check=0",
}

// benchFlagValues has a value for each flag that differs from its default and from smallBenchmarks. A key may name the benchmark.
var benchFlagValues = map[string]string{
	"engine hosts": "101", "engine load": "jitter", "engine workers": "2", "engine peers": "peers.json",
	"gossip scenario": "calm-gossip", "gossip strategy": "plumtree", "gossip nodes": "9", "gossip degree": "4", "gossip set": "bytes=100",
	"gossip loss": "0.125", "gossip fail": "0.25", "gossip curve": "size", "gossip limit": "1ms",
	"crdt trace": "trace.json", "crdt conformance": "trace.json", "crdt peers": "no-peers",
	"gpu kernel": "bfs.u32", "gpu device": "webgpu", "gpu size": "128", "gpu variant": "tiled", "gpu save-profile": "written.yaml",
	"tasks strategy": "adaptive", "tasks byzantine": "0.375", "tasks cheat": "0.5", "tasks workers": "6", "tasks tasks": "12", "tasks overhead": "20",
	"tasks audit": "0.5", "tasks kernel": "bfs.u32", "tasks shape": "2x3x4", "tasks scenario": "own-tasks.yaml",
	"gpu shape": "2x3x4", "gpu adapter": "1",
	"scale nodes": "33", "scale check": "34", "scale target": "54321",
	"jobs": "2", "repeat": "2", "seed": "7", "json": "written.json", "csv": "written.csv", "plot": "written.svg",
}

// benchFlagBases replaces smallBenchmarks for the flags that need or exclude others.
var benchFlagBases = map[string]string{
	"gossip fail": "--nodes=8 --strategy=flood", "gossip paper": "--nodes=8 --strategy=flood --fail=0.25",
	"gossip limit":        "--nodes=8 --strategy=flood",
	"gossip all-checkers": smallBenchmarks["gossip"] + " --repeat=2", "tasks overhead": "--overhead=21 --workers=5 --tasks=10",
	"tasks audit":    "--strategy=validator --byzantine=0.2 --cheat=1 --workers=5 --tasks=10 --repeat=1",
	"tasks scenario": "--strategy=quorum-2 --byzantine=0.2 --cheat=1 --tasks=10 --repeat=1",
	"gpu shape":      "--kernel=matmul.f32 --device=cpu --size=64",
}

// eachBenchFlag calls test for every flag of every benchmark, but those of rounds. It passes a cheap command line, and a
// value for the flag.
func eachBenchFlag(t *testing.T, test func(t *testing.T, base []string, flag *pflag.Flag, value string)) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"trace.json": `{"txns": [{"patches": [[0, 0, "ab"]]}], "endContent": "ab"}`,
		"own-tasks.yaml": "duration: 14s\ngroups: [{name: asker, count: 1, role: owner}, {name: workers, count: 5, role: member, device: xeon}]\n" +
			"work: [{kind: tasks, requesters: [asker], workers: [workers], tasks: 3}]",
		"peers.json": `{"rows": [{"tool": "other", "hosts": 100, "cpu_s": 1, "deliveries": 1}]}`,
	} {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, cmd := range newBench().Commands() {
		cmd.Flags().VisitAll(func(flag *pflag.Flag) {
			key := cmd.Name() + " " + flag.Name
			if slices.Contains([]string{"save", "compare", "rounds", "fail-slower"}, flag.Name) { // TestBenchRoundsMistakes has these
				return
			}
			t.Run(key, func(t *testing.T) {
				base, hasBase := benchFlagBases[key]
				if !hasBase {
					base = smallBenchmarks[cmd.Name()]
				}
				test(t, append([]string{"bench", cmd.Name()}, strings.Fields(base)...), flag, benchFlagValue(t, cmd, flag))
			})
		})
	}
}

func benchFlagValue(t *testing.T, cmd *cobra.Command, flag *pflag.Flag) string {
	for _, key := range []string{cmd.Name() + " " + flag.Name, flag.Name} {
		if value, ok := benchFlagValues[key]; ok {
			return value
		}
	}
	if flag.Value.Type() != "bool" {
		t.Fatal("benchFlagValues has no value for it")
	}
	return "true"
}

// mentions reports whether errors or warnings say that a flag is refused or does nothing.
func mentions(errs string, flag *pflag.Flag) bool {
	return strings.Contains(errs, "--"+flag.Name+" has no effect") || strings.Contains(errs, "--"+flag.Name+" cannot be combined with --save")
}

// TestEveryBenchFlagReachesTheRounds replaces both builds by a script that writes down its arguments.
func TestEveryBenchFlagReachesTheRounds(t *testing.T) {
	script := filepath.Join(t.TempDir(), "build")
	if err := os.WriteFile(script, []byte("#!/bin/sh\necho \"$@\" >arguments\nexit 3\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	benchExecutable = func() (string, error) { return script, nil }
	t.Cleanup(func() { benchExecutable = os.Executable })
	eachBenchFlag(t, func(t *testing.T, base []string, flag *pflag.Flag, value string) {
		for _, mode := range [][]string{{"--save=base.json"}, {"--compare=" + script}, {"--save=base.json", "--compare=" + script}} {
			os.Remove("arguments")
			_, _, errs := command(t, slices.Concat(base, mode, []string{"--" + flag.Name + "=" + value})...)
			arguments, _ := os.ReadFile("arguments")
			passed := regexp.MustCompile(`--` + flag.Name + `=(\S+,)?` + regexp.QuoteMeta(value)).Match(arguments)
			plotsComparison := flag.Name == "plot" && len(arguments) > 0 // see TestBenchPlotsAComparison
			if !passed && !plotsComparison && !mentions(errs, flag) {
				t.Errorf("with %s, a round got %q, and the errors are %q", mode, arguments, errs)
			}
		}
	})
}

// benchEffect returns what a benchmark prints, measures and writes, without what depends on the machine.
func benchEffect(t *testing.T, args []string) (effect, errs string) {
	for _, file := range []string{"table.json", "base.json", "written.json", "written.csv", "written.svg", "written.yaml"} {
		os.Remove(file)
	}
	code, out, errs := command(t, args...)
	var rows []results.Measure
	if list, err := results.LoadBaselines("base.json", false); err == nil {
		rows = list.Entries[0].Rows
	}
	table, err := os.ReadFile("table.json")
	if err == nil {
		rows, _ = bench.Measures(args[1], table) // the code and the text remain
	}
	written, _ := filepath.Glob("written.*")
	effect = fmt.Sprint(code, written, regexp.MustCompile(`[^a-z]+|\b[nµm]?s\b`).ReplaceAllString(out, ""), regexp.MustCompile(`"target": \d+,`).FindString(string(table)))
	for _, m := range rows {
		effect += "\n" + m.Name + m.Text
		if m.Kind == results.Counted && !strings.HasSuffix(m.Name, "/allocations") {
			effect += fmt.Sprint(m.Values)
		}
	}
	return effect, errs
}

// TestEveryBenchFlagTakesEffect runs the benchmarks. What --compare compares are the rows that --save saves.
func TestEveryBenchFlagTakesEffect(t *testing.T) {
	slow.Skip(t)
	effects := map[string]string{}
	eachBenchFlag(t, func(t *testing.T, base []string, flag *pflag.Flag, value string) {
		for _, mode := range []string{"--json=table.json", "--save=base.json --rounds=1"} {
			if flag.Name == "all-checkers" && strings.HasPrefix(mode, "--save") { // it changes only the times
				continue
			}
			if flag.Name == "jobs" && strings.HasPrefix(mode, "--json") { // see TestJobsChangeNoOutput
				continue
			}
			args := slices.Concat(base, strings.Fields(mode))
			line := strings.Join(args, " ")
			if effects[line] == "" {
				effects[line], _ = benchEffect(t, args)
			}
			if !strings.HasPrefix(effects[line], "0 ") {
				t.Fatalf("lgos-sim %s: exit %s", line, effects[line])
			}
			effect, errs := benchEffect(t, append(args, "--"+flag.Name+"="+value))
			if effect == effects[line] && !mentions(errs, flag) {
				t.Errorf("it changes nothing in lgos-sim %s", line)
			}
			needsProgram := slices.Contains([]string{"peers", "browser", "device"}, flag.Name)
			if !strings.HasPrefix(effect, "0 ") && !mentions(errs, flag) && !needsProgram {
				t.Errorf("with it, lgos-sim %s fails: %s", line, errs)
			}
		}
	})
}

// TestAliasesAreForwardedByReleasedName checks what an earlier build, which knows no alias, is given.
func TestAliasesAreForwardedByReleasedName(t *testing.T) {
	for line, want := range map[string]string{
		"engine --threads 1,2": "--workers=1,2", "engine --jobs 2": "--workers=2", "gossip --runs 3": "--repeat=3",
		"tasks --worker-hosts 9 --runs 1": "--repeat=1 --workers=9", `crdt --trace "a,b",c`: `--trace="a,b",c`,
	} {
		cmd, rest, err := newRoot().Find(strings.Fields("bench " + line))
		if err == nil {
			err = cmd.ParseFlags(rest)
		}
		if got := strings.Join(forwardedFlags(cmd), " "); err != nil || got != want {
			t.Errorf("bench %s: want %s, got %s (%v)", line, want, got, err)
		}
	}
}

// TestInterruptedBenchKeepsFinishedCases interrupts during the second case, after its first seed.
func TestInterruptedBenchKeepsFinishedCases(t *testing.T) {
	t.Chdir(t.TempDir())
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	f := gossipFlags{GossipOptions: bench.GossipOptions{Strategies: []string{"flood", "plumtree"}, Nodes: []int{8}, Seed: 1, Repeat: 2}}
	f.set = []string{"broadcasts=9"}
	cmd := benchCommand("gossip", "", f.check, func(ctx context.Context, _ func(string)) (benchTable, error) {
		return f.measure(ctx, func(run string) {
			if strings.HasPrefix(run, "plumtree") {
				interrupt()
			}
		})
	})
	var out strings.Builder
	cmd.SetOut(&out)
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	cmd.SetArgs([]string{"--json=table.json", "--plot=plot.svg"})
	e, _ := errors.AsType[exit](cmd.ExecuteContext(ctx))
	table, _ := os.ReadFile("table.json")
	if e.code != exitNotGreen || !exists("plot.svg") {
		t.Errorf("exit %d: %s; want 2 and a plot", e.code, e.text)
	}
	for _, text := range []string{out.String(), string(table)} {
		if !strings.Contains(text, "flood") || strings.Contains(text, "plumtree") {
			t.Errorf("want the first case alone, got:\n%s", text)
		}
	}
}
