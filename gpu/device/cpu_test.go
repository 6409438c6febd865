package device

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"math"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	syscpu "golang.org/x/sys/cpu"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device/internal/vector"
)

// cpuPaths returns the vector paths and the fallback, each undivided and divided.
func cpuPaths() map[string]cpu {
	paths := map[string]cpu{}
	for _, parts := range []int{1, 3} {
		for _, ops := range vector.Supported() {
			paths[fmt.Sprint(cmp.Or(ops.Name, "portable"), "/", parts)] = cpu{ops: ops, parts: parts}
		}
	}
	return paths
}

// sameOnEveryPath checks that every path returns the Reference's output or error, wherever the input starts in memory,
// and leaves the input unchanged. It reports whether the input is valid.
func sameOnEveryPath(t testing.TB, k gpu.Kernel, what string, input []byte) bool {
	t.Helper()
	want, _, wantErr := byName(t, k.Name).Reference(input) // with the limits of a device
	for name, d := range cpuPaths() {
		offset := d.parts - 1
		moved := append(make([]byte, offset, offset+len(input)), input...)[offset:]
		got, err := d.Do(k.Name, moved)
		if fmt.Sprint(err) != fmt.Sprint(wantErr) {
			t.Fatalf("%s, %s, path %s: want error %v, got %v", k.Name, what, name, wantErr, err)
		}
		if !bytes.Equal(got, want) {
			t.Fatalf("%s, %s, path %s: the output differs from the Reference's", k.Name, what, name)
		}
		if !bytes.Equal(moved, input) {
			t.Fatalf("%s, %s, path %s: the input was changed", k.Name, what, name)
		}
	}
	return wantErr == nil
}

func mustBeSameOnEveryPath(t *testing.T, k gpu.Kernel, what string, input []byte) {
	t.Helper()
	if !sameOnEveryPath(t, k, what, input) {
		t.Fatalf("%s, %s: the test's input is invalid", k.Name, what)
	}
}

func wordInput(lists ...[]uint32) []byte { return asBytes(slices.Concat(lists...)) }

func TestCPUUsesTheWidestRegisters(t *testing.T) {
	want := ""
	if runtime.GOARCH == "amd64" && syscpu.X86.HasAVX2 {
		want = "AVX2"
		if syscpu.X86.HasAVX512F {
			want = "AVX-512"
		}
	}
	if got := NewCPU().Info().Backend; got != want {
		t.Errorf("the processor has %q; the device uses %q", want, got)
	}
}

func TestCPUPathsAgreeAtEverySmallSize(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 5))
	for _, k := range gpu.All() {
		for size := 1; size < 3000; size += 1 + size/40*size/8 {
			if k.Name != gpu.Classify || size < 12 {
				mustBeSameOnEveryPath(t, k, fmt.Sprint("size ", size), k.Random(r, size))
			}
		}
	}
}

// matMulShapes are m, k and n on both sides of the edges of a tile, and of a block of panels.
func matMulShapes() (shapes [][3]uint32) {
	for _, m := range []uint32{1, 5, 6, 7, 13} {
		for _, k := range []uint32{1, 2, 9} {
			for _, n := range []uint32{1, 15, 16, 17, 49} {
				shapes = append(shapes, [3]uint32{m, k, n})
			}
		}
	}
	return append(shapes, [3]uint32{7, 1024, 65}, [3]uint32{2, 1023, 209}, [3]uint32{1024, 3, 17}, [3]uint32{7, 3, 1024})
}

func TestCPUMatMulAtTileEdges(t *testing.T) {
	k, r := byName(t, gpu.MatMul), rand.New(rand.NewPCG(6, 6))
	// Magnitudes vary widely, so that a fused or reordered sum rounds differently.
	draw := func() float32 { return float32(math.Ldexp(r.Float64()*2-1, r.IntN(21)-10)) }
	for _, s := range matMulShapes() {
		mustBeSameOnEveryPath(t, k, fmt.Sprint(s), gpu.EncodeMatMul(s[0], s[1], s[2], draw))
	}
	for _, depth := range []int{1, 2, 9} {
		mustBeSameOnEveryPath(t, k, "signed zeros", signedZeros(depth))
	}
}

