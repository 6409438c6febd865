package device

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// fusing is a conforming device that fuses each multiplication with its addition, in sums of at least from terms.
type fusing struct {
	Device
	from int
}

func fusedDot(a, b []float32, stride int) (sum float32) {
	for i, x := range a {
		sum = float32(math.FMA(float64(x), float64(b[i*stride]), float64(sum)))
	}
	return sum
}

func (f fusing) Do(kernel string, input []byte) ([]byte, error) {
	var words []uint32
	product, err := gpu.DeviceLimits.DecodeMatMul(input)
	if kernel == gpu.MatMul && err == nil && product.K >= f.from {
		for row := range slices.Chunk(product.A, product.K) {
			for j := range product.N {
				words = append(words, math.Float32bits(fusedDot(row, product.B[j:], product.N)))
			}
		}
		return packWords(words), nil
	}
	search, err := gpu.DecodeCosineTopK(input)
	if kernel != gpu.CosineTopK || err != nil || search.Dim < f.from {
		return f.Device.Do(kernel, input)
	}
	var scores []float32
	for v := range slices.Chunk(search.Vectors, search.Dim) {
		score := fusedDot(search.Query, v, 1)
		if score != 0 {
			score /= float32(math.Sqrt(float64(fusedDot(search.Query, search.Query, 1) * fusedDot(v, v, 1))))
		}
		scores = append(scores, score)
	}
	order := sequence(search.N, func(i uint32) uint32 { return i })
	slices.SortStableFunc(order, func(a, b uint32) int { return cmp.Compare(scores[b], scores[a]) })
	for _, i := range order[:search.K] {
		words = append(words, i, math.Float32bits(scores[i]))
	}
	return packWords(words), nil
}

// A device that fuses does floating-point work only for callers that accept a tolerance, even if it fuses only in the
// longest sums of a kernel.
func TestFusingDeviceRunsFloatsOnlyUnderATolerance(t *testing.T) {
	for _, from := range []int{1, 1024, 3072} {
		strict, err := withSelfTest(fusing{NewCPU(), from})
		if err != nil {
			t.Fatal(err)
		}
		if strict.Has(gpu.MatMul) || strict.Has(gpu.CosineTopK) || !strict.Has(gpu.MatMulInt8) || strict.Info().Inexact != "" {
			t.Errorf("fusing from %d terms, without a tolerance: %+v", from, strict.Info())
		}
		tolerant, err := selfTestedTolerantly(fusing{NewCPU(), from})
		if err != nil {
			t.Fatal(err)
		}
		if !tolerant.Has(gpu.MatMul) || !tolerant.Has(gpu.CosineTopK) || tolerant.Info().Inexact != "matmul.f32, cosine.topk" {
			t.Errorf("fusing from %d terms, with a tolerance: %+v", from, tolerant.Info())
		}
		if from == 1 {
			agreeOnShapes(t, tolerant)
		}
	}
}

func TestRegroupingShadersPassUnderATolerance(t *testing.T) {
	d := needs(t, OpenWebGPU, Options{Tolerant: true, Env: []string{regroupingEnvVar + "=1"}})
	if !d.Has(gpu.MatMul) || !d.Has(gpu.CosineTopK) || !d.Info().IsInexact(gpu.MatMul) {
		t.Errorf("self-test: %s", d.Info().SelfTest)
	}
}

// damaged changes the outputs of one kernel.
type damaged struct {
	Device
	kernel string
	change func(out []byte)
}

func (d damaged) Do(kernel string, input []byte) ([]byte, error) {
	out, err := d.Device.Do(kernel, input)
	if err == nil && kernel == d.kernel {
		d.change(out)
	}
	return out, err
}

func TestToleranceExcusesOnlyRounding(t *testing.T) {
	le := binary.LittleEndian
	add := func(x float32) func([]byte) {
		return func(out []byte) {
			last := out[len(out)-4:]
			le.PutUint32(last, math.Float32bits(math.Float32frombits(le.Uint32(last))+x))
		}
	}
	for name, d := range map[string]damaged{
		"a wrong sum":        {NewCPU(), gpu.MatMul, add(0.01)},
		"not a number":       {NewCPU(), gpu.MatMul, add(float32(math.NaN()))},
		"a wrong score":      {NewCPU(), gpu.CosineTopK, add(gpu.CosineTolerance)},
		"another vector":     {NewCPU(), gpu.CosineTopK, func(out []byte) { out[len(out)-8] ^= 1 }},
		"a repeated vector":  {NewCPU(), gpu.CosineTopK, func(out []byte) { copy(out[len(out)-8:], out) }},
		"an index too large": {NewCPU(), gpu.CosineTopK, func(out []byte) { le.PutUint32(out, math.MaxUint32) }},
	} {
		tested, err := selfTestedTolerantly(d)
		if err != nil {
			t.Fatal(err)
		}
		if tested.Info().Excluded != d.kernel || !strings.Contains(tested.Info().SelfTest, d.kernel) {
			t.Errorf("%s: self-test: %s", name, tested.Info().SelfTest)
		}
	}
}

// matches reports whether a device's output is right: equal to the reference's, or close if the device rounds differently.
func matches(inexact bool, k gpu.Kernel, input, got, want []byte) bool {
	return bytes.Equal(got, want) || inexact && k.Floats && k.Close(input, got, want)
}

func TestEveryFloatKernelHasATolerance(t *testing.T) {
	for _, k := range gpu.All() {
		input := k.Random(rand.New(rand.NewPCG(1, 1)), 100)
		want, _, _ := k.Reference(input)
		if k.Floats != (k.Close != nil) || k.Floats && (!k.Close(input, want, want) || k.Close(input, want[4:], want)) {
			t.Errorf("%s: Close must be set for floats only, accept the reference's output and refuse a shorter one", k.Name)
		}
	}
}

func selfTestedTolerantly(d Device) (Device, error) {
	return restricted(d, selfTest(d, Options{Tolerant: true}))
}
