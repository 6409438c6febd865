//go:build !lean

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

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
