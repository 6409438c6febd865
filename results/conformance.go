package results

import "fmt"

// WaivedRule is a conformance rule that a build waives in all its runs.
type WaivedRule struct {
	Rule string `json:"rule"` // the id of the property
	Why  string `json:"why"`  // the reason
}

func (w WaivedRule) String() string { return w.Rule + ": " + w.Why }

// RuleWarnings describes each conformance rule whose violations are only warnings in this run, and that was violated.
func (v Verdict) RuleWarnings() (lines []string) {
	for _, x := range v.Warnings {
		p, _ := v.Property(x.Property)
		line := fmt.Sprintf("%s: %s of a conformance rule; first: %s", p.ID, plural(p.Violated, "violation"), x.What)
		if x.Want != "" || x.Got != "" {
			line += " (want " + x.Want + ", got " + x.Got + ")"
		}
		lines = append(lines, line)
	}
	return lines
}
