package scenarios_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// TestLiesAreDelivered reads the ledgers of small runs: each kind of lie was told, and those in packets reached hosts.
func TestLiesAreDelivered(t *testing.T) {
	for name, liar := range map[string]byzantine.Spec{
		"equivocators": &byzantine.Equivocator{}, "forgers": &byzantine.Forger{}, "trespassers": &byzantine.Trespasser{}, "misfits": &byzantine.Misfit{},
		"withholders": &byzantine.Withholder{}, "hoarders": &byzantine.Hoarder{}, "boasters": &byzantine.Boaster{}, "thieves": &byzantine.Thief{},
	} {
		for _, kernel := range []uint8{2, 3} { // liars wait for frames that set them off, and each has others
			s, _ := scenarios.Find(name)
			s.Node.Kernel = kernel
			lies := liar.Lies()
			if kernel == 2 && name == "boasters" {
				lies = []string{"boast"}
			}
			o, err := scenarios.Run(s, scenarios.Settings{Seed: 5, Nodes: 16})
			if err != nil {
				t.Fatal(err)
			}
			for _, kind := range lies {
				if l := o.Result.Ledger.Lie(kind); l.Told == 0 || (l.Delivered == 0) != (kind == "withheld") {
					t.Errorf("%s, kernel %d: %q was told %d times, and delivered %d", name, kernel, kind, l.Told, l.Delivered)
				}
			}
		}
	}
}
