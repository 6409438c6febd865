package explain

import (
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Text formats the report for a terminal.
func (r *Report) Text() string {
	var b strings.Builder
	headline, rest := r.describeViolation()
	if r.comparesBuilds {
		b.WriteString(results.Row("changed ", results.Attribute(r.Verdict.Checker, r.Verdict.Why)))
	} else {
		b.WriteString(results.Row("wrong   ", headline))
	}
	if r.Cause != "" {
		b.WriteString(results.Row("cause   ", r.Cause))
	}
	if r.defect != nil {
		b.WriteString(results.Row("known   ", rest))
		b.WriteString(results.Row("defect  ", r.describeDefect()))
	} else if !r.comparesBuilds {
		b.WriteString(results.Row("fails   ", rest))
	}
	if r.legend != "" {
		b.WriteString(results.Row("hosts   ", r.legend))
	}
	for _, w := range r.faults {
		b.WriteString(results.Row("fault   ", fmt.Sprintf("%s from %s to %s: %s", w.kind, clock(w.begin), clock(w.end), w.text)))
	}
	if liars := r.byzantineHosts(); liars != "" {
		b.WriteString(results.Row("note    ", liars))
	}
	for i := range r.Story {
		b.WriteString(r.storyRow(i+1, &r.Story[i]))
	}
	for i, c := range r.conclusions {
		if i > 0 && c.topic == r.conclusions[i-1].topic {
			c.topic = ""
		}
		b.WriteString(results.Row(fmt.Sprintf("%-8s", c.topic), c.text))
	}
	if r.shrinkable {
		b.WriteString(results.Row("hint    ", "shrink the run and explain the result, to see every request and fault that it needs"))
	}
	past := r.Before() + fmt.Sprintf(" (trace size: %s)", results.Bytes(uint64(r.Memory)))
	b.WriteString(results.Row("trace   ", past))
	if d := r.Differ; d != nil {
		b.WriteString(results.Row("differ  ", fmt.Sprintf("first at %s: %s", clock(d.At), d.How)))
		for _, o := range d.Orders {
			b.WriteString(results.Row("        ", o))
		}
	}
	if r.Luck != nil || r.stability.Seeds > 0 {
		head := "stable  "
		if r.stability.Fragile() {
			head = "fragile "
		}
		b.WriteString(results.Row(head, r.stability.String()))
	}
	if r.Luck != nil {
		b.WriteString(results.Row("onset   ", r.Luck.String()))
	}
	if r.unmeasured != "" {
		b.WriteString(results.Row(fmt.Sprintf("%-8s", r.unmeasured), "not measured, since the reruns would take long; --moments 8 makes them"))
	}
	if r.Without != nil {
		for i, line := range r.Without.Lines() {
			b.WriteString(results.Row([]string{"without ", "        "}[min(i, 1)], line))
		}
	}
	return b.String()
}

// storyRow formats a line of the story. Its marks are never split by a line break, so that they can be searched for.
func (r *Report) storyRow(n int, l *Line) string {
	text := l.Text
	if l.End {
		text = r.endText()
	}
	marks := []string{l.byzantineMark()}
	if l.Lacks {
		marks = append(marks, "<- the first thing missing")
	} else if l.Wrong {
		marks = append(marks, "<- "+r.keyStepName())
	}
	const glue = "\x00" // stands for a space at which Row must not break
	for _, mark := range marks {
		text += " " + strings.ReplaceAll(mark, " ", glue)
	}
	width := 0
	for _, other := range r.Story {
		width = max(width, results.Width(r.hosts.name(other.Host)))
	}
	head := fmt.Sprintf("%2d %11s  %-*s  ", n, clock(l.At), width, r.hosts.name(l.Host))
	row := strings.ReplaceAll(results.Row(head, text), glue, " ")
	if len(l.Changed) > 0 {
		row += results.Row(strings.Repeat(" ", results.Width(head)), l.changedMark())
	}
	return row
}

// endText is the last line of a story.
func (r *Report) endText() string {
	checker := r.Verdict.Checker
	if r.defect != nil {
		return "violates " + r.defect.First.Property + ", by the known defect"
	}
	switch checker {
	case panicChecker:
		return "panics"
	case crashChecker:
		return "crashes"
	case breachChecker:
		return "ends the run"
	}
	return "fails the " + checker + " check"
}

// Before says how many steps of the run causally precede the wrong one.
func (r *Report) Before() string {
	switch {
	case r.Past == 0 && isScripted(r.Verdict.Checker):
		return "the run differs from what the scenario expects, which need not mean that a node did wrong"
	case r.Past == 0 && r.omission:
		return "no single step is wrong: something that should have happened did not, or too late"
	case r.Past == 0:
		return "no single wrong step was found"
	case r.missing:
		return fmt.Sprintf("%d of %d steps causally precede the omission", r.Past, r.Steps)
	}
	return fmt.Sprintf("%d of %d steps causally precede %s", r.Past, r.Steps, r.keyStepName())
}

// word picks the wording for a difference between builds or for a violation.
func (r *Report) word(parted, wrong string) string {
	if r.comparesBuilds {
		return parted
	}
	return wrong
}

// keyStepName names the step to which the story leads.
func (r *Report) keyStepName() string {
	if r.rootName != "" {
		return r.rootName
	}
	return r.word("the first step that differs", "the first wrong step")
}
