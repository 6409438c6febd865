package tests

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// TestTraceAgents replays traces in which all agents append a letter concurrently, round after round.
func TestTraceAgents(t *testing.T) {
	for _, agents := range []int{1, 3, 11} {
		var rec workload.Recording
		add := func(agent int, parents []int, at int) int {
			letter := string(rune('a' + agent))
			rec.EndContent += letter
			patch := json.RawMessage(fmt.Sprintf("[%d, 0, %q]", at, letter))
			if agents == 1 {
				parents = nil
			}
			rec.Txns = append(rec.Txns, workload.Transaction{Agent: agent, Parents: parents, Patches: []json.RawMessage{patch}})
			return len(rec.Txns) - 1
		}
		heads := []int{}
		for agent := range agents { // in turn, so that all have joined before the rounds begin
			heads = []int{add(agent, heads, agent)}
		}
		rounds := 3
		if agents == 1 { // it waits for no one, and must still be typing once the overlay has formed
			rounds = 300
		}
		for range rounds {
			parents, at := []int{add(0, heads, len(rec.EndContent))}, len(rec.EndContent)
			heads = nil
			for agent := range agents {
				heads = append(heads, add(agent, parents, at))
			}
		}
		add(0, heads, len(rec.EndContent))
		file := filepath.Join(t.TempDir(), "trace.json")
		b, err := json.Marshal(rec)
		if err == nil {
			err = os.WriteFile(file, b, 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
		out, err := Run(builtin("two-writers"), Settings{Seed: 1, Set: map[string]string{"trace": file, "duration": "20s"}})
		if err != nil {
			t.Fatalf("%d agents: %v", agents, err)
		}
		if r := out.Record; r.Outcome != results.Pass || r.Nodes != 6+max(2, agents) {
			t.Errorf("%d agents on %d nodes: %s: %s", agents, r.Nodes, r.Outcome, r.Why)
		}
	}
}
