package search

import (
	"context"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestShrinkKeepsServers checks that signaling services and relays stay, because a correct node fails without them too.
func TestShrinkKeepsServers(t *testing.T) {
	scenario, _ := scenarios.Find("nat-hell")
	p, err := scenarios.NewPlan(scenario, scenarios.Settings{Seed: 1, Nodes: 20})
	if err != nil {
		t.Fatal(err)
	}
	s := &shrinker{o: Shrinking{Context: t.Context(), Tries: shrinkRuns, Jobs: 1}, cur: p, runs: map[[32]byte]*attempt{}, needed: map[[32]byte]bool{}}
	s.fails = func(context.Context, *scenarios.PlanFile) bool { return true }
	s.passes()
	stage, err := p.Stage()
	if err != nil {
		t.Fatal(err)
	}
	left := map[string]int{}
	for _, h := range present(s.cur) {
		left[stage.Hosts[h-1].Group]++
	}
	if left["signaling"]+left["standby"]+left["relays"] != 4 || left["owners"]+left["people"] != fewestHosts {
		t.Errorf("left are %v", left)
	}
}
