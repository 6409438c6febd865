package tests_test

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// TestLiesAreDelivered checks in the ledgers of small runs that each strategy performed each of its actions, and that
// those sent as packets were delivered. Strategies react to particular frames, and these differ between node releases.
func TestLiesAreDelivered(t *testing.T) {
	shown := map[string]string{
		"equivocator": "equivocators", "forger": "forgers", "trespasser": "trespassers", "misfit": "misfits", "withholder": "withholders", "hoarder": "hoarders",
		"squatter": "squatters", "meddler": "meddlers", "lying-worker": "lying-workers", "colluder": "cartel", "boaster": "boasters", "backdater": "backdaters",
		"thief": "thieves", "replayer": "replayers", "shuffler": "shufflers", "timewarper": "timewarpers", "soothsayer": "false-time", "overstayer": "overstayers",
		"poacher": "poachers", "flooder": "flooders", "accomplice": "accomplices", "usurper": "usurpers", "mutineer": "mutiny", "impostor": "impostors",
		"framer": "framers", "twin": "twins", "sybil": "sybil-ring", "eclipser": "eclipse-one", "censor": "censors", "sleeper": "sleepers",
		"interceptor": "middlemen", "divider": "divided-house", "amnesiac": "forgetful-beacon", "laggard": "stale-beacon", "glutton": "quotas",
		"rule-breaker": "rule-breakers", "copier": "copied-results", "cheater": "spot-checks", "staller": "bisection", "false-accuser": "false-evidence", "freeloader": "freeloaders",
		"fragmenter": "fragmenters", "downgrader": "downgraders",
		"poisoner": "poisoned-artefact", "later-release": "old-relays", "double-voter": "double-voters", "tamperer": "tamperers",
	}
	unsent := []string{"withheld", "forgotten", "twin's operation", "connection without a greeting", "wrong result", "colluded result",
		"wrong output of a private task", "ignored job", "silence in a bisection"}
	protocol3Only := []string{"walk for nothing", "gossip for an unknown space", "quorum request to any peer"}
	for _, kind := range slow.Cases(t, 7, byzantine.Kinds()) {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			s, found := scenarios.Find(shown[kind])
			if !found {
				t.Fatal("no scenario shows it")
			}
			releases := []uint8{wire.Newest}
			if scenarios.Portable(s.Name) {
				releases = append(releases, 2)
			}
			for _, s.Node.Kernel = range releases {
				o, err := scenarios.Run(s, scenarios.Settings{Seed: 5, Nodes: 20})
				if err != nil {
					t.Fatal(err)
				}
				checkActionsDeclared(t, s, o)
				for _, lie := range byzantine.NewSpec(kind).Lies() {
					if s.Node.Kernel < 3 && slices.Contains(protocol3Only, lie) {
						continue
					}
					l := o.Result.Ledger.Lie(lie)
					if t.Logf("%s, kernel %d: %q was told %d times, and delivered %d", s.Name, s.Node.Kernel, lie, l.Told, l.Delivered); l.Told == 0 || l.Delivered == 0 && !slices.Contains(unsent, lie) {
						t.Fail()
					}
				}
			}
		})
	}
}

// TestStrategyOptions checks that each option that replaces a strategy's actions delivers all those that it declares.
func TestStrategyOptions(t *testing.T) {
	for _, name := range slow.Cases(t, 3, []string{"malformed-frames", "request-flood", "placement-hijack", "freeloaders", "commit-reveal"}) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, _ := scenarios.Find(name)
			o, err := scenarios.Run(s, scenarios.Settings{Seed: 1, Nodes: 20})
			if err != nil {
				t.Fatal(err)
			}
			checkActionsDeclared(t, s, o)
			for _, action := range s.Groups[len(s.Groups)-1].Liar.Lies() {
				if o.Result.Ledger.Lie(action).Delivered == 0 {
					t.Errorf("the action %q was never delivered", action)
				}
			}
		})
	}
}

// checkActionsDeclared checks that a run had no Byzantine action that its strategies omit from Lies.
func checkActionsDeclared(t *testing.T, s scenarios.Scenario, o *scenarios.Outcome) {
	t.Helper()
	var declared []string
	for _, g := range s.Groups {
		if g.Liar != nil {
			declared = append(declared, g.Liar.Lies()...)
		}
	}
	for _, l := range o.Result.Ledger.Lies {
		if !slices.Contains(declared, l.Kind) {
			t.Errorf("%s: no strategy declares the action %q", s.Name, l.Kind)
		}
	}
}
