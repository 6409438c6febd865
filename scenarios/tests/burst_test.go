package tests

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// The last of these writes waits 10 s for its author's own disk, which is longer than a round, and no fault of the beacon.
func TestWaitForTheOwnDiskDoesNotCountAgainstTheQuorum(t *testing.T) {
	s, err := Parse("burst.yaml", []byte(`
duration: 8s
disk: {strict: 100ms}
network: {latency: 25ms}
placements: [{space: project, on: [servers], beacons: 1}]
groups: [{name: author, count: 1, role: owner}, {name: servers, count: 1, beacon: true}]
work: [{kind: broadcasts, groups: [author], begin: 3s, every: 2ms, operations: 100}]
`))
	if err != nil {
		t.Fatal(err)
	}
	out, err := Run(s, Settings{Seed: 1, Device: "cpu"})
	if err != nil {
		t.Fatal(err)
	}
	v, _ := out.Record.Verdict("availability")
	metrics := map[string]float64{}
	for _, m := range v.Metrics {
		metrics[m.Name] = m.Value
	}
	if v.Outcome != results.Pass || metrics["attempts that had to be served"] < 100 || metrics["time of durable writes p100"] < 9 {
		t.Errorf("want all writes checked, and the wait in their metric; got %s, with %v", v.Outcome, metrics)
	}
}
