package search

import (
	"fmt"
	"runtime/debug"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// minutes returns scenarios of about one virtual minute at 60 nodes, with the whole workload in as little time as their
// faults allow. A run ends a minute after the workload, when all must have settled; all-at-once first injects faults
// for most of a minute.
func minutes() []minute {
	return []minute{{"calm-day", "10s"}, {"chat-day", "10s"}, {"partition-heal", "18s"}, {"crash-storm", "26s"}, {"all-at-once", ""}}
}

type minute struct{ name, duration string }

// BenchmarkSweep runs whole scenarios on one core as a sweep does, from plan generation to features, with the sweep's
// observer and GC settings. It measures process CPU time with getrusage, including GC, and reports:
//   - seeds/CPU-h: runs per CPU-hour.
//   - min/CPU-h: virtual minutes of all 60 hosts per CPU-hour.
//   - virtual-s: the length of one run.
//
// Use -cpuprofile to find the bottleneck.
func BenchmarkSweep(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(scenarios.GCPercent))
	for _, m := range minutes() {
		b.Run(m.name, func(b *testing.B) {
			s, _ := scenarios.Find(m.name)
			set := scenarios.Settings{Nodes: 60, Set: map[string]string{}, NoHashes: true} // as the swarm sets it
			if m.duration != "" {
				set.Set["duration"] = m.duration
			}
			var virtual time.Duration
			began := scenarios.CPUTime()
			for b.Loop() {
				set.Seed++
				seen := newBehaviour(fault.Kinds())
				set.Observe = seen
				o, err := Do(s, set)
				if err != nil {
					b.Fatal(err)
				}
				signs(seen.features(o))
				virtual += time.Duration(o.Record.Virtual)
			}
			took := scenarios.CPUTime() - began
			b.ReportAllocs()
			b.ReportMetric(float64(set.Seed)/took.Hours(), "seeds/CPU-h")
			b.ReportMetric(virtual.Minutes()/took.Hours(), "min/CPU-h")
			b.ReportMetric(virtual.Seconds()/float64(set.Seed), "virtual-s")
		})
	}
}

// BenchmarkGenerated does the first runs of "sweep --seed 67" with each generator, as a worker does them, and reports runs
// per CPU-hour. Give -benchtime as a count, so that two builds do the same runs.
func BenchmarkGenerated(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(scenarios.GCPercent))
	for generator := 2; generator <= NewestGenerator; generator++ {
		b.Run(fmt.Sprintf("generator=%d", generator), func(b *testing.B) {
			options := SweepOptions{Swarm: Swarm{Seed: 67, Generator: generator}, Limits: scenarios.Limits{MaxEvents: SweepEvents}}
			runs := 0
			began := scenarios.CPUTime()
			for b.Loop() {
				_, _, _, err := options.RunOne(b.Context(), runs, Recipe{runs})
				if err != nil {
					b.Fatal(err)
				}
				runs++
			}
			b.ReportAllocs()
			b.ReportMetric(float64(runs)/(scenarios.CPUTime()-began).Hours(), "seeds/CPU-h")
		})
	}
}

// BenchmarkObserver interleaves runs of calm-day with and without the sweep's observer.
func BenchmarkObserver(b *testing.B) {
	s, _ := scenarios.Find("calm-day")
	set := scenarios.Settings{Nodes: 60, Set: map[string]string{"duration": "10s"}}
	var took [2]time.Duration
	for b.Loop() {
		set.Seed++
		for k := range took {
			k = (k + int(set.Seed)) % 2
			run := set
			seen := newBehaviour(fault.Kinds())
			if k == 1 {
				run.Observe = seen
			}
			began := scenarios.CPUTime()
			o, err := scenarios.Run(s, run)
			if err != nil {
				b.Fatal(err)
			}
			if k == 1 {
				signs(seen.features(o))
			}
			took[k] += scenarios.CPUTime() - began
		}
	}
	b.ReportMetric(float64(set.Seed)/took[0].Hours(), "bare-seeds/CPU-h")
	b.ReportMetric(float64(set.Seed)/took[1].Hours(), "seeds/CPU-h")
	b.ReportMetric(100*(took[1].Seconds()/took[0].Seconds()-1), "%overhead")
}
