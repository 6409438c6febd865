package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// embeddings tests the tolerance from both sides: honest workers differ in their last bits, and the cheater is wrong in one
// component by three times the tolerance.
// It covers TASK-3, TASK-4, SEC-3.
func embeddings() Scenario {
	s := base("embeddings", "Workers embed texts with the real MiniLM model. Some round differently, and one cheats. The tolerance must accept the rounding and reject the cheater's small error.")
	s.Nodes, s.Duration, s.Waive = 12, 16*time.Second, nil
	liar := byzantineCount("member", 1, &byzantine.Cheater{Error: 3})
	liar.Device = "laptop"
	s.Groups = append(s.Groups,
		Group{Name: "requesters", Count: 2, Role: "member", Device: "desktop"},
		Group{Name: "workers", Count: 2, Role: "member", Device: "laptop"}, Group{Name: "noisy", Count: 2, Role: "member", Device: "fused"}, liar)
	s.Work = []Work{{Spec: &workload.Tasks{
		Workers: []string{"workers", "noisy", "liars"}, Requesters: []string{"requesters"}, Tasks: 30, Size: 1,
		Kernels: []string{gpu.TextEmbed}, Verify: []string{"quorum", "adaptive"},
	}}}
	return s
}
