package checkers

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestByConnIsAMap draws numbers that collide, at the table's end too.
func TestByConnIsAMap(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		table, model := byConn[int]{}, map[step.Conn]int{}
		for range 100 {
			c := step.Conn(16*rapid.IntRange(0, 5).Draw(t, "lap") + rapid.IntRange(14, 17).Draw(t, "place"))
			if rapid.Bool().Draw(t, "add") {
				*table.add(c)++
				model[c]++
			} else {
				table.remove(c)
				delete(model, c)
			}
			if table.n != len(model) || !slices.Equal(table.conns(), slices.Sorted(maps.Keys(model))) {
				t.Fatalf("%v, not %v", table, model)
			}
			for _, c := range table.conns() {
				if v := table.get(c); v == nil || *v != model[c] {
					t.Fatalf("connection %d of %v, not of %v", c, table, model)
				}
			}
		}
	})
}
