package goworkload

import (
	"flag"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

var mutated = flag.Bool("mutated", false, "the build has the mutants of the trials, so their checkers must fail")

// trials has for each checker a story, and a mutant that the story exposes.
var trials = []struct{ checker, story, mutant, property string }{
	{"secret", "exam", "secret-classmates-read-answers", "secret/not-readable"},
	{"confidentiality", "room", "rooms-in-plaintext", "confidentiality/room-secrets"},
	{"intent", "document", "editor-types-twice", "intent/typed-once"},
	{"gone", "erasure", "erasure-spares-whole-writes", "gone/not-stored"},
}

func run(t *testing.T, story string, newSpec func() workload.Spec) *results.Record {
	t.Helper()
	text := `
duration: 12s
tail: 100s
placements: [{space: project, on: [servers]}]
groups:
  - {name: owners, count: 1, role: owner}
  - {name: members, count: 2, role: member}
  - {name: servers, count: 3, beacon: true}
work: [{kind: story, story: ` + story + `}]`
	x := scenarios.Extensions{Workloads: []scenarios.WorkloadKind{{NewSpec: newSpec, NewClient: newClient}}}
	s, err := scenarios.ParseWith("story.yaml", []byte(text), x)
	if err != nil {
		t.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return &o.Record
}

func verdictOf(r *results.Record, checker string) results.Verdict {
	if i := slices.IndexFunc(r.Verdicts, func(v results.Verdict) bool { return v.Checker == checker }); i >= 0 {
		return r.Verdicts[i]
	}
	return results.Verdict{}
}

func TestUndeclaredClientGetsEveryChecker(t *testing.T) {
	for _, c := range trials {
		t.Run(c.checker, func(t *testing.T) {
			r := run(t, c.story, func() workload.Spec { return &storySpec{} })
			v := verdictOf(r, c.checker)
			if *mutated {
				if !slices.ContainsFunc(v.Violations, func(x results.Violation) bool { return x.Property == c.property }) {
					t.Errorf("%s survives: want a violation of %s, got %q: %s", c.mutant, c.property, v.Outcome, v.Why)
				}
				return
			}
			if !slices.ContainsFunc(v.Properties, func(p results.Property) bool { return p.ID == c.property && p.Checked > 0 }) {
				t.Errorf("%s decided no case: %q: %s", c.property, v.Outcome, v.Why)
			}
			if g := r.Grade(); g.Outcome != results.Pass || r.Outcome != results.Pass {
				t.Errorf("want a pass, got %s: %s: %s", g.Outcome, g.Name, g.Why)
			}
			if idle := verdictOf(r, "agents"); idle.Outcome != results.Vacuous || idle.Waived == "" {
				t.Errorf("want agents to be vacuous and waived, got %q, waived %q", idle.Outcome, idle.Waived)
			}
		})
	}
}

// roomsOnly declares that its clients create rooms.
type roomsOnly struct {
	Story string `yaml:"story"`
}

func (*roomsOnly) Kind() string                            { return "story" }
func (*roomsOnly) Deeds() (int, error)                     { return 1, nil }
func (*roomsOnly) Abilities(sim.Script) workload.Abilities { return workload.CreateRooms }

func (s *roomsOnly) Scripts(env *workload.Env, r *rand.Rand) ([]sim.Script, error) {
	return (*storySpec)(s).Scripts(env, r)
}

func TestDeclarationChoosesCheckersAndBinds(t *testing.T) {
	newSpec := func() workload.Spec { return &roomsOnly{} }
	r := run(t, "room", newSpec)
	if r.Outcome != results.Pass || verdictOf(r, "secret").Outcome != results.Pass || verdictOf(r, "intent").Checker != "" {
		t.Errorf("want a pass with secret and without intent, got %s: %s", r.Outcome, r.Why)
	}
	g := run(t, "document", newSpec).Grade()
	for _, words := range []string{"workload story at host", "apply_block_op", "add workload.EditDocuments"} {
		if g.Outcome != results.Invalid || !strings.Contains(g.Why, words) {
			t.Errorf("want an invalid run that says %q, got %s: %s", words, g.Outcome, g.Why)
		}
	}
}

func TestEveryBuiltInKindDeclares(t *testing.T) {
	for _, kind := range workload.Kinds() {
		if workload.AbilitiesOf(sim.Script{Kind: kind}) == workload.AllAbilities {
			t.Errorf("workload %s needs a method abilities", kind)
		}
	}
}
