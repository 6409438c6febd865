package bench

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The rates of a search, in broadcasts a second.
const (
	lowestRate  = 0.25
	firstRate   = 1
	highestRate = 1000 // the workload's shortest interval is 1 ms

	// limitPrecision is the ratio of a missed rate to a sustained one at which the search ends.
	limitPrecision = 1.05
)

// GossipLimit is the result of the search for one case. The limit lies between its two rates.
type GossipLimit struct {
	GossipCase         // without the setting every
	Sustained  float64 `json:"sustained_per_s"`        // the highest rate that met the objective; 0 if none did
	Missed     float64 `json:"missed_per_s,omitempty"` // the lowest rate above it that was tried; 0 if the workload has none
	Why        string  `json:"why,omitempty"`          // what that rate missed
	Busiest    *Usage  `json:"busiest,omitempty"`      // at that rate, or just below it if it ran out only there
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
	c.Set = where(c.Set, func(pair string) bool { return !strings.HasPrefix(pair, "every=") })
	if rate > 0 {
		c.Set = append(c.Set, "every="+time.Duration(math.Ceil(1e9/rate)).String())
	}
	return c
}

// addLimit searches for a case's limit, and adds it to a table with all the rates that were tried.
func (o *GossipOptions) addLimit(t *GossipTable, c GossipCase) error {
	l := GossipLimit{GossipCase: c.at(0)}
	var busiestBelow *Usage // at the highest sustained rate
	for rate := float64(firstRate); rate > 0; rate = l.nextRate() {
		point, err := o.addCase(t, c.at(rate))
		if err != nil {
			return err
		}
		if why := o.Limit.missedBy(point); why != "" {
			l.Missed, l.Why, l.Busiest = rate, why, point.Busiest
		} else {
			l.Sustained, busiestBelow = rate, point.Busiest
		}
	}
	// Overload can make neighbours drop each other, which leaves idle what has caused it.
	if l.Missed > 0 && !l.Busiest.ranOut() && busiestBelow.ranOut() {
		l.Busiest = busiestBelow
	}
	t.Limits = append(t.Limits, l)
	return nil
}

// nextRate doubles or halves the rate until the limit is enclosed, and then bisects. It returns 0 when the search is over.
func (l GossipLimit) nextRate() float64 {
	switch {
	case l.Sustained >= highestRate, l.Missed == lowestRate:
		return 0
	case l.Missed == 0:
		return min(2*l.Sustained, highestRate)
	case l.Sustained == 0:
		return l.Missed / 2
	case l.Missed <= limitPrecision*l.Sustained:
		return 0
	}
	middle, _ := strconv.ParseFloat(fmt.Sprintf("%.3g", math.Sqrt(l.Sustained*l.Missed)), 64)
	return middle
}

// rateText returns the highest sustained rate, or a bound if the limit lies outside the rates that can be tried.
func (l GossipLimit) rateText() string {
	switch {
	case l.Sustained == 0:
		return fmt.Sprintf("no rate from %g to %d", lowestRate, firstRate)
	case l.Missed == 0:
		return fmt.Sprintf("at least %g", l.Sustained)
	}
	return fmt.Sprintf("%g", l.Sustained)
}

// causeText says what ran out.
func (l GossipLimit) causeText() string {
	switch {
	case l.Busiest == nil:
		return "nothing"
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
		missed := fmt.Sprintf("%g a second: %s", l.Missed, l.Why)
		if l.Missed == 0 {
			missed = "none, and the workload has no higher rate"
		}
		fmt.Fprintf(&b, "  misses    %s\n  ran out   %s\n\n", missed, l.causeText())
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
