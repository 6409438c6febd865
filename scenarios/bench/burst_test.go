package bench

import (
	"fmt"
	"runtime/debug"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// sealedBurst has an author request writes eight times as fast as its disk commits them. It lasts until all are saved.
const sealedBurst = `
duration: %v
network: {latency: 25ms}
charters: [{space: project, sealed: shared}]
groups: [{name: publisher, count: 1, role: owner}, {name: readers, count: 2, role: member}]
work: [{kind: broadcasts, groups: [publisher], begin: 3s, every: 1ms, operations: %d}]
`

// BenchmarkSealedBurst gives the CPU time of whole runs with all checkers. The ratio of the two sizes should be at most 13.
func BenchmarkSealedBurst(b *testing.B) {
	cost := func(writes int) time.Duration {
		s, err := scenarios.Parse("burst.yaml", fmt.Appendf(nil, sealedBurst, 5*time.Second+time.Duration(writes)*8*time.Millisecond, writes))
		if err != nil {
			b.Fatal(err)
		}
		debug.FreeOSMemory() // or a run would reuse the pages for which the one before has paid
		began := cpuTime()
		if _, err := runChecked(s.Name, s, 1, nil); err != nil {
			b.Fatal(err)
		}
		return cpuTime() - began
	}
	var small, large time.Duration
	for b.Loop() {
		small += cost(2000)
		large += cost(20_000)
	}
	b.ReportMetric(small.Seconds()/float64(b.N), "cpu-s/2000-writes")
	b.ReportMetric(large.Seconds()/float64(b.N), "cpu-s/20000-writes")
	b.ReportMetric(float64(large)/float64(small), "ratio")
}
