package main

import (
	"context"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// falseClaim fails with every seed.
const falseClaim = "nodes: 3\nduration: 6s\nwork: [{kind: broadcasts, operations: 5}]\nassert: [{query: 'note | count', equals: 1}]\n"

// staleCase is a command that begins in a folder with earlier results.
type staleCase struct {
	line    string
	earlier []string          // the commands that leave those results in out/
	files   map[string]string // written after them
	stay    string            // matches the only earlier files that must stay
	junit   string
}

func staleCases() []staleCase {
	const (
		runBad   = "run bad.yaml --device cpu --out out"
		batch    = "run good.yaml --device cpu --out out --junit out/j.xml --seeds "
		shrink   = "shrink bad.yaml@1 --tries 6 --out out/shrunk.yaml --json out/s.json"
		explain  = "explain bad.yaml@1 --moments 0 --out out"
		ciBad    = "ci bad.yaml --seeds 1 --repeat 0 --commit abc1234 --out out"
		sweepBad = "sweep bad.yaml --seeds 1 --repeat 0 --out out"
		tables   = " --json=out/t.json --plot out/t.svg"
	)
	unedited := string(derived.WithChecksum([]byte(tinyScenario)))
	edited := "# mine\n" + unedited
	json := map[string]string{"out/t.json": "{}"}
	withPlot := map[string]string{"out/t.json": "{}", "out/t.svg": "<svg/>"}
	return []staleCase{
		{
			line: "run out/story.yaml --device cpu --out out --junit out/j.xml", junit: "out/j.xml",
			earlier: []string{runBad + " --record 1 --profile --junit out/j.xml", "shrink out --tries 6", explain},
			files:   map[string]string{"out/story.yaml": unedited, "out/explored-1.yaml": edited, "out/explored-2.yaml": unedited, "out/mine.html": ""},
			stay:    "story|explored-1|mine",
		},
		{line: runBad, files: map[string]string{"out/explain.txt": "mine", "out/story.yaml": tinyScenario}, stay: "."},
		{line: batch + "1..2", earlier: []string{batch + "1..3"}, stay: "good-3", junit: "out/j.xml"},
		{line: "run missing.yaml --junit out/j.xml", earlier: []string{"run good.yaml --device cpu --junit out/j.xml"}, junit: "out/j.xml"},
		{line: ciBad, earlier: []string{ciBad}, files: map[string]string{"out/finds/mine.txt": ""}, stay: "mine", junit: "out/junit.xml"},
		{line: ciBad, files: map[string]string{"out/summary.md": "# Mine"}, stay: "."},
		{line: sweepBad + " --strict", earlier: []string{sweepBad, sweepBad + " --seed 2"}, stay: "bad-2-0|sqlite$"},
		{line: sweepBad, earlier: []string{sweepBad}, stay: "bad-1-0|sqlite$"}, // it resumes
		{line: sweepBad + " --only 0", earlier: []string{sweepBad + " --only 0"}},
		{line: shrink + " --story", earlier: []string{shrink}, files: map[string]string{"out/story.yaml": edited, "out/story-again.yaml": unedited}, stay: "story.yaml"},
		{line: "replay good.yaml@1 --luck 1 --out out", files: map[string]string{"out/luck-1.yaml": edited, "out/luck-2.yaml": unedited}, stay: "-1"},
		{line: explain, earlier: []string{explain}},
		{line: "explore good.yaml@1 --tries 1 --out out", files: map[string]string{"out/explored-1.yaml": edited, "out/explored-2.yaml": unedited}, stay: "-1"},
		{line: "trend out --out out/t.html", files: map[string]string{"out/t.html": ""}},
		{line: "mutants out --json out/t.json", files: json},
		{line: "bench engine --peers missing" + tables, files: withPlot},
		{line: "bench crdt --trace missing" + tables, files: withPlot},
		{line: "bench scale" + tables, files: withPlot},
		{line: "bench gossip --nodes 4" + tables, files: withPlot},
		{line: "bench gossip --nodes 4 --csv=out/t.csv", files: map[string]string{"out/t.csv": ""}},
		{line: "bench tasks" + tables, files: withPlot},
		{line: "bench gpu --device cpu" + tables, files: withPlot},
		{line: "bench gpu --device cpu --csv=out/t.csv", files: map[string]string{"out/t.csv": ""}},
	}
}

// firstWork calls a function when a command first prints, or asks whether it was interrupted.
type firstWork struct {
	context.Context
	once func()
}

func (w firstWork) Err() error {
	w.once()
	return w.Context.Err()
}

func (w firstWork) Write(b []byte) (int, error) {
	w.once()
	return len(b), nil
}

// TestNoResultIsStale looks at what a command would leave if it were killed as its work begins.
func TestNoResultIsStale(t *testing.T) {
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	for _, c := range slow.Cases(t, 3, staleCases()) {
		t.Run(c.line, func(t *testing.T) {
			enterFolder(t, map[string]string{"good.yaml": tinyScenario, "bad.yaml": falseClaim})
			for _, line := range c.earlier {
				code, _, stderr := command(t, strings.Fields(line)...)
				if code > exitFail {
					t.Fatalf("%s: exit %d: %s", line, code, stderr)
				}
			}
			writeScripts(t, ".", c.files)
			earlier := backdate(t, "out")
			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			w := firstWork{ctx, sync.OnceFunc(func() {
				c.check(t, earlier)
				stop()
			})}
			execute(w, strings.Fields(c.line), w, io.Discard)
			w.once()
			for file, want := range c.files {
				got, _ := os.ReadFile(file)
				if c.mustStay(file) && string(got) != want {
					t.Errorf("the user's %s was changed later", file)
				}
			}
		})
	}
}

var longAgo = time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC)

