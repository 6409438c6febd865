package results

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// Comparison compares two builds on one benchmark.
type Comparison struct {
	Benchmark     string
	Before, After string // names of the builds
	Paired        bool   // the rounds were interleaved, so round i of both forms a pair
	Informs       bool   // timings are informational only, because the rounds were not interleaved
	CountsOnly    bool   // the timings are from different machines
	Confidence    float64
	Remarks       []string

	Changes               []Change // rows that both builds have, in the order of After
	OnlyBefore, OnlyAfter []string // names of rows that only one build has
}

// Change is the comparison of one measure.
type Change struct {
	Name, Unit    string
	Kind          Kind
	Before, After float64 // medians over the rounds
	Was, Is       string  // a digest's values
	Ratio         float64 // after/before, for times and memory
	Low, High     float64 // confidence interval of the ratio, simultaneous for all rows; 0 if there are too few rounds
	Sees          float64 // smallest relative change that would be detected with 80 % power
	Worse         float64 // lower confidence bound on the relative regression; 0 if not significant
	What          What
	Better        string // as in Measure
}

// What is the verdict on one measure.
type What string

const (
	Slower       What = "slower"
	Faster       What = "faster"
	Larger       What = "larger"
	Smaller      What = "smaller"
	NoDifference What = "no difference seen"
	TooFew       What = "too few rounds"
	SameCount    What = "same count"
	OtherCount   What = "different count"
	Varies       What = "varies by itself" // a count that differs between rounds of one build
)

// Against prepares a comparison with a saved baseline, whose timings are from another machine or another time.
func (c *Comparison) Against(saved, now *Baseline) {
	c.Paired, c.Informs = false, true
	if why := saved.SameMachine(now); why != "" {
		c.CountsOnly = true
		c.Remarks = append(c.Remarks, "timings and memory are not comparable, and only counts are compared: the baseline is from another machine ("+why+")")
	} else {
		c.Remarks = append(c.Remarks, fmt.Sprintf("the baseline was measured separately (%s, load %.1f): the ratio includes changes in the machine's load, so timings are only indicative; compare with a revision for a verdict", saved.Made, saved.Load))
		if a, b := saved.Machine.Kernel, now.Machine.Kernel; a != b {
			c.Remarks = append(c.Remarks, fmt.Sprintf("its kernel was %s and is %s", a, b))
		}
		if a, b := saved.Build.Go, now.Build.Go; a != b {
			c.Remarks = append(c.Remarks, fmt.Sprintf("it was built by %s, this by %s", a, b))
		}
	}
	if saved.Build.Commit != "" {
		c.Before += " of " + saved.Build.Commit[:7]
	}
}

// Compare compares the rows of two builds. Times and memory use rank tests, each at confidence 1-(1-Confidence)/rows
// (Bonferroni), so that with the given confidence no row of two equal builds is called different. It returns an error
// if the builds have no row in common.
func (c *Comparison) Compare(before, after []Measure) error {
	was := map[string]*Measure{}
	for i := range before {
		was[before[i].Name] = &before[i]
	}
	shared, noisy := map[string]bool{}, 0
	for i := range after {
		a := &after[i]
		b := was[a.Name]
		switch {
		case b == nil || b.Kind != a.Kind || b.Unit != a.Unit || b.Better != a.Better && a.Better != "":
			c.OnlyAfter = append(c.OnlyAfter, a.Name)
			continue
		case !a.Kind.Exact() && !c.CountsOnly:
			noisy++
		}
		shared[a.Name] = true
	}
	for _, b := range before {
		if !shared[b.Name] {
			c.OnlyBefore = append(c.OnlyBefore, b.Name)
		}
	}
	if len(shared) == 0 {
		return fmt.Errorf("%s and %s have no row in common: %s, and %s", c.Before, c.After, firstNames(c.OnlyBefore), firstNames(c.OnlyAfter))
	}
	for i := range after {
		a := &after[i]
		if !shared[a.Name] || c.CountsOnly && !a.Kind.Exact() {
			continue
		}
		row := Change{Name: a.Name, Unit: a.Unit, Kind: a.Kind, Better: a.Better}
		if a.Kind.Exact() {
			row.exact(was[a.Name], a)
		} else {
			row.noisy(was[a.Name], a, c.Paired, c.alpha(noisy))
		}
		c.Changes = append(c.Changes, row)
	}
	return nil
}

// alpha returns the false-positive rate allowed for each of the given number of rows.
func (c *Comparison) alpha(rows int) float64 { return (1 - c.Confidence) / float64(max(1, rows)) }

// Least returns the fewest interleaved rounds that can give a significant result for these rows. With fewer, even
// rounds that all agree happen by chance too often.
func (c *Comparison) Least(rows []Measure) int {
	noisy := 0
	for _, r := range rows {
		if !r.Kind.Exact() {
			noisy++
		}
	}
	n := 1
	for math.Pow(2, -float64(n)) > c.alpha(noisy)/2 {
		n++
	}
	return n
}

// Count returns the number of rows with the given verdict.
func (c *Comparison) Count(w What) int {
	n := 0
	for _, r := range c.Changes {
		if r.What == w {
			n++
		}
	}
	return n
}

// exact compares a deterministic measure.
func (r *Change) exact(before, after *Measure) {
	r.Was, r.Is, r.What = before.Text, after.Text, SameCount
	if r.Kind == Counted {
		r.Before, r.After = medianOf(before.Values), medianOf(after.Values)
	}
	switch {
	case varies(before.Values) || varies(after.Values):
		r.What = Varies
	case r.Was != r.Is || r.Before != r.After:
		r.What = OtherCount
	}
}

