package explain

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestAWipedDiskAndNoWayBack(t *testing.T) {
	r := reportOf(t, planOf(t, `
duration: 22s
groups: [{name: owner, count: 1, role: owner}, {name: phone, count: 1, role: member}, {name: rest, count: 2, role: member}]
faults: [{kind: offline, groups: [phone], begin: 6s, end: 20s}, {kind: lost-disk, groups: [phone], begin: 8s, end: 12s}]
steps: [{at: 2s, by: owner, do: graph_create, with: {type: note}}]
assert: [{at: 15s, groups: [phone], query: 'note | count', equals: 1}]`), Options{})
	requireMatch(t, r.Cause, `^host \d loses operation .* under the fault lost-disk; .* by the fault offline: host \d dials`)
	requireMatch(t, r.Text(), `^wrong .* \(want 1, got 0\) cause .* fails .* still lacks .* which it applies at 2\d\.`)
}

func TestAChainLeadsToTheDiskOfAPeer(t *testing.T) {
	r := reportOf(t, planOf(t, quorumWrite+`
faults: [{kind: stalled-disk, groups: [beacons], begin: 5s, end: 11s}]
assert: [{metric: time to durable p100, below: 1s}]`), Options{Checker: "assertions"})
	requireMatch(t, r.Cause, `by the fault stalled-disk on .* waits for the answer of the beacon .*; host \d, \d or \d waits for a strict commit$`)
}

// TestCausesOnSlowLinks explains an open fault of the node, and a flood. A change of its timing acts like another network seed, so the test takes the
// first seed at which each shows. Once a fault is fixed, its plan needs harsher conditions.
func TestCausesOnSlowLinks(t *testing.T) {
	slow.Skip(t)
	for _, c := range []struct{ plan, property, want string }{
		{"many-spaces", "delivery/timely-delivery", `cause .* by the full \w+ of host 2 \(64 kbit/s, \d+ % consent checks.*; \d+ of the host's connections .* fails`},
		{"flooded-holder", "assertions", `cause .* by the full downlink of host \d .* from Byzantine host 1\).* fails .* wait .* host \d .*jammed since`},
	} {
		t.Run(c.plan, func(t *testing.T) {
			file := filepath.Join("testdata", c.plan+".yaml")
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			p, err := scenarios.ReadPlan(file, text)
			if err != nil {
				t.Fatal(err)
			}
			for seed := range 20 {
				if r, err := Run(p.Run, Options{Checker: c.property}); err == nil {
					requireMatch(t, r.Text(), c.want)
					return
				}
				*p = shrunk.WithOtherSeed(*p, seed+1)
			}
			t.Error("the plan no longer fails")
		})
	}
}

