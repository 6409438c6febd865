package explain

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func planOf(t *testing.T, text string) *scenarios.PlanFile {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func explanation(t *testing.T, p *scenarios.PlanFile, opts Options) string {
	t.Helper()
	r, err := Run(p.Run, opts)
	if err != nil {
		t.Fatal(err)
	}
	t.Log("\n" + r.Text())
	return r.Text()
}

func requireMatch(t *testing.T, text, pattern string) {
	t.Helper()
	if !regexp.MustCompile(pattern).MatchString(strings.Join(strings.Fields(text), " ")) {
		t.Errorf("want %s, got:\n%s", pattern, text)
	}
}

const bobCutOff = `
duration: 21s
network: {latency: 20ms}
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}, {name: cat, count: 2, role: member}]
faults: [{kind: partition, groups: [bob], begin: 2500ms, end: 8s}]
`

func TestCauses(t *testing.T) {
	set := func(by, value string) string {
		return "{by: " + by + ", do: graph_set, with: {element: $x, prop: mode, value: " + value + "}}"
	}
	const (
		create  = "steps:\n  - {by: ann, do: graph_create, with: {type: Config}, as: x}\n  - "
		wrong   = "\nassert: [{query: Config, field: mode, equals: other}]"
		second  = "\nspaces: [team]\ncharters: [{space: team, version: 2}]"
		demote  = "{by: ann, do: demote, with: {who: [bob], role: member, policy: [{types: [Message]}]}}"
		demoted = `by host \d \(ann\),? (which )?demotes the user of host \d to member, with a policy that permits only \{types: \[Message\]\}`
	)
	steps := func(list ...string) string { return create + strings.Join(list, "\n  - ") }
	for _, c := range []struct{ name, rest, want string }{
		{"concurrent writes", steps(set("ann", "a"), set("ann", "b"), set("bob", "c")) + wrong,
			`"c" by host \d \(bob\)[^"]* must win .*"b" by host \d \(ann\)[^"]* concurrent, so the later time wins`},
		{"concurrent writes without times", steps(set("ann", "a"), set("ann", "b"), set("bob", "c")) + wrong + second,
			`"b" by host \d \(ann\)[^"]* must win .*"c" by host \d \(bob\)[^"]* concurrent, so the greater Lamport clock wins`},
		{"a tie", steps(set("ann", "a"), set("bob", "b")) + wrong + second, `the greater id wins`},
		{"an overwritten write", steps(set("ann", "a"), set("ann", "b")) + wrong, `"a" by [^"]* the winner causally follows it`},
		{"an invalidated write", steps(set("ann", "a"), demote, set("bob", "b"), set("bob", "c")) + wrong,
			`is concurrent with operation \w+ \(rights.revoke\) ` + demoted + `.*"c" by [^"]* is invalidated .*"a" by [^"]* must win`},
		{"a denial", steps(demote, "{at: 20s, by: bob, do: graph_create, with: {type: note}}"), demoted},
		{"a stale read", "work: [{kind: history, type: register, operations: 60}]\npromises: [linearizability]",
			`the read misses the write of \d+ at host \d`},
	} {
		t.Run(c.name, func(t *testing.T) {
			requireMatch(t, explanation(t, planOf(t, bobCutOff+c.rest), Options{}), c.want)
		})
	}
}

// TestShrunkPlan checks that a request and a fault far from the violation are shown if the plan is shrunk, and only then.
func TestShrunkPlan(t *testing.T) {
	p := planOf(t, bobCutOff+`
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: hall}}
  - {at: 10s, by: ann, do: graph_create, with: {type: note}, reply: denied}`)
	text := explanation(t, p, Options{})
	if strings.Contains(text, "hall") || strings.Contains(text, "partition") {
		t.Error("the explanation has what it cannot know to matter")
	}
	p.Scenario.About = shrunk.About("steps: wrong")
	requireMatch(t, explanation(t, p, Options{}), `partition .* from \d \(bob\).* \(bob\) receives the client request create_channel \{name: "hall"\}`+
		`.* \(ann\) applies operation \w+ \(create_channel\)`)
}

// givesUp drops the packets that match, from some time on.
type givesUp struct {
	sim.Process
	from  time.Duration
	drops func([]byte) bool
}

func (p givesUp) Step(now step.Now, in step.Input, out *step.Effects) {
	p.Process.Step(now, in, out)
	out.List = slices.DeleteFunc(out.List, func(e step.Effect) bool {
		s, sends := e.(*step.Send)
		return sends && now.Mono >= p.from && p.drops(s.Bytes)
	})
}

func (p givesUp) settings() scenarios.Settings {
	return scenarios.Settings{Seat: func(_ sim.HostID, seat sim.Seat) sim.Seat {
		start := seat.New
		seat.New = func(life uint32) sim.Process { return givesUp{start(life), p.from, p.drops} }
		return seat
	}}
}

// TestFailedRounds also checks that a liveness failure counts as stable, although jitter postpones its deadline.
func TestFailedRounds(t *testing.T) {
	p := planOf(t, `
duration: 8s
groups: [{name: ann, count: 1, role: owner}, {name: beacons, count: 3, beacon: true}]
placements: [{space: project, on: [beacons]}]
work: [{kind: graph, groups: [ann], operations: 30}]`)
	mute := givesUp{from: 3 * time.Second, drops: func(b []byte) bool { return wire.Class(b) == wire.ClassAnswer }}
	text := explanation(t, p, Options{Checker: "durability/eventual-durability", Set: mute.settings(), Moments: 2, Tries: 1})
	requireMatch(t, text, `in write round 2 of \d+; the round fails, with an answer from no host .* is still trying.* \d+ failed write rounds .* stable fails with 3 of 3`)
}

func TestAttemptsAndFullQueues(t *testing.T) {
	s := &subject{checker: "rollout", at: 5 * time.Second, watch: 1}
	w := &storyBuilder{x: &explainer{}, s: s, t: newTrace(s)}
	for i, length := range []int{2, 1, 2, 2} {
		at := time.Duration(2*i) * time.Second
		note := &step.Note{Kind: step.NoteUpdate, Text: step.UpdateRefused}
		w.t.onWatchedEvent(&sim.Event{Kind: sim.OnNote, Key: sim.Key{At: at}, Effect: note}, &hostState{})
		w.t.state.queues = append(w.t.state.queues, queueSample{at, map[string]queue{"stuck": {length, 2}, "unbounded": {9, 0}, "busy": {i, 3}}})
	}
	w.addAttempts()
	w.addFullQueues()
	if len(w.lines) != 1 || len(w.conclusions) != 1 {
		t.Fatalf("want one attempt and one queue, got %v and %v", w.lines, w.conclusions)
	}
	requireMatch(t, w.lines[0].Text, `"update refused", for the last of 3 times since 0\.0`)
	requireMatch(t, w.conclusions[0].text, `^stuck .* limit of 2 .* from 4\.0`)
}

func TestMissedWrites(t *testing.T) {
	do := func(action clientlog.Action, value int64, call, returned time.Duration) *clientlog.Op {
		return &clientlog.Op{Action: action, Value: value, Seen: []int64{value}, Call: call, Return: returned, Outcome: clientlog.Answered}
	}
	first := do(clientlog.Write, 1, 1, 3)
	unanswered := &clientlog.Op{Action: clientlog.Write, Value: 2, Call: 4}
	for _, c := range []struct {
		name    string
		history objectHistory
		want    []int64
	}{
		{"overwritten", objectHistory{first, do(clientlog.Write, 2, 4, 5)}, []int64{2}},
		{"concurrent writes", objectHistory{first, do(clientlog.Write, 2, 2, 5)}, nil},
		{"in progress", objectHistory{first, do(clientlog.Write, 2, 4, 11)}, nil},
		{"unanswered", objectHistory{first, unanswered}, nil},
		{"unanswered, but read", objectHistory{first, unanswered, do(clientlog.Read, 2, 6, 7)}, []int64{2}},
		{"a set", objectHistory{do(clientlog.Add, 2, 1, 2), do(clientlog.Add, 3, 1, 2), do(clientlog.Remove, 3, 3, 4)}, []int64{2}},
	} {
		var got []int64
		for _, o := range c.history.missedBy(do(clientlog.Read, 1, 10, 12)) {
			got = append(got, o.Value)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: want %v, got %v", c.name, c.want, got)
		}
	}
}
