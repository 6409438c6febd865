package byzantine

import (
	"bytes"
	"encoding/binary"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestHostileNumbers(t *testing.T) {
	const tolerance, ulp = gpu.CosineTolerance, 0x1p-23
	info := step.KernelInfo{Compare: step.CompareTopK, Tolerance: generatedTolerance}
	for how, holds := range map[string]func(got, off float64) bool{
		"nan":           func(got, _ float64) bool { return math.IsNaN(got) },
		"infinity":      func(got, _ float64) bool { return math.IsInf(got, 0) },
		"negative-zero": func(got, _ float64) bool { return got == 0 && math.Signbit(got) },
		"denormal":      func(got, _ float64) bool { return got != 0 && math.Abs(got) < 0x1p-126 },
		"inside":        func(_, off float64) bool { return off <= tolerance && off > tolerance-ulp },
		"outside":       func(_, off float64) bool { return off > tolerance && off < tolerance+ulp },
	} {
		r := rand.New(rand.NewPCG(1, 2))
		for range 200 {
			score := 2*r.Float32() - 1
			right := binary.LittleEndian.AppendUint32([]byte{7, 0, 0, 0}, math.Float32bits(score))
			wrong := spoil(how, info, right, r)
			got := float64(math.Float32frombits(binary.LittleEndian.Uint32(wrong[4:])))
			if !bytes.Equal(wrong[:4], right[:4]) || !holds(got, math.Abs(got-float64(score))) {
				t.Fatalf("%s: the entry with score %v became %x, with score %v", how, score, wrong, got)
			}
		}
	}
}

func TestWrongShapes(t *testing.T) {
	r, shapes := rand.New(rand.NewPCG(1, 2)), map[string]bool{}
	for range 100 {
		shapes[string(spoil("shape", step.KernelInfo{}, []byte("aaaabbbb"), r))] = true
	}
	for _, want := range []string{"", "aaaa", "aaaabbbbbbbb", "aaaabbb", "aaaaaaaa", "bbbbaaaa"} {
		if !shapes[want] {
			t.Errorf("want %q among %v", want, shapes)
		}
	}
}

func TestWrongIndex(t *testing.T) {
	const vectors, last = 4, 8
	input, right := []byte{vectors, 0, 0, 0}, []byte("\x02\x00\x00\x00best\x00\x00\x00\x00next")
	r, indices := rand.New(rand.NewPCG(1, 2)), map[byte]bool{}
	for range 100 {
		wrong := replaceLastIndex(input, right, r)
		if !bytes.Equal(wrong[:last], right[:last]) || !bytes.Equal(wrong[last+1:], right[last+1:]) {
			t.Fatalf("more than the last index differs: %q", wrong)
		}
		indices[wrong[last]] = true
	}
	if indices[0] || indices[2] || !indices[1] || !indices[3] || !indices[vectors] {
		t.Errorf("want the unlisted indices and some beyond the input, got %v", indices)
	}
}
