package explain

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func reportOf(t *testing.T, p *scenarios.PlanFile, opts Options) *Report {
	t.Helper()
	r, err := Run(p.Run, opts)
	if err != nil {
		t.Fatal(err)
	}
	t.Log("\n" + r.Text())
	return r
}

// TestFactsOnTheNodeOfV06 explains real failures of a released node, which cannot state its waits, and so gets no cause. Only the
// flooder is built on the checkout's node, so the numbers of its plan may vary.
func TestFactsOnTheNodeOfV06(t *testing.T) {
	slow.Skip(t)
	for _, c := range []struct{ plan, story string }{
		{"ancestors-evicted-after-a-receipt",
			`goes down: tab crash .* for its ancestor 9935b46ccc7c.* lost host 7 evicts the ancestor 9935b46ccc7c .* from its disk at 52\.0\d+s, ` +
				`under the fault full-disk, and loses .* in its restart at 57\.9\d+s`},
		{"largest-operations-on-a-slow-downlink", `link .* host 6's downlink \(64 kbit/s\) .* % push, \d+ % gossip, .* % from host 8, .* % repeats`},
		{"probe-on-a-distant-link",
			`141\.48\d+s host 2 \(owners\) sends a shuffle frame to host 1, which is dropped .* answers with a welcome frame.* parted .* ` +
				`host 1 closes its connection to host 2 while handling the timer maintain-membership, with no answer yet to its neighbour frame ` +
				`of 5 s before on a round trip of 5\.94 s`},
	} {
		t.Run(c.plan, func(t *testing.T) {
			file := filepath.Join("testdata", "v0.6", c.plan+".yaml")
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			p, err := scenarios.ReadPlan(file, text)
			if err != nil {
				t.Fatal(err)
			}
			r := reportOf(t, p, Options{})
			requireMatch(t, r.Cause, `^$`)
			requireMatch(t, r.Text(), c.story)
			requireMatch(t, r.Text(), `wait .* the release of host \d cannot state its waits`)
			if len(r.Story) > 14 {
				t.Errorf("%d lines are more than about a dozen", len(r.Story))
			}
		})
	}
}

func TestKnownDefectOfARelease(t *testing.T) {
	slow.Skip(t)
	s, err := scenarios.Load("../testdata/defects/receipt-on-a-half-full-disk.yaml")
	if err != nil {
		t.Fatal(err)
	}
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1, Against: "v0.5", AgainstShare: 1})
	if err != nil {
		t.Fatal(err)
	}
	r := reportOf(t, p, Options{Moments: 2, Tries: 1})
	requireMatch(t, r.Text(), `^wrong .* known convergence/acknowledged-writes: .* defect v0\.5 .* \(receipts-without-ancestors\).* `+
		`lost host 4 keeps .* in memory only.* stable fails with 3 of 3`)
	if r.Record.Outcome != results.Pass || !HasFailure(r.Record) {
		t.Errorf("want a run that passes and has something to explain, got %s", r.Record.Outcome)
	}
}

func TestAFailureComesBeforeAKnownDefect(t *testing.T) {
	known := results.KnownDefect{Defect: "old", First: results.Violation{Property: "gone/text", What: "it stays", At: 1}}
	rec := &results.Record{Verdicts: []results.Verdict{
		{Checker: "gone", Outcome: results.Pass, Known: []results.KnownDefect{known}},
		{Checker: "policy", Outcome: results.Fail, Why: "bad", At: 2},
	}}
	for name, want := range map[string]string{"": "bad", "gone": "gone/text: it stays", "gone/text": "gone/text: it stays"} {
		v, err := (&explainer{rec: rec, opts: Options{Checker: name}}).chooseVerdict()
		if err != nil || v.Why != want {
			t.Errorf("--checker %q: want %q, got %+v (%v)", name, want, v, err)
		}
	}
}

