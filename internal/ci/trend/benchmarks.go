package trend

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// confidence is that of bench --compare against a baseline.
const confidence = 0.99

// benchmark is one benchmark on one machine. Times of different machines never share a line.
type benchmark struct {
	Name, Machine string
	Changes       []change // from each result to the next, newest first
	Charts        []*chart // of the rows that vary
	Steady        []steady // the counts that never changed, and the rows with one result
	Digests       []string // the commits at which some digest changed

	saved []*savedBaseline // by column; nil where it was not measured
}

type change struct{ Commit, Subject, Row, Before, After, What, Class string }

type steady struct{ Row, Value string }

// groupBenchmarks keeps the latest result of each benchmark, machine and column.
func (r *Results) groupBenchmarks(columns []*column) (all []*benchmark, notes []string) {
	first := map[*benchmark]*results.Baseline{}
	for _, s := range slices.SortedStableFunc(slices.Values(r.baselines), func(a, b savedBaseline) int { return b.made.Compare(a.made) }) {
		at := indexOf(columns, s.origin)
		if at < 0 {
			continue
		}
		i := slices.IndexFunc(all, func(b *benchmark) bool { return b.Name == s.Benchmark && sameMachine(*first[b], s.Baseline) })
		if i < 0 {
			i = len(all)
			all = append(all, &benchmark{Name: s.Benchmark, Machine: describeMachine(&s.Baseline), saved: make([]*savedBaseline, len(columns))})
			first[all[i]] = &s.Baseline
		}
		later := all[i].saved[at]
		if later == nil {
			all[i].saved[at] = &s
		} else if !later.made.Equal(s.made) { // and not merely a copy
			notes = append(notes, fmt.Sprintf("%s: %s at %s was measured again in %s", s.file, s.Benchmark, columns[at].Label(), later.file))
		}
	}
	slices.SortStableFunc(all, func(a, b *benchmark) int { return cmp.Or(cmp.Compare(a.Name, b.Name), b.results()-a.results()) })
	return all, notes
}

// results returns the number of columns at which the benchmark was measured.
func (b *benchmark) results() int {
	return len(slices.DeleteFunc(slices.Clone(b.saved), func(s *savedBaseline) bool { return s == nil }))
}

// sameMachine is Baseline.SameMachine, except that unknown CPUs count as one model.
func sameMachine(a, b results.Baseline) bool {
	a.Machine.CPU = cmp.Or(a.Machine.CPU, unknownCPU)
	b.Machine.CPU = cmp.Or(b.Machine.CPU, unknownCPU)
	return a.SameMachine(&b) == ""
}

const unknownCPU = "an unknown CPU"

func describeMachine(b *results.Baseline) string {
	text := fmt.Sprintf("%s, %s, %s", cmp.Or(b.Machine.CPU, unknownCPU), plural.Count(b.Machine.Cores, "core"), b.Build.Target)
	if b.Machine.Memory > 0 {
		text += ", " + results.Bytes(b.Machine.Memory)
	}
	return text
}

// rowKey identifies a line. A row that changes its kind or unit begins another.
type rowKey struct {
	name, unit string
	kind       results.Kind
}

// draw fills in the benchmark from its results.
func (b *benchmark) draw(columns []*column) {
	var charts []*chart
	byRow := map[rowKey]*chart{}
	var previous *savedBaseline
	for at, s := range b.saved {
		if s == nil {
			continue
		}
		classes := b.compare(previous, s, columns[at])
		previous = s
		for _, m := range s.Rows {
			if m.Kind == results.Hashed {
				continue
			}
			key := rowKey{m.Name, m.Unit, m.Kind}
			if byRow[key] == nil {
				byRow[key] = &chart{Title: m.Name, unit: m.Unit}
				charts = append(charts, byRow[key])
			}
			p := pointOf(at, m.Values)
			p.Class = classes[m.Name]
			if !m.Kind.Exact() {
				p.remark = fmt.Sprintf("%s, load %.1f", plural.Count(len(m.Values), "round"), s.Load)
			}
			byRow[key].points = append(byRow[key].points, p)
		}
	}
	for _, c := range charts {
		if slices.ContainsFunc(c.points, func(p point) bool { return p.value != c.points[0].value }) {
			c.layOut(columns)
			b.Charts = append(b.Charts, c)
		} else {
			b.Steady = append(b.Steady, steady{c.Title, amount(c.points[0].value, c.unit)})
		}
	}
}

// compare records what changed between two results, and returns the class of each row that did.
func (b *benchmark) compare(before, after *savedBaseline, at *column) (classes map[string]string) {
	c := results.Comparison{Confidence: confidence}
	if before == nil {
		return nil
	}
	err := c.Compare(before.Rows, after.Rows)
	if err != nil { // no row in common
		return nil
	}
	classes = map[string]string{}
	var changes []change
	for _, x := range c.Changes {
		class := "odd"
		switch x.What {
		case results.Slower, results.Larger:
			class = "fail"
		case results.Faster, results.Smaller:
			class = "pass"
		case results.OtherCount:
		default:
			continue
		}
		if x.Kind == results.Hashed {
			b.Digests = slices.Compact(append(b.Digests, at.Label()))
			continue
		}
		classes[x.Name] = class
		what := string(x.What)
		if x.Before != 0 {
			what += fmt.Sprintf(", %+.1f %%", 100*(x.After/x.Before-1))
		}
		changes = append(changes, change{at.Label(), at.Subject, x.Name, amount(x.Before, x.Unit), amount(x.After, x.Unit), what, class})
	}
	b.Changes = append(changes, b.Changes...)
	return classes
}
