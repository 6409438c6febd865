package scenarios

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func parsed(t *testing.T, text string) Scenario {
	t.Helper()
	s, err := Parse("s.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// TestForeseenOutcomesComeTrue also checks that each of these outcomes comes with a remedy.
func TestForeseenOutcomesComeTrue(t *testing.T) {
	const chat = "duration: 8s\nwork: [{kind: chat, operations: 10}]\n"
	byzantine := func(kind string) string {
		return chat + "groups: [{name: a, count: 4, role: owner}, {name: b, count: 1, role: member, liar: {kind: " + kind + "}}]"
	}
	for _, c := range []struct {
		text string
		want results.Outcome
		word string
	}{
		{chat + "nodes: 4\nfaults: [{kind: gpu-loss}]", results.Invalid, "compute"},
		{chat + "nodes: 4\nfaults: [{kind: nat-rebinding}]", results.Invalid, "network.nat"},
		{chat + "nodes: 4\nfaults: [{kind: newer-disk}]", results.Invalid, "begin"},
		{byzantine("equivocator"), results.Invalid, "workload's groups"},
		{byzantine("lying-worker"), results.Invalid, "lenders"},
		{byzantine("backdater"), results.Invalid, "roles"},
		{byzantine("divider"), results.Invalid, "signaling"},
		{"duration: 8s\nnodes: 4\nwork: [{kind: backups, operations: 4}]", results.Invalid, "workload that writes"},
		{chat + "nodes: 4\nexpect: [fail rollout]", results.Vacuous, "rollout"},
		{chat + "nodes: 2\ndurable: 0.9", results.Vacuous, "node.receipts"},
	} {
		s := parsed(t, c.text)
		warnings, err := Foresee(s, Settings{Seed: 1})
		if err != nil || len(warnings) != 1 || !strings.Contains(warnings[0], "will be "+string(c.want)) || !strings.Contains(warnings[0], c.word) {
			t.Errorf("%s\nwant one warning of %s with %q, got %q, %v", c.text, c.want, c.word, warnings, err)
		}
		o, err := Run(s, Settings{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		g := o.Record.Grade()
		if g.Outcome != c.want || !strings.Contains(g.Why, "Remedy: ") || !strings.Contains(g.Why, c.word) {
			t.Errorf("%s\nwant %s with a remedy and %q, got %+v", c.text, c.want, c.word, g)
		}
	}
}

func TestNothingIsForeseenOfGoodScenarios(t *testing.T) {
	files, _ := filepath.Glob("examples/*.yaml")
	var all []Scenario
	for _, file := range append(files, "../checkers/mutants/scenarios/chain-of-two-identities.yaml") {
		s, err := Load(file)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, s)
	}
	for _, s := range All() {
		compiles := false
		for _, g := range s.Groups {
			compiles = compiles || g.Build != "" || len(g.Later) > 0
		}
		if s.Nodes <= 24 && s.Rollout == nil && !compiles { // the others take long to prepare
			all = append(all, s)
		}
	}
	for _, s := range all {
		warnings, err := Foresee(s, Settings{Seed: 1})
		if err != nil || len(warnings) > 0 {
			t.Errorf("%s: want no warning, got %q, %v", s.Name, warnings, err)
		}
	}
}

func TestTwoNodesPassWithoutDurability(t *testing.T) {
	o, err := Run(parsed(t, "nodes: 2\nwork: [{kind: chat}]"), Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	v, _ := o.Record.Verdict("durability")
	if g := o.Record.Grade(); g.Outcome != results.Pass || !strings.Contains(v.Waived, "node.receipts") {
		t.Errorf("want a pass whose waiver names node.receipts, got %+v and %q", g, v.Waived)
	}
}

// TestEarlyFaultLosesNoOperations uses a seed in which the fault hits the client that creates the channel or page.
func TestEarlyFaultLosesNoOperations(t *testing.T) {
	for _, kind := range []string{"chat", "edits", "typing"} {
		o, err := Run(parsed(t, "nodes: 8\nwork: [{kind: "+kind+"}]\nfaults: [{kind: offline}]"), Settings{Seed: 2})
		if err != nil {
			t.Fatal(err)
		}
		operations := uint64(0)
		for _, c := range o.Record.Cast {
			if strings.HasPrefix(c.Name, "operations: ") {
				operations += c.N
			}
		}
		if g := o.Record.Grade(); g.Outcome != results.Pass || operations < 50 || operations > 60 {
			t.Errorf("%s: want a pass with 50 to 60 operations, got %d and %+v", kind, operations, g)
		}
	}
}
