//go:build !lean

package main

import (
	"bytes"
	"context"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/output/claim"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// eachCommand visits all commands, with their names below the root.
func eachCommand(visit func(name string, cmd *cobra.Command)) {
	var walk func(*cobra.Command)
	walk = func(cmd *cobra.Command) {
		for _, below := range cmd.Commands() {
			visit(strings.TrimPrefix(below.CommandPath(), "lgos-sim "), below)
			walk(below)
		}
	}
	walk(newRoot())
}

// contents returns all files under the working folder.
func contents(t *testing.T) map[string]string {
	files := map[string]string{}
	err := filepath.WalkDir(".", func(path string, e fs.DirEntry, err error) error {
		text, _ := os.ReadFile(path) // a folder has none
		files[path] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// TestNoCommandReplacesResultsInUse points each flag for an output at files that a running command has claimed.
func TestNoCommandReplacesResultsInUse(t *testing.T) {
	const junit = "<testsuites></testsuites>"
	enterFolder(t, map[string]string{
		"s.yaml": tinyScenario, "busy/junit.xml": junit, "busy/summary.md": "# lgos-sim", "busy/report.html": "", "busy/file.json": "{}",
	})
	owned := []string{"junit.xml", "report.html", "file.json", pageName, shrunkName, "explored-N.yaml", "luck-N.yaml"}
	release, err := claim.Claim{Command: "ci", Own: owned}.Take("busy")
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	arguments := map[string]string{
		"run": "s.yaml", "replay": "s.yaml@1 --luck 1", "explain": "s.yaml@1", "explore": "s.yaml@1", "shrink": "s.yaml@1", "sweep": "s.yaml",
		"ci": "s.yaml", "mutants": ".", "trend": ".", "compile": "HEAD", "models speak": "text", "models translate": "a.wav",
	}
	lines := []string{ // those whose flags do not parse withdraw earlier results
		"ci --out busy --no-such-flag", "run s.yaml --junit busy/junit.xml --no-such-flag", "bench gossip --json=busy/file.json --no-such-flag",
	}
	eachCommand(func(name string, cmd *cobra.Command) {
		cmd.Flags().VisitAll(func(flag *pflag.Flag) {
			value, usage := pflag.UnquoteUsage(flag)
			writes := strings.Contains(usage, "write ") || strings.Contains(usage, "save ") || flag.Name == "out" || flag.Name == "plot"
			target := map[string]string{"FILE": "busy/file.json", "FOLDER": "busy"}[value]
			if writes && target != "" {
				lines = append(lines, name+" "+arguments[name]+" --"+flag.Name+"="+target)
			}
		})
	})
	before := contents(t)
	for _, line := range lines {
		code, _, errs := command(t, strings.Fields(line)...)
		says := strings.Contains(strings.Join(strings.Fields(errs), " "), "another lgos-sim ci is still running") || strings.Contains(errs, "no-such-flag")
		if code != exitUsage || !says || !maps.Equal(contents(t), before) {
			t.Fatalf("lgos-sim %s: exit %d, and the files %v\n%s", line, code, slices.Sorted(maps.Keys(contents(t))), errs)
		}
	}
	if len(lines) < 30 {
		t.Errorf("only these lines were tried: %q", lines)
	}
}

// pausingWriter stops its command at the first output, until the test lets it go on.
type pausingWriter struct {
	once           sync.Once
	paused, resume chan struct{}
}

func (w *pausingWriter) Write(b []byte) (int, error) {
	w.once.Do(func() { close(w.paused) })
	<-w.resume
	return len(b), nil
}

// whileRunning calls do while a command line is under way, and then interrupts that.
func whileRunning(t *testing.T, line string, do func()) {
	ctx, interrupt := context.WithCancel(t.Context())
	out := &pausingWriter{paused: make(chan struct{}), resume: make(chan struct{})}
	ended := make(chan struct{})
	var errs bytes.Buffer
	go func() {
		defer close(ended)
		execute(ctx, strings.Fields(line), out, &errs)
	}()
	select {
	case <-out.paused:
		do()
	case <-ended:
		t.Errorf("lgos-sim %s ended early: %s", line, &errs)
	}
	interrupt()
	close(out.resume)
	<-ended
}

func TestWhichCommandsShareAFolder(t *testing.T) {
	enterFolder(t, map[string]string{"s.yaml": tinyScenario})
	const (
		ci    = "ci s.yaml --seeds 1 --repeat 0 --out ci --commit abcdef0"
		shard = ci + " --shard 1/2"
		seeds = "run s.yaml --device cpu --out runs --seeds 1..2"
	)
	for _, c := range slow.Cases(t, 2, []struct {
		first, second string
		refused       bool
	}{
		{ci, ci, true},
		{ci, shard, true},
		{shard, ci, true},
		{shard, shard, true},
		{shard, ci + "123 --shard 2/2", false},
		{shard, ci + " --shard 2/3", true},
		{shard, ci + " --shard 2/2 --seed 5", true},
		{shard, ci + " --shard 2/2 --commit 1234567", true},
		{seeds, "run s.yaml --device cpu --out runs --seeds 3..4", false},
		{seeds, "run s.yaml --device cpu --out runs --seeds 2..3", true},
		{seeds, "run s.yaml --device cpu --out runs/s-2", true},
		{"run s.yaml --device cpu --out runs/s-2", seeds, true},
		{"sweep s.yaml --out sweep", "sweep s.yaml --out sweep --seed 2", true},
		{"sweep s.yaml --out sweep", "sweep s.yaml --out sweep --only 0", false},
	}) {
		whileRunning(t, c.first, func() {
			interrupted, cancel := context.WithCancel(t.Context())
			cancel() // it need only begin
			var errs bytes.Buffer
			code := execute(interrupted, strings.Fields(c.second), io.Discard, &errs)
			if (code == exitUsage) != c.refused || strings.Contains(errs.String(), "is still running") != c.refused {
				t.Errorf("during %s, lgos-sim %s: exit %d\n%s", c.first, c.second, code, &errs)
			}
		})
	}
	for path := range contents(t) {
		if strings.Contains(path, ".lgos-sim") {
			t.Errorf("%s is left behind", path)
		}
	}
}
