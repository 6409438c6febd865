package tests_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// boundValues runs a story with a bound on each metric, and returns the values that the record has for them, or NaN.
func boundValues(t *testing.T, story string, metrics ...string) (values []float64) {
	t.Helper()
	story += "\nassert:\n"
	for i, m := range metrics {
		story += fmt.Sprintf("  - {name: m%d, metric: %s, at_least: 0}\n", i, m)
	}
	v, _ := runDelays(t, story).Verdict("assertions")
	for i := range metrics {
		k := slices.IndexFunc(v.Metrics, func(m results.Metric) bool { return m.Name == fmt.Sprintf("value of m%d", i) })
		if k < 0 {
			values = append(values, math.NaN())
		} else {
			values = append(values, v.Metrics[k].Value)
		}
	}
	return values
}

// writesAt returns steps with which Ann writes at some whole seconds.
func writesAt(seconds ...int) string {
	var steps []string
	for _, at := range seconds {
		steps = append(steps, fmt.Sprintf("{at: %ds, by: ann, do: create_channel, with: {name: c%[1]d}}", at))
	}
	return "steps: [" + strings.Join(steps, ", ") + "]"
}

// Of 20 deliveries, those to Bob of the writes at 4s and 5s are held until 7s.
func TestPercentilesPeriodsAndConvergence(t *testing.T) {
	cases := []struct {
		metric    string
		low, high float64
	}{
		{"delivery p0", 0.01, 0.02},
		{"delivery p90", 0.01, 0.05},
		{"delivery p90.1", 1.9, 2.1},
		{"delivery p(95)", 1.9, 2.1},
		{"delivery/delivery p95.000001", 2.9, 3.1},
		{"delivery p95, groups: [bob]", 2.9, 3.1},
		{"delivery count", 20, 20},
		{"delivery count, from: 4s, to: 5s", 4, 4},
		{"delivery p100, to: 4s", 0.01, 0.05},
		{"delivery p100, from: 5s, to: end", 1.9, 2.1},
		{"delivery p100, from: 4s, groups: [rest]", 0.01, 0.05},
		{"time to 100% of hosts p100, from: 7s", 0.01, 0.05},
		{"time to durable count, from: 5s", 3, 3},
		{"requests, from: 4s, to: 8s, groups: [ann]", 2, 2},
		{"time to converge", 0, 0.05},
		{"time to converge count", 5, 5},
	}
	var metrics []string
	for _, c := range cases {
		metrics = append(metrics, c.metric)
	}
	story := writesAt(3, 4, 5, 8, 9) + "\nfaults: [{kind: hold, groups: [bob], begin: 3500ms, end: 7s}]"
	for i, got := range boundValues(t, story, metrics...) {
		if c := cases[i]; !(c.low <= got && got <= c.high) {
			t.Errorf("%s: want %v to %v, got %v", c.metric, c.low, c.high, got)
		}
	}
}

// Bob comes back at 8s, and must connect and catch up. The write at 10s is not his to catch up with.
func TestTimeToConverge(t *testing.T) {
	steps := strings.Replace(writesAt(5, 10), "[", "[{at: 4s, by: bob, do: crash}, {at: 8s, by: bob, do: restart}, ", 1)
	got := boundValues(t, steps, "time to converge", "time to converge, groups: [rest]", "delivery p100")
	sinceTheRestart := got[2] - 3
	if got[0] < 0.02 || math.Abs(got[0]-sinceTheRestart) > 0.05 || got[1] != 0 {
		t.Errorf("want %v for all and 0 for the rest, got %v", sinceTheRestart, got[:2])
	}
	if got := boundValues(t, writesAt(5), "time to converge"); !math.IsNaN(got[0]) {
		t.Errorf("a run without faults converges after %v", got[0])
	}
}

func TestRequestsAreTimedFromTheirSchedule(t *testing.T) {
	for _, kind := range []string{"frozen-tab", "sleep"} {
		story := writesAt(3, 5) + "\nfaults: [{kind: " + kind + ", groups: [ann], begin: 4s, end: 9s, least: 5s, most: 5s}]"
		for _, got := range boundValues(t, story, "time to first reply p100", "time to durable p50, from: 5s, to: 6s") {
			if !(4 <= got && got < 4.2) {
				t.Errorf("%s: the request of 5s waits until 9s, but took %v", kind, got)
			}
		}
	}
}

// The grant ends about a second before the run does, and the beacons then sign an operation.
func TestOpenWorkIsLateOnlyIfOlderThanTheBound(t *testing.T) {
	r := runStory(t, `
duration: 10s
network: {latency: 300ms}
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1}, {name: servers, count: 3, beacon: true}]
placements: [{space: project, on: [servers]}]
charters: [{space: project, timekeepers: [servers]}]
steps: [{at: 4s, by: ann, do: grant, with: {role: member, who: [bob], until: 86s}}]
assert: [{metric: delivery p100, below: 30s}, {metric: delivery p100, from: 80s, below: 1ms}]`, scenarios.Settings{Device: "cpu"}).Record
	v, _ := r.Verdict("assertions")
	if d, _ := r.Delay("delivery"); d.Open == 0 {
		t.Fatalf("no delivery is open: %+v", d)
	}
	x := v.FirstViolation()
	if v.Properties[0].Held != 1 || x.Got != "unfinished work" || time.Duration(x.Slowest.Begin) < 80*time.Second {
		t.Errorf("want only the second bound violated, by open work; got %s", v.Why)
	}
}

func TestAFixedNetworkNeedsALatency(t *testing.T) {
	for _, network := range []string{"{kind: fixed, latency: 0ms}", "{kind: fixed}"} {
		_, err := scenarios.Parse("a.yaml", []byte("work: [{kind: chat}]\nnetwork: "+network))
		if err == nil || !strings.Contains(err.Error(), "a.yaml:2: network.latency: ") {
			t.Errorf("%s: %v", network, err)
		}
	}
}

func TestASkewOfZeroIsThatOfRealClients(t *testing.T) {
	r := runDelays(t, writesAt(3)+"\nfaults: [{kind: clock-skew, most: 0}]")
	if len(r.Faults) == 0 {
		t.Error("no clock is skewed")
	}
}

func TestTraceNamesPeers(t *testing.T) {
	var out strings.Builder
	tracer := &scenarios.Tracer{Out: &out, From: 3 * time.Second, To: 4 * time.Second}
	if err := tracer.Only([]string{"send", "packet"}); err != nil {
		t.Fatal(err)
	}
	runStory(t, delayHosts+writesAt(3), scenarios.Settings{Device: "cpu", Observe: tracer})
	sent, received := map[string]bool{}, 0
	for line := range strings.Lines(out.String()) {
		f := strings.Fields(line) // ID host H.LIFE -> send CONN CHANNEL SIZE B HASH KIND (to host PEER)
		host, _, _ := strings.Cut(f[2], ".")
		hash, peer := f[9], strings.TrimSuffix(f[len(f)-1], ")")
		switch {
		case f[4] == "send":
			sent[host+" "+peer+" "+hash] = true
		case strings.Contains(line, " gossip "):
			received++
			if !sent[peer+" "+host+" "+hash] || strings.Split(f[0], "/")[1] != peer {
				t.Errorf("host %s did not send %s", peer, line)
			}
		}
	}
	if received == 0 {
		t.Errorf("no operation is received in\n%s", &out)
	}
}
