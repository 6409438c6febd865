package spec

import (
	"maps"
	"slices"
)

// foldMap gives each key the value of its last effective put that no effective put or removal of the same key lists.
func foldMap(writes []write) (any, bool) {
	writes = effective(writes)
	type entry struct {
		key string
		dot dot
	}
	removed := map[entry]bool{}
	for _, w := range writes {
		for _, d := range w.mutation.dots {
			removed[entry{w.mutation.key, d}] = true
		}
	}
	surviving := map[string][]write{}
	for _, w := range writes {
		if m := w.mutation; m.code == putEntry && !removed[entry{m.key, dot(idOf(w.op.ID, uint64(m.index)))}] {
			surviving[m.key] = append(surviving[m.key], w)
		}
	}
	values := map[string]any{}
	for _, key := range slices.Sorted(maps.Keys(surviving)) {
		values[key] = last(surviving[key]).mutation.value
	}
	return values, len(writes) > 0
}
