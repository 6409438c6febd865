package search

import (
	"cmp"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Cases counts what the checkers did about one property. Cases that sampling left out are not counted: they say what
// checking costs, not what a checker excuses.
type Cases struct {
	Checked int            `json:"checked,omitempty"`
	Skipped map[string]int `json:"skipped,omitempty"` // by reason
	Excused map[string]int `json:"excused,omitempty"` // those of Skipped that would have failed their runs, by excuse

	Warnings   int `json:"warnings,omitempty"`    // those of Checked that violated a conformance rule which their run does not enforce
	FailedRuns int `json:"failed_runs,omitempty"` // runs that violated the property, although their scenarios neither waive nor expect that
}

// TotalSkipped returns the number of skipped cases, whatever their reason.
func (c Cases) TotalSkipped() (n int) {
	for _, count := range c.Skipped {
		n += count
	}
	return n
}

// SkippedShare returns the fraction of the cases that were skipped.
func (c Cases) SkippedShare() float64 {
	skipped := c.TotalSkipped()
	return float64(skipped) / float64(max(1, skipped+c.Checked))
}

// Reasons returns the reasons for skipping, the most frequent first.
func (c Cases) Reasons() []string {
	return slices.SortedFunc(maps.Keys(c.Skipped), func(a, b string) int {
		return cmp.Or(cmp.Compare(c.Skipped[b], c.Skipped[a]), cmp.Compare(a, b))
	})
}

func (c *Cases) skip(reason string, n int) {
	if c.Skipped == nil {
		c.Skipped = map[string]int{}
	}
	c.Skipped[reason] += n
}

func (c *Cases) excuse(id string, n int) {
	if c.Excused == nil {
		c.Excused = map[string]int{}
	}
	c.Excused[id] += n
}

// CaseTally holds the cases of a run or a sweep, by property id. It omits the properties that had none.
type CaseTally map[string]Cases

// isSampling reports whether a reason for skipping is one that the checkers give to the cases outside their sample.
func isSampling(reason string) bool {
	switch reason {
	case "sampling cap", "not sampled", "host not sampled", "replica not sampled":
		return true
	}
	return false
}

// CasesOf returns the cases of one run.
func CasesOf(rec *results.Record) CaseTally {
	tally := CaseTally{}
	for _, v := range rec.Verdicts {
		for _, p := range v.Properties {
			c := Cases{Checked: p.Checked}
			for _, s := range p.Skipped {
				if !isSampling(s.Reason) {
					c.skip(s.Reason, s.Count)
				}
			}
			if p.OnlyWarns {
				c.Warnings = p.Violated
			}
			if p.Waived == "" && !p.OnlyWarns && !slices.Contains(rec.Expect, "fail "+v.Checker) {
				for _, x := range p.Excused {
					c.excuse(x.Excuse, x.Count)
				}
				if _, violated := v.Focus(p.ID); violated && v.Outcome == results.Fail {
					c.FailedRuns = 1
				}
			}
			if c.Checked > 0 || c.FailedRuns > 0 || len(c.Skipped) > 0 {
				tally[p.ID] = c
			}
		}
	}
	return tally
}

// Add adds the cases of other runs.
func (t *CaseTally) Add(other CaseTally) {
	if *t == nil {
		*t = CaseTally{}
	}
	for id, c := range other {
		sum := (*t)[id]
		sum.Checked += c.Checked
		sum.Warnings += c.Warnings
		sum.FailedRuns += c.FailedRuns
		for reason, n := range c.Skipped {
			sum.skip(reason, n)
		}
		for excuse, n := range c.Excused {
			sum.excuse(excuse, n)
		}
		(*t)[id] = sum
	}
}

// MostlySkipped returns the properties that skipped more cases than they checked, the highest share first.
func (t CaseTally) MostlySkipped() (ids []string) {
	for id, c := range t {
		if c.TotalSkipped() > c.Checked {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, func(a, b string) int {
		return cmp.Or(cmp.Compare(t[b].SkippedShare(), t[a].SkippedShare()), cmp.Compare(a, b))
	})
	return ids
}