// backlogBehind has an author with a backlog of 200 kB, whose bound on durability fails. Its uplink and the faults are left open.
func backlogBehind(t *testing.T, uplink, faults string) *scenarios.PlanFile {
	return planOf(t, `
duration: 20s
network: {latency: 20ms, bandwidth: true}
groups: [{name: ann, count: 1, role: owner, up: `+uplink+`}, {name: others, count: 3, role: member}]
work: [{kind: broadcasts, groups: [ann], operations: 40, begin: 3s, every: 10ms, bytes: 5000}]
faults: [`+faults+`]
assert:
  - {name: delivery, metric: delivery p100, below: 1s}
  - {name: durable, metric: time to durable p100, below: 1s}`)
}

// TestWhereTheTimeWent delays the same work in different ways. Each must be named, and none of the others.
func TestWhereTheTimeWent(t *testing.T) {
	both := []string{"delivery", "durable"}
	for _, c := range []struct {
		name, uplink, faults, cause, not string
		bounds                           []string
	}{
		{"link", "256 kbit/s", "", `by the full uplink of host \d \(256 kbit/s, \d+ % push\): `, "the fault", both},
		{"partition", "50 Mbit/s", "{kind: partition, groups: [ann], begin: 2s, end: 12s}", `by the fault partition: `, "the full", both},
		{"disk", "50 Mbit/s", "{kind: stalled-disk, groups: [ann], begin: 2s, end: 12s}", `by the fault stalled-disk on host \d: host \d waits for a strict commit$`, "the full", both[1:]},
	} {
		for _, bound := range c.bounds {
			t.Run(c.name+"/"+bound, func(t *testing.T) {
				r := reportOf(t, backlogBehind(t, c.uplink, c.faults), Options{Checker: "assertions/" + bound})
				requireMatch(t, r.Cause, c.cause)
				if strings.Contains(strings.Join(strings.Fields(r.Text()), " "), "by "+c.not) {
					t.Errorf("the story blames %s", c.not)
				}
			})
		}
	}
}

func TestAWriteWaitsForBeaconsThatAreDown(t *testing.T) {
	p := planOf(t, `
duration: 12s
groups: [{name: ann, count: 1, role: owner}, {name: beacons, count: 3, beacon: true}]
placements: [{space: project, on: [beacons]}]
faults: [{kind: power-loss, groups: [beacons], begin: 3s, end: 11s, restart: {least: 8s}}]
steps: [{at: 3200ms, by: ann, do: graph_create, with: {type: note}, reply: any}]`)
	mute := givesUp{drops: func(b []byte) bool { return wire.Class(b) == wire.ClassAnswer }}
	r := reportOf(t, p, Options{Checker: "durability/eventual-durability", Set: mute.settings()})
	requireMatch(t, r.Text(), `wait .* states no wait .* held up by host \d, \d or \d being down`)
	requireMatch(t, r.Cause, `^$`) // the deadline allows for that
}

// TestALossyPathIsNoFullLink has a backlog whose congestion windows stay small.
func TestALossyPathIsNoFullLink(t *testing.T) {
	r := reportOf(t, planOf(t, `
duration: 20s
network: {latency: 150ms, loss: 0.04, bandwidth: true, congestion: true, transport: webrtc}
groups: [{name: ann, count: 1, role: owner, up: 50 Mbit/s}, {name: others, count: 2, role: member}]
work: [{kind: broadcasts, groups: [ann], operations: 40, begin: 5s, every: 10ms, bytes: 8000}]
assert: [{metric: time to durable p100, below: 1s}]`), Options{Checker: "assertions"})
	requireMatch(t, r.Cause, `by the send buffers of host \d, where frames wait for the congestion window`)
}

