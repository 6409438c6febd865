package byzantine

import (
	"bytes"
	"encoding/binary"
	"math"
	"math/rand/v2"
	"testing"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestIndependentCheatersDisagree checks that a wrong output differs from the right one and from those of other cheaters,
// who would otherwise form a clique by accident, and that it keeps its layout.
func TestIndependentCheatersDisagree(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	check := func(name string, info step.KernelInfo, input, output []byte, wellFormed func([]byte) bool) {
		seen := map[string]bool{string(output): true}
		for variant := uint32(1); variant <= 700; variant++ {
			wrong := falsify(info, input, output, variant)
			if seen[string(wrong)] || !wellFormed(wrong) {
				t.Fatalf("%s: variant %d turns %x into %x, which is malformed or not new", name, variant, output, wrong)
			}
			seen[string(wrong)] = true
		}
	}
	for _, k := range gpu.All() {
		input := k.Random(r, 48)
		output, _, _ := k.Reference(input)
		info := step.KernelInfo{Kind: step.KindKernel, Iterable: k.Name == gpu.PageRankStep}
		check(k.Name, info, input, output, func(b []byte) bool {
			_, err := k.Work(b)
			return len(b) == len(output) && (!info.Iterable || err == nil)
		})
	}
	check("text", step.KernelInfo{Kind: step.KindInference, Unstable: true}, nil, []byte("naïve zoo"), utf8.Valid)
	best := binary.LittleEndian.AppendUint32([]byte{7, 0, 0, 0}, math.Float32bits(0.5))
	check("top-k", step.KernelInfo{Kind: step.KindKernel, Compare: step.CompareTopK}, nil, best, func(b []byte) bool {
		return bytes.HasPrefix(b, best[:4]) && math.Float32frombits(binary.LittleEndian.Uint32(b[4:])) > 100
	})
}

func TestCheatersChooseJobsAtTheirRate(t *testing.T) {
	gang := []Peer{{Addr: 3}, {Addr: 4}}
	for _, clique := range []bool{false, true} {
		spec := Cheater{Rate: 0.1, Clique: clique}
		a, b := newCheater(spec, Env{Host: 3, Gang: gang}), newCheater(spec, Env{Host: 4, Gang: gang})
		cheats, both, steps := 0, 0, map[uint64]bool{}
		for i := range uint32(2000) {
			job := taskJob{Name: "job", Input: binary.BigEndian.AppendUint32(nil, i), Steps: 4}
			if n := a.wrongStepOf(1, job); n > 0 {
				if cheats, steps[n] = cheats+1, true; b.wrongStepOf(1, job) == n {
					both++
				}
			}
		}
		if cheats < 160 || cheats > 240 || len(steps) != 4 || clique && both != cheats || !clique && both > cheats/10 {
			t.Errorf("clique %v: %d of 2000 jobs falsified, at the steps %v, %d of them alike by the other", clique, cheats, steps, both)
		}
	}
}
