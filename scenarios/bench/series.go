package bench

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Series holds the rounds that have been measured, and can add more.
type Series struct {
	Rounds

	// Seed is the benchmark's --seed, and Stride the number of seeds that it uses from there. Unless Stride is 0, each round
	// goes on to new seeds, and only the first round's counts and digests are kept.
	Seed, Stride uint64

	builds []buildRounds
	done   int
}

// buildRounds is what the rounds of one build have measured.
type buildRounds struct {
	rows, costs []results.Measure
	first       Result   // the table of the first round
	bounds      []string // see SavedRows.LowerBounds
}

// Len returns the number of rounds so far.
func (s *Series) Len() int { return s.done }

// Label names a round, counted from 0, by its seeds if it has its own.
func (s *Series) Label(round int) string {
	first := s.seedOf(round)
	switch s.Stride {
	case 0:
		return fmt.Sprint("round ", round+1)
	case 1:
		return fmt.Sprint("seed ", first)
	}
	return fmt.Sprintf("seeds %d to %d", first, first+s.Stride-1)
}

// seedOf returns the first seed of a round.
func (s *Series) seedOf(round int) uint64 { return s.Seed + uint64(round)*s.Stride }

// Extend adds rounds until there are n. Two builds alternate as A B B A A B B A …, so that drift affects both equally and
// each goes first equally often.
func (s *Series) Extend(ctx context.Context, n int) error {
	dir, err := os.MkdirTemp("", "lgos-sim-bench-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if s.done == 0 {
		s.builds = make([]buildRounds, len(s.Binaries))
	}
	for ; s.done < n; s.done++ {
		for turn := range s.Binaries {
			i := turn
			if s.done%2 == 1 {
				i = len(s.Binaries) - 1 - turn
			}
			err = s.measure(ctx, i, filepath.Join(dir, fmt.Sprintf("%d-%d.json", s.done, i)))
			if err != nil {
				return fmt.Errorf("round %d of %s: %w", s.done+1, s.Binaries[i], err)
			}
			if s.done == 0 && i == 0 && s.First != nil {
				if err := s.First(s.builds[0].rows); err != nil {
					return err
				}
			}
			if s.Progress != nil {
				s.Progress(fmt.Sprintf("round %d of %d, %s", s.done+1, n, s.Binaries[i]))
			}
		}
	}
	return nil
}

// measure adds the current round of a build, which writes its table to file.
func (s *Series) measure(ctx context.Context, build int, file string) error {
	other := s.Saved
	if build > 0 {
		other = s.builds[0].rows
	}
	args := slices.Concat(s.Args, transportFlags(other, s.Args))
	newSeed := s.Stride > 0 && s.done > 0
	if newSeed {
		args = append(args, fmt.Sprint("--seed=", s.seedOf(s.done)))
	}
	text, err := runBenchmark(ctx, s.Binaries[build], s.Benchmark, args, file)
	if err != nil {
		return err
	}
	t, err := readTable(s.Benchmark, text)
	if err != nil {
		return err
	}
	if seeded, ok := t.(seededTable); ok && newSeed {
		seeded.renumberSeeds(s.Seed)
	}
	rows, err := uniqueMeasures(t)
	if err != nil {
		return err
	}
	b := &s.builds[build]
	if s.done == 0 {
		b.first = t
	}
	b.bounds = appendLowerBounds(b.bounds, rows)
	b.costs = appendSamples(b.costs, costsOf(rows), s.done)
	if newSeed {
		appendNoisy(b.rows, rows)
		return nil
	}
	b.rows, err = appendRound(b.rows, rows, s.done)
	return err
}

// appendNoisy adds the times and memory of a round at other seeds, which may lack a row: a load curve can end earlier.
func appendNoisy(rows, round []results.Measure) {
	for i := range rows {
		if r := &rows[i]; !r.Kind.Exact() {
			value, _ := leastValue(round, r.Name) // or gate.Missing
			r.Values = append(r.Values, value)
		}
	}
}

// appendSamples adds a round's costs to those of the n earlier rounds.
func appendSamples(costs, round []results.Measure, n int) []results.Measure {
	for _, m := range round {
		if _, known := leastValue(costs, m.Name); !known {
			m.Values = slices.Repeat([]float64{gate.Missing}, n)
			costs = append(costs, m)
		}
	}
	for i := range costs {
		value, _ := leastValue(round, costs[i].Name) // or gate.Missing
		costs[i].Values = append(costs[i].Values, value)
	}
	return costs
}

// Rows returns a build's measures, without the times and memory that some round lacks.
func (s *Series) Rows(build int) []results.Measure {
	return slices.DeleteFunc(slices.Clone(s.builds[build].rows), func(m results.Measure) bool {
		return !m.Kind.Exact() && slices.Contains(m.Values, gate.Missing)
	})
}

// Costs returns a build's virtual delays, bytes and finished work, with a value for each round. It is 0 where a round has none.
func (s *Series) Costs(build int) []results.Measure { return slices.Clone(s.builds[build].costs) }

// Measured returns a build's rows and costs together.
func (s *Series) Measured(build int) SavedRows {
	return SavedRows{Rows: s.Rows(build), Costs: s.Costs(build), LowerBounds: slices.Clone(s.builds[build].bounds)}
}

// Times returns a build's CPU and wall times in the same form.
func (s *Series) Times(build int) []results.Measure {
	return slices.DeleteFunc(slices.Clone(s.builds[build].rows), func(m results.Measure) bool { return m.Kind != results.Timed })
}

// seededTable is the table of a benchmark whose rows are named after their seeds.
type seededTable interface {
	// renumberSeeds shifts the seeds so that they begin at first, which gives the rows of all rounds the same names.
	renumberSeeds(first uint64)
}

func (t *GossipTable) renumberSeeds(first uint64) {
	for i := range slices.Backward(t.Rows) {
		t.Rows[i].Seed += first - t.Rows[0].Seed
	}
}

func (t *TasksTable) renumberSeeds(first uint64) {
	for _, row := range t.Rows {
		for i := range row.Runs {
			row.Runs[i].Seed = first + uint64(i)
		}
	}
}

func (t *ScaleTable) renumberSeeds(first uint64) { t.Seed = first }
