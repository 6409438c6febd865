package tests_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func loadWithCharter(t testing.TB, file string, version uint8) scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Load(file)
	if err != nil {
		t.Fatal(err)
	}
	s.Charters[0].Version = version
	return s
}

// staysOnlyWithCheckpoints checks that a story passes, and that its assertions fail without checkpoints.
func staysOnlyWithCheckpoints(t *testing.T, file string) {
	err := scenarios.Check(loadWithCharter(t, file, 3), scenarios.Settings{Seed: 1})
	if err != nil {
		t.Error(err)
	}
	out, err := scenarios.Run(loadWithCharter(t, file, 2), scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	isLoss := func(v results.Verdict) bool { return v.Checker == "assertions" && v.Outcome == results.Fail }
	if !slices.ContainsFunc(out.Record.Verdicts, isLoss) {
		t.Error("under charter version 2, want the assertions to fail")
	}
}

// runBusySpace returns the bytes that all hosts sent, the beacons' votes included, and the time that the run took.
func runBusySpace(t testing.TB, version uint8, nodes int) (bytes float64, took time.Duration) {
	s := loadWithCharter(t, "testdata/busy-space.yaml", version)
	start := time.Now()
	out, err := scenarios.Run(s, scenarios.Settings{Seed: 1, Nodes: nodes})
	if err != nil || out.Record.Outcome != results.Pass {
		t.Fatalf("charter version %d: %v, %s", version, err, out.Record.Why)
	}
	for _, traffic := range out.Record.Traffic {
		bytes += float64(traffic.Bytes)
	}
	return bytes, time.Since(start)
}

func TestCheckpointsAddFewBytes(t *testing.T) {
	with, _ := runBusySpace(t, 3, 20)
	without, _ := runBusySpace(t, 2, 20)
	if with > 1.1*without {
		t.Errorf("want at most 1.1 times the bytes, got %.3f", with/without)
	}
}

// BenchmarkCheckpoints runs a busy space with and without checkpoints in turn, and reports the ratios.
func BenchmarkCheckpoints(b *testing.B) {
	var bytes [2]float64
	var took [2]time.Duration
	for b.Loop() {
		for i, version := range []uint8{3, 2} {
			n, t := runBusySpace(b, version, 60)
			bytes[i] += n
			took[i] += t
		}
	}
	b.ReportMetric(bytes[0]/bytes[1], "bytes-ratio")
	b.ReportMetric(took[0].Seconds()/took[1].Seconds(), "time-ratio")
}
