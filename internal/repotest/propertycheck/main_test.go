package main

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/run/priority"
	"github.com/lifegraph-os/lgos-sim/results"
)

// writeRecord puts the record of a passing run into a folder of its own.
func writeRecord(t *testing.T, folder, scenario string, properties ...results.Property) {
	t.Helper()
	for i := range properties {
		properties[i].Class = results.Safety
	}
	r := results.Record{
		Schema: results.SchemaVersion, Scenario: scenario, Outcome: results.Pass,
		Verdicts: []results.Verdict{{Checker: "demo", Outcome: results.Pass, Properties: properties}},
	}
	text, err := r.JSON()
	if err != nil {
		t.Fatal(err)
	}
	writeFile(t, filepath.Join(folder, scenario, results.FileName), text)
}

func writeFile(t *testing.T, path string, text []byte) {
	t.Helper()
	err := os.MkdirAll(filepath.Dir(path), 0o755)
	if err == nil {
		err = os.WriteFile(path, text, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func expect(t *testing.T, args []string, s suite, wantCode int, want string) {
	t.Helper()
	var out strings.Builder
	code := run(args, s, &out, &out)
	if code != wantCode || !strings.Contains(out.String(), want) {
		t.Errorf("want exit code %d and %q, got %d and:\n%s", wantCode, want, code, &out)
	}
}

func TestVerdict(t *testing.T) {
	folder := t.TempDir()
	skipped := results.Property{ID: "demo/skipped", Skipped: []results.Skip{{Reason: "host down", Count: 2}}}
	writeRecord(t, folder, "first", results.Property{ID: "demo/a", Checked: 1}, results.Property{ID: "demo/b"}, skipped)
	writeRecord(t, folder, "second", results.Property{ID: "demo/a"}, results.Property{ID: "demo/b", Checked: 5}, skipped)
	writeRecord(t, folder, "needs-model", results.Property{ID: "demo/model", Checked: 1})
	for _, c := range []struct {
		name, property, scenario, exemptions string // the first two are in the suite, besides those above
		waived                               string
		code                                 int
		want                                 string
	}{
		{name: "each has a case in some record", want: "2 of 2 properties had a case in 2 records"},
		{name: "no record mentions it", property: "demo/new", code: exitFail, want: "demo/new: no case in 2 records\nMake a"},
		{name: "skipped cases", property: "demo/skipped", code: exitFail, want: "apart from skipped ones (host down: 4)"},
		{name: "ignored scenario", property: "demo/model", code: exitFail, want: "demo/model: no case"},
		{name: "absent record", property: "demo/new", scenario: "third", code: exitFail, want: "lacks the records of 1 scenario, such as third"},
		{
			name: "exempt", property: "demo/new", exemptions: "[{property: demo/new, why: It needs a GPU.}]",
			want: "demo/new: exempt: It needs a GPU.\n2 of 3 properties",
		},
		{name: "waived without a case", property: "demo/new", waived: "demo/new", want: "waivers.txt\n2 of 3 properties"},
		{name: "waived with a case", waived: "demo/b", want: "2 of 2 properties"},
		{name: "exempt with a case", exemptions: "[{property: demo/b, why: x}]", code: exitFail, want: "demo/b: has a case in second"},
		{name: "exempt and undeclared", exemptions: "[{property: demo/gone, why: x}]", code: exitFail, want: "demo/gone: no checker declares it"},
		{name: "no reason", exemptions: "[{property: demo/a}]", code: exitUsage, want: "say why"},
		{name: "no property", exemptions: "[{why: x}]", code: exitUsage, want: "give the property's id"},
		{name: "twice", exemptions: "[{property: demo/a, why: x}, {property: demo/a, why: y}]", code: exitUsage, want: "listed twice"},
		{name: "unknown key", exemptions: "[{property: demo/a, why: x, until: y}]", code: exitUsage, want: "until"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := suite{
				properties: append([]string{"demo/a", "demo/b"}, strings.Fields(c.property)...),
				scenarios:  append([]string{"first", "second"}, strings.Fields(c.scenario)...),
				ignored:    []string{"needs-model"},
				waived:     strings.Fields(c.waived),
				exemptions: []byte(cmp.Or(c.exemptions, "[]")),
			}
			for _, name := range s.scenarios {
				s.table = append(s.table, priority.Entry{Scenario: name, Properties: s.properties})
			}
			expect(t, []string{folder}, s, c.code, c.want)
		})
	}
}

func TestUnusableInput(t *testing.T) {
	s := suite{exemptions: []byte("[]")}
	folder := t.TempDir()
	expect(t, nil, s, exitUsage, "usage:")
	expect(t, []string{"-h"}, s, exitUsage, "usage:")
	expect(t, []string{filepath.Join(folder, "absent")}, s, exitUsage, "absent")
	expect(t, []string{folder}, s, exitUsage, "run the scenarios with --out")
	writeRecord(t, folder, "whole")
	writeFile(t, filepath.Join(folder, "torn", results.FileName), []byte("{"))
	expect(t, []string{folder}, s, exitUsage, "torn")
}

// TestCommittedExemptions finds a wrong entry without running the scenarios.
func TestCommittedExemptions(t *testing.T) {
	s := builtIn()
	exemptions, err := parseExemptions(s.exemptions)
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range new(coverage).stale(s, exemptions) {
		t.Error(problem)
	}
	if !slices.Contains(s.properties, "convergence/goals-views") || !slices.Contains(s.scenarios, "calm-day") {
		t.Errorf("the suite lacks built-in names: it has %d properties and %d scenarios", len(s.properties), len(s.scenarios))
	}
}

// TestTable checks that a table which no longer fits the records fails, and that -update corrects it.
func TestTable(t *testing.T) {
	folder := t.TempDir()
	writeRecord(t, folder, "first", results.Property{ID: "demo/a", Checked: 1})
	writeRecord(t, folder, "second", results.Property{ID: "demo/b", Checked: 1})
	s := suite{properties: []string{"demo/a", "demo/b"}, scenarios: []string{"first", "second"}, exemptions: []byte("[]")}
	expect(t, []string{folder}, s, exitFail, "lacks 2 scenarios")
	s.table = []priority.Entry{{Scenario: "first", Properties: s.properties}, {Scenario: "second"}, {Scenario: "gone"}}
	expect(t, []string{folder}, s, exitFail, "demo/b: has a case in second, but in no scenario that ci runs first")
	expect(t, []string{folder}, s, exitFail, "gone: "+priority.File+" lists it")
	s.table[0].Nodes = 24
	expect(t, []string{"-update", folder}, s, exitFail, "first: ran with 0 nodes, but its test size in "+priority.File+" is 24")
	s.table[0].Nodes = 0
	s.tableFile = filepath.Join(t.TempDir(), "table")
	partial := s
	partial.scenarios = []string{"first", "second", "third"}
	expect(t, []string{"-update", folder}, partial, exitFail, "lacks the records of 1 scenario")
	expect(t, []string{"-update", folder}, s, 0, "2 of 2 properties")
	b, err := os.ReadFile(s.tableFile)
	if err != nil || !strings.HasSuffix(string(b), "first 0 0s\n\tdemo/a\nsecond 0 0s\n\tdemo/b\n") {
		t.Errorf("%v:\n%s", err, b)
	}
}