// backdate marks the files below a folder as written long ago, and lists them.
func backdate(t *testing.T, dir string) (files []string) {
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		files = append(files, path)
		return os.Chtimes(path, longAgo, longAgo)
	})
	if err != nil || len(files) == 0 {
		t.Fatalf("no earlier results: %v", err)
	}
	return files
}

func (c staleCase) mustStay(file string) bool {
	return c.stay != "" && regexp.MustCompile(c.stay).MatchString(file)
}

func (c staleCase) check(t *testing.T, earlier []string) {
	for _, file := range earlier {
		info, err := os.Stat(file)
		stayed := err == nil && info.ModTime().Equal(longAgo)
		want := c.mustStay(file)
		if stayed != want {
			t.Errorf("%s stays: want %v, got %v", file, want, stayed)
		}
	}
	if c.junit != "" {
		text, _ := os.ReadFile(c.junit)
		wantAll(t, string(text), `<error type="unknown" message="unfinished: `)
	}
}

// TestEveryOutputHasAStaleCase makes a new command or flag that writes a file part of TestNoResultIsStale.
func TestEveryOutputHasAStaleCase(t *testing.T) {
	// These write what later commands read or users keep, so the earlier file stays until there is a new one.
	noResult := regexp.MustCompile(`^(bench \w+ --save(-profile)?|mutants --keep|compile --out|models \w+ --out)$`)
	writes := regexp.MustCompile("(?s)\\b(write|save|plot)\\b.*`(FILE|FOLDER)`|`(FILE|FOLDER)` (to write|for the results)")
	var visit func(cmd *cobra.Command)
	visit = func(cmd *cobra.Command) {
		name := strings.TrimPrefix(cmd.CommandPath(), "lgos-sim ")
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			flag := " --" + f.Name
			isOutput := f.Name == "out" || f.Name == "junit" || writes.MatchString(f.Usage)
			tested := slices.ContainsFunc(staleCases(), func(c staleCase) bool {
				return strings.HasPrefix(c.line, name+" ") && strings.Contains(c.line, flag)
			})
			if isOutput && !tested && !noResult.MatchString(name+flag) {
				t.Errorf("%s writes a file: remove the earlier one before the work begins, and add a case to staleCases", name+flag)
			}
		})
		for _, sub := range cmd.Commands() {
			visit(sub)
		}
	}
	visit(newRoot())
}
