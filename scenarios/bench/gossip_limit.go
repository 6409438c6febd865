package bench

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
)

// GossipLimit is the result of the search for one case. Its rates have at most two significant digits.
type GossipLimit struct {
	GossipCase         // without the setting every
	Sustained  float64 `json:"sustained_per_s"`        // the highest rate that the longer runs confirmed; 0 if there is none
	Missed     float64 `json:"missed_per_s,omitempty"` // the lowest rate above it that was tried; 0 if the workload has none
	Why        string  `json:"why,omitempty"`          // what that rate missed
	Busiest    *Usage  `json:"busiest,omitempty"`      // at that rate if it ran out there, else at the lowest at which one did
	BusiestAt  float64 `json:"busiest_at_per_s,omitempty"`

	Coarse bool `json:"coarse,omitempty"` // the seeds differ too much for a second digit of Sustained

	LongerRuns []LongerRuns `json:"longer_runs,omitempty"` // in the order in which they were made
}

// LongerRuns are those that were to confirm a rate. They have consecutive seeds, which the short runs did not have.
type LongerRuns struct {
	Rate float64 `json:"rate_per_s"`
	Seed uint64  `json:"seed"`          // the first
	Why  string  `json:"why,omitempty"` // what they missed; empty if they confirm the rate
	GossipSummary

	// Predicted is the upper end of the 95 % prediction interval of the objective's percentile in one more run.
	Predicted float64 `json:"predicted_delay_s,omitempty"`
}

// withLimit returns the options of a search as those of a load curve that has only its first point.
func (o GossipOptions) withLimit() (GossipOptions, error) {
	switch {
	case len(o.Fail) > 0:
		return o, errors.New("--limit: a run with --fail measures no delay; give one of the two")
	case o.Curve != "" && o.Curve != LoadCurve:
		return o, fmt.Errorf("--limit varies the load, so it cannot have --curve %s; use --set bytes=A,B for several sizes", o.Curve)
	case o.Set["every"] != nil || o.Set["broadcasts"] != nil:
		return o, errors.New("--limit chooses the settings every and broadcasts itself; remove them from --set")
	}
	o.Curve = LoadCurve
	return o, o.Limit.check()
}

// at returns the case at a rate, or without one if that is 0.
func (c GossipCase) at(rate float64) GossipCase {
	if rate == 0 {
		return c.with("every", "")
	}
	return c.with("every", time.Duration(math.Ceil(1e9/rate)).String())
}

// with returns the case with another value of a setting, or without the setting if that is empty.
func (c GossipCase) with(key, value string) GossipCase {
	c.Set = where(c.Set, func(pair string) bool { return !strings.HasPrefix(pair, key+"=") })
	if value != "" {
		c.Set = append(c.Set, key+"="+value)
	}
	return c
}

// confirmation returns the longer runs at the sustained rate. Their Runs is 0 if there is no such rate.
func (l GossipLimit) confirmation() LongerRuns {
	i := slices.IndexFunc(l.LongerRuns, func(r LongerRuns) bool { return r.Rate == l.Sustained })
	if i < 0 {
		return LongerRuns{}
	}
	return l.LongerRuns[i]
}

// confirmationText says which runs confirmed the sustained rate, and what they measured.
func (l GossipLimit) confirmationText(o *Objective) string {
	r := l.confirmation()
	text := fmt.Sprintf("in runs %d times as long, at seeds %d to %d: ", confirmingStretch, r.Seed, r.Seed+uint64(r.Runs)-1)
	if o.Delay == 0 {
		return text + fmt.Sprintf("%.4g %% delivered", r.Figure(deliveredMetric).Mean)
	}
	return text + o.delayText(r.GossipSummary, r.Predicted)
}

// rateText returns the highest sustained rate, or a bound if the limit lies outside the rates that can be tried.
func (l GossipLimit) rateText() string {
	switch {
	case l.Sustained == 0:
		return fmt.Sprintf("no rate from %g to %g", lowestRate, l.highestTried())
	case l.Missed == 0:
		return fmt.Sprintf("at least %g", l.Sustained)
	}
	return fmt.Sprintf("%g", l.Sustained)
}

// highestTried returns, for a search that sustained no rate, the one from which it went down.
func (l GossipLimit) highestTried() float64 {
	if len(l.LongerRuns) == 0 {
		return firstRate
	}
	return l.LongerRuns[0].Rate
}

// causeText says what ran out.
func (l GossipLimit) causeText() string {
	switch {
	case l.Busiest == nil:
		return "nothing"
	case l.Busiest.ranOut() && l.BusiestAt != l.Missed:
		return fmt.Sprintf("%v, at %g a second", l.Busiest, l.BusiestAt)
	case l.Busiest.ranOut():
		return l.Busiest.String()
	}
	return "nothing; the busiest is " + l.Busiest.String()
}

// limitsText formats the result of each search.
func (t GossipTable) limitsText() string {
	if t.Objective == nil {
		return ""
	}
	var b strings.Builder
	fmt.Fprintf(&b, "highest sustained rate, for %s\n\n", t.Objective)
	for _, l := range t.Limits {
		fmt.Fprintf(&b, "%s\n  sustains  %s broadcasts a second\n", strings.Join(l.words(), ", "), l.rateText())
		if l.Sustained > 0 {
			b.WriteString(results.Row("  holds     ", l.confirmationText(t.Objective)))
		}
		if l.Sustained > 0 && l.Coarse {
			b.WriteString("  varies    widely with the seed, so only round rates well below a missed one count\n")
		}
		missed := fmt.Sprintf("%g a second: %s", l.Missed, l.Why)
		if l.Missed == 0 {
			missed = "none, and the workload has no higher rate"
		}
		fmt.Fprintf(&b, "%s  ran out   %s\n\n", results.Row("  misses    ", missed), l.causeText())
	}
	return b.String()
}

// meanBusiest returns GossipSummary.Busiest: the resource that is the busiest in most runs, with its mean over those. The host
// is that of the first of them.
func meanBusiest(rows []GossipRow) *Usage {
	measured := where(rows, func(r GossipRow) bool { return r.Busiest != nil })
	if len(measured) == 0 {
		return nil
	}
	byResource := groupBy(measured, func(r GossipRow) string { return r.Busiest.Resource })
	most := slices.MaxFunc(byResource, func(a, b []GossipRow) int { return cmp.Compare(len(a), len(b)) })
	u := *most[0].Busiest
	u.Busy = 0
	for _, r := range most {
		u.Busy += r.Busiest.Busy / float64(len(most))
	}
	return &u
}
