package gpu

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestRoundedProducts(t *testing.T) {
	const x = 1 + 0x1p-12 // its square needs 25 bits
	for _, c := range []struct {
		a, b              []float32
		exact, fma, split float32
	}{
		{[]float32{-1, x}, []float32{1, x}, 0x1p-11, 0x1p-11 + 0x1p-24, 0x1p-11},
		{[]float32{0x1p12, 1, 1, 1}, []float32{0x1p12, 1, 1, 1}, 0x1p24, 0x1p24, 0x1p24 + 2},
	} {
		input := slices.Concat(encodeWords([]uint32{1, uint32(len(c.a)), 1}), EncodeFloats(c.a), EncodeFloats(c.b))
		exact, _, _ := matMul(taskLimits).Reference(input)
		fma, _ := RoundedProduct(RoundingFMA, input)
		split, _ := RoundedProduct(RoundingSplit, input)
		if got, want := DecodeFloats(slices.Concat(exact, fma, split)), []float32{c.exact, c.fma, c.split}; !slices.Equal(got, want) {
			t.Errorf("%v times %v: want %v, got %v", c.a, c.b, want, got)
		}
	}
	k, r := matMul(taskLimits), rand.New(rand.NewPCG(1, 1))
	for _, rounding := range Roundings() {
		input := k.Random(r, 3000)
		want, _, _ := k.Reference(input)
		if got, err := RoundedProduct(rounding, input); err != nil || !k.Close(input, got, want) {
			t.Errorf("%s is not within the rounding that WGSL allows (error: %v)", rounding, err)
		}
	}
}
