package tasks

import (
	"encoding/binary"
	"math"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func floats(values ...float32) (b []byte) {
	for _, v := range values {
		b = binary.LittleEndian.AppendUint32(b, math.Float32bits(v))
	}
	return b
}

// ranking encodes pairs of index and score.
func ranking(pairs ...float32) (b []byte) {
	for i := 0; i < len(pairs); i += 2 {
		b = append(binary.LittleEndian.AppendUint32(b, uint32(pairs[i])), floats(pairs[i+1])...)
	}
	return b
}

func TestAgree(t *testing.T) {
	nan, inf := float32(math.NaN()), float32(math.Inf(1))
	best := ranking(1, .9, 2, .505, 3, .5)
	for _, c := range []struct {
		name, comparator string
		a, b             []byte
		want             bool
	}{
		{"one bit", step.CompareExact, floats(1), floats(1.0000001), false},
		{"rounding", step.CompareTolerance, floats(1, inf, 2), floats(1.009, inf, 1.991), true},
		{"beyond the tolerance", step.CompareTolerance, floats(1, 2), floats(1, 2.011), false},
		{"NaN", step.CompareTolerance, floats(1, 2), floats(1, nan), false},
		{"rounding beside a common NaN", step.CompareTolerance, floats(1, nan), floats(1.001, nan), true},
		{"opposite infinities", step.CompareTolerance, floats(inf), floats(-inf), false},
		{"the largest number", step.CompareTolerance, floats(inf), floats(math.MaxFloat32), false},
		{"negative zero and a denormal", step.CompareTolerance, floats(0, 0), floats(1/-inf, 1e-45), true},
		{"negative zero, exactly", step.CompareExact, floats(0), floats(1 / -inf), false},
		{"NaN as a score", step.CompareTopK, best, ranking(1, .9, 2, .505, 3, nan), false},
		{"no entries", step.CompareTopK, best, nil, false},
		{"a prefix", step.CompareTolerance, floats(1, 2), floats(1), false},
		{"no floats", step.CompareTolerance, []byte{0, 0, 0, 0, 1}, []byte{0, 0, 0, 0, 2}, false},
		{"a near tie swapped", step.CompareTopK, best, ranking(1, .9, 3, .503, 2, .502), true},
		{"a near tie for the last place", step.CompareTopK, best, ranking(1, .9, 2, .505, 7, .501), true},
		{"another winner", step.CompareTopK, best, ranking(7, .9, 2, .505, 3, .5), false},
		{"another score", step.CompareTopK, best, ranking(1, .8, 2, .505, 3, .5), false},
		{"another order", step.CompareTopK, best, ranking(2, .505, 1, .9, 3, .5), false},
		{"an index twice", step.CompareTopK, best, ranking(1, .9, 2, .505, 2, .5), false},
	} {
		if agree(c.comparator, 0.01, c.a, c.b) != c.want || agree(c.comparator, 0.01, c.b, c.a) != c.want {
			t.Errorf("%s: want %v in both directions", c.name, c.want)
		}
	}
}

func TestProofsBindStepAndState(t *testing.T) {
	for steps := uint32(2); steps <= 9; steps++ {
		leaves := make([]hash, steps)
		for i := range leaves {
			leaves[i][0] = byte(i + 1)
		}
		tree := newTree(leaves)
		c := claim{Job: job{Steps: steps}, Root: tree[1]}
		for at := uint32(1); at <= steps; at++ {
			proof := tree.proof(leafOf(at, steps))
			for claimed := range steps + 2 {
				if got := c.proves(claimed, leaves[at-1], proof); got != (claimed == at) {
					t.Errorf("the proof of step %d of %d, taken for step %d: %v", at, steps, claimed, got)
				}
			}
			if c.proves(at, hash{}, proof) || c.proves(at, tree[leafOf(at, steps)/2], proof[1:]) {
				t.Errorf("step %d of %d: another state, or an inner node, passes for the leaf", at, steps)
			}
		}
	}
}

func TestTopKIndicesAreScored(t *testing.T) {
	le := binary.LittleEndian
	input := le.AppendUint32(le.AppendUint32(le.AppendUint32(nil, 4), 2), 1)
	for _, x := range []float32{1, 0 /* the vectors: */, 3, 4, 6, 8, 0, 1, 0, 0} {
		input = le.AppendUint32(input, math.Float32bits(x))
	}
	best := func(index uint32) []byte { return le.AppendUint32(le.AppendUint32(nil, index), math.Float32bits(0.6)) }
	for _, c := range []struct {
		name, job string
		input     []byte
		index     uint32
		want      bool
	}{
		{"a true tie", cosineSearch, input, 1, true},
		{"a worse vector", cosineSearch, input, 2, false},
		{"a zero vector", cosineSearch, input, 3, false},
		{"just beyond the input", cosineSearch, input, 4, false},
		{"the largest index", cosineSearch, input, math.MaxUint32, false},
		{"a truncated input", cosineSearch, input[:7], 1, false},
		{"an exact job", "histogram.u32", input, 1, false},
	} {
		search := &task{spec: Spec{Name: c.job, Input: c.input, Compare: step.CompareTopK, Tolerance: 1e-4}}
		if search.agree(best(0), best(c.index)) != c.want || search.agree(best(c.index), best(0)) != c.want {
			t.Errorf("%s: want %v in both directions", c.name, c.want)
		}
	}
}
