package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func TestDelayCountsAreShownWithoutMoreLines(t *testing.T) {
	for checker, line := range mainDelays {
		r := mainJobRecord()
		r.Verdicts = []results.Verdict{{Checker: checker, Outcome: results.Pass}}
		lines := strings.Count(printed(r, false), "\n")
		r.Delays = []results.Delay{{Checker: checker, Name: line.name, Asked: 1_006_000, Finished: 1_000_000, Failed: 100, Open: 900, Excused: 5000}}
		var page strings.Builder
		if err := results.WriteBatchReport(&page, []*results.Record{r}, results.Decide(r.Result())); err != nil {
			t.Fatal(err)
		}
		for _, text := range []string{printed(r, false), printed(r, true)} {
			if !strings.Contains(text, "1,000,000 of 1,006,000") || !strings.Contains(text, "100 failed, 900 open, 5,000 excused") {
				t.Errorf("no counts of %s in\n%s", line.name, text)
			}
		}
		if !strings.Contains(strings.ReplaceAll(page.String(), `</td><td class="n">`, " "), "1,006,000 1,000,000 100 900 5,000") {
			t.Errorf("no counts of %s in the report", line.name)
		}
		if text := printed(r, false); strings.Count(text, "\n") != lines {
			t.Errorf("want %d lines:\n%s", lines, text)
		}
	}
}

// The mean of 1, 2 and 3 has a standard error of 0.577, and Student's t is 4.303.
func TestTaskTimesOfSeeds(t *testing.T) {
	var records []*results.Record
	for _, seconds := range []float64{1, 2, 3} {
		records = append(records, &results.Record{
			Verdicts: []results.Verdict{{Checker: "compute", Metrics: []results.Metric{
				{Name: "tasks between measured devices", Value: 1}, {Name: "worker time per task", Value: seconds / 1e5}, {Name: "bytes per private task", Value: 500},
			}}},
			Delays: []results.Delay{{Name: settleTime, Asked: 4, Finished: 1, Failed: 3}},
			Distributions: []results.Distribution{
				results.Summarize(settleTime, "s", []float64{seconds}, 4), results.Summarize(localTime, "s", []float64{9}, 1),
			},
		})
	}
	var b strings.Builder
	newPrinter(&b).taskTimesOfSeeds(records, true)
	for _, want := range []string{"3 of 12 settled, 9 failed", "2 s ± 2.48 s", "500 B and 0.00002 worker-seconds", "25 ± 0 % of the tasks: computing locally wins"} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("no %q in\n%s", want, &b)
		}
	}
	records[1].Verdicts = nil
	b.Reset()
	newPrinter(&b).taskTimesOfSeeds(records, true)
	if strings.Contains(b.String(), "wins") || !strings.Contains(b.String(), "no verdict on sharing") {
		t.Errorf("one run has no measured devices, but there is a verdict:\n%s", &b)
	}
}

func TestSetSizeIsTheKeyOfTheFile(t *testing.T) {
	times := func(size string, flags ...string) string {
		dir := t.TempDir()
		file := filepath.Join(dir, "sized.yaml")
		text := "nodes: 4\nduration: 12s\ngroups: [{name: all, role: owner, device: laptop}]\n" +
			"work: [{kind: tasks, requesters: [all], workers: [all], tasks: 2, kernels: [prefixsum.u32], size: " + size + "}]"
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		out := must(t, append([]string{"run", file, "--seeds", "1..2", "--device", "cpu", "--out", filepath.Join(dir, "runs")}, flags...)...)
		_, out, _ = strings.Cut(out, settleTime)
		out, _, _ = strings.Cut(out, "sharing")
		return out
	}
	set, written := times("16", "--set", "size=50000"), times("50000")
	if set != written || set == times("16") {
		t.Errorf("with --set size:%s\nwith size in the file:%s", set, written)
	}
}

func TestVerboseShowsPercentilesAndBounds(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "margin.yaml")
	text := "duration: 8s\nnodes: 3\nnetwork: {latency: 137ms}\nwork: [{kind: broadcasts, begin: 4s, operations: 10}]\n" +
		"assert: [{metric: delivery p95, below: 1s}, {metric: delivery p50, below: 1ms}]\nexpect: [fail assertions]"
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	record := filepath.Join(dir, "run")
	out := must(t, "run", file, "--device", "cpu", "--out", record, "-v")
	out += must(t, "explain", record, "-j", "1", "--moments", "0")
	out += must(t, "replay", record, "--until", "7s", "--host", "2")
	for _, want := range []string{
		"p50 137 ms, p90 137 ms", "bound   line-5: delivery p95: expected below 1s, got 137 ms", "slowest delivery", "host 2   up",
		"state  [\n           [h'",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
}
