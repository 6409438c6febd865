package scenarios

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const releasedBuild = "v0.1"

// prepareAgainst prepares a built-in scenario.
func prepareAgainst(t *testing.T, name string, set Settings) *builder {
	t.Helper()
	s, _ := Find(name)
	b, err := prepare(s, set, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestAgainstPutsGroupsAndClientsOnBothSides(t *testing.T) {
	for _, c := range []struct {
		nodes int
		share float64
		want  int
	}{{20, 0, 10}, {20, 0.01, 2}, {20, 0.99, 18}, {1000, 0, 25}} {
		b := prepareAgainst(t, "calm-day", Settings{Seed: 1, Nodes: c.nodes, Against: "2", AgainstShare: c.share})
		if got := b.mix.hosts.Len(); got != c.want {
			t.Errorf("%d nodes, share %v: %d old hosts, want %d", c.nodes, c.share, got, c.want)
		}
		type side struct {
			group    string
			protocol uint8
		}
		clients := map[side]bool{}
		for _, s := range b.config.Plan.Scripts {
			clients[side{b.layout.hosts[s.Host-1].group.Name, b.truth.Hosts[s.Host-1].Protocol}] = true
		}
		if !clients[side{"people", 2}] || !clients[side{"people", wire.Newest}] || c.nodes == 20 && len(clients) != 4 { // of 1,000, no owner writes
			t.Errorf("%d nodes, share %v: want clients of both groups on both releases, got %v", c.nodes, c.share, clients)
		}
	}
}

func TestAgainstKeepsClientsOfNewerFeaturesOnNewHosts(t *testing.T) {
	b := prepareAgainst(t, "graph-tasks", Settings{Seed: 1, Against: "2", AgainstShare: 1})
	for i, w := range b.scenario.Work {
		_, tasks := w.Spec.(*workload.Tasks)
		for _, s := range b.drawn.byWorkload[i] {
			if tasks && b.mix.hosts.Has(s.Host) {
				t.Errorf("host %d runs private tasks on release 2", s.Host)
			}
		}
	}
	if b.mix.hosts.IsZero() || !slices.ContainsFunc(b.mix.notes, func(n string) bool { return strings.Contains(n, "private tasks") }) {
		t.Errorf("want some old hosts and a note about the others, got %v and %q", b.mix.hosts, b.mix.notes)
	}
}

// tinyScenario returns a quick scenario of four hosts.
func tinyScenario() Scenario {
	s, _ := Find("calm-day")
	s.Nodes, s.Duration = 4, 5*time.Second
	s.Work = []Work{{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Operations: 8}}}
	return s
}

func TestAgainstWithoutAnOldHostIsVacuous(t *testing.T) {
	s := tinyScenario()
	s.Groups = slices.Clone(s.Groups)
	for i := range s.Groups {
		s.Groups[i].Kernel = 3
	}
	o, err := Run(s, Settings{Seed: 1, Against: "2"})
	if err != nil {
		t.Fatal(err)
	}
	if g := o.Record.Grade(); g.Outcome != results.Vacuous || o.Record.Problem.Code != results.Unmixed || len(o.Record.Against.Notes) != 1 {
		t.Errorf("want a vacuous run with a note, got %+v and %+v", g, o.Record.Against)
	}
}

func TestPlanKeepsTheOldHosts(t *testing.T) {
	p, err := NewPlan(tinyScenario(), Settings{Seed: 1, Against: "2", AgainstHosts: netsim.Hosts(3)})
	if err != nil {
		t.Fatal(err)
	}
	text, _ := p.Bytes()
	if p, err = ReadPlan("plan", text); err != nil {
		t.Fatal(err)
	}
	o, err := p.Run(Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if a := o.Record.Against; a.Build != "2" || !slices.Equal(a.Hosts, []int{3}) || !strings.Contains(o.Record.Command(), "--against 2") {
		t.Errorf("want release 2 on host 3, got %+v and %s", a, o.Record.Command())
	}
}

// TestBuildNamesStayText reads, prints and reads again names that YAML would take for numbers.
func TestBuildNamesStayText(t *testing.T) {
	for _, name := range []string{"4", "1234567", "0123456", "1e52345", "12e3", "0e12345", "0b10101", "1234567890123456789012345678901234567890"} {
		text := "work: [{kind: chat}]\ngroups:\n  - {name: a, role: owner, build: " + name + ", later: [3, " + name + "]}\n"
		for range 2 {
			s, err := spec.Read("a.yaml", []byte(text), Extensions{}, func(Scenario) error { return nil })
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			if g := s.Groups[0]; g.Build != name || !slices.Equal(g.Later, []string{"3", name}) {
				t.Errorf("%s was read as %q and %q", name, g.Build, g.Later)
			}
			printed, _ := s.YAML()
			text = string(printed)
		}
	}
}

func TestAgainstSaysWhatItCannotMix(t *testing.T) {
	slow.Skip(t)
	s := tinyScenario()
	s.Topology = "line"
	if why, err := Unmixable(s, Settings{Seed: 1, Against: releasedBuild}); err != nil || !strings.Contains(why, "fixed topology") {
		t.Errorf("got %q and %v", why, err)
	}
}

func TestPlanPinsABuildFile(t *testing.T) {
	slow.Skip(t)
	released, _ := wasmnode.Open(releasedBuild, "")
	t.Chdir(t.TempDir())
	if _, err := released.Save("old.wasm"); err != nil {
		t.Fatal(err)
	}
	module, _ := os.ReadFile("old.wasm")
	if err := os.WriteFile("old.wasm", append(module, "\x00\x02\x01x"...), 0o644); err != nil { // an empty custom section
		t.Fatal(err)
	}
	file, _ := filepath.Abs("old.wasm")
	o, err := Run(tinyScenario(), Settings{Seed: 1, Against: "old.wasm"})
	if err != nil {
		t.Fatal(err)
	}
	pinned := o.Record.Builds[0]
	if pinned.Name != file || o.Record.Against.Build != file {
		t.Fatalf("the record names %+v and %q, want %s", pinned, o.Record.Against.Build, file)
	}
	replay := func(plan []byte) (*Outcome, error) {
		t.Chdir(t.TempDir())
		p, err := ReadPlan("plan", plan)
		if err != nil {
			t.Fatal(err)
		}
		return p.Run(Settings{})
	}
	if again, err := replay(o.Plan); err != nil || again.Record.Digest != o.Record.Digest {
		t.Errorf("the replay in another folder differs: %v", err)
	}
	if _, err := replay(bytes.ReplaceAll(o.Plan, []byte(pinned.SHA256), bytes.Repeat([]byte("ab"), 32))); err == nil || !strings.Contains(err.Error(), "has changed") {
		t.Errorf("with another hash: %v", err)
	}
	os.Remove(file)
	if _, err := replay(o.Plan); err == nil || !strings.Contains(err.Error(), "cannot be opened") {
		t.Errorf("without the file: %v", err)
	}
}

// TestKnownDefectsExcuseNoNewNode runs the released node twice under attack: declared as what it is, and in the place of
// a new node.
func TestKnownDefectsExcuseNoNewNode(t *testing.T) {
	slow.Skip(t)
	s, _ := Find("rule-breakers")
	set := Settings{Seed: 1, Nodes: 16, Against: releasedBuild, AgainstShare: 0.01}
	o, err := Run(s, set)
	if err != nil {
		t.Fatal(err)
	}
	if v, _ := o.Record.Verdict("policy"); o.Record.Grade().Outcome != results.Pass || len(v.Known) == 0 {
		t.Fatalf("want a pass with known defects, got %+v and %v", o.Record.Grade(), v.Known)
	}
	old := prepareAgainst(t, s.Name, set)
	hosts := slices.Collect(old.mix.hosts.All())
	set.AgainstHosts = netsim.Hosts(hosts[1:]...)
	set.Seat = func(h sim.HostID, _ sim.Seat) sim.Seat { return old.config.Seats[h-1] }
	if o, err = Run(s, set); err != nil {
		t.Fatal(err)
	}
	v, failed := o.Record.Failure("policy/permitted-change")
	if !failed || v.FirstViolation().Hosts[0] != int(hosts[0]) || len(v.Known) == 0 {
		t.Errorf("want a failure at host %d beside the known defects of the others, got %+v", hosts[0], o.Record.Grade())
	}
}
