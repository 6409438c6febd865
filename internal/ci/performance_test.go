package ci

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// pairsWith returns a source of equal records for each seed, after an edit. Their delay varies far more by seed than any edit does.
func pairsWith(edit func(seed int, p pair)) func(from, to int) ([]pair, error) {
	record := func(seed int) *results.Record {
		return &results.Record{
			Virtual: results.Seconds(time.Minute),
			Verdicts: []results.Verdict{{Metrics: []results.Metric{
				{Name: "time to settle p50", Unit: "s", Value: float64(1 + seed)}, {Name: "time to settle p99", Unit: "s", Value: 200},
			}}},
			Metrics: []results.Metric{{Name: bytesStored, Unit: "B", Value: 1000}},
			Traffic: []results.Traffic{{Bytes: 500}, {Bytes: 500}},
			Delays:  []results.Delay{{Name: "time to settle", Asked: 10, Finished: 10}},
		}
	}
	return func(from, to int) (pairs []pair, _ error) {
		for seed := from; seed < to; seed++ {
			p := pair{uint64(100 + seed), record(seed), record(seed)}
			edit(seed, p)
			pairs = append(pairs, p)
		}
		return pairs, nil
	}
}

func TestPerformanceVerdicts(t *testing.T) {
	delayed := func(factors ...float64) func(int, pair) {
		return func(seed int, p pair) { p.after.Verdicts[0].Metrics[0].Value *= factors[seed%len(factors)] }
	}
	for name, c := range map[string]struct {
		edit        func(seed int, p pair)
		fails, says string
		undecided   bool
	}{
		"beyond the limit":   {edit: delayed(1.3), fails: "time to settle p50", says: "1.30..1.30 1.30 fail"},
		"within the limit":   {edit: delayed(1.2), says: "1.20..1.20 1.20 worse"},
		"faster":             {edit: delayed(0.5), says: "better"},
		"without confidence": {edit: delayed(0.8, 1.5, 2), undecided: true, says: "in s, after 52 seeds: the estimate exceeds the limit, but the interval does not, for time to settle p50"},
		"far worse at a few": {edit: delayed(1, 1, 1, 1, 1, 1, 1, 100), undecided: true, says: "a minority is so much worse"},
		"after a seed without the metric": {
			edit: func(seed int, p pair) {
				switch seed {
				case 0:
					p.before.Verdicts = nil
				case 2:
					delayed(3)(seed, p)
				}
			},
			says: "worst at seed 102: 3 s became 9 s",
		},
		"at two of three":  {edit: delayed(4, 4, 1), fails: "time to settle p50", says: "(26 seeds"},
		"a longer tail":    {edit: func(_ int, p pair) { p.after.Verdicts[0].Metrics[1].Value *= 2 }, fails: "time to settle p99"},
		"more traffic":     {edit: func(_ int, p pair) { p.after.Traffic[1].Bytes *= 2 }, fails: bytesSent},
		"stored from zero": {edit: func(_ int, p pair) { p.before.Metrics[0].Value = 0 }, fails: bytesStored},
		"dropped work":     {edit: func(_ int, p pair) { p.after.Delays[0].Finished = 5 }, fails: "time to settle, finished"},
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
			compare := func(limit *float64) *Report {
				r := runner{report: Report{performance: performance{with: "old", gate: gate.Gate{Limit: limit}, required: limit != nil}}}
				p := &r.report.performance
				err := p.add(benchmark{Source: Source{Arg: "s"}, metrics: performanceMetrics()}, pairsWith(c.edit))
				if err != nil {
					t.Fatal(err)
				}
				if why := p.whyUndecided(); why != "" {
					r.leaveGateUndecided(why)
				}
				return &r.report
			}
			r := compare(new(0.25))
			var got, want []string
			for _, a := range r.Annotations() {
				if strings.Contains(a.Title, " is worse in ") {
					got = append(got, a.Title)
				}
			}
			outcome := results.Pass
			if c.undecided {
				outcome = results.Unknown
			}
			if c.fails != "" {
				want, outcome = []string{c.fails + " is worse in s"}, results.Fail
			}
			if !slices.Equal(got, want) || r.Outcome() != outcome {
				t.Errorf("want %s with %q, got %q:\n%s", outcome, want, got, r.Text())
			}
			if !strings.Contains(strings.Join(strings.Fields(r.Text()), " "), c.says) {
				t.Errorf("it does not say %q:\n%s", c.says, r.Text())
			}
			var rows, details []string
			for _, row := range r.performance.tables[0].Rows {
				rows = append(rows, strings.Join(strings.Fields(row.Line("%s %s %s %s %s %s %s")), " "))
				if row.Detail() != "" {
					details = append(details, row.Name+" is "+row.Detail()+".")
				}
			}
			page := pageOf(t, r)
			pagetest.WantTexts(t, page, ".costs tbody tr", rows...)
			pagetest.WantTexts(t, page, ".worst", details...)
			var summary strings.Builder
			r.performance.markdown(&summary)
			for _, detail := range details {
				if !strings.Contains(summary.String(), detail) {
					t.Errorf("the summary lacks %q:\n%s", detail, &summary)
				}
			}
			r = compare(nil)
			if r.Outcome() != results.Pass {
				t.Errorf("without a limit:\n%s", r.Text())
			}
		})
	}
}

