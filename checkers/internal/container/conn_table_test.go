package container

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestByConnIsAMap compares the table with a map, using connections that collide and wrap around its end.
func TestByConnIsAMap(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		table, model := ConnTable[int]{}, map[step.Conn]int{}
		for range 100 {
			c := step.Conn(16*rapid.IntRange(0, 5).Draw(t, "lap") + rapid.IntRange(14, 17).Draw(t, "place"))
			if rapid.Bool().Draw(t, "add") {
				*table.Add(c)++
				model[c]++
			} else {
				table.Remove(c)
				delete(model, c)
			}
			if table.Len != len(model) || !slices.Equal(table.Conns(), slices.Sorted(maps.Keys(model))) {
				t.Fatalf("%v, not %v", table, model)
			}
			for _, c := range table.Conns() {
				if v := table.Get(c); v == nil || *v != model[c] {
					t.Fatalf("connection %d of %v, not of %v", c, table, model)
				}
			}
		}
	})
}
