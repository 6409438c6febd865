package tests_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// storyHosts has 6 lines, and storySteps brings it to 13.
const (
	storyHosts = `duration: 20s
network: {latency: 40ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 4, role: member}
`
	storySteps = storyHosts + `faults:
  - {kind: partition, groups: [bob], begin: 5s, end: 12s}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: send_message, with: {channel: $hall, text: hello}, as: first}
  - {at: 6s, by: bob, do: send_message, with: {channel: $hall, text: anybody there}, as: second}
  - {at: 7s, by: bob, do: edit_message, with: {message: $first, text: bye}, reply: denied}
`
	storyAssertions = `assert:
  - {at: 10s, groups: [ann], query: 'Message | count', equals: 1}
  - {at: 10s, groups: [bob], query: 'Message | count', equals: 2}
  - {at: end, query: 'Message[text~"anybody"] | count', equals: 1}
  - {metric: delivery p50, below: 10s}
`
)

func runStory(t *testing.T, text string, set scenarios.Settings) *scenarios.Outcome {
	t.Helper()
	s, err := scenarios.Parse("story.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	set.Seed = max(s.Seed, 1)
	o, err := scenarios.Run(s, set)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func passStory(t *testing.T, text string, set scenarios.Settings) *scenarios.Outcome {
	t.Helper()
	o := runStory(t, text, set)
	if ok, why := scenarios.Expected(o); !ok {
		t.Fatal(why)
	}
	return o
}

func TestStoryPasses(t *testing.T) {
	r := passStory(t, storySteps+storyAssertions, scenarios.Settings{}).Record
	for _, name := range []string{"steps", "assertions"} {
		if v, _ := r.Verdict(name); v.Outcome != results.Pass || v.Checked != 4 || len(v.Properties) != 4 {
			t.Errorf("%s: got %+v, want a pass with 4 checked", name, v)
		}
	}
}

func TestFailedAssertionNamesItsLineAndValues(t *testing.T) {
	o := runStory(t, storySteps+strings.Replace(storyAssertions, "equals: 1", "equals: 2", 1), scenarios.Settings{})
	plan, err := scenarios.ReadPlan("plan.yaml", o.Plan)
	if err != nil {
		t.Fatal(err)
	}
	replayed, err := plan.Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range []*results.Record{&o.Record, &replayed.Record} {
		v, _ := r.Failure("assertions/line-15")
		x := v.FirstViolation()
		if r.Grade().Outcome.ExitCode() != 1 || r.Outcome != results.Fail || r.Digest != o.Record.Digest ||
			x.Line != 15 || x.Want != "2" || x.Got != "1" || !x.HeldAtEnd || x.Symptom != results.Late ||
			!slices.Equal(x.Steps, []string{"line-10", "line-11", "line-12"}) {
			t.Errorf("%s with the violation %+v", r.Outcome, x)
		}
	}
	var junit bytes.Buffer
	if err := results.WriteSuites(&junit, []results.Suite{results.SuiteOf(&o.Record)}); err != nil || !strings.Contains(junit.String(), "assertions/line-15: expected 2, got 1") {
		t.Errorf("%v: JUnit lacks the failure:\n%s", err, &junit)
	}
}

// TestAssertionOutcomes puts many assertions into one run. Each name starts with its expected outcome.
func TestAssertionOutcomes(t *testing.T) {
	const chat = "view: view_chat, with: {channel: $hall}, "
	cases := []string{
		"pass: query: Message, equals: [$first, $second]",
		"fail: query: Message, equals: [$second, $first]",
		"pass: query: Message, at_least: 2, at_most: 2",
		"fail: query: Message, at_least: 1, below: 2",
		"fail: query: Message, above: 2",
		"pass: query: '$hall <-in_channel Message', contains: $second",
		"pass: query: $first, field: text, equals: hello",
		"pass: query: $second, field: text, contains: body",
		"fail: query: $first, field: txet, equals: hello",
		"pass: query: 'Message[text=\"$hall\"] | count', equals: 0",
		"fail: query: 'Nothing | mean size', at_most: 1",
		"fail: at: 10s, query: 'Message | count', equals: 2",
		"fail: at: 6s, eventually: 5s, query: 'Message | count', equals: 2",
		"pass: at: 6s, eventually: 1h, query: 'Message | count', equals: 2",
		"fail: at: 6s, eventually: 1h, query: 'Message | count', equals: 3",
		"pass: at: 0, eventually: 5s, query: $first, equals: 1",
		"pass: " + chat + "field: messages.count, equals: 2",
		"pass: " + chat + "field: messages.1.author, equals: $bob",
		"fail: " + chat + "field: messages.1.author, equals: $ann",
		"pass: " + chat + "contains: [hello, {text: anybody there, edited: false}], lacks: bye",
		"fail: " + chat + "contains: {text: hello, edited: true}",
		"fail: " + chat + "lacks: hello",
		"fail: " + chat + "field: mesages, lacks: hello",
		"fail: at: 10s, groups: [ann], view: view_text, with: {element: $second}, lacks: x",
		"pass: view: list_channels, equals: $hall",
		"pass: metric: delivery p50, above: 10ms, below: 1 min",
		"fail: metric: delivery p100, below: 1s",
		"pass: metric: durable share, above: 0.9, equals: 100%",
		"fail: metric: traffic/bytes sent, below: 1kB",
		"pass: metric: 'partition/packets lost: cut', above: 0",
		"pass: metric: tab crashes, equals: 0",
		"none: metric: time to settle p50, below: 1s",
		"pass: metric: delivery p99.9, below: 1 min",
	}
	text := storySteps + "assert:\n"
	for i, c := range cases {
		text += fmt.Sprintf("  - {name: %s-%d, %s}\n", c[:4], i, c[6:])
	}
	o := runStory(t, text, scenarios.Settings{})
	v, _ := o.Record.Verdict("assertions")
	for i, c := range cases {
		got := "pass"
		if p := v.Properties[i]; p.Violated > 0 {
			got = "fail"
		} else if p.Checked == 0 {
			got = "none"
		}
		if focused, _ := v.Focus(v.Properties[i].ID); got != c[:4] {
			t.Errorf("%s: got %s: %.300s", c, got, focused.Why)
		}
	}
	plan, err := scenarios.ReadPlan("plan.yaml", o.Plan)
	if err != nil {
		t.Fatal(err)
	}
	replayed, err := plan.Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if again, _ := replayed.Record.Verdict("assertions"); fmt.Sprint(again) != fmt.Sprint(v) {
		t.Errorf("the replay differs:\n%v\n%v", again, v)
	}
}

func TestUncheckedAssertionIsNoPass(t *testing.T) {
	const late = "faults: [{kind: late-tab, groups: [bob], begin: 10s, end: 12s}]\nwork: [chat]\n"
	for _, a := range []string{"{at: 8s, groups: [bob], query: Message, at_least: 0}", "{metric: time to settle p50, below: 1s}"} {
		r := runStory(t, storyHosts+late+"assert: [{query: Channel, above: 0}, "+a+"]", scenarios.Settings{}).Record
		if g := r.Grade(); g.Name != "assertions" || g.Outcome != results.Vacuous {
			t.Errorf("%s: got %+v, want vacuous", a, g)
		}
	}
}

// TestScriptKeepsTheDigest runs steps beside a drawn workload on the same hosts, with crashes and in a sealed space.
func TestScriptKeepsTheDigest(t *testing.T) {
	text := strings.Replace(storySteps, "steps:", `  - {kind: tab-crash, groups: [rest], begin: 3s, end: 15s}
charters: [{space: project, sealed: shared}]
work: [{kind: chat, groups: [ann, bob], operations: 20}]
steps:`, 1)
	const assertions = `assert:
  - {at: 1s, eventually: 1m, query: 'Message[text="anybody there"] | count', equals: 1}
  - {at: 1s, eventually: 1m, view: view_chat, with: {channel: $hall}, contains: anybody there}
  - {query: 'Message[text@"anybody"]', field: text, contains: anybody there}
`
	want := passStory(t, text, scenarios.Settings{}).Record
	for _, workers := range []int{0, 3} {
		got := passStory(t, text+assertions, scenarios.Settings{Workers: workers}).Record
		if got.Digest != want.Digest || got.Events != want.Events {
			t.Errorf("with assertions and %d workers: digest %s after %d events, want %s after %d", workers, got.Digest, got.Events, want.Digest, want.Events)
		}
		if v, _ := got.Verdict("assertions"); v.Properties[2].Checked != 6 {
			t.Errorf("%s, want all 6 hosts", v.Properties[2].Counts())
		}
	}
}

func TestStepOutcomes(t *testing.T) {
	text := storyHosts + `faults: [{kind: late-tab, groups: [bob], begin: 6s, end: 7s}, {kind: tab-crash, groups: [ann], begin: 10s, end: 15s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall, reply: durable}
`
	want := map[int]string{} // by line: the reply that was got
	for _, c := range [][2]string{
		{"at: 3s, by: bob, do: create_channel, with: {name: x}, as: unmade", "no request"},
		{"at: 3s, by: bob, do: list_channels, reply: any", ""},
		{"at: 4s, by: ann, do: send_message, with: {channel: $unmade, text: x}", "no request"},
		{"at: 4s, by: ann, do: send_message, with: {channel: $hall, text: x}, reply: denied", "accepted"},
		{"at: 4s, by: ann, do: send_message, with: {channel: $hall, text: ''}, unchecked: true, reply: invalid", ""},
		{"at: 4s, by: ann, do: frobnicate, with: {a: 1}, unchecked: true, reply: [rights, unsupported]", ""},
		{"at: 18s, by: bob, do: revoke, with: {who: ann}", "the denial rights"},
		{"at: 18s, by: bob, do: revoke, with: {who: ann}, reply: not-found", "the denial rights"},
		{"at: 18s, by: ann, do: send_message, with: {channel: $hall, text: after a restart}", ""},
	} {
		text += "  - {" + c[0] + "}\n"
		if c[1] != "" {
			want[strings.Count(text, "\n")] = c[1]
		}
	}
	r := runStory(t, text, scenarios.Settings{}).Record
	v, _ := r.Failure("steps")
	got := map[int]string{}
	for _, x := range v.Violations {
		got[x.Line] = x.Got
	}
	if fmt.Sprint(got) != fmt.Sprint(want) || r.Grade().Name != "steps" {
		t.Errorf("got %v, want %v: %s", got, want, r.Why)
	}
}

// TestStepsMakeEveryKindOfField has a request for each way in which a field is converted.
func TestStepsMakeEveryKindOfField(t *testing.T) {
	passStory(t, `duration: 40s
network: {latency: 10ms}
charters: [{space: project, delegation: true, timekeepers: [servers]}]
placements: [{space: project, on: [servers]}]
groups:
  - {name: servers, count: 4, beacon: true}
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: guest}
  - {name: rest, count: 3, role: member}
steps:
  - {by: ann, do: graph_create, with: {type: note}, as: note}
  - {by: bob, do: graph_count, with: {element: $note, prop: n, delta: 2}, reply: rights}
  - {by: ann, do: grant, with: {who: bob, role: member, until: 1h, policy: [{under: $note}]}}
  - {by: bob, do: graph_count, with: {element: $note, prop: n, delta: -02}}
  - {by: ann, do: Graph-Set, with: {Element: $note, prop: 007, value: {by: $bob, price: $$x, sizes: [1, 2.5]}}}
  - {by: ann, do: edit_text, with: {element: $note, prop: body, patches: [[0, 0, abc]]}, as: typed}
  - {by: ann, do: edit_text, with: {element: $note, prop: body, patches: [[3, 0, d]], version: $typed}}
  - {by: ann, do: mark_text, with: {element: $note, prop: body, key: bold, value: true, length: 2, grows: yes}}
  - {by: ann, do: list_insert, with: {element: $note, prop: l, value: a}, as: item}
  - {by: ann, do: list_insert, with: {element: $note, prop: l, value: b, behind: $item}}
  - {by: bob, do: query, with: {query: $note}, as: found}
  - {by: ann, do: graph_add, with: {element: $found.0, prop: s, value: 5}}
  - {by: ann, do: export_space, as: backup}
  - {by: bob, do: import_space, with: {bundle: $backup.bundle}}
  - {by: ann, do: view_quorum, with: {element: $note}}
  - {by: ann, do: view_across, with: {spaces: project, view: query, query: $note}}
  - {by: ann, do: place_space, with: {beacons: servers, acks: 3}}
  - {by: bob, do: sign_in, with: {seed: ann}}
  - {by: bob, do: grant, with: {who: [rest], role: admin}}
assert:
  - {query: $note, field: n, equals: -2}
  - {query: $note, field: 007, equals: {by: $bob, price: $$x, sizes: [1, 2.50]}}
  - {view: view_text, with: {element: $note, prop: body}, equals: abcd}
  - {view: view_list, with: {element: $note, prop: l}, equals: [a, b]}
  - {view: view_set, with: {element: $note, prop: s}, equals: 5}
`, scenarios.Settings{})
}

func TestStepsNeedNoWaiver(t *testing.T) {
	const twoHosts = "groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}]\n"
	passStory(t, twoHosts+"steps: [{by: ann, do: graph_create, with: {type: note}}]", scenarios.Settings{})
	passStory(t, storyHosts+"charters: [{space: project, sealed: shared}]\n"+"steps: [{by: 1, do: list_channels}, {by: bob, do: revoke, with: {who: ann}, reply: denied}]", scenarios.Settings{})
}

// TestEveryViewCanBeAsserted fails if a view is offered to assertions that the node cannot evaluate without a request.
func TestEveryViewCanBeAsserted(t *testing.T) {
	text, views := storySteps+"assert:\n", 0
	for _, r := range checkers.Requests() {
		with := ""
		for _, f := range r.Fields {
			if f.Required && f.Type == checkers.FieldElement {
				with += f.Name + ": $hall, "
			} else if f.Required {
				with += f.Name + ": Message, "
			}
		}
		line := fmt.Sprintf("  - {view: %s, with: {%s}, lacks: 123456789}\n", r.Name, with)
		if _, err := scenarios.Parse("story.yaml", []byte(text+line)); err == nil {
			text, views = text+line, views+1
		}
	}
	if passStory(t, text, scenarios.Settings{}); views < 12 {
		t.Errorf("only %d views", views)
	}
}

func TestScriptMistakes(t *testing.T) {
	for _, c := range [][2]string{
		{"{by: ann, do: send_mesage}", "did you mean send_message?"},
		{"{by: ann, do: only_in_the_node}", "table in checkers/internal/apps"},
		{"{by: an, do: list_channels}", "did you mean ann?"},
		{"{by: rest, do: list_channels}", `group "rest" has 4 hosts`},
		{"{by: 7, do: list_channels}", "there is no host 7"},
		{"{do: list_channels}", "needs by"},
		{"{by: ann, do: send_message, with: {channel: $hall, txt: x}}", "did you mean text?"},
		{"{by: ann, do: send_message, with: {channel: $hall}}", "needs the field text"},
		{"{by: ann, do: send_message, with: {channel: $hal, text: x}}", "did you mean $hall?"},
		{"{by: ann, do: send_message, with: {channel: hall, text: x}}", "write $name"},
		{"{at: 2s, by: ann, do: send_message, with: {channel: $hall, text: x}}", "use it after that"},
		{"{by: ann, do: create_channel, with: {name: ''}}", "unchecked: true"},
		{"{by: ann, do: grant, with: {who: bob, role: amdin}}", "did you mean admin?"},
		{"{by: ann, do: list_channels, reply: denid}", "did you mean denied?"},
		{"{by: ann, do: list_channels, as: hall}", "also named"},
		{"{by: ann, do: list_channels, as: bob}", "name of a group"},
		{"{by: ann, do: list_channels, space: projekt}", "did you mean project?"},
		{"{at: 20s, by: ann, do: list_channels}", "duration"},
		{"assert: [{metric: delivry p50, below: 1s}]", "did you mean delivery p50?"},
		{"assert: [{metric: delivry p95, below: 1s}]", "did you mean delivery p"},
		{"assert: [{metric: delivery p101, groups: [bob], below: 1s}]", "from p0 to p100"},
		{"assert: [{metric: delivery p50, below: 200}]", "below: the metric is a time"},
		{"assert: [{metric: settle time, below: 200}]", "with a unit"},
		{"assert: [{metric: boots, below: 1s}]", "plain number"},
		{"assert: [{metric: delivery count, below: 1s}]", "plain number"},
		{"assert: [{metric: bytes sent, below: 1s}]", "is a size"},
		{"assert: [{metric: durable share, above: 99}]", "is a share"},
		{"assert: [{metric: time to durable, below: 1s}]", "add a percentile"},
		{"assert: [{metric: boots p95, below: 3}]", "no distribution"},
		{"assert: [{metric: delivery p50, from: soon, below: 1s}]", "not a time"},
		{"assert: [{metric: delivery p50, from: 5s, to: 3s, below: 1s}]", "end after it begins"},
		{"assert: [{metric: delivery p50, from: 1h, below: 1s}]", "after the end of the run"},
		{"assert: [{metric: durable share, from: 5s, above: 0}]", "remove from and to"},
		{"assert: [{metric: time to converge, to: 5s, below: 1s}]", "remove from and to"},
		{"assert: [{query: Message, from: 5s, equals: 1}]", "period of a metric"},
		{"assert: [{metric: delivery p50, below: soon}]", "not a number"},
		{"assert: [{metric: delivery p50, at: 3s, below: 1s}]", "whole run"},
		{"assert: [{query: 'Message | cont', equals: 1}]", "count, sum"},
		{"assert: [{query: $frist, equals: 1}]", "did you mean $first?"},
		{"assert: [{query: Message}]", "needs one of equals"},
		{"assert: [{query: Message, below: few}]", "not a number"},
		{"assert: [{query: Message, contains: []}]", "check nothing"},
		{"assert: [{query: Message, always: 5s, equals: 1}]", "5s..12s"},
		{"assert: [{query: Message, never: 9s..5s, equals: 1}]", "end after it begins"},
		{"assert: [{query: Message, at: 1s, sometimes: true, equals: 1}]", "excludes at"},
		{"assert: [{query: Message, always: 1h..end, equals: 1}]", "after the end of the run"},
		{"assert: [{query: Message, lacks_text: a}]", "add field"},
		{"assert: [{query: Message, field: text, matches: '('}]", "missing closing )"},
		{"assert: [{query: Message, one_of: 1}]", "needs a list"},
		{"assert: [{step: frist, equals: 1}]", "did you mean $first?"},
		{"assert: [{view: list_channels, field: 'elements[a=$frist]', equals: 1}]", "did you mean $first?"},
		{"assert: [{metric: durable share, groups: [bob], above: 0}]", "remove groups, or use one of delivery"},
		{"{by: bob, do: crsh}", "did you mean crash?"},
		{"{by: bob, do: restart}", "nothing to restart"},
		{"{do: heal}", "nothing to heal"},
		{"{by: bob, do: cut, with: {form: ann}}", "did you mean from?"},
		{"{by: bob, do: cut, with: {from: bob}}", "no host on the other side"},
		{"{by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, -2]}}", "-2 is not a number of the type u32"},
		{"{by: ann, do: run_task, with: {name: matmul.i8, input: {a: [[1, 2]], b: [[1]]}}}", "a has 2 columns"},
		{"{by: ann, do: run_task, with: {name: histogram.u32, input: [1]}}", "the keys bins, x"},
		{"{by: ann, do: run_task, with: {name: prefixsum.u32, input: [1], deadline: soon}}", "such as 10s"},
		{"{by: ann, do: ingest_file, with: {file: {path: story.yml}}}", "did you mean story.yaml?"},
		{"{by: ann, do: add_room_member, with: {room: $hall, user: bbo}}", "unknown group"},
		{"assert: [{equals: 1}]", "exactly one of"},
		{"assert: [{view: send_message, equals: 1}]", "unknown view"},
		{"assert: [{query: Message, equals: 1, groups: [bbo]}]", "unknown group"},
		{"assert: [{query: Message, equals: 1, at: 1h}]", "after the end of the run"},
		{"assert: [{query: Message, equals: 1, at: eventually}]", "eventually: 10s"},
	} {
		line := c[0]
		if line[0] == '{' {
			line = "  - " + line
		}
		s, err := scenarios.Load(writeStory(t, storySteps+line))
		if err == nil {
			_, err = scenarios.NewPlan(s, scenarios.Settings{})
		}
		if err == nil || !strings.Contains(err.Error(), "story.yaml:14: ") || !strings.Contains(err.Error(), c[1]) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: got %v, want one mistake on line 14 with %q", c[0], err, c[1])
		}
	}
}

func writeStory(t *testing.T, text string) string {
	file := filepath.Join(t.TempDir(), "story.yaml")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}
