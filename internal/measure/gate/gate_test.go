package gate

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// scaled returns a sampler of one cost, which varies far more by seed than by build. factor gives the later build's ratio.
func scaled(better string, factor func(seed int) float64) Sampler {
	return func(n int) (_, _ []results.Measure, _ error) {
		was := results.Measure{Name: "delay", Unit: "s", Better: better}
		is := was
		for seed := range n {
			was.Values = append(was.Values, float64(1+seed))
			is.Values = append(is.Values, float64(1+seed)*factor(seed))
		}
		return []results.Measure{was}, []results.Measure{is}, nil
	}
}

func cycle(factors ...float64) func(int) float64 {
	return func(seed int) float64 { return factors[seed%len(factors)] }
}

func seedName(i int) string { return fmt.Sprint("seed ", i) }

func TestVerdicts(t *testing.T) {
	unlucky := func(seed int) float64 {
		if seed < 6 {
			return 2
		}
		return 1
	}
	for name, c := range map[string]struct {
		sample  Sampler
		most    int
		want    Verdict
		samples int
	}{
		"equal":                     {scaled("lower", cycle(1)), 100, NoDifference, 12},
		"within the limit":          {scaled("lower", cycle(1.2)), 100, Worse, 12},
		"beyond the limit":          {scaled("lower", cycle(1.3)), 100, Fail, 12},
		"faster":                    {scaled("lower", cycle(0.5)), 100, Better, 12},
		"less finished":             {scaled("higher", cycle(0.5)), 100, Fail, 12},
		"less finished at times":    {scaled("higher", cycle(0.25, 1.5, 0.5, 1)), 100, Undecided, 48},
		"slower at two of three":    {scaled("lower", cycle(4, 4, 1)), 100, Fail, 24},
		"slower at the first seeds": {scaled("lower", unlucky), 100, NoDifference, 24},
		"near the limit":            {scaled("lower", cycle(0.8, 1.3, 2.1)), 100, Undecided, 48},
		"stalls at one of six":      {scaled("lower", cycle(1, 1, 100, 1, 1, 1)), 100, Undecided, 48},
		"none finished at times":    {scaled("higher", cycle(1, 1, 1, 1e-6)), 100, Undecided, 48},
		"no more seeds":             {scaled("lower", cycle(4)), 1, Undecided, 1},
		"missing at some seeds":     {scaled("lower", cycle(2, 2, 2, Missing)), 100, Fail, 12},
	} {
		table, err := Gate{Limit: new(0.25)}.Run("s", 12, c.most, c.sample, seedName)
		if err != nil || len(table.With(c.want)) != 1 || table.Samples != c.samples {
			t.Errorf("%s: want %q after %d samples, got %d (%v):\n%s", name, c.want, c.samples, table.Samples, err, table)
		}
		table, err = Gate{}.Run("s", 12, c.most, c.sample, seedName)
		if err != nil || table.Outcome() != results.Pass || table.Samples > 12 {
			t.Errorf("%s, without a limit: %d samples (%v):\n%s", name, table.Samples, err, table)
		}
	}
}

// TestEqualBuildsPass uses noise with which a single seed would exceed the limit in three of ten comparisons.
func TestEqualBuildsPass(t *testing.T) {
	extended := 0
	for trial := range uint64(100) {
		noise := func(seed int) float64 {
			return math.Exp(0.43 * rand.New(rand.NewPCG(trial, uint64(seed))).NormFloat64())
		}
		table, err := Gate{Limit: new(0.25)}.Run("s", 12, 100, scaled("lower", noise), seedName)
		if err != nil || table.Outcome() != results.Pass {
			t.Errorf("trial %d (%v):\n%s", trial, err, table)
		}
		if table.Samples > 12 {
			extended++
		}
	}
	if extended == 0 {
		t.Error("no trial needed more samples")
	}
}

