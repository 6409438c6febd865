package tests_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// valuesOfMetrics puts a bound that any value meets on each metric, and returns the values of those that pass.
func valuesOfMetrics(t *testing.T, story string, metrics []string) map[string]float64 {
	t.Helper()
	values := map[string]float64{}
	for part := range slices.Chunk(metrics, script.MaxAssertions) {
		text := story + "assert:\n"
		for i, metric := range part {
			text += fmt.Sprintf("  - {name: m%d, metric: %q, at_least: 0}\n", i, metric)
		}
		v, _ := runStory(t, text, scenarios.Settings{}).Record.Verdict("assertions")
		for i, metric := range part {
			at := slices.IndexFunc(v.Metrics, func(m results.Metric) bool { return m.Name == fmt.Sprint(results.ValueOfBound, "m", i) })
			if v.Properties[i].Checked > 0 {
				values[metric] = v.Metrics[at].Value
			}
		}
	}
	return values
}

// everyMetric returns all documented metrics, and those of a record for the patterns among them. A distribution gives its count.
func everyMetric(r *results.Record) (all []string) {
	add := func(metric string) {
		for _, form := range []string{metric, metric + " count"} {
			bound := []script.Assertion{{Metric: form, AtLeast: 0}}
			isAccepted := script.Validate(&script.Env{}, nil, bound) == nil && script.CheckBounds(bound, nil) == nil
			if isAccepted && !strings.Contains(form, "*") && !slices.Contains(all, form) {
				all = append(all, form)
			}
		}
	}
	for _, source := range append(checkers.Names(), "run", "participants", "traffic") {
		for _, name := range results.Names(source) {
			add(source + "/" + strings.TrimSuffix(name, " p*"))
		}
	}
	for _, v := range r.Verdicts {
		for _, m := range v.Metrics {
			add(v.Checker + "/" + m.Name)
		}
	}
	return all
}

const idleHosts = `duration: 4s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 2, role: member, device: laptop}
  - {name: servers, count: 1, beacon: true}
  - {name: nobody, count: 0, role: member}
placements: [{space: project, on: [servers], beacons: 1}]
`

// TestNoMetricOfAnIdleRunPassesAsZero checks every metric in a run whose only request is one read.
func TestNoMetricOfAnIdleRunPassesAsZero(t *testing.T) {
	const story = idleHosts + "steps: [{by: ann, do: list_channels}]\n"
	measured := []string{ // the run has hosts, links and a request
		"participants/liars", "run/tab crashes", "run/power losses", "traffic/bytes lost", "bounds/most in overlay.",
		"delivery/connections closed by an honest end of two", "delivery/time to first reply",
		"run/requests to a host that was down", "durability/requests unissued", "policy/requests denied",
	}
	metrics := everyMetric(&runStory(t, story, scenarios.Settings{}).Record)
	values := valuesOfMetrics(t, story, metrics)
	for metric, value := range values {
		isMeasured := slices.ContainsFunc(measured, func(prefix string) bool { return strings.HasPrefix(metric, prefix) })
		if value == 0 && !isMeasured || metric == "durability/durable share" {
			t.Errorf("%s passes as %v", metric, value)
		}
	}
	for _, prefix := range measured {
		if !slices.ContainsFunc(metrics, func(metric string) bool {
			_, passes := values[metric]
			return passes && strings.HasPrefix(metric, prefix)
		}) {
			t.Errorf("%s does not pass", prefix)
		}
	}
}

func TestAZeroWithItsSubjectIsAResult(t *testing.T) {
	r := runStory(t, idleHosts+`steps: [{by: ann, do: create_channel, with: {name: hall}}]
assert:
  - {name: pass-1, metric: refusals, equals: 0}
  - {name: pass-2, metric: devices blamed, equals: 0}
  - {name: pass-3, metric: durable share, equals: 100%}
  - {name: pass-4, metric: relative message redundancy, below: 1}
  - {name: fail-1, metric: refusals, above: 0}
  - {name: fail-2, metric: queries answered as their hosts had it, above: 0}
  - {name: vacuous-1, metric: queries answered as their hosts had it, below: 1}
  - {name: vacuous-2, metric: wrong results accepted, equals: 0}
  - {name: vacuous-3, metric: tasks settled, above: 0}
  - {name: vacuous-4, metric: records lost by crashes, equals: 0}
  - {name: vacuous-5, metric: bytes sent, groups: [nobody], below: 1kB}
`, scenarios.Settings{}).Record
	v, _ := r.Verdict("assertions")
	for _, p := range v.Properties {
		got := results.Pass
		if p.Violated > 0 {
			got = results.Fail
		} else if p.Checked == 0 {
			got = results.Vacuous
		}
		if !strings.HasPrefix(p.ID, "assertions/"+string(got)) {
			t.Errorf("%s: got %s", p.ID, got)
		}
	}
}

func TestAPlainNameCoversBothKindsOfTask(t *testing.T) {
	const (
		hosts = `duration: 14s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: honest, count: 1, role: member, device: laptop}
`
		public = hosts + `  - {name: bad, count: 2, role: member, device: laptop, liar: {kind: colluder}}
work: [{kind: compute, givers: [ann], lenders: [honest, bad], tasks: 4, kernels: [prefixsum.u32]}]
`
		private = hosts + `  - {name: bad, count: 2, role: member, device: laptop, liar: {kind: cheater}}
work: [{kind: tasks, requesters: [ann], workers: [honest, bad], tasks: 8, quorum: 1, kernels: [prefixsum.u32]}]
`
	)
	plain := []string{
		"compute/tasks of honest requesters", "compute/tasks settled", "compute/wrong acceptances", "compute/wrong results accepted",
		"compute/wrong results standing", "compute/tasks taken", "compute/results by honest workers", "run/tasks answered",
	}
	metrics := slices.DeleteFunc(everyMetric(&results.Record{}), func(metric string) bool {
		return !strings.HasPrefix(metric, "compute/") && !strings.Contains(metric, "tasks")
	})
	for story, otherKind := range map[string]string{public: "private", private: "public"} {
		values := valuesOfMetrics(t, story, metrics)
		for _, metric := range plain {
			if values[metric] == 0 {
				t.Errorf("without %s tasks, %s is 0 or has no value", otherKind, metric)
			}
		}
		for metric := range values {
			source, name, _ := strings.Cut(metric, "/")
			if strings.Contains(name+strings.ToLower(results.Label(source, name)), otherKind) {
				t.Errorf("without %s tasks, %s passes", otherKind, metric)
			}
		}
	}
}