// TestPerformanceBlame checks which build answers for what cannot be compared.
func TestPerformanceBlame(t *testing.T) {
	add := func(edit func(int, pair)) error {
		return new(performance).add(benchmark{metrics: performanceMetrics()}, pairsWith(edit))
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

func TestComparisonKeepsTheEarlierModel(t *testing.T) {
	knowing := &results.Record{Settings: []results.Setting{{Name: "unreliable", Value: "shared"}}}
	for earlier, shares := range map[*results.Record]bool{{}: false, knowing: true} {
		if s := withModelOf(earlier, slowLink()); s.Network.SharesWindow() != shares {
			t.Errorf("after a run with the settings %v, the network is %+v", earlier.Settings, s.Network)
		}
	}
	text, err := slowLink().YAML()
	if err != nil || strings.Contains(string(text), "unreliable") {
		t.Errorf("v0.7 would refuse this file (%v):\n%s", err, text)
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

// TestShardsShareTheBenchmarks checks that each default scenario is in one shard, and that together they have every metric.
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
	if !slices.Equal(names, []string{"calm-gossip", "gate-partition", "calm-checkpoints", "gate-slow-link", "calm-tasks", "gate-old-workers", "gate-late-joiner"}) {
		t.Errorf("the scenarios are %q", names)
	}
}

// TestDefaultBenchmarksHaveTheirMetrics runs each as the earlier build would, from its file. A metric that neither build has
// would be left out without a word.
func TestDefaultBenchmarksHaveTheirMetrics(t *testing.T) {
	r := runner{Options: Options{Out: t.TempDir()}}
	for _, b := range defaultBenchmarks() {
		file, err := r.saveBenchmark(b.Scenario)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Load(file)
		if err != nil {
			t.Fatal(err)
		}
		rec, err := r.runCurrent(s, scenarios.Settings{Seed: 1, Device: "cpu"})
		if err != nil {
			t.Fatal(err)
		}
		if rec.Outcome != results.Pass {
			t.Errorf("%s is %s: %s", b.Arg, rec.Outcome, rec.Why)
		}
		for _, name := range b.metrics {
			if m, _ := metricOf(rec, name); m.Value <= 0 {
				t.Errorf("%s has no %s", b.Arg, name)
			}
		}
	}
}

// TestSeedReplacesTheCommit also checks that shards of two commits stay apart although their seeds are equal.
func TestSeedReplacesTheCommit(t *testing.T) {
	seeds := func(commit string, seed uint64) (run, shards uint64) {
		r := runner{report: (&Options{Commit: commit, Seed: seed}).newReport()}
		return r.seedOf("ci/calm-day"), r.report.identity()
	}
	usual, _ := seeds("0123456", 0)
	night, shards := seeds("0123456", 1)
	next, _ := seeds("0123456", 2)
	later, laterShards := seeds("789abcd", 1)
	if usual == night || night == next || later != night || laterShards == shards {
		t.Errorf("the seeds are %d, %d, %d and %d, and the shards' %d and %d", usual, night, next, later, shards, laterShards)
	}
}
