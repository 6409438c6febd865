package scenarios

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

const (
	lanMatrix   = "0\t2\t5\n2\t0\t8\n5\t8\t0\n"
	lanScenario = "nodes: 5\nduration: 5s\nnetwork: {file: lan.tsv}\nwork: {kind: chat, operations: 10}\n"
)

// folderWith writes files into a new folder.
func folderWith(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func loadFrom(t *testing.T, dir string) Scenario {
	t.Helper()
	s, err := Load(filepath.Join(dir, "s.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestAPlanReplaysWithoutItsDataFiles(t *testing.T) {
	trace, err := json.Marshal(workload.Generated(4))
	if err != nil {
		t.Fatal(err)
	}
	dir := folderWith(t, map[string]string{"lan.tsv": lanMatrix, "edits.json": string(trace), "s.yaml": `
network: {file: lan.tsv}
groups: [{name: writers, count: 2, role: owner}, {name: others, count: 2, role: member}]
work: {kind: trace, file: edits.json, writers: writers}`})
	s := loadFrom(t, dir)
	if got := strings.Join(Warnings(s), "\n"); !strings.Contains(got, "s.yaml:2: network.file: lan.tsv: it states no unit, so ms is assumed") {
		t.Errorf("the warnings are %q", got)
	}
	first, err := Run(s, Settings{Seed: 1, Device: "cpu"})
	if err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	t.Chdir(folderWith(t, map[string]string{"lan.tsv": "0\t900\n900\t0\n"}))
	p, err := ReadPlan("plan.yaml", first.Plan)
	if err != nil {
		t.Fatal(err)
	}
	if n := p.Scenario.Network; n.Unit != "ms" || n.Times != "round-trip" || strings.Contains(string(first.Plan), dir) {
		t.Errorf("the plan has the network %+v and the folder %q", n, p.Scenario.DataFolder)
	}
	again, err := p.Run(Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if again.Record.Digest != first.Record.Digest || string(again.Plan) != string(first.Plan) {
		t.Errorf("the replay has the digest %s and the run %s, or their plans differ", again.Record.Digest, first.Record.Digest)
	}
	damaged := strings.Replace(string(first.Plan), "H4sI", "H5sI", 1)
	if _, err := ReadPlan("plan.yaml", []byte(damaged)); !strings.Contains(fmt.Sprint(err), "edits.json is damaged") {
		t.Errorf("a damaged copy gives %v", err)
	}
}

// leastLatency returns the least latency of the network of a scenario or, if p is not nil, of a plan.
func leastLatency(t *testing.T, s Scenario, p *PlanFile) time.Duration {
	t.Helper()
	b, err := prepare(s, Settings{Seed: 1}, nil, nil)
	if p != nil {
		b, err = prepare(p.Scenario, p.Settings, &p.Plan, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	return b.config.Net.MinLatency()
}

func TestDataFilesAreFoundBesideTheScenarioFirst(t *testing.T) {
	t.Chdir(folderWith(t, map[string]string{"lan.tsv": "0\t900\n900\t0\n"}))
	beside := loadFrom(t, folderWith(t, map[string]string{"s.yaml": lanScenario, "lan.tsv": lanMatrix}))
	text, err := beside.YAML() // as sweeps and their workers pass it on
	if err != nil {
		t.Fatal(err)
	}
	passedOn, err := Parse("text", text)
	if err != nil {
		t.Fatal(err)
	}
	savedElsewhere := loadFrom(t, folderWith(t, map[string]string{"s.yaml": string(text)}))
	for i, s := range []Scenario{beside, passedOn, savedElsewhere} {
		if got := leastLatency(t, s, nil); got != time.Millisecond {
			t.Errorf("scenario %d: the least latency is %v, want that of the file beside the original", i, got)
		}
	}
	if got := leastLatency(t, loadFrom(t, folderWith(t, map[string]string{"s.yaml": lanScenario})), nil); got != 450*time.Millisecond {
		t.Errorf("the least latency is %v, want that of the file in the working directory", got)
	}
}

func TestAReleasedPlanKeepsItsGuessOfTheUnit(t *testing.T) {
	dir := folderWith(t, map[string]string{"s.yaml": lanScenario, "lan.tsv": lanMatrix})
	s := loadFrom(t, dir)
	p, err := NewPlan(s, Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	p.Scenario = spec.WithStoredData(p.Scenario, nil)
	p.Scenario.Network.Unit, p.Scenario.Network.Times = "", ""
	t.Chdir(dir)
	if got := leastLatency(t, s, p); got != time.Second {
		t.Errorf("the least latency is %v, want half of 2 s", got)
	}
}

// TestAPlanKeepsTheUnitOfItsGraph covers the plans of v0.2, which guessed the unit of a GML file and recorded the guess.
func TestAPlanKeepsTheUnitOfItsGraph(t *testing.T) {
	const graph = `graph [ node [id 0] edge [source 0 target 0 latency "2"] ]`
	s := loadFrom(t, folderWith(t, map[string]string{"s.yaml": lanScenario, "lan.tsv": graph}))
	p, err := NewPlan(s, Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	if p.Scenario.Network.Unit != "s" {
		t.Errorf("a new plan records the unit %q, want s", p.Scenario.Network.Unit)
	}
	p.Scenario.Network.Unit = "ms"
	if got := leastLatency(t, s, p); got != 2*time.Millisecond {
		t.Errorf("the least latency is %v, want the plan's 2ms", got)
	}
}

func TestLatencyFileMistakesNameTheirLine(t *testing.T) {
	for network, want := range map[string]string{
		"{file: lam.tsv}":                 "s.yaml:2: network.file: cannot open lam.tsv: file does not exist (did you mean lan.tsv?)",
		"{file: bad.csv}":                 `s.yaml:2: network.file: cannot read bad.csv: line 2, column 1: "z" is not a time`,
		"{file: lan.tsv, unit: minutes}":  `s.yaml:2: network.unit: "minutes" is not one of s, ms, us`,
		"{file: lan.tsv, times: one-wya}": "did you mean one-way?",
	} {
		dir := folderWith(t, map[string]string{"s.yaml": "work: chat\nnetwork: " + network, "lan.tsv": lanMatrix, "bad.csv": "0,1\nz,0\n"})
		s, err := Load(filepath.Join(dir, "s.yaml"))
		if err == nil {
			_, err = NewPlan(s, Settings{Seed: 1})
		}
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: error %v, want %q", network, err, want)
		}
	}
}
