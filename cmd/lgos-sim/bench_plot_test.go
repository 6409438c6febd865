//go:build !lean

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

func init() { benchMachine = machineAt(0) }

// machineAt returns a benchMachine with two cores and a load.
func machineAt(load float64) func(benchmark, made string) results.Baseline {
	return func(benchmark, made string) results.Baseline {
		b := bench.Baseline(benchmark, made)
		b.Machine.Cores, b.Load = 2, load
		return b
	}
}

func TestBenchWarnsOfABusyMachine(t *testing.T) {
	slow.Skip(t)
	t.Chdir(t.TempDir())
	defer func() { benchMachine = machineAt(0) }()
	const warning = "machine is busy, with a load of"
	for _, c := range []struct {
		benchmark string
		load      float64
		warns     bool
	}{{"engine", 16, true}, {"engine", 1, false}, {"tasks", 16, false}} {
		benchMachine = machineAt(c.load)
		code, _, errs := command(t, strings.Fields("bench "+c.benchmark+" --plot=p.html "+smallBenchmarks[c.benchmark])...)
		page, err := os.ReadFile("p.html")
		if code != 0 || err != nil || strings.Contains(errs, warning) != c.warns || strings.Contains(string(page), warning) != c.warns {
			t.Errorf("%+v: the page or the output is wrong: exit %d, %q, %v", c, code, errs, err)
		}
	}
}

func TestBenchPlotsAComparison(t *testing.T) {
	t.Setenv("LGOS_SIM_AS_COMMAND", "1")
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "new", "both.html")
	must(t, append(tiny, "--loss", "1%", "--rounds", "1", "--compare", self, "--plot", file)...)
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	wantAll(t, string(page), "Both builds", ">bytes per delivery<", "1 of each build, interleaved", "loss 1 %", "--nodes 8 --rounds 1", "same count")
}

func TestBenchPlotMistakes(t *testing.T) {
	for line, want := range map[string]string{
		"scale --plot x.pdf": "give a file that ends in .html, .svg or .png", "gossip --save x --plot x.html": "add --compare",
	} {
		t.Chdir(t.TempDir())
		if code, _, errs := command(t, strings.Fields("bench "+line)...); code != exitUsage || !strings.Contains(errs, want) {
			t.Errorf("bench %s: exit %d, %q; want %q", line, code, errs, want)
		}
	}
}

func TestBenchLine(t *testing.T) {
	cmd, rest, err := newRoot().Find([]string{"bench", "gossip", "--fail=0.1,50%", "--paper", "--all=false", "--scenario", "my net.yaml", "--plot=x.html"})
	if err == nil {
		err = cmd.ParseFlags(rest)
	}
	const want = "lgos-sim bench gossip --all=false --fail 0.1,0.5 --paper --scenario 'my net.yaml'"
	if got := benchLine(cmd); err != nil || got != want {
		t.Errorf("want %s, got %s (%v)", want, got, err)
	}
}
