//go:build !lean

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// TestSweepPage compares the page of a resumed sweep with the records that it saved.
func TestSweepPage(t *testing.T) {
	slow.Skip(t)
	const excuse, property = "convergence/outside-core", "convergence/equal-final-sets"
	failing := contentOf(t, "../../scenarios/testdata/excuses/"+excuse+".yaml") + "no_excuse: [" + excuse + "]\n"
	enterFolder(t, map[string]string{"bad.yaml": failing, "good.yaml": tinyScenario})
	page := filepath.Join("out", results.ReportName)
	sweep := func(flags string) {
		t.Helper()
		code, out, errs := command(t, strings.Fields("sweep bad.yaml good.yaml --in-process --repeat 0 --out out "+flags)...)
		if code != exitFail || !strings.Contains(out, "report  "+page) {
			t.Fatalf("%s: exit %d\n%s%s", flags, code, out, errs)
		}
	}
	sweep("--seeds 2 --explain 0")
	pagetest.WantTexts(t, page, ".finding .empty", "There is none: the sweep was given --explain 0.")

	sweep("--seeds 3")
	folders, _ := filepath.Glob("out/bad-*")
	var shortest *results.Record
	var shortestFolder string
	for _, folder := range folders {
		record, err := results.Load(folder)
		if err != nil {
			t.Fatal(err)
		}
		if shortest == nil || record.Events < shortest.Events {
			shortest, shortestFolder = record, folder
		}
	}
	violation, _ := shortest.Failure(property)
	pagetest.WantTexts(t, page, ".finding .frequency", fmt.Sprintf("%d of 3 runs", len(folders)))
	message := strings.TrimPrefix(violation.Why, property+": ")
	pagetest.WantTexts(t, page, ".finding .message", message)
	lack, _, _ := strings.Cut(message, " of space ") // the story calls the space by its name
	wantAll(t, strings.Join(pagetest.Texts(t, page, ".story"), ""), "wrong "+lack+" of space project", "fails "+property, "fails the convergence check")
	commands := pagetest.Texts(t, page, ".commands code")
	wantAll(t, commands[0], filepath.Join(shortestFolder, results.PlanName))
	wantAll(t, must(t, strings.Fields(commands[0])[1:]...), "digest and verdicts as recorded")
	if !exists(filepath.Join(shortestFolder, pageName)) {
		t.Errorf("%s has no %s, to which the page links", shortestFolder, pageName)
	}

	if err := os.Remove(page); err != nil {
		t.Fatal(err)
	}
	sweep("--resume --seeds 1 --explain 0") // it only reads the history
	pagetest.WantTexts(t, page, ".summary", "1 finding in 3 runs.")
	checkOlderFindings(t, "fail "+property)
}

// checkOlderFindings shows a finding of the sweep in out/ as later sweeps would.
func checkOlderFindings(t *testing.T, sort string) {
	for build, want := range map[string]string{"another": "older", search.BuildHash(): "✕ fail"} {
		s := search.SweepSummary{
			Key: search.SweepKey{Seed: 2, Build: build}, Runs: 1, Sorts: map[string]int{sort: 1},
			First: map[string]search.SweepRun{sort: {Outcome: results.Fail, Sort: sort, Recipe: search.Recipe{0}}},
		}
		f := sweepFlags{out: "out"}
		if err := f.savePage(f.page(&s, nil)); err != nil {
			t.Fatal(err)
		}
		pagetest.WantTexts(t, filepath.Join("out", results.ReportName), ".finding .badge", want)
	}
}
