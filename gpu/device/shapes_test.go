package device

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// shapedInput is an input with a structure that a kernel's Random is unlikely to produce.
type shapedInput struct {
	name, kernel string
	input        []byte
}

func packWords(lists ...[]uint32) []byte {
	b, _ := binary.Append(nil, binary.LittleEndian, slices.Concat(lists...))
	return b
}

func sequence(n int, f func(i uint32) uint32) []uint32 {
	list := make([]uint32, n)
	for i := range list {
		list[i] = f(uint32(i))
	}
	return list
}

// shapedInputs returns inputs at the edges of tiles and panels, of the range of floats, and of the bounds on passes and
// loops in the shaders.
func shapedInputs(t testing.TB) (list []shapedInput) {
	add := func(name, kernel string, input []byte) { list = append(list, shapedInput{name, kernel, input}) }
	r := rand.New(rand.NewPCG(9, 9))
	anyMagnitude := func(top int) float32 { // from 2^-20 to 2^top, of either sign
		return float32(math.Ldexp((1+r.Float64())*float64(1-2*r.IntN(2)), r.IntN(top+20)-20))
	}

	for _, s := range [][3]uint32{{1, 1024, 1}, {65, 1, 33}, {64, 7, 32}, {3, 1024, 47}, {2, 3, 1024}, {1024, 2, 17}, {63, 15, 65}, {64, 16, 64}, {129, 65, 127}} {
		add(fmt.Sprint("shape ", s), gpu.MatMul, gpu.EncodeMatMul(s[0], s[1], s[2], func() float32 { return anyMagnitude(20) }))
		add(fmt.Sprint("all -128 in shape ", s), gpu.MatMulInt8, append(packWords(s[:]), bytes.Repeat([]byte{0x80}, int(s[1]*(s[0]+s[2])))...))
		mixed := packWords(s[:])
		for range s[1] * (s[0] + s[2]) {
			mixed = append(mixed, byte(r.Uint32()))
		}
		add(fmt.Sprint("shape ", s), gpu.MatMulInt8, mixed)
	}
	add("signed zeros", gpu.MatMul, signedZeros(2))
	add("signed zeros in a full tile", gpu.MatMul, signedZeros(16))

	cosine := func(name string, n, dim, k int, draw func() float32) {
		vectors := make([][]float32, n+1)
		for i := range vectors {
			for range dim {
				vectors[i] = append(vectors[i], draw())
			}
		}
		input, err := gpu.EncodeCosineTopK(k, vectors[0], vectors[1:])
		if err != nil {
			t.Fatal(err)
		}
		add(name, gpu.CosineTopK, input)
	}
	for _, dim := range []int{1, 2, 9} {
		cosine(fmt.Sprint("every score, dimension ", dim), 1024, dim, 1024, func() float32 { return anyMagnitude(10) })
	}
	for _, s := range [][2]int{{1, 1}, {31, 33}, {32, 32}, {33, 31}, {65, 72}} {
		cosine(fmt.Sprint("shape ", s), s[0], s[1], s[0], func() float32 { return anyMagnitude(10) })
	}
	cosine("longest vectors", 5, 3072, 5, func() float32 { return anyMagnitude(10) })
	cosine("ties and zeros", 777, 3, 700, func() float32 { return []float32{0, float32(math.Copysign(0, -1)), 1, -1}[r.IntN(4)] })
	cosine("zero query", 9, 4, 3, func() float32 { return 0 })

	// path connects nodes[i] to nodes[i+1].
	path := func(nodes []uint32, header ...uint32) []byte {
		n := len(nodes)
		return packWords([]uint32{uint32(n), uint32(n - 1)}, header, nodes[:n-1], nodes[1:])
	}
	ascending := func(i uint32) uint32 { return i }
	add("path longer than the depth", gpu.BFS, path(sequence(80, ascending), 3, 70))
	add("path of all nodes", gpu.BFS, path(sequence(40, ascending), 0, 1024))
	add("no edges", gpu.BFS, packWords([]uint32{3, 0, 1, 5}))
	add("no edges", gpu.Components, packWords([]uint32{3, 0}))
	add("no edges", gpu.PageRankStep, packWords([]uint32{2, 0, 1<<32 - 1, gpu.RankOne, 0}))
	add("deepest tree", gpu.Components, path(sequence(5000, ascending)))
	add("path that only halves in each round", gpu.Components, path(sequence(1024, func(i uint32) uint32 { return bits.Reverse32(i) >> 22 })))
	add("star around the highest node", gpu.Components, packWords([]uint32{3, 2, 2, 2, 0, 1}))

	// Lavapipe ends an invocation's loops, without an error, after 65,535 iterations.
	const spokes = 70000
	from, to := sequence(spokes, func(i uint32) uint32 { return i % 7 }), make([]uint32, spokes)
	add("hub", gpu.PageRank, packWords([]uint32{8, spokes, 2}, from, to))
	add("hub", gpu.PageRankStep, packWords([]uint32{8, spokes, 0}, slices.Repeat([]uint32{gpu.RankOne / 8}, 8), from, to))

	if !testing.Short() { // the limits
		add("greatest depth", gpu.BFS, path(sequence(1030, ascending), 0, 1024))
		add("most nodes", gpu.Components, path(sequence(1<<17, ascending)))
		add("largest product", gpu.MatMul, gpu.EncodeMatMul(1024, 33, 1024, func() float32 { return anyMagnitude(20) }))
		cosine("most vectors", 1<<16, 2, 1024, func() float32 { return anyMagnitude(10) })
	}
	return list
}

func agreeOnShapes(t *testing.T, d Device) {
	for _, c := range shapedInputs(t) {
		k := byName(t, c.kernel)
		want, _, err := k.Reference(c.input)
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		got, err := d.Do(c.kernel, c.input)
		if err != nil || !matches(d.Info().IsInexact(k.Name), k, c.input, got, want) {
			t.Errorf("%s, %s: the output differs from the Reference's (error: %v)", c.kernel, c.name, err)
		}
	}
}

func TestCPUAgreesOnShapedInputs(t *testing.T) { agreeOnShapes(t, NewCPU()) }