func TestCPUMatMulInt8AtTileEdges(t *testing.T) {
	k, r := byName(t, gpu.MatMulInt8), rand.New(rand.NewPCG(6, 6))
	for _, s := range append(matMulShapes(), [3]uint32{3, 17, 5}, [3]uint32{3, 35, 33}) {
		for name, draw := range map[string]func() byte{"random": func() byte { return byte(r.Uint32()) }, "-128": func() byte { return 0x80 }} {
			input := wordInput(s[:])
			for range s[1] * (s[0] + s[2]) {
				input = append(input, draw())
			}
			mustBeSameOnEveryPath(t, k, fmt.Sprint(s, name), input)
		}
	}
}

// Every score is in the output, for each remainder of the dimension and across the edges of batches.
func TestCPUCosineAtLaneEdges(t *testing.T) {
	k, r := byName(t, gpu.CosineTopK), rand.New(rand.NewPCG(6, 6))
	for _, dim := range []int{1, 2, 3, 4, 5, 6, 7, 8, 9, 15, 16, 17, 384, 3071} {
		for _, n := range []int{1, 3, 4, 5, 27} {
			vectors := make([][]float32, n+1)
			for i := range vectors {
				vectors[i] = make([]float32, dim)
				for j := range dim * min(i^2, 1) { // vector 2 is zero
					vectors[i][j] = float32(math.Ldexp(r.Float64()*2-1, r.IntN(11)))
				}
			}
			input, err := gpu.EncodeCosineTopK(n, vectors[0], vectors[1:])
			if err != nil {
				t.Fatal(err)
			}
			what := fmt.Sprintf("%d vectors of %d", n, dim)
			mustBeSameOnEveryPath(t, k, what, input)
			binary.LittleEndian.PutUint32(input[len(input)-4:], math.Float32bits(1025))
			if sameOnEveryPath(t, k, what, input) {
				t.Fatalf("%s: the last element is too large, but was accepted", what)
			}
		}
	}
}

// Ranges of nodes are chosen by their edges, so they may be empty or hold every node.
func TestCPUGraphsWithSkewedEdges(t *testing.T) {
	const nodes = 9
	chain := []uint32{8, 7, 6, 5, 4, 3, 2, 1, 0}
	for name, ends := range map[string][]uint32{
		"no edges":     nil,
		"to the first": slices.Concat(chain, make([]uint32, nodes)),
		"to the last":  slices.Concat(chain, slices.Repeat([]uint32{8}, nodes)),
		"a chain":      slices.Concat(chain[:8], chain[1:]),
	} {
		for kernel, fields := range map[string][]uint32{
			gpu.PageRank: {3}, gpu.BFS: {8, 5}, gpu.Components: nil, gpu.PageRankStep: {0, 9e6, 8e6, 7e6, 6e6, 5e6, 4e6, 3e6, 2e6, 1e6},
		} {
			mustBeSameOnEveryPath(t, byName(t, kernel), name, wordInput([]uint32{nodes, uint32(len(ends) / 2)}, fields, ends))
		}
	}
}

// The CPU checks elements with code of its own. Here each word of an input in turn takes values at and beyond the limits.
func TestCPURefusesWhatTheReferenceRefuses(t *testing.T) {
	var values []uint32
	for _, v := range []uint32{0, math.Float32bits(0x1p-20), math.Float32bits(0x1p10), math.Float32bits(0x1p20), math.Float32bits(float32(math.Inf(1)))} {
		values = append(values, v-1, v, v+1, v|1<<31)
	}
	r := rand.New(rand.NewPCG(8, 8))
	for _, k := range gpu.All() {
		input := k.Random(r, 3)
		for size := 4; len(input) < 4*22; size++ {
			input = k.Random(r, size)
		}
		refused := 0
		for at := 0; at < min(len(input)-3, 4*40); at += 4 {
			for _, v := range append(values, binary.LittleEndian.Uint32(input)) { // the first field is often a limit
				changed := bytes.Clone(input)
				binary.LittleEndian.PutUint32(changed[at:], v)
				if !sameOnEveryPath(t, k, fmt.Sprintf("%#x at byte %d", v, at), changed) {
					refused++
				}
			}
		}
		if refused == 0 {
			t.Errorf("%s: no changed input was invalid", k.Name)
		}
	}
}