// TestAFaultIsNoCauseOfAMissedDeadline has nodes that stop sending operations during a partition, for which the deadline allows.
func TestAFaultIsNoCauseOfAMissedDeadline(t *testing.T) {
	p := planOf(t, strings.Replace(bobCutOff, "end: 8s", "end: 20s", 1)+"steps: [{at: 5s, by: ann, do: graph_create, with: {type: note}}]")
	mute := givesUp{from: 6 * time.Second, drops: func(b []byte) bool { return len(b) > 200 }}
	r := reportOf(t, p, Options{Checker: "delivery/eventual-delivery", Set: mute.settings()})
	requireMatch(t, r.Cause, `^$`)
	requireMatch(t, r.Text(), `wait .* states no wait.* by the fault partition`)
}

// TestOneRequestThroughout has many late writes, of which the violation names one. The others are only counted.
func TestOneRequestThroughout(t *testing.T) {
	p := backlogBehind(t, "50 Mbit/s", "")
	p.Scenario.About = shrunk.About("durability/durable-latency: late")
	mute := givesUp{drops: func(b []byte) bool { return wire.Class(b) == wire.ClassReceipt }}
	r := reportOf(t, p, Options{Checker: "durability/durable-latency", Set: mute.settings()})
	i := slices.IndexFunc(r.Story, func(l Line) bool {
		return strings.HasPrefix(l.Text, "signs operation "+r.Verdict.FirstViolation().Ops[0][:12])
	})
	j := slices.IndexFunc(r.Story, func(l Line) bool { return l.request != nil && l.request.id == r.Verdict.FirstViolation().Request })
	if i < 0 || j < 0 || r.Story[i].step != r.Story[j].step {
		t.Error("the story does not have the violation's request and the signing of its operation")
	}
	requireMatch(t, r.Text(), `the plan has 40 requests; the story leaves out \d\d calls that its clients make: \d\d graph_create`)
}

func TestTheViolationsRequestIsNotReplacedByASlowerOne(t *testing.T) {
	named, slower := clientRequest{host: 1, id: 1, accepted: time.Second, durable: 4 * time.Second}, clientRequest{host: 1, id: 2, accepted: time.Second}
	s := &subject{requestHost: 1, request: named.id, within: 2 * time.Second, at: time.Minute}
	s.pickSlowWrite(&trace{requests: []clientRequest{named, slower}}, &explainer{rec: &results.Record{}, view: honest{}})
	if s.request != named.id || s.slowWrite.id != named.id {
		t.Errorf("the story follows request %d", s.request)
	}
}

func TestChangedLines(t *testing.T) {
	explain := func(changed ChangedLines) *Report {
		r, err := Run(small(t), Options{Set: plant("deaf"), ChangedLines: changed})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	plain := explain(nil)
	wrong, _ := firstMatch(plain.Story, func(l Line) bool { return l.Wrong })
	r := explain(func(_ *scenarios.PlanFile, _ *results.Record, steps []int) ([][]string, error) {
		lines := make([][]string, len(steps))
		lines[slices.Index(steps, int(wrong.step))] = []string{"node/a.go:1", "node/a.go:2", "node/b.go:3", "node/b.go:4"}
		return lines, nil
	})
	const mark = "[changed code ran: node/a.go:1, node/a.go:2, node/b.go:3 and 1 more]"
	text := strings.Join(strings.Fields(r.Text()), " ")
	if !strings.Contains(text, "<- the first wrong step "+mark) || strings.Count(text, "[changed") != 1 || !strings.Contains(r.Lanes(), "node/b.go:3") {
		t.Errorf("want the wrong step alone marked, got\n%s", r.Text())
	}
	none := explain(func(_ *scenarios.PlanFile, _ *results.Record, steps []int) ([][]string, error) {
		return make([][]string, len(steps)), nil
	})
	requireMatch(t, none.Text(), `change no step of this story ran a changed line`)
	failed := explain(func(*scenarios.PlanFile, *results.Record, []int) ([][]string, error) {
		return nil, errors.New("no child")
	})
	requireMatch(t, failed.Text(), `not marked: no child`)
}
