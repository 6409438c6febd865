package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/measure/mutants"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// TestExplain: a failing run is told in text and as a page; one that passes has nothing to tell, and mistakes are told apart.
func TestExplain(t *testing.T) {
	slow.Skip(t)
	dir := filepath.Join(t.TempDir(), "run")
	run(t, dir, "canary")
	text := must(t, "explain", dir, "--moments", "2", "--tries", "1")
	for _, want := range []string{"wrong   acceptance ", "fails   compute/correct-result: ", "<- the first wrong step", "onset   ", "page    " + filepath.Join(dir, pageName)} {
		if !strings.Contains(text, want) {
			t.Errorf("the story does not say %q:\n%s", want, text)
		}
	}
	for _, line := range strings.Split(text, "\n") {
		if utf8.RuneCountInString(line) > results.Columns && !strings.Contains(line, dir) {
			t.Errorf("%d columns: %s", utf8.RuneCountInString(line), line)
		}
	}
	if page, err := os.ReadFile(filepath.Join(dir, pageName)); err != nil || strings.Count(string(page), "<svg") != 2 {
		t.Errorf("the page has not both drawings (%v)", err)
	}
	before := filepath.Join(t.TempDir(), "before")
	if _, err := mutants.Plant(t.Context(), filepath.Join("..", "..", "checkers", "mutants", "rights-equals-untouchable.yaml"), before); err != nil {
		t.Fatal(err)
	}
	if text := must(t, "explain", "roles-change@1", "--nodes", "20", "--compare", before, "--out", dir); !strings.Contains(text, "<- the first step that differs") || strings.Contains(text, "onset   ") {
		t.Errorf("what an earlier build does otherwise is not told:\n%s", text)
	}
	small := []string{"--nodes", "12", "--set", "duration=8s", "--out", dir}
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"calm-day@1", exitNotGreen, "there is nothing to explain: the outcome is pass"},
		{"calm-day", exitUsage, "say which seed"},
		{"nowhere", exitUsage, "is not a run"},
		{"canary@1 --moments 1", exitUsage, "--moments 1"},
		{"canary@1 --tries 0", exitUsage, "--tries 0"},
		{"canary@1 --checker policy", exitUsage, "these did: compute"},
		{"canary@1 --without partition", exitUsage, "--without partition: the plan has no"},
		{"canary@1 --without partition#x", exitUsage, "KIND#N"},
		{"canary@1 --compare nowhere", exitUsage, "is neither a file nor a revision"},
		{"calm-day@1 --compare " + before, exitNotGreen, "both builds behave the same, event for event"},
	} {
		code, out, errs := command(t, append(append([]string{"explain"}, strings.Fields(c.args)...), small...)...)
		if code != c.code || !strings.Contains(errs, c.want) {
			t.Errorf("lgos-sim explain %s: exit %d, %q %q; want %d, %q", c.args, code, errs, out, c.code, c.want)
		}
	}
}

// TestExplainDefaultFolder checks that the page goes beside its run, but never into the folder that make run reuses.
func TestExplainDefaultFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	latest, named := filepath.Join(runsDir, "latest"), filepath.Join(runsDir, "canary-1")
	small := []string{"--nodes", "12", "--set", "duration=8s", "--device", "cpu"}
	must(t, append([]string{"run", "canary", "--out", latest}, small...)...)
	for _, run := range [][]string{append([]string{"canary@1"}, small...), {"./" + latest}} {
		text := must(t, append([]string{"explain", "--moments", "0"}, run...)...)
		if err := os.Remove(filepath.Join(named, pageName)); err != nil || !strings.Contains(text, "page    "+named) {
			t.Errorf("explain %s: %v\n%s", run[0], err, text)
		}
		if _, err := os.Stat(filepath.Join(latest, pageName)); err == nil {
			t.Errorf("explain %s wrote into %s", run[0], latest)
		}
	}
}
