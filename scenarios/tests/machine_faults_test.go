package tests

import (
	"testing"

	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestMachineFaultsOnBothEnginesAndAnOldRelease(t *testing.T) {
	s, err := Load("testdata/machine-faults.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var runs []*Outcome
	for _, workers := range []int{0, 2} {
		o, err := Run(s, Settings{Seed: 1, Device: "cpu", Workers: workers})
		if err != nil {
			t.Fatal(err)
		}
		if ok, why := Expected(o); !ok {
			t.Errorf("%d workers: %s", workers, why)
		}
		runs = append(runs, o)
	}
	sequential, parallel := runs[0].Result, runs[1].Result
	if sequential.Digest != parallel.Digest {
		t.Errorf("the engines give the digests %x and %x", sequential.Digest, parallel.Digest)
	}
	for kind, effect := range map[string]string{"sleep": "clocks stopped", "stalled-disk": "commits held up", "restored-disk": "records lost"} {
		want, got := sequential.Ledger.Kind(kind)[effect], parallel.Ledger.Kind(kind)[effect]
		if want == 0 || got != want {
			t.Errorf("%s: the engines count %d and %d %s", kind, want, got, effect)
		}
	}
}
