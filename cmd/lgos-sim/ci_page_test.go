//go:build !lean

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/internal/measure/mutants"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// buildWithMutants builds the command with several mutants at once.
func buildWithMutants(t *testing.T, names ...string) (binary string, planted []mutants.Mutant) {
	for _, name := range names {
		m, err := mutants.ReadMutant(filepath.Join("..", "..", "checkers", "mutants", name+".yaml"))
		if err != nil {
			t.Fatal(err)
		}
		planted = append(planted, m)
	}
	all := planted[0]
	for _, m := range planted[1:] {
		all.Also = append(all.Also, mutants.MutantEdit{File: m.File, Find: m.Find, Replace: m.Replace})
	}
	dir := t.TempDir()
	file, binary := filepath.Join(dir, "together.yaml"), filepath.Join(dir, "lgos-sim")
	text, err := yaml.MarshalWithOptions(all, yaml.JSON())
	if err == nil {
		err = os.WriteFile(file, text, 0o644)
	}
	if err == nil {
		_, err = mutants.Plant(t.Context(), file, binary)
	}
	if err != nil {
		t.Fatal(err)
	}
	return binary, planted
}

// TestCIPageLeadsToExplanations runs ci with three bugs, and goes from its page to the explanation of each in Chromium.
func TestCIPageLeadsToExplanations(t *testing.T) {
	slow.Skip(t)
	pagetest.Require(t)
	binary, planted := buildWithMutants(t, "crdt-register-first-writer", "journal-judges-bodies-alone", "compute-quorum-one-less")
	work := scratchClone{t, t.TempDir()} // only a folder to run in
	work.write("good.yaml", tinyScenario)
	var checkers []string
	for _, m := range planted {
		args := []string{"run", m.Scenario, "--nodes", "12", "--set", "duration=8s", "--device", "cpu", "--out", m.Scenario}
		for key, value := range m.Set {
			args = append(args, "--set", key+"="+value)
		}
		work.run(exitFail, binary, args...)
		work.write("plans/"+m.Scenario+".yaml", contentOf(t, filepath.Join(work.dir, m.Scenario, results.PlanName)))
		checkers = append(checkers, m.CaughtBy)
	}
	work.run(exitFail, binary, "ci", "good.yaml", "--plans", "plans", "--seeds", "1", "--repeat", "0", "--commit", "0123456", "--out", "out")
	page := filepath.Join(work.dir, "out", results.ReportName)
	pagetest.Run(t, filepath.Join("..", "..", "internal", "output", "triage", "testdata", "findings.mjs"), append([]string{page}, checkers...)...)

	pagetest.WantTexts(t, page, ".summary", "3 findings in 5 runs.")
	slices.SortFunc(planted, func(a, b mutants.Mutant) int { return strings.Compare(a.CaughtBy, b.CaughtBy) })
	var records []*results.Record
	var cases search.CaseTally // a plan may also violate the property of another finding
	for _, m := range planted {
		record, err := results.Load(filepath.Join(work.dir, m.Scenario))
		if err != nil {
			t.Fatal(err)
		}
		records = append(records, record)
		cases.Add(search.CasesOf(record))
	}
	for i, m := range planted {
		verdict, _ := records[i].Failure(m.CaughtBy)
		finding, property := fmt.Sprint("#finding-", i+1), verdict.FirstViolation().Property
		pagetest.WantTexts(t, page, finding+" summary b", property)
		pagetest.WantTexts(t, page, finding+" .frequency", fmt.Sprintf("%d of 5 runs", cases[property].FailedRuns))
		pagetest.WantTexts(t, page, finding+" .message", unwrapped(strings.TrimPrefix(verdict.Why, property+": ")))
		replay := strings.Fields(pagetest.Texts(t, page, finding+" .commands code")[0])
		wantAll(t, work.run(exitPass, binary, replay[1:]...), property, "digest and verdicts as recorded")
	}
}
