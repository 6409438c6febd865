package bench

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/measure/confidence"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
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

// missedBy returns what the short runs at a rate have missed, or "" if they meet the objective. lightest is the point with the
// lowest rate.
func (o *Objective) missedBy(point, lightest GossipSummary) string {
	return cmp.Or(o.missedOnAverage(point), growthAbove(shortGrowth, point), standingBacklog(point, lightest))
}

// unconfirmedBy is missedBy for the longer runs, of which each must meet the objective. So must the whole interval that they
// predict for one more run, since a rate that barely holds at a few seeds is missed at others.
func (o *Objective) unconfirmedBy(rows []GossipRow, lightest GossipSummary) (why string) {
	for _, row := range rows {
		run := summarise([]GossipRow{row})
		why = cmp.Or(why, o.missedOnAverage(run), growthAbove(longGrowth, run), standingBacklog(run, lightest))
	}
	point := summarise(rows)
	delivered := point.Figure(deliveredMetric)
	leastDelivered := delivered.Mean - predictionMargin(delivered.Margin, delivered.Runs)
	switch {
	case why != "":
		return why
	case leastDelivered < o.Delivered:
		return fmt.Sprintf("%.4g %% delivered, but perhaps only %.4g %% at another seed", delivered.Mean, leastDelivered)
	case o.predictedDelay(rows) > o.seconds():
		return o.delayText(point, o.predictedDelay(rows))
	}
	return ""
}

func (o *Objective) missedOnAverage(point GossipSummary) string {
	delivered, delay := point.Figure(deliveredMetric), point.Figure(o.metric())
	switch {
	case !point.reachedLoad():
		return fmt.Sprintf("the offered load was not reached, only %s", charts.Number(point.Figure(achievedMetric).Mean))
	case delivered.Mean < o.Delivered:
		return fmt.Sprintf("%.4g %% delivered", delivered.Mean)
	case o.Delay != 0 && delay.LowerBound:
		return fmt.Sprintf("the p%d is at least %s", o.Percentile, charts.Amount(delay.Mean, "s"))
	case o.Delay != 0 && delay.Mean > o.seconds():
		return fmt.Sprintf("the p%d is %s", o.Percentile, charts.Amount(delay.Mean, "s"))
	}
	return ""
}

// predictedDelay returns the upper end of the prediction interval of the percentile, or 0 if the objective bounds none. It
// takes the percentile as log-normal, since near the limit a few runs have far longer delays than most.
func (o *Objective) predictedDelay(rows []GossipRow) float64 {
	var logs []float64
	for _, row := range rows {
		for _, m := range row.Figures {
			if m.Name == o.metric() && m.Value > 0 {
				logs = append(logs, math.Log(m.Value))
			}
		}
	}
	if o.Delay == 0 || len(logs) == 0 {
		return 0
	}
	x := confidence.Of(logs)
	return math.Exp(x.Mean + predictionMargin(x.Margin, len(logs)))
}

// variesWidely reports whether one more run may well differ by over a quarter, in the objective's percentile or else the 99th.
func (o *Objective) variesWidely(point GossipSummary) bool {
	delay := point.Figure(fmt.Sprint("delivery p", cmp.Or(o.Percentile, 99)))
	return predictionMargin(delay.Margin, delay.Runs) > delay.Mean/4
}

// predictionMargin converts the margin of the mean of some runs to that of one more run, at the same confidence.
func predictionMargin(ofMean float64, runs int) float64 { return ofMean * math.Sqrt(float64(runs+1)) }

// delayText returns the percentile over several runs, and the predicted one if they differ.
func (o *Objective) delayText(point GossipSummary, predicted float64) string {
	mean := point.Figure(o.metric()).Mean
	text := fmt.Sprintf("the p%d is %s", o.Percentile, charts.Amount(mean, "s"))
	if predicted > 1.01*mean {
		text += fmt.Sprintf(", and may be %s", charts.Amount(predicted, "s"))
	}
	return text
}
