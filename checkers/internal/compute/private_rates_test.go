package compute

import (
	"math"
	"math/rand/v2"
	"testing"
)

func TestCollusionMatchesTheLiterature(t *testing.T) {
	for _, c := range []struct {
		m       int
		f, want float64
	}{{1, 0.1, 0.1}, {2, 0.01, 3e-4}, {2, 0.1, 2.8e-2}, {3, 0.1, 8.6e-3}, {3, 0.2, 5.8e-2}, {5, 0.01, 1.2e-8}, {5, 0.2, 2e-2}, {4, 0.5, 0.5}} {
		if got := collusion(c.m, c.f); math.Abs(got/c.want-1) > 0.03 {
			t.Errorf("a quorum of %d at a share of %g: got %g, want %g", c.m, c.f, got, c.want)
		}
	}
}

// rejections counts the runs of 400 trials in which a test rejects its hypothesis, if the true probabilities are a
// multiple of the stated ones. These vary with the outcome before.
func rejections(add func(*trials, bool, float64), multiple, odds float64) (n int) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		var test trials
		yes := false
		for range 400 {
			p := 0.2
			if yes {
				p = 0.3
			}
			yes = r.Float64() < multiple*p
			add(&test, yes, p)
		}
		if test.rejected(odds) {
			n++
		}
	}
	return n
}

func TestTrials(t *testing.T) {
	for _, c := range []struct {
		name           string
		add            func(*trials, bool, float64)
		multiple, odds float64
		least, most    int
	}{
		{"at least, and true", (*trials).atLeast, 1, 20, 0, 25},
		{"at least, and exceeded", (*trials).atLeast, 2, 20, 0, 0},
		{"at least, but a quarter", (*trials).atLeast, 0.25, oddsPerTest, 475, 500},
		{"at most, and true", (*trials).atMost, 1, 20, 0, 25},
		{"at most, and not reached", (*trials).atMost, 0.5, 20, 0, 0},
		{"at most, but double", (*trials).atMost, 2, oddsPerTest, 475, 500},
	} {
		if n := rejections(c.add, c.multiple, c.odds); n < c.least || n > c.most {
			t.Errorf("%s: %d of 500 runs were rejected, want %d to %d", c.name, n, c.least, c.most)
		}
	}
}

// The checker adds most audited results after the unaudited ones, so a product must survive any order.
func TestTrialsDoNotOverflow(t *testing.T) {
	var test trials
	for i := range 100_000 {
		test.atLeast(i >= 80_000, 0.2)
	}
	if test.rejected(oddsPerTest) {
		t.Errorf("%d of %d were rejected at a rate of 0.2", test.yes, test.n)
	}
}

func TestUnauditedResultsNeeded(t *testing.T) {
	var test trials
	for !test.rejected(oddsPerTest) {
		test.atLeast(false, 0.2)
	}
	if test.n < 75 || test.n > 85 {
		t.Errorf("it takes %d unaudited results; the docs say about 80", test.n)
	}
}
