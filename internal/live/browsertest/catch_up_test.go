package browsertest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const (
	backlogMessages = 200
	backlogTextSize = 1500
	slowKbits       = 128     // in each direction
	slowQueue       = 1 << 20 // bytes in each direction, as in the simulator
	catchUpFactor   = 1.5     // how much longer than predicted a real tab may take
	predictionSeeds = 5
)

// TestCatchUpOnASlowLink has the last of five real tabs return to a backlog behind a slow link, with no setting. The simulator
// then gets the same requests and the same return, and its median is the prediction.
func TestCatchUpOnASlowLink(t *testing.T) {
	slow.Skip(t)
	folder, stdout := run(t, "catch-up.mjs", strings.Fields(fmt.Sprint(comparedTabs, backlogMessages, backlogTextSize, slowKbits, slowQueue))...)
	latency, err := time.ParseDuration(strings.TrimSpace(string(stdout)) + "ms")
	if err != nil {
		t.Fatal(err)
	}
	recorded := meterRecordings(t, folder)
	real := catchUpTime(t, "Chromium", recorded)

	s := returnScenario(t, recorded, latency)
	var simulated []time.Duration
	for seed := range uint64(predictionSeeds) {
		simulated = append(simulated, catchUpTime(t, fmt.Sprint("seed ", seed+1), repeatRequests(t, s, recorded, seed+1)))
	}
	slices.Sort(simulated)
	predicted := simulated[predictionSeeds/2]
	ratio := real.Seconds() / predicted.Seconds()
	t.Logf("Chromium took %v, %.2f times the predicted %v", real, ratio, predicted)
	if ratio > catchUpFactor {
		t.Errorf("the real tab took %v, want at most %v times the predicted %v", real, catchUpFactor, predicted)
	}
	mustVerify(t, folder)
}

// returnScenario is liveScenario with a slow link for the last tab. That closes before the requests, and returns when the real one did.
func returnScenario(t *testing.T, recorded *meter, latency time.Duration) scenarios.Scenario {
	first, _ := recorded.span()
	back := firstRequest + recorded.lastBoot.at - first
	network := fmt.Sprintf("latency: %v, congestion: true, granularity: packets", latency)
	rates := fmt.Sprintf("up: %d kbit/s, down: %d kbit/s", slowKbits, slowKbits)
	s := liveScenarioWith(t, network, rates, back+2*time.Minute)
	tab := fmt.Sprint("tab", comparedTabs-1)
	s.Steps = append(s.Steps, scenarios.Step{At: firstRequest - time.Second, By: tab, Do: "crash"}, scenarios.Step{At: back, By: tab, Do: "restart"})
	return s
}

// catchUpTime returns the time from the last boot until its node had applied all messages, and logs when that was a leaf.
func catchUpTime(t *testing.T, name string, m *meter) time.Duration {
	t.Helper()
	missing := map[[32]byte]bool{}
	for _, message := range m.messages {
		missing[message.op] = true
	}
	if len(missing) != backlogMessages {
		t.Fatalf("%s: %d messages were written, want %d", name, len(missing), backlogMessages)
	}
	var took time.Duration
	var changes []time.Duration
	for _, n := range m.notes {
		since := (n.at - m.lastBoot.at).Round(time.Millisecond)
		switch {
		case n.host != m.lastBoot.host || since < 0:
		case n.kind == step.NoteLeaf:
			changes = append(changes, since)
		case n.kind == step.NoteApplied && missing[n.op]:
			delete(missing, n.op)
			took = since
		}
	}
	t.Logf("%s: caught up after %v; left and rejoined the mesh at %v", name, took, changes)
	if len(missing) > 0 {
		t.Fatalf("%s: the tab that returned did not apply %d messages", name, len(missing))
	}
	if least := backlogMessages * backlogTextSize * 8 * time.Millisecond / slowKbits; took < least {
		t.Fatalf("%s: the backlog took %v, but its texts alone need %v on the link", name, took, least)
	}
	return took
}