func TestTooFewSamplesAreDoubled(t *testing.T) {
	table, err := Gate{Limit: new(0.25)}.Run("s", 4, 100, scaled("lower", cycle(1)), seedName)
	if err != nil || table.Samples != 8 || !table.HasInterval() {
		t.Errorf("%d samples (%v):\n%s", table.Samples, err, table)
	}
}

func TestErrorKeepsTheTable(t *testing.T) {
	stopped := errors.New("stopped")
	g := Gate{Limit: new(0.25)}
	table, err := g.Run("s", 12, 100, func(n int) (_, _ []results.Measure, _ error) {
		if n > 12 {
			return nil, nil, stopped
		}
		return scaled("lower", cycle(4, 4, 1))(n)
	}, seedName)
	summary := g.Summary([]Table{table}, "old", "seed")
	if err != stopped || table.Outcome() != results.Unknown || !strings.Contains(summary, "by more than 25 %, and 1 undecided (12 seeds") {
		t.Errorf("%v: %s\n%s", err, summary, table)
	}
}

// stalling returns a sampler of a delay with some noise. It is 100 times as long at a random share of each build's seeds.
// first is the first seed at which the later build stalls.
func stalling(trial uint64, before, after float64) (sample Sampler, first int) {
	const most = 48
	random := rand.New(rand.NewPCG(trial, 1))
	values := func(share float64) (v []float64) {
		for range most {
			delay := math.Exp(0.1 * random.NormFloat64())
			if random.Float64() < share {
				delay *= 100
			}
			v = append(v, delay)
		}
		return v
	}
	was, is := values(before), values(after)
	return func(n int) (_, _ []results.Measure, _ error) {
		return []results.Measure{{Name: "delay", Unit: "s", Values: was[:n]}}, []results.Measure{{Name: "delay", Unit: "s", Values: is[:n]}}, nil
	}, slices.IndexFunc(append(is, 100), func(delay float64) bool { return delay > 10 })
}

// TestAMinorityOfFarWorseSeedsIsNoPass checks that a gate passes only if none of its first seeds shows the stall.
func TestAMinorityOfFarWorseSeedsIsNoPass(t *testing.T) {
	slow.Skip(t)
	g := Gate{Limit: new(0.25), Tables: 7}
	for share, mostPasses := range map[float64]int{0.25: 8, 0.1: 40} { // 3 and 28 are expected
		passes := 0
		for trial := range uint64(100) {
			sample, first := stalling(trial, 0, share)
			table, err := g.Run("s", 12, 100, sample, seedName)
			passed := table.Outcome() == results.Pass
			if err != nil || passed != (first >= 12) {
				t.Fatalf("share %v, trial %d, first stall at seed %d (%v):\n%s", share, trial, first, err, table)
			}
			if passed {
				passes++
			} else if worst := table.Rows[0].Worst; worst.Ratio() < 50 || !strings.Contains(table.String(), "worst at "+worst.Label+": ") {
				t.Fatalf("share %v, trial %d does not show its worst seed:\n%s", share, trial, table)
			}
		}
		t.Logf("stalls at a share of %v: %d of 100 gates pass", share, passes)
		if passes > mostPasses {
			t.Errorf("want at most %d", mostPasses)
		}
	}
}

// TestStallsOfBothBuilds checks that stalls of the earlier build excuse as many in the later one, but not far more.
func TestStallsOfBothBuilds(t *testing.T) {
	for _, c := range []struct {
		before, after float64
		least, most   int
	}{{0.25, 0.25, 35, 40}, {0.02, 0.25, 0, 6}} {
		passes := 0
		for trial := range uint64(40) {
			sample, _ := stalling(trial, c.before, c.after)
			table, _ := Gate{Limit: new(0.25), Tables: 7}.Run("s", 12, 100, sample, seedName)
			if table.Outcome() == results.Pass {
				passes++
			}
		}
		t.Logf("stalls at shares of %v and %v: %d of 40 gates pass", c.before, c.after, passes)
		if passes < c.least || passes > c.most {
			t.Errorf("want %d to %d", c.least, c.most)
		}
	}
}