// withViolation runs the small scenario with a node that panics, and reports a violation in that step instead.
func withViolation(t *testing.T, edit func(*results.Violation, *scenarios.Outcome) []sim.Fact) *Report {
	run := small(t)
	r, err := Run(func(set scenarios.Settings) (*scenarios.Outcome, error) {
		o, err := run(set)
		if err != nil {
			return nil, err
		}
		x := results.Violation{Property: "mine/p", What: "it went wrong", At: o.Record.Virtual, Event: o.Record.Problem.Event, Hosts: []int{3}}
		facts := edit(&x, o)
		o.Result.Verdicts = []sim.Verdict{{Violations: []sim.Violation{{Property: x.Property, What: x.What, Facts: facts}}}}
		o.Record.Problem = results.Problem{}
		o.Record.Verdicts = []results.Verdict{{
			Checker: "mine", Outcome: results.Fail, Why: x.Property + ": " + x.What, At: x.At, Event: x.Event,
			Violations: []results.Violation{x}, Properties: []results.Property{{ID: x.Property, Statement: "All goes well."}},
		}}
		return o, nil
	}, Options{Set: plant("fragile")})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestOnlyTheCheckersFactsMakeACauseOfAWrongStep(t *testing.T) {
	plain := withViolation(t, func(*results.Violation, *scenarios.Outcome) []sim.Fact { return nil })
	requireMatch(t, plain.Text(), `^wrong it went wrong \(want: All goes well\) fails mine/p: All goes well\. hosts .* the first wrong step`)

	r := withViolation(t, func(x *results.Violation, o *scenarios.Outcome) []sim.Fact {
		space := op.SpaceID(o.World.Inspect(4, step.InspectSpaces)[1:])
		heads := o.World.Inspect(4, step.InspectHeads+" "+space.String())
		x.What += " in space " + space.String()[:12]
		return []sim.Fact{{Op: op.ID(heads[1:]), Text: "closes the door"}, {Text: "it is night"}}
	})
	requireMatch(t, r.Cause, `^operation \w+ \(\S+\) by host \d \(\w+\) closes the door; it is night; yet at \S+ host 3 goes wrong`)
	requireMatch(t, r.Text(), `^wrong it went wrong in space project `)

	r.Cause = "the caller knows better"
	page, err := r.Page("small")
	if err != nil {
		t.Fatal(err)
	}
	requireMatch(t, r.Text(), `\) cause the caller knows better fails`)
	requireMatch(t, string(page), `it went wrong .*Cause:</strong> the caller knows better\..*Fails:`)
}

func TestTheViolationHasFewerThan40Words(t *testing.T) {
	long := strings.TrimSpace(strings.Repeat("word ", 60))
	x := results.Violation{Property: "mine/p", What: long, Want: long, Got: long}
	r := &Report{Verdict: results.Verdict{Checker: "mine", Why: "mine/p: " + long, Violations: []results.Violation{x}}}
	headline, rest := r.describeViolation()
	requireMatch(t, headline, `^word .*… \(want word .*…, got word .*…\)$`)
	if n := countWords(headline); n >= 40 || !strings.Contains(rest, long) {
		t.Errorf("got %d words, and then %q", n, rest)
	}
}

func TestTheBudgetLeavesOutReruns(t *testing.T) {
	r, err := Run(small(t), Options{Set: plant("deaf"), Moments: 2, Tries: 1, Budget: time.Nanosecond})
	if err != nil {
		t.Fatal(err)
	}
	requireMatch(t, r.Text(), `stable not measured, .* --moments 8 makes them$`)
}

// inquisitor asks each host about the latest operations, requests and tasks of a run, for itself and for each other host.
type inquisitor struct {
	*trace
	reasons map[string]bool
}

func (q inquisitor) Sample(_ time.Duration, v sim.View) {
	var queries []step.WaitQuery
	for _, id := range latest(q.order) {
		for _, work := range []step.Work{step.WorkDelivery, step.WorkDurability, step.WorkRead, step.WorkContent, step.WorkNeighbours} {
			queries = append(queries, step.WaitQuery{Work: work, Space: q.operation(id, nil).Space, ID: id})
		}
	}
	for _, r := range latest(q.requests) {
		queries = append(queries, step.WaitQuery{Work: step.WorkRequest, Request: r.id, At: r.mono})
	}
	for _, task := range latest(q.tasks) {
		queries = append(queries, step.WaitQuery{Work: step.WorkTask, ID: task.id})
	}
	for h := range sim.HostID(min(v.Hosts(), len(q.hosts)-1)) {
		for _, query := range queries {
			for _, x := range q.ask(v, question{h + 1, query}) {
				q.reasons[x.Reason] = true
				if next := x.next(); next.Work != "" && int(next.host) < len(q.hosts) {
					q.note(q.ask(v, next))
				}
			}
		}
	}
}

func (q inquisitor) note(waits []statement) {
	for _, x := range waits {
		q.reasons[x.Reason] = true
	}
}

// requireSameDigest checks that a run stays the same if its hosts are asked for their waits, and collects their reasons.
func requireSameDigest(t *testing.T, p *scenarios.PlanFile, reasons map[string]bool) {
	p.Plan.Samples = nil
	for at := time.Second; at < min(p.Plan.End, 20*time.Second); at += 170 * time.Millisecond {
		p.Plan.Samples = append(p.Plan.Samples, at)
	}
	set := scenarios.Settings{OnlyChecker: "none"}
	plain, err := p.Run(set)
	if err != nil {
		t.Fatal(err)
	}
	q := inquisitor{newTrace(&subject{}), reasons}
	set = q.observing(set)
	set.Observe = q
	asked, err := p.Run(set)
	if err != nil {
		t.Fatal(err)
	}
	if asked.Record.Digest != plain.Record.Digest || asked.Record.Broke != "" {
		t.Errorf("asking changes the run: %s", asked.Record.Broke)
	}
}

func TestAskingChangesNothing(t *testing.T) {
	const cutOff = "faults: [{kind: partition, groups: [bob], begin: 5900ms, end: 10s}]"
	reasons := map[string]bool{}
	for _, p := range []*scenarios.PlanFile{
		backlogBehind(t, "256 kbit/s", ""), planOf(t, quorumRead+cutOff), planOf(t, fetchOfAFile+cutOff), planOf(t, privateTask+cutOff),
	} {
		requireSameDigest(t, p, reasons)
	}
	for _, name := range []string{"send-credit", "earlier-write", "beacon-answer", "chunk-list", "worker-answer"} {
		if !reasons[name] {
			t.Errorf("no host has stated %s", name)
		}
	}
}

func TestAskingChangesNoScenario(t *testing.T) {
	slow.Skip(t)
	reasons := map[string]bool{}
	for _, name := range []string{"absent-workers", "calm-checkpoints", "graph-tasks", "lasting-faults", "late-members", "stalled-links"} {
		s, _ := scenarios.Find(name)
		p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1, Nodes: 16, Device: "cpu"})
		if err != nil {
			t.Fatal(err)
		}
		t.Run(name, func(t *testing.T) { requireSameDigest(t, p, reasons) })
	}
	t.Log(slices.Sorted(maps.Keys(reasons)))
}
