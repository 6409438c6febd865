package search_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// story has its steps on lines 10 to 16.
const story = `duration: 20s
network: {latency: 40ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, role: member}
work: [{kind: chat, operations: 20, authors: 5}, {kind: graph, operations: 20, authors: 5}]
faults: [{kind: partition, groups: [bob], begin: 5s, end: 12s}, {kind: slow, share: 0.2, factor: 2}]
steps:
  - {at: 2s, by: ann, do: graph_create, with: {type: board}, as: board}
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: send_message, with: {channel: $hall, text: needle one}, as: first}
  - {at: 4s, by: bob, do: graph_set, with: {element: $board, prop: title, value: x}}
  - {at: 6s, by: bob, do: send_message, with: {channel: $hall, text: needle two}}
  - {at: 7s, by: bob, do: edit_message, with: {message: $first, text: bye}, reply: denied}
  - {at: 8s, by: ann, do: send_message, with: {channel: $hall, text: hay}}
`

func TestShrinkKeepsTheStepsThatMatter(t *testing.T) {
	slow.Skip(t)
	const needles = `query: 'Message[text~"needle"] | count', equals: 2`
	for _, c := range []struct {
		name, more string
		nodes      int
		steps      []string
		partition  bool
		got        string
		explained  []string
	}{
		{"late write", "assert: [{query: board, equals: 1}, {at: 10s, groups: [ann], " + needles + "}]", 60,
			[]string{"line-11", "line-12", "line-14"}, true, "1", []string{"partition", "step on line 14", "first thing missing"}},
		// The count is also 1 without Bob's message and the revoke.
		{"invalidated write", "  - {at: 5.5s, by: ann, do: revoke, with: {who: bob}}\nassert: [{" + needles + "}]", 8,
			[]string{"line-11", "line-12", "line-14", "line-17"}, true, "1", []string{"invalidated the write of the step on line 14", "(rights.revoke)"}},
		// The step is also accepted without the revoke.
		{"unexpected reply", "  - {at: 5.5s, by: ann, do: revoke, with: {who: bob}}\n  - {at: 9s, by: bob, do: graph_create, with: {type: x}, reply: rights}", 8,
			[]string{"line-17", "line-18"}, false, "", []string{"step on line 17: revoke", "replies to the client"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := scenarios.Parse("story.yaml", []byte(story+c.more))
			if err != nil {
				t.Fatal(err)
			}
			plan, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1, Nodes: c.nodes})
			if err != nil {
				t.Fatal(err)
			}
			shrunk, err := search.Shrink(plan, search.Shrinking{Jobs: 1})
			if err != nil {
				t.Fatal(err)
			}
			text, err := shrunk.Bytes("a test")
			if err != nil {
				t.Fatal(err)
			}
			small, err := scenarios.ReadPlan("shrunk.yaml", text)
			if err != nil {
				t.Fatal(err)
			}
			var steps []string
			for _, step := range script.StepsOf(&small.Plan) {
				steps = append(steps, step.Label)
			}
			v, _ := shrunk.Record.Failure(shrunk.Kind)
			if !slices.Equal(steps, c.steps) || len(small.Plan.Scripts) != len(steps) || shrunk.After.Hosts > 4 ||
				c.partition && (len(small.Plan.Faults) != 1 || small.Plan.Faults[0].Kind != "partition") || c.got != "" && v.FirstViolation().Got != c.got {
				t.Errorf("want the steps %v, got:\n%s", c.steps, text)
			}
			report, err := explain.Run(small.Run, explain.Options{})
			if err != nil {
				t.Fatal(err)
			}
			t.Log(shrunk.Effort(), "\n", report.Text())
			for _, phrase := range c.explained {
				if !strings.Contains(strings.Join(strings.Fields(report.Text()), " "), phrase) {
					t.Errorf("the explanation lacks %q", phrase)
				}
			}
		})
	}
}

// TestShrinkKeepsDrawnWritesThatAreCounted shrinks a count that is too low, which it also is without any workload.
func TestShrinkKeepsDrawnWritesThatAreCounted(t *testing.T) {
	s, err := scenarios.Parse("few.yaml", []byte("{nodes: 4, duration: 6s, work: [{kind: chat, operations: 8}], assert: [{query: Message, at_least: 100}]}"))
	if err != nil {
		t.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	plan, err := scenarios.ReadPlan("plan.yaml", o.Plan)
	if err != nil {
		t.Fatal(err)
	}
	shrunk, err := search.Shrink(plan, search.Shrinking{Jobs: 1, Tries: 30})
	if err != nil {
		t.Fatal(err)
	}
	before, _ := o.Record.Failure("assertions")
	after, _ := shrunk.Record.Failure("assertions")
	if was, now := before.FirstViolation(), after.FirstViolation(); was.Got == "0" || now.Gap < was.Gap {
		t.Errorf("the count was %s, and is %s after shrinking", was.Got, now.Got)
	}
}
