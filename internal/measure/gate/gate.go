// Package gate decides whether a build's costs, such as delays and bytes, exceed an earlier build's by more than a limit.
// Both ci and bench use it.
//
// A cost at one seed is exact, but any change to a node's random choices gives another sample of it. So the builds are
// measured in pairs, each at a seed of its own, and the ratio of a cost is estimated with Wilcoxon's signed-rank test.
// A cost fails if its whole interval is beyond the limit. That estimate ignores up to 29 % of the samples, however bad they are,
// so a cost passes only if the ratio of its sums is within the limit too. In between, the gate takes more samples, and at last
// leaves the cost undecided.
package gate

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Confidence holds for all rows of all tables together, however often samples are added.
const Confidence = 0.95

const (
	maxLooks   = 3    // times that a table is evaluated, each with twice the samples
	leastValue = 1e-6 // stands in for 0, which has no ratio
)

// Gate compares two builds.
type Gate struct {
	Limit  *float64 // the share by which a cost may be worse; nil only reports the differences
	Tables int      // the number of calls of Run that share Confidence; 0 means 1
}

// Sampler measures both builds until it has n pairs of samples, and returns all that it has. Element i of a measure's
// Values is from pair i, and is either the result of Sample or Missing.
type Sampler func(n int) (before, after []results.Measure, err error)

// Missing marks a cost that a run did not have. Its pair is left out.
const Missing = 0

// Sample returns a measured cost as an element of a Sampler's values.
func Sample(cost float64) float64 { return max(cost, leastValue) }

// LeastSamples returns the fewest samples that give intervals for so many rows.
func (g Gate) LeastSamples(rows int) int {
	looks := maxLooks
	if g.Limit == nil {
		looks = 1
	}
	c := g.comparison(looks)
	return c.Least(make([]results.Measure, rows))
}

// comparison divides the error rate among the tables and the looks at each (Bonferroni).
func (g Gate) comparison(looks int) results.Comparison {
	return results.Comparison{Paired: true, Confidence: 1 - (1-Confidence)/float64(max(g.Tables, 1)*looks)}
}

// Run takes the first samples, and doubles them up to twice while they do not suffice, but not beyond most. label names
// pair i, as in "seed 7". If the sampler fails, Run returns its error with the table so far.
func (g Gate) Run(name string, first, most int, sample Sampler, label func(i int) string) (Table, error) {
	t := Table{Name: name}
	sizes := []int{min(first, most)}
	for g.Limit != nil && len(sizes) < maxLooks && slices.Max(sizes) < most {
		sizes = append(sizes, min(2*slices.Max(sizes), most))
	}
	for _, n := range sizes {
		before, after, err := sample(n)
		if err != nil {
			return t, err
		}
		t.Samples = n
		t.Rows = g.evaluate(g.comparison(len(sizes)), before, after, label)
		if !g.needsMore(t) {
			break
		}
	}
	return t, nil
}

// needsMore reports whether further samples may change a table's outcome.
func (g Gate) needsMore(t Table) bool {
	switch {
	case len(t.Rows) == 0:
		return false
	case !t.HasInterval():
		return true
	case t.Outcome() == results.Fail:
		return false
	}
	return slices.ContainsFunc(t.Rows, func(r Row) bool { return g.exceeds(r, r.Ratio) || g.exceeds(r, r.SumRatio) })
}

// exceeds reports whether a ratio of a row's cost is beyond the limit.
func (g Gate) exceeds(r Row, ratio float64) bool {
	return g.Limit != nil && r.worsening(ratio)-1 > *g.Limit
}

// evaluate returns a row for each cost that both builds have in some pair.
func (g Gate) evaluate(c results.Comparison, before, after []results.Measure, label func(int) string) (rows []Row) {
	var was, is []results.Measure
	var extremes []Extremes
	for _, a := range after {
		i := slices.IndexFunc(before, func(b results.Measure) bool { return b.Name == a.Name })
		if i < 0 {
			continue
		}
		b, a, pairs := completePairs(before[i], a)
		if len(pairs) > 0 {
			was = append(was, b)
			is = append(is, a)
			extremes = append(extremes, extremesOf(b, a, func(k int) string { return label(pairs[k]) }))
		}
	}
	if c.Compare(was, is) != nil { // no row in common
		return nil
	}
	for i, change := range c.Changes {
		row := Row{Change: change, Extremes: extremes[i]}
		row.Verdict = g.verdict(row)
		rows = append(rows, row)
	}
	return rows
}

// completePairs returns two measures for the rank test, with the pairs that lack no value, and the indices of those pairs.
func completePairs(before, after results.Measure) (was, is results.Measure, pairs []int) {
	was = results.Measure{Name: after.Name, Unit: after.Unit, Better: after.Better, Kind: results.Timed}
	is = was
	for i := range min(len(before.Values), len(after.Values)) {
		if before.Values[i] > Missing && after.Values[i] > Missing {
			was.Values = append(was.Values, before.Values[i])
			is.Values = append(is.Values, after.Values[i])
			pairs = append(pairs, i)
		}
	}
	return was, is, pairs
}

func (g Gate) verdict(r Row) Verdict {
	switch {
	case g.Limit != nil && r.Worse > *g.Limit:
		return Fail
	case g.exceeds(r, r.Ratio), g.exceeds(r, r.SumRatio) && r.isOneSided():
		return Undecided
	case r.What == results.Slower:
		return Worse
	case r.What == results.Faster:
		return Better
	case r.What == results.TooFew:
		return TooFew
	}
	return NoDifference
}
