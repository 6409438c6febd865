package bench

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gonum.org/v1/gonum/stat"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Objective is what a rate of broadcasts must meet to count as sustained. Besides, the authors must keep up with the requests,
// and no backlog may grow.
type Objective struct {
	Delay      results.Seconds `json:"delay_s,omitempty"`    // the most that the percentile may be; 0 allows any
	Percentile int             `json:"percentile,omitempty"` // of the delays of deliveries: 50, 90 or 99
	Delivered  float64         `json:"delivered_percent"`    // the least share
}

// ParseObjective reads a delay such as p90=500ms, a share such as delivered=99.9%, or both. A delay without a key is the 99th
// percentile. The share is 99 % unless it is given.
func ParseObjective(items []string) (*Objective, error) {
	const advice = "give a delay, as in 500ms or p90=2s, or a share, as in delivered=99.9%"
	if len(items) == 0 {
		return nil, errors.New("--limit: " + advice)
	}
	o, seen := &Objective{Delivered: 99}, map[bool]bool{}
	for _, item := range items {
		key, value, hasKey := strings.Cut(item, "=")
		switch {
		case !hasKey && strings.HasSuffix(item, "%"):
			key, value = deliveredMetric, item
		case !hasKey:
			key, value = "p99", item
		}
		isShare := key == deliveredMetric
		if !o.set(key, value) {
			return nil, fmt.Errorf("--limit %s: %s", item, advice)
		}
		if seen[isShare] {
			return nil, fmt.Errorf("--limit %s: give at most one delay and one share", item)
		}
		seen[isShare] = true
	}
	return o, nil
}

// set reports whether a key and its value are valid.
func (o *Objective) set(key, value string) bool {
	if key == deliveredMetric {
		share, err := quantity.Number(value)
		o.Delivered = 100 * share
		return err == nil && share > 0 && share <= 1
	}
	delay, err := quantity.Duration(value)
	o.Delay, o.Percentile = results.Seconds(delay), map[string]int{"p50": 50, "p90": 90, "p99": 99}[key]
	return err == nil && delay > 0 && o.Percentile > 0
}

func (o *Objective) check() error {
	if o.Delay != 0 && !slices.Contains([]int{50, 90, 99}, o.Percentile) {
		return fmt.Errorf("--limit: the percentile %d is not 50, 90 or 99", o.Percentile)
	}
	return nil
}

func (o *Objective) metric() string { return fmt.Sprint("delivery p", o.Percentile) }

func (o *Objective) seconds() float64 { return time.Duration(o.Delay).Seconds() }

func (o *Objective) String() string {
	text := fmt.Sprintf("at least %.6g %% delivered", o.Delivered)
	if o.Delay != 0 {
		text = fmt.Sprintf("a p%d of at most %v and %s", o.Percentile, time.Duration(o.Delay), text)
	}
	return text
}

// missedBy returns what a point of a search has missed, or "" if its rate is sustained.
func (o *Objective) missedBy(point GossipSummary) string {
	delivered, delay, growth := point.Figure(deliveredMetric), point.Figure(o.metric()), point.Figure(growthMetric)
	switch {
	case !point.reachedLoad():
		return fmt.Sprintf("the offered load was not reached, only %s", charts.Number(point.Figure(achievedMetric).Mean))
	case delivered.Mean < o.Delivered:
		return fmt.Sprintf("%.4g %% delivered", delivered.Mean)
	case o.Delay != 0 && delay.LowerBound:
		return fmt.Sprintf("the p%d is at least %s", o.Percentile, charts.Amount(delay.Mean, "s"))
	case o.Delay != 0 && delay.Mean > o.seconds():
		return fmt.Sprintf("the p%d is %s", o.Percentile, charts.Amount(delay.Mean, "s"))
	case growth.Mean > maxGrowth && point.Busiest.ranOut():
		return fmt.Sprintf("the mean delay grows by %s each second", charts.Amount(growth.Mean, "s"))
	}
	return ""
}

// A run is short, so a load above the capacity can meet a generous objective: its backlog stays small, and drains before the
// end. But a queue that gets x % more than it can serve delays each second's arrivals by x % of a second more. So a rate is
// not sustained if the delay grows. Delays also vary by chance, so that counts only if a resource has run out.
const (
	growthMetric = "growth of the delay"
	maxGrowth    = 0.02
)

// growth returns the slope of the mean delay of the steady state's broadcasts, against the times of their requests.
func (t *gossipObserver) growth(replicas map[[32]byte]netsim.HostSet, end time.Duration) []results.Metric {
	var times, means []float64
	for _, s := range t.steady() {
		if delays, _ := t.delays(s, replicas[s.space], end); len(delays) > 0 && replicas[s.space].Has(s.host) {
			times, means = append(times, s.asked.Seconds()), append(means, stat.Mean(delays, nil))
		}
	}
	if len(times) < 2 || times[0] == times[len(times)-1] {
		return nil
	}
	_, slope := stat.LinearRegression(times, means, nil, false)
	return []results.Metric{{Name: growthMetric, Value: slope, Unit: "s/s"}}
}
