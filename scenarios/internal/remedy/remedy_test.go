package remedy

import (
	"slices"
	"testing"

	builtin "github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func TestEveryKindHasOneRemedy(t *testing.T) {
	for _, c := range []struct {
		table []entry
		kinds []string
	}{{checkers(), builtin.Names()}, {faults(), fault.Kinds()}, {strategies(), byzantine.Kinds()}} {
		entries := map[string]int{}
		for _, e := range c.table {
			for _, name := range e.names {
				entries[name]++
				if e.cause == "" || e.remedy == "" || !slices.Contains(c.kinds, name) {
					t.Errorf("%s: want an existing kind with a cause and a remedy, got %+v", name, e)
				}
			}
		}
		for _, kind := range c.kinds {
			if entries[kind] != 1 {
				t.Errorf("%s: want one entry, got %d", kind, entries[kind])
			}
		}
	}
}
