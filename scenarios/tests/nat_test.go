package tests

import (
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/netsim"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func passes(t *testing.T, s Scenario) *Outcome {
	t.Helper()
	o, err := Run(s, Settings{Seed: 1, Nodes: 60})
	if err != nil {
		t.Fatal(err)
	}
	if ok, why := Expected(o); !ok {
		t.Fatalf("%s: %s", s.Name, why)
	}
	return o
}

// TestConnectionsSuffer checks that relay limits and NATs have an effect. They are not faults, so the ledger does not
// check it.
func TestConnectionsSuffer(t *testing.T) {
	slow.Skip(t)
	counts := passes(t, builtin("relay-famine")).Result.Ledger.Counts
	for _, what := range []string{"circuits refused", "circuits out of time", "circuits out of bytes", "dials that found no path"} {
		if counts[what] == 0 {
			t.Errorf("relay-famine has no %s: %v", what, counts)
		}
	}
	if counts = passes(t, builtin("nat-hell")).Result.Ledger.Counts; counts["connections relayed"] <= counts["connections direct"] {
		t.Errorf("nat-hell: %v", counts)
	}
	if metric(passes(t, builtin("signaling-down")), "answers brought by neighbours") == 0 {
		t.Error("signaling-down: no neighbour stood in for the services")
	}
}

// TestSidesWithAServiceEachMeetAgain checks that nodes do not take a peer for gone because their signaling service has
// forgotten it.
func TestSidesWithAServiceEachMeetAgain(t *testing.T) {
	s := builtin("relay-famine")
	s.Name, s.Groups = "sides", s.Groups[:len(s.Groups)-1] // without the limited relay
	s.Duration, s.Network.NAT = 150*time.Second, netsim.NATShares{}
	s.Groups = append(s.Groups, Group{Name: "east", Share: 0.4, Role: "member"})
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"east", "standby"}}, When: between(10*time.Second, s.Duration)}}}
	passes(t, s)
}

func TestBadServers(t *testing.T) {
	for want, spoil := range map[string]func(*Scenario){
		"network.nat: it needs signaling": func(s *Scenario) { s.Groups = s.Groups[:2] },
		"network.connections":             func(s *Scenario) { s.Network.Connections = -1 },
		"network.collect_after":           func(s *Scenario) { s.Network.CollectAfter = -1 },
		"nat.symmetric":                   func(s *Scenario) { s.Network.NAT.Symmetric = 0.9 },
		"groups[1].kernel":                func(s *Scenario) { s.Groups[1].Kernel = 2 },
		"groups[2]: signaling services":   func(s *Scenario) { s.Groups[2].Role = "member" },
		"groups[3].count":                 func(s *Scenario) { s.Groups[3].Count = 9 },
		"groups[4].relay.time":            func(s *Scenario) { s.Groups[4].Relay.Time = -1 },
	} {
		s := builtin("relay-famine")
		spoil(&s)
		if _, err := NewPlan(s, Settings{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", want, err)
		}
	}
}
