package ci

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/results"
)

const (
	bytesSent   = "bytes sent"
	bytesStored = "bytes stored"

	lengthTolerance = 0.01 // by which two runs' virtual lengths may differ, if their traffic is to be compared
)

// pair holds the runs of both builds at one seed.
type pair struct {
	seed          uint64
	before, after *results.Record
}

// comparedDelays names the measures of delay. Builds are matched by name, so one whose meaning changes needs a new name.
func comparedDelays() []string {
	return []string{"delivery", "time to durable", "time until final", "time to settle"}
}

func performanceMetrics() (names []string) {
	for _, delay := range comparedDelays() {
		names = append(names, delay+" p50", delay+" p90", delay+" p99")
	}
	return append(names, bytesSent, bytesStored)
}

// add passes a benchmark through the gate. measure returns the pairs of the seeds with the indices from..to-1. An error says
// what else should have been compared.
func (p *performance) add(b benchmark, measure func(from, to int) ([]pair, error)) error {
	var pairs []pair
	var missing error
	// One seed above the least makes a slowdown significant even if a seed misses it narrowly.
	seeds := max(performanceSeeds, p.gate.LeastSamples(len(b.metrics)+len(comparedDelays()))+1)
	sample := func(n int) (before, after []results.Measure, err error) {
		more, err := measure(len(pairs), n)
		if err != nil {
			return nil, nil, err
		}
		pairs = append(pairs, more...)
		if slices.ContainsFunc(pairs, pair.modelsDiffer) {
			return nil, nil, fmt.Errorf("%w has another model of congestion", errEarlierBuild)
		}
		before, after, missing = p.costs(b, pairs)
		return before, after, nil
	}
	table, err := p.gate.Run(b.Arg, seeds, results.MaxRounds, sample, func(i int) string { return fmt.Sprint("seed ", pairs[i].seed) })
	if len(table.Rows) > 0 {
		p.tables = append(p.tables, table)
	}
	return cmp.Or(missing, err)
}

// costs returns what both builds measure alike in a benchmark. An error names a metric that this build has lost.
func (p *performance) costs(b benchmark, pairs []pair) (before, after []results.Measure, missing error) {
	for _, name := range b.metrics {
		s := collect(pairs, name, metricOf)
		switch {
		case !s.inBefore && !s.inAfter: // the scenario has no such work
		case !s.inBefore:
			p.skip(name, "the earlier build does not measure it")
		case !s.inBoth:
			missing = fmt.Errorf("only the earlier build has a value of %s", name)
		case name == bytesSent && slices.ContainsFunc(pairs, pair.lengthsDiffer):
			p.skip(name+" in "+b.Arg, "the builds run for different times; give the scenario a longer tail")
		default:
			before = append(before, s.before)
			after = append(after, s.after)
		}
	}
	// Percentiles cover only finished work, so a build that drops its slowest would seem faster.
	for _, delay := range comparedDelays() {
		s := collect(pairs, delay, finishedShare)
		if !slices.Equal(s.before.Values, s.after.Values) {
			s.before.Better, s.after.Better = "higher", "higher"
			before = append(before, s.before)
			after = append(after, s.after)
		}
	}
	return before, after, missing
}

// samples holds one metric at each seed. It is gate.Missing unless both builds have it.
type samples struct {
	before, after     results.Measure
	inBefore, inAfter bool // the build has it at any seed
	inBoth            bool // both have it at some seed
}

func collect(pairs []pair, name string, read func(*results.Record, string) (results.Metric, bool)) (s samples) {
	extend := func(row *results.Measure, m results.Metric) {
		row.Name, row.Unit = m.Name, m.Unit
		row.Values = append(row.Values, gate.Sample(m.Value))
	}
	for _, p := range pairs {
		was, inBefore := read(p.before, name)
		is, inAfter := read(p.after, name)
		s.inBefore = s.inBefore || inBefore
		s.inAfter = s.inAfter || inAfter
		if !inBefore || !inAfter {
			s.before.Values = append(s.before.Values, gate.Missing)
			s.after.Values = append(s.after.Values, gate.Missing)
			continue
		}
		s.inBoth = true
		extend(&s.before, was)
		extend(&s.after, is)
	}
	return s
}

// metricOf finds a metric of the run or of one of its checkers.
func metricOf(r *results.Record, name string) (results.Metric, bool) {
	sent := results.Metric{Name: bytesSent, Unit: "B"}
	for _, t := range r.Traffic {
		sent.Value += float64(t.Bytes)
	}
	all := append([]results.Metric{sent}, r.Metrics...)
	for _, v := range r.Verdicts {
		all = append(all, v.Metrics...)
	}
	i := slices.IndexFunc(all, func(m results.Metric) bool { return m.Name == name })
	if i < 0 {
		return results.Metric{}, false
	}
	return all[i], true
}

// finishedShare returns how much of the work behind a delay finished, of that which has no excuse.
func finishedShare(r *results.Record, delay string) (results.Metric, bool) {
	d, _ := r.Delay(delay)
	due := d.Asked - d.Excused
	if due == 0 {
		return results.Metric{}, false
	}
	return results.Metric{Name: delay + ", finished", Value: float64(d.Finished) / float64(due), Unit: "share"}, true
}

// lengthsDiffer reports whether one run had more time for idle traffic. A build's timeouts set its quiescent period.
func (p pair) lengthsDiffer() bool {
	return math.Abs(float64(p.after.Virtual-p.before.Virtual)) > lengthTolerance*float64(p.before.Virtual)
}

// modelsDiffer reports whether the builds simulate congestion differently, as v0.3 and v0.4 do.
func (p pair) modelsDiffer() bool {
	return settingOf(p.after, "congestion") == "on" && settingOf(p.before, "transport") != settingOf(p.after, "transport")
}

func settingOf(r *results.Record, name string) string {
	for _, s := range r.Settings {
		if s.Name == name {
			return s.Value
		}
	}
	return ""
}
