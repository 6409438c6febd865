package spec

import (
	"bytes"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// foldSet returns the distinct values of the effective additions whose dots no effective removal lists, in bytewise
// order of their encoding. A removal removes exactly what its author had observed (Shapiro et al., "A comprehensive
// study of CRDTs", 2011, §3.3.5). Its value is informational: only its dots count. The writes of a multi-value register
// (ibid., §3.2.2) are additions that remove what they replace.
func foldSet(writes []write) (any, bool) {
	writes = effective(writes)
	removed := map[dot]bool{}
	for _, w := range writes {
		for _, d := range w.mutation.dots {
			removed[d] = true
		}
	}
	values := []cbor.RawMessage{}
	for _, w := range writes {
		if w.mutation.code != removeFromSet && !removed[dot(idOf(w.op.ID, uint64(w.mutation.index)))] {
			values = append(values, w.mutation.value)
		}
	}
	slices.SortFunc(values, func(a, b cbor.RawMessage) int { return bytes.Compare(a, b) })
	return slices.CompactFunc(values, func(a, b cbor.RawMessage) bool { return bytes.Equal(a, b) }), len(writes) > 0
}
