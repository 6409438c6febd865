package sim

import (
	"encoding/hex"
	"testing"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// A run of restless processes has the same digest on every platform and in every build. Changing it breaks old records.
func TestRunIsPortable(t *testing.T) {
	r := runRestless(t, restlessShape{seed: 3, hosts: 6, size: 3000, cost: 1e6, faults: allFaults,
		net: netsim.Config{Jitter: .3, Loss: .05, Up: 1e6, Down: 2e6, Queue: 100000, Dup: .05, Corrupt: .02}})
	if got, want := hex.EncodeToString(r.Digest[:8]), "c81f1498ef2bad31"; got != want {
		t.Fatalf("got %s, want %s; %v %s", got, want, r.Outcome, r.Why)
	}
}
