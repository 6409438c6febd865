package tests_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const timedTasks = `
nodes: 4
duration: 12s
network: {kind: fixed, latency: 100ms}
groups:
  - {name: asker, count: 1, role: owner, device: %s}
  - {name: workers, role: member, device: %s}
work: [%s]
`

// A hidden tab takes a second to start a job, and a desktop 2 ms.
func TestTimeToSettleIsSplit(t *testing.T) {
	const private = "{kind: tasks, requesters: [asker], workers: [workers], tasks: 2, kernels: [prefixsum.u32]}"
	const public = "{kind: compute, givers: [asker], lenders: [workers], tasks: 2, kernels: [prefixsum.u32]}"
	for _, c := range []struct {
		asker, workers, work, verdict string
		computing                     float64
	}{
		{"desktop", "hidden", private, "computing locally would have been faster for 2 of 2", 1},
		{"hidden", "desktop", private, "sharing was faster for 2 of 2", 0.002},
		{"desktop", "hidden", public, "computing locally would have been faster for 2 of 2", 1},
		{`""`, "desktop", public, "without a device", 0.002},
	} {
		s, err := scenarios.Parse("timed.yaml", fmt.Appendf(nil, timedTasks, c.asker, c.workers, c.work))
		if err != nil {
			t.Fatal(err)
		}
		o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		times := o.Record.TaskTimes()
		if len(times) != 5 {
			t.Fatalf("%v: %d distributions, want the whole and four parts", c, len(times))
		}
		whole, waiting, transfer, computing, verification := times[0].Mean, times[1].Mean, times[2].Mean, times[3].Mean, times[4].Mean
		if math.Abs(waiting+transfer+computing+verification-whole) > 1e-6 || math.Abs(computing-c.computing) > 0.001 || transfer < 0.2 || transfer > 0.5 {
			t.Errorf("%v: %v s are %v waiting, %v transfer, %v computing and %v verification", c, whole, waiting, transfer, computing, verification)
		}
		if got := o.Record.LocalComparison(); !strings.Contains(got, c.verdict) {
			t.Errorf("%v: %s", c, got)
		}
	}
}