func TestCPUHistogramOfExtremeNumbers(t *testing.T) {
	k := byName(t, gpu.Histogram)
	for _, bins := range []uint32{1, 2, 3, 7, 255, 641, 1024, 4095, 4096} {
		last := math.MaxUint32 / bins * bins
		x := []uint32{0, 1, bins - 1, bins, bins + 1, 1 << 31, last - 1, last, last + 1, math.MaxUint32}
		mustBeSameOnEveryPath(t, k, fmt.Sprint(bins, " bins"), wordInput([]uint32{bins, uint32(len(x))}, x))
	}
}

func TestCPUClassifiesSaturatedCounts(t *testing.T) {
	input := gpu.EncodeMessages(strings.Repeat("thanks ", 580), "", strings.Repeat("broken server ", 290))
	mustBeSameOnEveryPath(t, byName(t, gpu.Classify), "saturated counts", input)
}

// The assembly checks no bounds, so its wrappers must.
func TestVectorCodePanicsOnShortSlices(t *testing.T) {
	ops := vector.Best()
	floats := func(n int) []float32 { return make([]float32, n) }
	for name, call := range map[string]func(){
		"result":  func() { ops.TileF32(floats(95), 16, floats(12), floats(32)) },
		"rows":    func() { ops.TileF32(floats(96), 16, floats(11), floats(32)) },
		"vectors": func() { ops.Dots(make([][2]float32, 4), floats(9), floats(35)) },
		"widen":   func() { ops.Widen(make([]uint32, 7), make([]byte, 16)) },
		"scan":    func() { ops.Scan(make([]uint32, 15), make([]uint32, 16)) },
		"weights": func() { ops.AddScores(make([]int32, 2), bytes.Repeat([]byte{1}, 32), make([]int8, 63)) },
	} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("%s: a short slice was accepted", name)
				}
			}()
			call()
		}()
	}
}

func FuzzCPU(f *testing.F) {
	kernels := gpu.All()
	for i, k := range kernels {
		f.Add(uint8(i), k.Random(rand.New(rand.NewPCG(9, 9)), 20))
	}
	f.Fuzz(func(t *testing.T, i uint8, input []byte) {
		sameOnEveryPath(t, kernels[int(i)%len(kernels)], "fuzzed", input)
	})
}

// BenchmarkCPU shows what vector instructions gain and, with -cpu 1,2, what a second core gains. On a busy machine the
// fastest run says more than the mean.
func BenchmarkCPU(b *testing.B) {
	for _, k := range gpu.All() {
		input := largeInput(k)
		if k.Name == gpu.BFS { // a random depth may end the search at once
			binary.LittleEndian.PutUint32(input[12:], 1024)
		}
		for _, ops := range vector.Supported() {
			b.Run(k.Name+"/"+cmp.Or(ops.Name, "portable"), func(b *testing.B) {
				b.SetBytes(int64(len(input)))
				fastest := time.Duration(math.MaxInt64)
				for range b.N {
					start := time.Now()
					if _, err := (cpu{ops: ops}).Do(k.Name, input); err != nil {
						b.Fatal(err)
					}
					fastest = min(fastest, time.Since(start))
				}
				b.ReportMetric(float64(fastest), "fastest-ns/op")
			})
		}
	}
}

// largeInput returns an input near the kernel's size limit. For matmul it is 512³, a size with published results.
func largeInput(k gpu.Kernel) []byte {
	rng := rand.New(rand.NewPCG(2, 2))
	if k.Name == gpu.MatMul {
		return gpu.EncodeMatMul(512, 512, 512, func() float32 { return float32(rng.IntN(1<<20)-1<<19) / (1 << 19) })
	}
	return k.Random(rng, 1<<20)
}
