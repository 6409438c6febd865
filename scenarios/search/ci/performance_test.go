package ci

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// pairsWith returns equal records for each seed, after an edit. Their delay varies far more by seed than any edit does.
func pairsWith(edit func(seed int, p pair)) (pairs []pair) {
	record := func(seed int) *results.Record {
		return &results.Record{
			Virtual:  results.Seconds(time.Minute),
			Verdicts: []results.Verdict{{Metrics: []results.Metric{{Name: "time to settle p50", Unit: "s", Value: float64(1 + seed)}}}},
			Metrics:  []results.Metric{{Name: bytesStored, Unit: "B", Value: 1000}},
			Traffic:  []results.Traffic{{Bytes: 500}, {Bytes: 500}},
			Delays:   []results.Delay{{Name: "time to settle", Asked: 10, Finished: 10}},
		}
	}
	for seed := range performanceSeeds {
		p := pair{record(seed), record(seed)}
		edit(seed, p)
		pairs = append(pairs, p)
	}
	return pairs
}

func TestPerformanceVerdicts(t *testing.T) {
	delayed := func(factors ...float64) func(int, pair) {
		return func(seed int, p pair) { p.after.Verdicts[0].Metrics[0].Value *= factors[seed%len(factors)] }
	}
	for name, c := range map[string]struct {
		edit        func(seed int, p pair)
		fails, says string
	}{
		"beyond the limit":   {edit: delayed(1.3), fails: "time to settle p50", says: "1.30..1.30 fail"},
		"within the limit":   {edit: delayed(1.2), says: "1.20..1.20 worse"},
		"faster":             {edit: delayed(0.5), says: "better"},
		"without confidence": {edit: delayed(0.8, 1.5, 2), says: "0 of 3 metrics"},
		"more traffic":       {edit: func(_ int, p pair) { p.after.Traffic[1].Bytes *= 2 }, fails: bytesSent},
		"stored from zero":   {edit: func(_ int, p pair) { p.before.Metrics[0].Value = 0 }, fails: bytesStored},
		"dropped work":       {edit: func(_ int, p pair) { p.after.Delays[0].Finished = 5 }, fails: "time to settle, finished"},
		"records of v0.4": {
			edit: func(_ int, p pair) { p.before.Metrics, p.before.Delays = nil, nil },
			says: "bytes stored: the earlier build does not measure it",
		},
		"a longer run": {
			edit: func(_ int, p pair) { p.after.Virtual, p.after.Traffic[0].Bytes = 2*p.before.Virtual, 1500 },
			says: "the builds run for different times",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := Report{performance: performance{with: "old", limit: new(0.25)}}
			err := r.performance.add(benchmark{Source: Source{Arg: "s"}, metrics: performanceMetrics()}, pairsWith(c.edit), performanceConfidence)
			if err != nil {
				t.Fatal(err)
			}
			var got, want []string
			for _, a := range r.Annotations() {
				got = append(got, a.Title)
			}
			outcome := results.Pass
			if c.fails != "" {
				want, outcome = []string{c.fails + " is worse in s"}, results.Fail
			}
			if !slices.Equal(got, want) || r.Outcome() != outcome {
				t.Errorf("want %s with %q, got %q:\n%s", outcome, want, got, r.Text())
			}
			if !strings.Contains(strings.Join(strings.Fields(r.Text()), " "), c.says) {
				t.Errorf("it does not say %q:\n%s", c.says, r.Text())
			}
			r.performance.limit = nil
			if r.Outcome() != results.Pass {
				t.Errorf("without a limit:\n%s", r.Text())
			}
		})
	}
}

// TestPerformanceBlame checks which build answers for what cannot be compared.
func TestPerformanceBlame(t *testing.T) {
	add := func(edit func(int, pair)) error {
		return new(performance).add(benchmark{metrics: performanceMetrics()}, pairsWith(edit), performanceConfidence)
	}
	err := add(func(_ int, p pair) { p.after.Verdicts = nil })
	if err == nil || errors.Is(err, errEarlierBuild) {
		t.Errorf("a metric that this build lost: %v", err)
	}
	err = add(func(_ int, p pair) {
		p.after.Settings = []results.Setting{{Name: "congestion", Value: "on"}, {Name: "transport", Value: "webrtc"}}
	})
	if !errors.Is(err, errEarlierBuild) {
		t.Errorf("another network model: %v", err)
	}
}

// TestGateThatComparesNothing checks that it does not pass, while a comparison that is no gate does.
func TestGateThatComparesNothing(t *testing.T) {
	broken := &search.Predecessor{Binary: "false", Name: "old"}
	for why, c := range map[string]struct {
		before *search.Predecessor
		spent  time.Duration
	}{"there is no earlier build": {}, "nothing could be compared": {before: broken}, cutBudget: {broken, time.Hour}} {
		for want, limit := range map[results.Outcome]*float64{results.Pass: nil, results.Unknown: new(0.25)} {
			o := Options{Jobs: 1, Budget: time.Hour, Out: t.TempDir(), FailSlower: limit}
			o.Before = func(context.Context) (*search.Predecessor, error) { return c.before, nil }
			r := &runner{Options: o, ctx: t.Context(), time: newBudget(o.Budget)}
			fakeClock(r.time)(c.spent)
			report := r.snapshot(r.comparePerformance())
			if report.Outcome() != want || limit != nil && report.suites()[0].Cases[0].Why != why {
				t.Errorf("%s: want %s, got\n%s", why, want, report.Text())
			}
		}
	}
}

// TestShardsShareTheBenchmarks checks that each calm scenario is in one shard, and that together they have every metric.
func TestShardsShareTheBenchmarks(t *testing.T) {
	var names, metrics []string
	for i := range 4 {
		r := runner{Options: Options{Shard: Shard{i + 1, 4}}}
		for _, b := range r.benchmarks() {
			names = append(names, b.Arg)
			metrics = append(metrics, b.metrics...)
		}
	}
	slices.Sort(metrics)
	if !slices.Equal(slices.Compact(metrics), slices.Sorted(slices.Values(performanceMetrics()))) {
		t.Errorf("the metrics are %q", metrics)
	}
	if !slices.Equal(names, []string{"calm-gossip", "calm-checkpoints", "calm-tasks"}) {
		t.Errorf("the scenarios are %q", names)
	}
}
