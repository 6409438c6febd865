package tests_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const upgrading = `about: Two hosts upgrade from release 3.
duration: 6s
groups:
  - {name: owner, count: 1, role: owner, kernel: 3}
  - {name: members, count: 2, role: member, kernel: 3, then: 6}
work: [{kind: chat, operations: 6}]
`

func runText(t *testing.T, text string) (*scenarios.Outcome, error) {
	t.Helper()
	s, err := scenarios.Parse("mixed.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return scenarios.Run(s, scenarios.Settings{Seed: 1})
}

// TestBuildsOfBoots checks that the record and a host's description name the releases before and after an upgrade.
func TestBuildsOfBoots(t *testing.T) {
	o, err := runText(t, upgrading+"faults: [{kind: tab-crash, groups: [members], begin: 2s, end: 5s, restart: {least: 500ms}}]\n")
	if err != nil {
		t.Fatal(err)
	}
	if got, want := o.Record.ReleaseSummary(), "release 3 on up to 3 hosts, 1 at the end; this build on 2 hosts"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	var text strings.Builder
	for h := sim.HostID(1); h <= 3; h++ {
		scenarios.Look(&text, o.World, h, o.Builds(h))
	}
	for want, n := range map[string]int{"build    release 3\n": 1, "build    release 3 in boot 1, this build in boot 2\n": 2} {
		if got := strings.Count(text.String(), want); got != n {
			t.Errorf("%d hosts have the line %q, want %d", got, want, n)
		}
	}
}

// TestUpgradeThatNeverHappens checks that a scenario still passes if no host restarts with its later release.
func TestUpgradeThatNeverHappens(t *testing.T) {
	o, err := runText(t, upgrading)
	if err != nil {
		t.Fatal(err)
	}
	if v, _ := o.Record.Verdict("compatibility"); v.Outcome != results.Vacuous || o.Record.Grade().Outcome != results.Pass {
		t.Errorf("compatibility says %s, and the run %+v", v.Outcome, o.Record.Grade())
	}
}

// TestOldRelaysCarryWhatTheyDoNotKnow checks that the scenario does what it is for, and needs its relays fully linked.
func TestOldRelaysCarryWhatTheyDoNotKnow(t *testing.T) {
	slow.Skip(t)
	s, _ := scenarios.Find("old-relays")
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	v, _ := o.Record.Verdict("compatibility")
	for name, least := range map[string]float64{
		"operations of unknown kinds passed on": 30, "operations with unknown fields passed on": 6, "unknown operations read from disk": 30,
	} {
		if !slices.ContainsFunc(v.Metrics, func(m results.Metric) bool { return m.Name == name && m.Value >= least }) {
			t.Errorf("want at least %v %s: %v", least, name, v.Metrics)
		}
	}
	for _, want := range []string{"build v0.1", "operations: compute.terms", "operations: compute.reveal"} {
		if !slices.ContainsFunc(o.Record.Cast, func(c results.Count) bool { return c.Name == want }) {
			t.Errorf("the record does not count %q", want)
		}
	}
	s.Edges = s.Edges[1:] // those among the relays
	if _, err := scenarios.Run(s, scenarios.Settings{Seed: 1}); err == nil || !strings.Contains(err.Error(), "link it to every other host") {
		t.Errorf("with relays that could link to others: %v", err)
	}
}
