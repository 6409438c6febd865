package results

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"gonum.org/v1/plot/plotter"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// slowRow is one row of the table of the slowest requests.
type slowRow struct {
	SlowRequest
	Awaited string // what its time measures
	Command string // opens it in the viewer
}

// slowest lists the requests that the record names. Records up to v0.6 name none.
func (v *runView) slowest() (rows []slowRow) {
	for _, x := range v.Requests.Slowest {
		where := fmt.Sprintf("--request %d", x.Request)
		if x.Request == 0 {
			where = fmt.Sprintf("--host %d --at %v", x.Host, time.Duration(x.At))
		}
		command := "lgos-sim view " + folderArgument(v.dir) + " " + where
		rows = append(rows, slowRow{x, requestLabel(x.Measure), command + v.execFlag()})
	}
	return rows
}

// load plots the throughput of requests, and the quantiles of each kind's latency, over the fault windows.
func (v *runView) load() story {
	s := story{ID: v.ID + "-load", Title: "Requests over time", axis: v.axis(), width: charts.WideWidth}
	period := v.Requests.Period
	all := slices.DeleteFunc(mostFrequentFirst(v.Requests.Latencies), func(l RequestLatencies) bool { return len(l.Periods) == 0 })
	if len(all) == 0 || period <= 0 {
		return s
	}
	s.addThroughput(all, period)
	for i, l := range all {
		s.addQuantiles(fmt.Sprint("quantiles", i+1), l, period)
	}
	s.addFaults(v.Sums)
	s.Summary = "Throughput and latency in periods of " + Span(period) + "."
	s.Caption = "Throughput counts a request when it finishes. The quantiles are of the requests that were made in a period and have finished, " +
		"so in a period with fewer than 100, p99 is the slowest."
	return s
}

// addThroughput plots how many requests of each kind finished in each period.
func (s *story) addThroughput(all []RequestLatencies, period Seconds) {
	p := charts.Panel{Style: charts.Steps}
	var legend []charts.Key
	var series []Series
	for i, l := range all {
		finished := map[Seconds]int{0: 0}
		for _, x := range l.Periods {
			finished[x.At] += x.Finished
			finished[x.At+period] += 0 // a period without requests is not listed
		}
		line := Series{Name: requestLabel(l.Name), At: slices.Sorted(maps.Keys(finished))}
		for _, at := range line.At {
			line.Y = append(line.Y, float64(finished[at]))
		}
		series = append(series, line)
		p.Layers = append(p.Layers, charts.Layer{Points: line.points()})
		legend = append(legend, charts.LineKey(i, line.Name))
	}
	s.add("throughput", "Requests finished per "+Span(period), describeSeries(series), legend, s.chart(90, p))
}

// addQuantiles plots the quantiles of one kind's latency, each in the middle of its period.
func (s *story) addQuantiles(id string, l RequestLatencies, period Seconds) {
	p := charts.Panel{Style: charts.Quantiles, Unit: "s", Interval: seconds(period), Layers: make([]charts.Layer, 3)}
	var worst RequestPeriod
	for _, x := range l.Periods {
		if x.Made == 0 {
			continue
		}
		for i, took := range []Seconds{x.P50, x.P90, x.P99} {
			p.Layers[i].Points = append(p.Layers[i].Points, plotter.XY{X: seconds(x.At + period/2), Y: seconds(took)})
		}
		if x.P99 >= worst.P99 {
			worst = x
		}
	}
	description := fmt.Sprintf("The worst period begins at %s, with %s: median %s, p90 %s, p99 %s.",
		Span(worst.At), plural(worst.Made, "request"), Span(worst.P50), Span(worst.P90), Span(worst.P99))
	legend := []charts.Key{charts.LineKey(0, "median"), charts.LineKey(1, "p90"), charts.LineKey(2, "p99")}
	s.add(id, "Latency: "+requestLabel(l.Name), description, legend, s.chart(84, p))
}

func requestLabel(measure string) string { return cmp.Or(requestLabels[measure], measure) }

// mostFrequentFirst returns a sorted copy. All charts use this order, so that a kind of request keeps its colour.
func mostFrequentFirst(all []RequestLatencies) []RequestLatencies {
	return slices.SortedStableFunc(slices.Values(all), func(a, b RequestLatencies) int { return cmp.Compare(b.Finished, a.Finished) })
}
