package compute

import (
	"encoding/binary"
	"math"
	"testing"
)

func TestWrongOutputsAreLocated(t *testing.T) {
	words := func(list ...uint32) []byte {
		b, _ := binary.Append(nil, binary.LittleEndian, list)
		return b
	}
	f := math.Float32bits
	const differs = "it differs from the reference"
	for _, c := range []struct {
		kernel    string
		want, got []byte
		tolerance float64
		text      string
	}{
		{"prefixsum.u32", words(1, 3, 6), words(1, 4, 6), 0, differs + " in 1 of 3 numbers: [1] is 4, not 3"},
		{"bfs.u32", words(0, 0, 0, 0), words(1, 2, 3, 4), 0, differs + " in 4 of 4 numbers: [0] is 1, not 0; [1] is 2, not 0; [2] is 3, not 0"},
		{"matmul.i8", words(2), words(math.MaxUint32), 0, differs + " in 1 of 1 numbers: [0] is -1, not 2"},
		{"matmul.f32", words(f(1), f(2)), words(f(1.01), f(2.5)), 0.1, differs + " in 1 of 2 numbers: [1] is 2.5, not 2"},
		{"cosine.topk", words(7, f(0.5)), words(8, f(0.5)), 2, differs + " in 1 of 2 numbers: [0] is 8, not 7"},
		{"graph.query", []byte{1, 2, 3}, []byte{1, 9, 3}, 0, differs + "'s 3 bytes; from byte 1 on it has 0903, not 0203"},
		{"prefixsum.u32", words(1, 2), words(1), 0, "it has 4 bytes, and the reference 8; from byte 4 on it has nothing, not 02000000"},
	} {
		if text := describeWrongOutput(c.kernel, c.want, c.got, c.tolerance); text != c.text {
			t.Errorf("%s: want %q, got %q", c.kernel, c.text, text)
		}
	}
}
