package results

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// describeSeries returns the text alternative of a time series plot.
func describeSeries(series []Series) string {
	var out []string
	for _, s := range series {
		if len(s.Y) == 0 {
			out = append(out, s.Name+": no points")
			continue
		}
		high, low := 0, 0
		for i, y := range s.Y {
			if y > s.Y[high] {
				high = i
			}
			if y < s.Y[low] {
				low = i
			}
		}
		last := len(s.Y) - 1
		out = append(out, fmt.Sprintf("%s: %s at %s; lowest %s at %s; highest %s at %s; %s at the end", s.Name, Amount(s.Y[0], s.Unit), Span(s.At[0]),
			Amount(s.Y[low], s.Unit), Span(s.At[low]), Amount(s.Y[high], s.Unit), Span(s.At[high]), Amount(s.Y[last], s.Unit)))
	}
	return strings.Join(out, ". ") + "."
}

// describeDistributions returns the text alternative of a cumulative distribution plot.
func describeDistributions(ds []Distribution) string {
	var out []string
	for _, d := range ds {
		if len(d.Values) == 0 {
			out = append(out, d.Name+": nothing measured")
			continue
		}
		out = append(out, fmt.Sprintf("%s: %s of %s completed; half within %s, 99 %% within %s, the slowest in %s", explainMetric(d.Name).Label, Integer(d.Count), Integer(d.Total),
			Amount(d.At(0.5), d.Unit), Amount(d.At(0.99), d.Unit), Amount(d.At(1), d.Unit)))
	}
	return strings.Join(out, ". ") + "."
}

// describeTraffic returns the text alternative of the traffic chart.
func describeTraffic(rows []Traffic) string {
	var out []string
	for _, r := range rows {
		out = append(out, fmt.Sprintf("%s: %s in %s messages, %s lost", r.Kind, Bytes(r.Bytes), Integer(r.Messages), Bytes(r.Lost)))
	}
	return strings.Join(out, ". ") + "."
}

// describeFaults returns the text alternative of the lanes of faults.
func describeFaults(sums []FaultSum) string {
	if len(sums) == 0 {
		return "The time axis of a run without faults."
	}
	var out []string
	for _, s := range sums {
		out = append(out, fmt.Sprintf("%s: %s between %s and %s.", s.Kind, plural(s.Windows, "window"), Span(s.First), Span(s.Last)))
	}
	return strings.Join(out, " ")
}

// FaultSum is the combined effect of all windows of one fault kind.
type FaultSum struct {
	Kind        string
	Windows     int
	Idle        int // windows without effect
	Ahead       int // windows that had not begun when the run ended
	First, Last Seconds
	Effects     []Count
	Lasting     int // windows that never end
}

// SumFaults sums the windows by kind, ordered by each kind's first window. end is the virtual time at which the run
// ended.
func SumFaults(faults []Fault, end Seconds) (out []FaultSum) {
	for _, kind := range faultKinds(faults) {
		s := FaultSum{Kind: kind, First: -1}
		for _, f := range faults {
			if f.Kind != kind {
				continue
			}
			s.Windows++
			if f.lasts() {
				s.Lasting++
			}
			if s.First < 0 {
				s.First = f.Begin
			}
			s.First, s.Last = min(s.First, f.Begin), max(s.Last, f.End)
			switch {
			case f.Begin >= end:
				s.Ahead++
			case len(f.Effects) == 0:
				s.Idle++
			}
			for _, e := range f.Effects {
				i := slices.IndexFunc(s.Effects, func(c Count) bool { return c.Name == e.Name && c.Unit == e.Unit })
				if i < 0 {
					s.Effects = append(s.Effects, e)
				} else {
					s.Effects[i].N += e.N
				}
			}
		}
		out = append(out, s)
	}
	return out
}

// faultKinds lists the kinds in order of their first window.
func faultKinds(faults []Fault) (kinds []string) {
	for _, f := range slices.SortedStableFunc(slices.Values(faults), func(a, b Fault) int { return cmp.Compare(a.Begin, b.Begin) }) {
		if !slices.Contains(kinds, f.Kind) {
			kinds = append(kinds, f.Kind)
		}
	}
	return kinds
}

// Remark reports the windows that had no effect, or had not begun when the run was stopped.
func (s FaultSum) Remark() string {
	var out []string
	if s.Idle > 0 && len(s.Effects) > 0 {
		out = append(out, fmt.Sprintf("%d of %d windows did nothing", s.Idle, s.Windows))
	}
	if s.Lasting > 0 {
		out = append(out, fmt.Sprintf("%d of %d windows never ended", s.Lasting, s.Windows))
	}
	if s.Ahead > 0 {
		out = append(out, fmt.Sprintf("%d of %d windows had not begun", s.Ahead, s.Windows))
	}
	return strings.Join(out, ", ")
}
