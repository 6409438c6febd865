package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/chartstest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// splitScenario passes. Bob writes behind a partition, and later the members crash.
const splitScenario = `duration: 30s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: members, count: 4, role: member}
work:
  - {kind: chat, groups: [members], operations: 30}
faults:
  - {kind: partition, groups: [bob], begin: 5s, end: 15s}
  - {kind: tab-crash, groups: [members], begin: 15s, end: 24s, restart: {least: 4s, most: 5s}}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 8s, by: bob, do: send_message, with: {channel: $hall, text: anybody there}}
`

// splitAssertions fail with every seed. They are on lines 15 and 16 after splitScenario.
const splitAssertions = `assert:
  - {at: 15200ms, query: 'Message[text~"anybody"] | count', equals: 1}
  - {metric: delivery p99, below: 1s}
`

func seriesOf(t *testing.T, r *results.Record, checker, name string) results.Series {
	t.Helper()
	v, _ := r.Verdict(checker)
	i := slices.IndexFunc(v.Series, func(s results.Series) bool { return s.Name == name })
	if i < 0 {
		t.Fatalf("%s has no series %q", checker, name)
	}
	return v.Series[i]
}

// TestStoryAgreesWithTheCheckers compares what a real run records over time with what the checkers count in other ways.
func TestStoryAgreesWithTheCheckers(t *testing.T) {
	enterFolder(t, map[string]string{"split.yaml": splitScenario})
	if code, stdout, stderr := command(t, strings.Fields("run split.yaml --seeds 1..2 --device cpu --out out")...); code != 0 {
		t.Fatalf("exit %d: %s%s", code, stdout, stderr)
	}
	r, err := results.Load("out/split-1")
	if err != nil {
		t.Fatal(err)
	}

	// The backlog comes from events, and the samples from the nodes' state. In this scenario, their times coincide.
	backlog := seriesOf(t, r, "delivery", "operations in transit per replica")
	samples := seriesOf(t, r, "convergence", "operations missing per replica")
	for i, at := range samples.At {
		after, _ := slices.BinarySearch(backlog.At, at+1)
		if excess := backlog.Y[after-1] - samples.Y[i]; excess < 0 || excess > 0.001 {
			t.Errorf("at %v the backlog is %v, and the sample %v", at, backlog.Y[after-1], samples.Y[i])
		}
	}
	if slices.Max(samples.Y) < 1 {
		t.Errorf("no sample saw the partition: %v", samples.Y)
	}

	writes, _ := r.Delay("time to durable")
	latencies := r.Requests.Latencies[0]
	slowest := slices.Index(latencies.Took, slices.Max(latencies.Took))
	if len(latencies.At) != writes.Finished || time.Duration(latencies.At[slowest]) != 8*time.Second {
		t.Errorf("want %d writes, of which bob's at 8 s is the slowest; got %+v", writes.Finished, latencies)
	}
	unissued := r.Ledger[slices.IndexFunc(r.Ledger, func(c results.Count) bool { return c.Name == "requests to a host that was down" })]
	failed := 0
	for _, f := range r.Requests.Failures {
		for _, n := range f.N {
			failed += n
		}
	}
	if want := int(unissued.N) + writes.Asked - writes.Finished; failed != want || failed == 0 {
		t.Errorf("%d requests failed, want %d and more than 0", failed, want)
	}

	c := chartstest.Read(t, contentOf(t, "out/report.html"), "run1-story-latency") // a small batch shows passing runs in full
	if dots := c.Dots(charts.Hue(0)); len(dots) != writes.Finished {
		t.Errorf("the chart has %d dots, want %d", len(dots), writes.Finished)
	}
}

// TestRunReportsInChromium opens the reports of a pass, of the canary, and of a batch that fails.
func TestRunReportsInChromium(t *testing.T) {
	slow.Skip(t)
	pagetest.Require(t)
	dir := t.TempDir()
	in := func(name string) string { return filepath.Join(dir, name) }
	for name, text := range map[string]string{"good.yaml": splitScenario, "split.yaml": splitScenario + splitAssertions} {
		if err := os.WriteFile(in(name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, args := range [][]string{
		{"run", in("good.yaml"), "--out", in("pass")},
		{"run", "canary", "--nodes", "12", "--set", "duration=8s", "--out", in("canary")},
		{"run", in("split.yaml"), "--seeds", "1..2", "--out", in("batch")},
		{"explain", in("batch/split-1"), "--checker", "assertions/line-16", "--moments", "0"},
	} {
		if code, _, stderr := command(t, append(args, "--device", "cpu")...); code > exitFail {
			t.Fatalf("%v: exit %d: %s", args, code, stderr)
		}
	}
	pagetest.Run(t, "testdata/run-report.mjs", dir)
}
