package compute

import (
	"encoding/binary"
	"math"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// words encodes integers as u32 and other numbers as f32.
func words(list ...any) (b []byte) {
	for _, x := range list {
		if f, ok := x.(float64); ok {
			b = binary.LittleEndian.AppendUint32(b, math.Float32bits(float32(f)))
		} else {
			b = binary.LittleEndian.AppendUint32(b, uint32(x.(int)))
		}
	}
	return b
}

func TestComparators(t *testing.T) {
	exact, near, topK := comparator{step.CompareExact, 0}, comparator{step.CompareTolerance, 0.1}, comparator{step.CompareTopK, 0.1}
	for _, c := range []struct {
		name string
		comparator
		a, b []byte
		want bool
	}{
		{"another last bit", exact, words(1.0), words(1.0000001), false},
		{"within the tolerance", near, words(1.0, 2.0), words(1.05, 1.95), true},
		{"beyond it", near, words(1.0, 2.0), words(1.0, 2.15), false},
		{"within twice the tolerance", near.doubled(), words(2.0), words(2.15), true},
		{"NaN", near, words(1.0), words(math.NaN()), false},
		{"rounding beside a common NaN", near, words(1.0, math.NaN()), words(1.05, math.NaN()), true},
		{"rounding beside a common infinity", near, words(1.0, math.Inf(1)), words(1.05, math.Inf(1)), true},
		{"opposite infinities", near, words(math.Inf(1)), words(math.Inf(-1)), false},
		{"negative zero and a denormal", near, words(0.0, 0.0), words(math.Copysign(0, -1), 1e-45), true},
		{"NaN as a score", topK, words(1, 0.9, 2, 0.5), words(1, 0.9, 2, math.NaN()), false},
		{"the worst first", topK, words(1, 0.9, 2, 0.5), words(2, 0.5, 1, 0.9), false},
		{"a prefix", near, words(1.0), words(1.0, 2.0), false},
		{"a tie for the last place", topK, words(1, 0.9, 2, 0.5), words(1, 0.9, 3, 0.55), true},
		{"near ties in another order", topK, words(1, 0.9, 2, 0.88, 3, 0.1), words(2, 0.9, 1, 0.88, 3, 0.1), true},
		{"another winner", topK, words(1, 0.9, 2, 0.5), words(3, 0.9, 2, 0.5), false},
		{"another score", topK, words(1, 0.9, 2, 0.5), words(1, 0.7, 2, 0.5), false},
		{"an index twice", topK, words(1, 0.5, 2, 0.5), words(1, 0.5, 1, 0.5), false},
	} {
		if c.same(c.a, c.b) != c.want || c.same(c.b, c.a) != c.want {
			t.Errorf("%s: want %t in both directions", c.name, c.want)
		}
	}
}

// FuzzTaskFrame feeds what a Byzantine host may send to the decoder and to the functions that read its fields.
func FuzzTaskFrame(f *testing.F) {
	body := decode.Encode(map[string]any{"type": "result", "id": 7, "data": words(1, 0.5), "claim": decode.Claim{Device: []byte{1}}})
	frame := append(binary.AppendUvarint(append([]byte{3, 128 + decode.TaskClass}, make([]byte, 32)...), uint64(len(body))), body...)
	mode := decode.NewDecMode(16, 1024)
	if _, m, ok := decode.OpenTaskFrame(mode, frame); !ok || m.ID != 7 || m.Claim == nil {
		f.Fatalf("a valid frame was decoded as %+v", m)
	}
	f.Add(frame)
	f.Add(frame[:20])
	f.Fuzz(func(t *testing.T, b []byte) {
		if !decode.IsTaskFrame(b) {
			return
		}
		space, m, _ := decode.OpenTaskFrame(mode, b)
		if m.Claim != nil && verifyClaim(space, m.Claim) && jobOf(&m.Claim.Job).steps < 1 {
			t.Errorf("%+v has no steps", m.Claim.Job)
		}
		if c := (comparator{step.CompareTopK, 1}); c.same(m.Data, m.Hash) != c.same(m.Hash, m.Data) {
			t.Errorf("the comparison of %x and %x is not symmetric", m.Data, m.Hash)
		}
	})
}
