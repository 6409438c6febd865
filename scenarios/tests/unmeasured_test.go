package tests_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// checkAssertions runs a story with assertions, each after its expected outcome and a colon. It returns the verdict's reason.
func checkAssertions(t *testing.T, story string, cases ...string) (why string) {
	t.Helper()
	story += "\nassert:\n"
	for _, c := range cases {
		_, assertion, _ := strings.Cut(c, ": ")
		story += "  - {" + assertion + "}\n"
	}
	v, _ := runDelays(t, story).Verdict("assertions")
	for i, c := range cases {
		got := results.Pass
		switch p := v.Properties[i]; {
		case p.Violated > 0:
			got = results.Fail
		case p.Checked == 0:
			got = results.Vacuous
		}
		if !strings.HasPrefix(c, string(got)+": ") {
			t.Errorf("%s: got %s", c, got)
		}
	}
	return v.Why
}

func TestAPeriodPastTheEndIsNoPass(t *testing.T) {
	why := checkAssertions(t, oneWrite,
		"vacuous: metric: bytes sent, from: 20s, to: 10m, below: 1GB",
		"vacuous: metric: bytes sent, from: 20s, to: 10m, above: 1GB",
		"vacuous: metric: boots, to: 10m, equals: 5",
		"vacuous: metric: delivery count, to: 10m, at_most: 100",
		"vacuous: metric: delivery p50, to: 10m, below: 1h",
		"vacuous: metric: delivery p50, to: 10m, above: 1ms",
		"vacuous: always: 8s..10m, query: Channel, equals: 1",
		"vacuous: never: 8s..10m, query: Channel, equals: 2",
		"pass: metric: bytes sent, to: 10m, above: 1kB",
		"pass: metric: bytes sent, from: 20s, to: end, below: 1GB",
		"pass: always: 8s..end, query: Channel, equals: 1",
		"pass: sometimes: 1s..10m, query: Channel, equals: 1",
		"pass: eventually: 10m, query: Channel, equals: 1",
		"fail: sometimes: 1s..10m, query: Channel, equals: 2",
		"fail: metric: bytes sent, to: 10m, below: 1kB",
		"fail: metric: boots, to: 10m, equals: 4",
		"fail: metric: delivery p50, to: 10m, below: 1ms",
		"fail: never: 1s..10m, query: Channel, equals: 1",
	)
	if strings.Count(why, "its period ends at 10m0s") != 1 {
		t.Errorf("only the failure of sometimes should mention the end: %s", why)
	}
	cutOff := oneWrite + lastingFault("offline", "bob")
	checkAssertions(t, cutOff, "vacuous: eventually: 10m, groups: [bob], query: Channel, equals: 0") // the write may yet arrive
}

func TestTheTailThatAMessageNamesSuffices(t *testing.T) {
	periods := []string{"metric: bytes sent, from: 20s, to: 200500ms, below: 1GB", "always: 8s..200500ms, query: Channel, equals: 1"}
	for _, assertion := range periods {
		tail := regexp.MustCompile(`set (tail: \w+)`).FindStringSubmatch(checkAssertions(t, oneWrite, "vacuous: "+assertion))
		if tail == nil {
			t.Fatalf("%s: the message names no tail", assertion)
		}
		checkAssertions(t, oneWrite+"\n"+tail[1], "pass: "+assertion)
	}
}

func TestSettledKeepsThePeriodsOfAssertions(t *testing.T) {
	for _, assertion := range []string{"metric: boots, to: 5m, below: 9", "never: 1s..5m, query: Channel, equals: 9"} {
		s, err := scenarios.Parse("a.yaml", fmt.Appendf(nil, "%s%s\ntail: 10m\nassert: [{%s}]", delayHosts, oneWrite, assertion))
		if err != nil {
			t.Fatal(err)
		}
		p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		p.Scenario.Tail = 0
		if plan, err := p.Settled(); err != nil || plan.End != 5*time.Minute {
			t.Errorf("%s: it ends at %v (%v)", assertion, plan.End, err)
		}
	}
}

// Bob's three tasks settle at once. Ann's has been open for more than 30s at the end, and for less than 5m.
func TestOpenWorkLeavesABoundUnmeasured(t *testing.T) {
	why := checkAssertions(t, hopeless("10m", "accepted")+threeTasks,
		"vacuous: metric: time to settle p90, below: 5m",
		"vacuous: metric: time to settle max, above: 5m",
		"vacuous: metric: time to settle p90, equals: 5m",
		"vacuous: metric: time to settle count, equals: 3",
		"vacuous: metric: time to settle count, below: 4",
		"vacuous: metric: private tasks settled, at_most: 3",
		"vacuous: metric: private tasks failed, equals: 0",
		"vacuous: metric: redundancy, below: 100",
		"pass: metric: time to settle median, below: 5s",
		"pass: metric: time to settle p75, below: 5s",
		"pass: metric: time to settle p90, above: 30s",
		"pass: metric: time to settle p100, groups: [bob], below: 5s",
		"pass: metric: time to settle count, at_least: 3, at_most: 4",
		"fail: metric: time to settle p90, below: 30s",
		"fail: metric: time to settle min, above: 5s",
		"fail: metric: time to settle count, equals: 4",
	)
	if !strings.Contains(why, "1 of 4 values of time to settle are still open") || !strings.Contains(why, "set a tail longer than") {
		t.Errorf("it does not say what to change: %s", why)
	}
	checkAssertions(t, beaconsLeave,
		"vacuous: metric: durable share, below: 50%",
		"vacuous: metric: requests that became durable, equals: 1",
		"vacuous: metric: final replies, equals: 1",
		"pass: metric: durable share, above: 1%",
		"fail: metric: durable share, at_least: 100%",
	)
}
