package tasks

import (
	"encoding/binary"
	"math/bits"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Freivalds' test checks a claimed product C of A (m×k) and B (k×n) with a random vector r: it compares C·r with A·(B·r). That
// takes kn + mk + mn multiply-adds, where the product takes mkn. A right C always passes.
//
// If C is wrong, D = C − A·B has a row with an element d ≠ 0, say in column j, and C passes only if that row times r is 0. Whatever
// the other elements of r are, at most one value of r[j] makes it so, because d·x = y has at most one solution in the integers. Each
// r[j] is uniform among 2⁴² values, and no worker learns anything of r before it has signed. So C passes with a probability of at most
// 2⁻⁴², however many workers collude.
//
// The argument needs exact sums. Modulo 2⁶⁴, d·x = y has 2³¹ solutions for d = 2³¹, which a worker can choose, so even a vector of
// 64 bits would give only 2⁻³³. No sum here overflows, since a side is at most 2¹⁴: an element of B·r is below 2⁷·2⁴²·2¹⁴ = 2⁶³ in
// magnitude, and the two sides of the comparison are below 2⁸⁸, and are summed in 128 bits.

const (
	// integerProduct is the job that the test can check. Its input is m, k and n (u32), then A and B (i8), and its output is C (i32).
	integerProduct     = "matmul.i8"
	productHeaderBytes = 12
	maxTestedSide      = 1 << 14

	secretBits = 42
)

// product is the input of an integerProduct.
type product struct {
	m, k, n int
	a, b    []byte
}

// productOf parses the input of an integerProduct, and reports whether the test can check it. The operand is B, or nil if the
// input holds that.
func productOf(input, operand []byte) (p product, ok bool) {
	if len(input) < productHeaderBytes {
		return p, false
	}
	for i, side := range []*int{&p.m, &p.k, &p.n} {
		length := binary.LittleEndian.Uint32(input[4*i:])
		if length < 1 || length > maxTestedSide {
			return p, false
		}
		*side = int(length)
	}
	arrays := input[productHeaderBytes:]
	if len(arrays) < p.m*p.k {
		return p, false
	}
	p.a, p.b = arrays[:p.m*p.k], arrays[p.m*p.k:]
	if operand != nil {
		p.b = operand
	}
	return p, len(p.b) == p.k*p.n
}

// challenge is a secret vector r, with B·r.
type challenge struct{ r, br []int64 }

// newChallenge takes kn multiply-adds.
func (p product) newChallenge(secret *rand.Rand) *challenge {
	c := &challenge{r: make([]int64, p.n), br: make([]int64, p.k)}
	for j := range c.r {
		c.r[j] = secret.Int64N(1 << secretBits)
	}
	for i := range c.br {
		var sum int64
		for j, element := range p.b[i*p.n:][:p.n] {
			sum += int64(int8(element)) * c.r[j]
		}
		c.br[i] = sum
	}
	return c
}

// passes reports whether an output passes the test. It takes mk + mn multiply-adds.
func (p product) passes(c *challenge, output []byte) bool {
	if len(output) != 4*p.m*p.n {
		return false
	}
	for i := range p.m {
		var want, got int128
		for j, element := range p.a[i*p.k:][:p.k] {
			want = want.plusProduct(int64(int8(element)), c.br[j])
		}
		row := output[4*i*p.n:]
		for j, r := range c.r {
			got = got.plusProduct(int64(int32(binary.LittleEndian.Uint32(row[4*j:]))), r)
		}
		if got != want {
			return false
		}
	}
	return true
}

// int128 is an integer in two's complement.
type int128 struct{ high, low uint64 }

// plusProduct returns s + x·y.
func (s int128) plusProduct(x, y int64) int128 {
	high, low := bits.Mul64(uint64(x), uint64(y))
	high -= uint64(x>>63&y) + uint64(y>>63&x) // a negative factor was taken as 2⁶⁴ too large
	low, carry := bits.Add64(s.low, low, 0)
	return int128{s.high + high + carry, low}
}

// advanceFreivalds accepts a result that passes the test, and convicts the worker of one that does not.
func (ts *Tasks) advanceFreivalds(t *task, results []*attempt) {
	for _, a := range results {
		if ts.test(t, a.output) {
			ts.settle(t, a.output, byTest)
			return
		}
		ts.accuseByTest(a)
		ts.fail(a, false)
	}
	ts.request(t, 1-len(t.attempts), false)
}

// test runs the test on an output, and charges its work.
func (ts *Tasks) test(t *task, output []byte) bool {
	p, _ := productOf(t.spec.Input, t.operand.Data()) // SubmitFor has checked it
	work := p.m*p.k + p.m*p.n
	factor := rightFactor{t.job.Operand, p.k}
	c := ts.takeChallenge(factor)
	if c == nil {
		c = p.newChallenge(ts.rand())
		work += p.k * p.n
	}
	ts.out.Cost += time.Duration(work) * step.CostMultiplyAdd
	ts.note(step.TaskTested, t.id).N = int64(work)
	passes := p.passes(c, output)
	if passes && t.job.hasOperand() {
		ts.keepChallenge(factor, c)
	}
	return passes
}

// Tasks with the same operand share a challenge, which saves the largest part of the test. The bound still holds, as long as r
// stays secret. A right output passes with any r, so its verdict reveals nothing. That of a wrong one does, so a challenge is
// dropped at its first failure.

// maxChallenges is how many a node keeps, of at most 256 KiB each. They are never stored.
const maxChallenges = 64

// rightFactor identifies the matrix that an operand holds.
type rightFactor struct {
	operand hash
	rows    int
}

type keptChallenge struct {
	factor rightFactor
	*challenge
}

// takeChallenge removes and returns the challenge for a matrix, or nil.
func (ts *Tasks) takeChallenge(factor rightFactor) *challenge {
	i := slices.IndexFunc(ts.challenges, func(k keptChallenge) bool { return k.factor == factor })
	if i < 0 {
		return nil
	}
	c := ts.challenges[i].challenge
	ts.challenges = slices.Delete(ts.challenges, i, i+1)
	return c
}

func (ts *Tasks) keepChallenge(factor rightFactor, c *challenge) {
	if len(ts.challenges) == maxChallenges {
		ts.challenges = slices.Delete(ts.challenges, 0, 1)
	}
	ts.challenges = append(ts.challenges, keptChallenge{factor, c})
}
