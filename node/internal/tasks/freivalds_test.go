package tasks

import (
	"bytes"
	"encoding/binary"
	"math"
	"math/big"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// newProduct returns the input of a product whose elements come from a function.
func newProduct(m, k, n int, element func() byte) []byte {
	var input []byte
	for _, side := range []int{m, k, n} {
		input = binary.LittleEndian.AppendUint32(input, uint32(side))
	}
	for range m*k + k*n {
		input = append(input, element())
	}
	return input
}

func (p product) multiply() (output []byte) {
	for i := range p.m {
		for j := range p.n {
			var sum int32
			for x := range p.k {
				sum += int32(int8(p.a[i*p.k+x])) * int32(int8(p.b[x*p.n+j]))
			}
			output = binary.LittleEndian.AppendUint32(output, uint32(sum))
		}
	}
	return output
}

// largest is a source of the largest secret vector.
type largest struct{}

func (largest) Uint64() uint64 { return math.MaxUint64 }

func TestFreivaldsPassesRightProductsAtTheLimits(t *testing.T) {
	for _, element := range []byte{0x80, 0x7f} {
		for _, sides := range [][3]int{{1, 1, 1}, {2, 3, maxTestedSide}, {2, maxTestedSide, 3}, {maxTestedSide, 2, 2}} {
			p, ok := productOf(newProduct(sides[0], sides[1], sides[2], func() byte { return element }), nil)
			c := p.newChallenge(rand.New(largest{}))
			if !ok || c.r[0] != 1<<42-1 || !p.passes(c, p.multiply()) {
				t.Errorf("%v of %d: the right product fails, with a vector of %d", sides, int8(element), c.r[0])
			}
		}
	}
}

func TestFreivaldsFailsEveryFlippedBitAndWrongLength(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	p, _ := productOf(newProduct(3, 5, 4, func() byte { return byte(r.Uint32()) }), nil)
	right := p.multiply()
	for bit := range 8 * len(right) {
		wrong := bytes.Clone(right)
		wrong[bit/8] ^= 1 << (bit % 8)
		if c := p.newChallenge(r); p.passes(c, wrong) || !p.passes(c, right) {
			t.Errorf("bit %d: the wrong product passes, or the right one fails", bit)
		}
	}
	for _, wrong := range [][]byte{nil, right[4:], append(right, 0, 0, 0, 0)} {
		if p.passes(p.newChallenge(r), wrong) {
			t.Errorf("an output of %d bytes passes, want only one of %d", len(wrong), len(right))
		}
	}
}

// An error of 2³¹ times an element 2³³ of the vector is 0 modulo 2⁶⁴.
func TestFreivaldsDoesNotWrapAround(t *testing.T) {
	p, _ := productOf(newProduct(1, 1, 1, func() byte { return 0 }), nil)
	if p.passes(&challenge{r: []int64{1 << 33}, br: []int64{0}}, []byte{0, 0, 0, 0x80}) {
		t.Error("a wrong product passes")
	}
}

// Two shapes of one operand have their own challenges, and one that a wrong output has failed is not used again.
func TestChallengesAreKeptUntilTheyFail(t *testing.T) {
	b := []byte{1, 2, 3, 4, 5, 6}
	ts := &Tasks{out: new(step.Effects)}
	for i, c := range []struct {
		k, n, work int
		isWrong    bool
	}{{2, 3, 11, false}, {2, 3, 5, false}, {3, 2, 11, false}, {2, 3, 5, true}, {2, 3, 11, false}, {3, 2, 5, false}} {
		input := newProduct(1, c.k, c.n, func() byte { return 7 })
		copy(input[len(input)-len(b):], b)
		p, _ := productOf(input, nil)
		output := p.multiply()
		if c.isWrong {
			output[0]++
		}
		ts.out.Cost = 0
		passes := ts.test(&task{spec: Spec{Input: input}, job: job{Operand: hash{1}}}, output)
		if want := time.Duration(c.work) * step.CostMultiplyAdd; passes == c.isWrong || ts.out.Cost != want {
			t.Errorf("test %d: passes is %v at a cost of %v, want %v at %v", i, passes, ts.out.Cost, !c.isWrong, want)
		}
	}
}

func FuzzInt128(f *testing.F) {
	f.Add(int64(math.MinInt64), int64(math.MinInt64), int64(-1), int64(1))
	f.Add(int64(math.MaxInt64), int64(-128), int64(math.MinInt32), int64(1<<42))
	f.Fuzz(func(t *testing.T, a, b, c, d int64) {
		times := func(x, y int64) *big.Int { return new(big.Int).Mul(big.NewInt(x), big.NewInt(y)) }
		want := new(big.Int).Add(times(a, b), times(c, d))
		want.Mod(want, new(big.Int).Lsh(big.NewInt(1), 128))
		sum := int128{}.plusProduct(a, b).plusProduct(c, d)
		got := new(big.Int).SetBytes(binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, sum.high), sum.low))
		if got.Cmp(want) != 0 {
			t.Errorf("want %x, got %x", want, got)
		}
	})
}

func FuzzProduct(f *testing.F) {
	f.Add(newProduct(2, 3, 2, func() byte { return 200 }))
	f.Add(newProduct(2, 3, 2, func() byte { return 1 })[:14])
	f.Fuzz(func(t *testing.T, input []byte) {
		p, ok := productOf(input, nil)
		if ok && !p.passes(p.newChallenge(rand.New(rand.NewPCG(1, 2))), p.multiply()) {
			t.Error("the right product fails")
		}
	})
}

func BenchmarkFreivalds(b *testing.B) {
	r := rand.New(rand.NewPCG(1, 2))
	p, _ := productOf(newProduct(32, 768, 3072, func() byte { return byte(r.Uint32()) }), nil)
	output := p.multiply()
	for b.Loop() {
		p.passes(p.newChallenge(r), output)
	}
	b.ReportMetric(float64(b.Elapsed())/float64(b.N*(p.k*p.n+p.m*p.k+p.m*p.n)), "ns/multiply-add")
}