// noisy compares a noisy measure on a log scale, where a shift is a ratio.
func (r *Change) noisy(before, after *Measure, paired bool, alpha float64) {
	r.Before, r.After, r.What = medianOf(before.Values), medianOf(after.Values), TooFew
	estimate := unpairedShift
	if paired {
		estimate = pairedShift
	}
	s := estimate(logs(before.Values), logs(after.Values), alpha)
	r.Ratio = math.Exp(s.Mid)
	if !s.Exact {
		return
	}
	r.Low, r.High, r.Sees = math.Exp(s.Low), math.Exp(s.High), math.Expm1(s.Sees())
	worse, better := Slower, Faster
	if r.Kind == Occupied {
		worse, better = Larger, Smaller
	}
	low, high := s.Low, s.High // positive means worse
	if after.Better == "higher" {
		low, high = -high, -low
	}
	switch {
	case low > 0:
		r.What, r.Worse = worse, math.Expm1(low)
	case high < 0:
		r.What = better
	default:
		r.What = NoDifference
	}
}

func logs(x []float64) []float64 {
	out := make([]float64, len(x))
	for i := range x {
		out[i] = math.Log(x[i])
	}
	return out
}

func medianOf(x []float64) float64 { return median(slices.Sorted(slices.Values(x))) }

func varies(x []float64) bool {
	return slices.ContainsFunc(x, func(v float64) bool { return v != x[0] })
}

// firstNames lists the first few names and counts the rest.
func firstNames(names []string) string {
	const few = 4
	if len(names) > few {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:few], ", "), len(names)-few)
	}
	return cmp.Or(strings.Join(names, ", "), "none")
}

// String formats the comparison, Columns wide. It omits rows with equal counts.
func (c *Comparison) String() string {
	var b strings.Builder
	long := len("row")
	for _, r := range c.Changes {
		if r.What != SameCount {
			long = max(long, Width(r.Name))
		}
	}
	long = min(long, 33)
	if len(c.Changes) > c.Count(SameCount) {
		fmt.Fprintf(&b, "%-*s %9s %9s %5s %12s %7s  %s\n", long, "row", "before", "after", "ratio", "interval", "detects", "verdict")
	}
	for _, r := range c.Changes {
		if r.What == SameCount {
			continue
		}
		head := fmt.Sprintf("%-*s ", long, r.Name)
		if Width(r.Name) > long {
			b.WriteString(r.Name + "\n")
			head = strings.Repeat(" ", long+1)
		}
		interval, sees := "", ""
		switch {
		case r.Kind == Hashed:
			b.WriteString(Row(head, fmt.Sprintf("%s: %.16s became %.16s", r.What, r.Was, r.Is)))
			continue
		case r.Kind == Counted:
			b.WriteString(head + r.countText())
			continue
		case r.High > 0:
			interval, sees = factor(r.Low)+".."+factor(r.High), fmt.Sprintf("%.3g %%", 100*r.Sees)
		}
		fmt.Fprintf(&b, "%s%9s %9s %5s %12s %7s  %s\n", head, Amount(r.Before, r.Unit), Amount(r.After, r.Unit), factor(r.Ratio), interval, sees, c.verdictText(r.What))
	}
	if slices.ContainsFunc(c.Changes, func(r Change) bool { return r.High > 0 }) {
		how := "Wilcoxon's signed ranks"
		if !c.Paired {
			how = "Mann-Whitney"
		}
		b.WriteString(Row("ratio   ", fmt.Sprintf("after/before; the intervals hold for all rows together at %v %% confidence (%s, exact); \"detects\" is the minimum detectable difference, at a power of 80 %%", 100*c.Confidence, how)))
	}
	var parts []string
	for _, w := range []What{Slower, Faster, Larger, Smaller, NoDifference, TooFew, OtherCount, Varies, SameCount} {
		if n := c.Count(w); n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, c.verdictText(w)))
		}
	}
	b.WriteString(Row("in all  ", strings.Join(parts, ", ")))
	for _, only := range []struct {
		side  string
		names []string
	}{{c.Before, c.OnlyBefore}, {c.After, c.OnlyAfter}} {
		if len(only.names) > 0 {
			b.WriteString(Row("only    ", "in "+only.side+": "+firstNames(only.names)))
		}
	}
	for _, r := range c.Remarks {
		b.WriteString(Row("note    ", r))
	}
	return b.String()
}

// countText formats the columns of a count that is not the same.
func (r Change) countText() string {
	ratio := "-"
	if r.Before != 0 {
		ratio = factor(r.After / r.Before)
	}
	verdict := "worse"
	switch {
	case r.What != OtherCount || r.Better == "":
		verdict = string(r.What)
	case (r.After > r.Before) == (r.Better == "higher"):
		verdict = "better"
	}
	unit := r.Unit
	if Width(unit) > 2 { // it would not fit in the columns
		unit = ""
	}
	before, after := Amount(r.Before, unit), Amount(r.After, unit)
	remark := strings.TrimPrefix(r.Unit, unit)
	if before == after && r.Before != r.After {
		remark = fmt.Sprintf("by %s %%", Figure(100*math.Abs(r.After/r.Before-1)))
	}
	return fmt.Sprintf("%9s %9s %5s %20s  %s\n", before, after, ratio, remark, verdict)
}

// factor formats a ratio, with three decimals if it is below 10.
func factor(v float64) string {
	if v >= 10 {
		return fmt.Sprintf("%.3g", v)
	}
	return fmt.Sprintf("%.3f", v)
}

// verdictText returns a verdict's wording, which is tentative without interleaved rounds.
func (c *Comparison) verdictText(w What) string {
	if c.Informs && slices.Contains([]What{Slower, Faster, Larger, Smaller}, w) {
		return "seems " + string(w)
	}
	return string(w)
}
