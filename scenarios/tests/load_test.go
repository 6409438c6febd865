package tests

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

const plainFile = `name: office
nodes: 8
duration: 10s
network: {kind: regions, loss: 0.02}
groups:
  - {name: leads, count: 1, role: owner}
  - {name: staff, role: member}
work:
  - {kind: chat, operations: 10}
faults:
  - {kind: partition, share: 0.4, begin: 0s, end: 4s}
`

// loadEdited saves plainFile with replacements as office.yaml, and loads it.
func loadEdited(t *testing.T, oldNew ...string) (Scenario, error) {
	t.Helper()
	t.Chdir(t.TempDir())
	if err := os.WriteFile("office.yaml", []byte(strings.NewReplacer(oldNew...).Replace(plainFile)), 0o600); err != nil {
		t.Fatal(err)
	}
	return Load(filepath.Join(".", "office.yaml"))
}

func TestSpellingsOfAFile(t *testing.T) {
	want, err := Parse("office.yaml", []byte(plainFile))
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{
		"saved on Windows": "\ufeff" + strings.ReplaceAll(plainFile, "\n", "\r\n"),
		"as typed": strings.NewReplacer("nodes", "Nodes", "10s", "10 s", "0.02", "2%", "begin: 0s", "begin: 0", "operations: 10", "operations: 010",
			"owner", "Owner", "name: office\n", "").Replace(plainFile),
		"JSON": `{"nodes": 8, "duration": "10s", "network": {"loss": 0.02}, "work": [{"kind": "chat", "operations": 10}],
			"groups": [{"name": "leads", "count": 1, "role": "owner"}, {"name": "staff", "role": "member"}],
			"faults": [{"kind": "partition", "share": 0.4, "end": "4s"}]}`,
	} {
		if got, err := Parse("office.yaml", []byte(text)); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}
	}
}

func TestWarningsOfAFile(t *testing.T) {
	s, err := loadEdited(t, "loss: 0.02", "file: x.csv, latency: 9ms", "operations: 10", "operations: 10.9", "faults:", "waive: [{checker: comptue, why: x}]\nfaults:")
	if err != nil {
		t.Fatal(err)
	}
	got := strings.Join(Warnings(s), "\n")
	for _, want := range []string{"office.yaml:9: work[0].operations: 10.9", "office.yaml:4: network.file: ignored", "office.yaml:4: network.latency: ignored",
		`office.yaml:10: waive[0].checker: ignored: unknown checker "comptue" (did you mean compute?)`} {
		if !strings.Contains(got, want) {
			t.Errorf("no warning %q in\n%s", want, got)
		}
	}
}

func TestAllMistakesOfAFile(t *testing.T) {
	for name, c := range map[string]struct{ edits, want []string }{
		"fields, values and names": {
			[]string{"duration", "duraton", "member", "membr", "share: 0.4", "groups: [staf]", "operations: 10", "operations: ten"},
			[]string{`:3: unknown field "duraton" (did you mean duration?)`, `:7: groups[1].role: "membr" is not one of guest, member, admin, owner (did you mean member?)`,
				`:9: work[0].operations: "ten" is not a whole number`, `:11: faults[0].groups[0]: unknown group "staf" (did you mean staff?)`}},
		"those that only the plan shows": {
			[]string{"nodes", "node_s_", "name: office", "nam: office", "share: 0.4", "share: 4", "operations: 10", "rename: 7"},
			[]string{`:1: unknown field "nam"`, ":9: work[0].rename: 7", ":11: faults[0].share: 4"}},
	} {
		_, err := loadEdited(t, c.edits...)
		if err == nil {
			t.Fatalf("%s: no error", name)
		}
		lines := strings.Split(err.Error(), "\n")
		for i, want := range c.want {
			if len(lines) != len(c.want) || !strings.HasPrefix(lines[i], "office.yaml"+want) {
				t.Fatalf("%s: mistake %d of %d is not %q:\n%v", name, i, len(c.want), want, err)
			}
		}
	}
}

func TestErrorsOfARunNameTheLine(t *testing.T) {
	s, err := loadEdited(t, "end: 4s", "end: 40s")
	if err != nil {
		t.Fatal(err) // --set duration may still make it valid
	}
	if _, err := NewPlan(s, Settings{Seed: 1}); err == nil || !strings.HasPrefix(err.Error(), "office.yaml:11: faults[0].end: ") {
		t.Errorf("got %v", err)
	}
	if _, err := NewPlan(s, Settings{Seed: 1, Set: map[string]string{"duration": "1 min"}}); err != nil {
		t.Error(err)
	}
}

func TestDefaultsMakeEveryFaultValid(t *testing.T) {
	for _, kind := range fault.Kinds() {
		text := "work: chat\nfaults: " + kind
		if kind == "bad-hosting" { // it strikes the static host of a rollout
			text += "\nrollout: {publish: [{at: 2s, release: 4}]}"
		}
		s, err := Parse("f.yaml", []byte(text))
		if err == nil {
			_, err = NewPlan(s, Settings{Seed: 1})
		}
		if err != nil {
			t.Errorf("%s: %v", kind, err)
		}
	}
}

func TestACheckerNeedsAWaiverOnlyIfItHasASubject(t *testing.T) {
	s, err := Parse("f.yaml", []byte("nodes: 6\nduration: 5s\nwork: chat"))
	if err != nil {
		t.Fatal(err)
	}
	if err := Check(s, Settings{Seed: 1}); err != nil {
		t.Errorf("without tasks: %v", err)
	}
	if s, err = Parse("f.yaml", []byte("nodes: 6\nduration: 5s\nwork: [chat, compute]")); err != nil {
		t.Fatal(err)
	}
	p, err := NewPlan(s, Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	p.Plan.Scripts = slices.DeleteFunc(p.Plan.Scripts, func(s sim.Script) bool { return s.Kind == "compute" })
	if o, err := p.Run(Settings{}); err != nil || o.Record.Grade().Outcome != results.Vacuous {
		t.Errorf("with tasks that never came, the run is not vacuous: %v", err)
	}
}
