package runtest

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/viewkeys"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// TestKeysExist lets three users work in all applications, and fails for a key that a routine reads and no reply had.
// They run no agents, because compiling those is slow.
func TestKeysExist(t *testing.T) {
	keys := new(viewkeys.Log)
	viewkeys.ReadByUsers = keys
	t.Cleanup(func() { viewkeys.ReadByUsers = nil })
	s, _ := scenarios.Find("links-day")
	s.Nodes = 3
	s.Duration = 20 * time.Second
	s.Faults = nil
	s.Groups = s.Groups[:2]
	s.Work = []scenarios.Work{{Spec: &workload.Apps{Groups: []string{"owners", "people"}, Operations: 250}}}
	s.Work = append(s.Work, scenarios.Work{Spec: &workload.Apps{Groups: []string{"owners"}, Apps: []string{"invitations"}, Operations: 20}})
	_, err := scenarios.Run(s, scenarios.Settings{Seed: 1, Device: "cpu"})
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range keys.Problems() {
		t.Error(problem)
	}
}
