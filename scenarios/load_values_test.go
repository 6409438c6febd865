package scenarios

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

const namedGroups = `work: [{kind: chat}]
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}, {name: rest, count: 6}]
faults:
`

func planWithFault(t *testing.T, text string) *PlanFile {
	t.Helper()
	p, err := NewPlan(parsed(t, namedGroups+"  - "+text), Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestShortFormsOfFaults(t *testing.T) {
	for short, long := range map[string]string{
		"{kind: tab-crash, restart: 2s}":                "{kind: tab-crash, restart: {least: 2s}}",
		"{kind: lost-disk, restart: 1500 ms}":           "{kind: lost-disk, restart: {least: 1.5s}}",
		"{kind: offline, hosts: bob}":                   "{kind: offline, groups: [bob]}",
		"{kind: lossy, hosts: 'ann, bob'}":              "{kind: lossy, groups: [ann, bob]}",
		"{kind: power-loss, hosts: [bob], groups: ann}": "{kind: power-loss, groups: [ann, bob]}",
	} {
		got, _ := planWithFault(t, short).Bytes()
		want, _ := planWithFault(t, long).Bytes()
		if len(got) == 0 || string(got) != string(want) {
			t.Errorf("%s and %s have different plans", short, long)
		}
	}
}

func TestHostsMixNumbersAndGroups(t *testing.T) {
	bob := fault.Hosts(planWithFault(t, "{kind: lossy, groups: bob}").Plan.Faults[0]).Max()
	mixed := fault.Hosts(planWithFault(t, "{kind: lossy, hosts: [1, bob, 3]}").Plan.Faults[0])
	if !mixed.Has(1) || !mixed.Has(3) || !mixed.Has(bob) || mixed.Len() != 3 {
		t.Errorf("want hosts 1, 3 and %d, got %s", bob, mixed)
	}
}

func TestMistakesInShortForms(t *testing.T) {
	for text, want := range map[string]string{
		"{kind: tab-crash, restart: soon}": "s.yaml:4: faults[0].restart",
		"{kind: offline, hosts: bobb}":     `s.yaml:4: faults[0].groups[0]: unknown group "bobb"`,
	} {
		_, err := Parse("s.yaml", []byte(namedGroups+"  - "+text))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: want %q, got %v", text, want, err)
		}
	}
}
