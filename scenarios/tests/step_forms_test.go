package tests_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const workerHosts = `duration: 30s
network: {latency: 10ms}
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: w1, count: 1, role: member, device: laptop}
  - {name: w2, count: 1, role: member, device: laptop}
steps:
`

const workersConsent = `  - {at: 1s, by: w1, do: consent, with: {on: true}}
  - {at: 1s, by: w2, do: consent, with: {on: true}}
  - {at: 2s, by: w1, do: set_terms}
  - {at: 2s, by: w2, do: set_terms}
`

func TestStepIsJudgedByItsFinalOutcome(t *testing.T) {
	const (
		expires   = "by: ann, do: run_task, with: {name: prefixsum.u32, input: [1], deadline: 1s}"
		neverEnds = "by: ann, do: run_task, with: {name: prefixsum.u32, input: [2], deadline: 1h}"
		unsettled = "by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: [3], quorum: 1, workers: 1}"
		noDevice  = "by: bob, do: run_agent, with: {agent: forecast, args: {goal: $goal}}"
		cutShort  = `by: ann, do: ingest_file, with: {file: "<h1>Routes</h1><p>See <a href='https://exam"}`
		succeeds  = "by: ann, do: ingest_file, with: {file: <h1>Routes</h1>}"
	)
	text := workerHosts + "  - {by: ann, do: create_goal, with: {title: Launch}, as: goal}\n"
	want := map[int]string{} // by line
	for _, c := range []struct{ step, reply, got string }{
		{expires, "", "the denial deadline"}, {expires, "shown", "the denial deadline"}, {expires, "deadline", ""},
		{expires, "accepted", ""}, {expires, "failed", ""}, {expires, "denied", ""},
		{neverEnds, "", "no result"}, {neverEnds, "shown", "no result"}, {neverEnds, "failed", "no result"},
		{neverEnds, "accepted", ""}, {neverEnds, "any", ""},
		{unsettled, "", "the denial no-quorum"}, {unsettled, "durable", "the denial no-quorum"}, {unsettled, "accepted", ""},
		{noDevice, "", "a failure"}, {noDevice, "shown", "a failure"}, {noDevice, "failed", ""},
		{cutShort, "", "a failure"}, {cutShort, "failed", ""},
		{succeeds, "", ""}, {succeeds, "failed", "shown"},
	} {
		text += fmt.Sprintf("  - {%s, reply: [%s]}\n", c.step, c.reply)
		if c.got != "" {
			want[strings.Count(text, "\n")] = c.got
		}
	}
	v, _ := runStory(t, text, scenarios.Settings{}).Record.Failure("steps")
	got := map[int]string{}
	for _, x := range v.Violations {
		got[x.Line] = x.Got
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestTaskEndsAfterRestart(t *testing.T) {
	passStory(t, workerHosts+`  - {at: 1s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1, 2]}, as: sum}
  - {by: ann, do: crash}
  - {by: ann, do: restart}
  - {by: ann, do: task_status, with: {task: $sum.task}}
`+strings.NewReplacer("1s", "6s", "2s", "7s").Replace(workersConsent)+"assert: [{step: sum, field: output, equals: [1, 3]}]", scenarios.Settings{})
}

func TestStoryWarnsOfCheaterThatWasNotDrawn(t *testing.T) {
	story := strings.Replace(workerHosts, "steps:", "  - {name: cheat, count: 1, role: member, device: laptop, liar: {kind: cheater, rate: 100%}}\nsteps:", 1) +
		workersConsent + "  - {at: 9s, by: ann, do: run_task, with: {name: prefixsum.u32, input: [1], quorum: 2}}\n"
	r := passStory(t, story, scenarios.Settings{}).Record
	if len(r.Warnings) != 1 || !strings.HasPrefix(r.Warnings[0], "steps/line-14: no cheater misbehaved") {
		t.Errorf("got the warnings %q", r.Warnings)
	}
	r = runStory(t, story+"work: [{kind: chat, operations: 9}]", scenarios.Settings{}).Record
	if r.Outcome != results.Invalid {
		t.Errorf("beside a workload: got %s, want invalid", r.Outcome)
	}
}

// TestKernelsTakeAndGiveNumbers has results that were worked out on paper.
func TestKernelsTakeAndGiveNumbers(t *testing.T) {
	const graph = "nodes: 4, edges: [[0, 1], [1, 2]]"
	story := workerHosts + workersConsent
	var claims []claim
	for i, c := range []struct{ kernel, input, output string }{
		{"prefixsum.u32", "[1, 2, 3]", "equals: [1, 3, 6]"},
		{"prefixsum.u32", "03000000010000000200000003000000", "equals: 010000000300000006000000"},
		{"histogram.u32", "{bins: 3, x: [1, 4, 2]}", "equals: [0, 2, 1]"},
		{"matmul.f32", "{a: [[0.5, 2]], b: [[0.2, 1], [0, -3]]}", "equals: [0.1, -5.5]"},
		{"matmul.i8", "{a: [[-1], [2]], b: [[3, 4]]}", "equals: [-3, -4, 6, 8]"},
		{"cosine.topk", "{k: 1, query: [0, 2], vectors: [[1, 0], [0, 4]]}", "equals: [1, 1]"},
		{"bfs.u32", "{" + graph + ", source: 1, depth: 2}", "equals: [4294967295, 0, 1, 4294967295]"},
		{"components.u32", "{" + graph + "}", "equals: [0, 0, 0, 3]"},
		{"pagerank.u32", "{nodes: 1, edges: [[0, 0]], rounds: 2}", "above: 1073741000"},
		{"pagerank.step", "{" + graph + ", step: 76, rank: [1, 1, 1, 1]}", "contains: 77"},
		{"chat.classify", "[hello there]", "lacks: 123456789"},
	} {
		story += fmt.Sprintf("  - {at: 6s, by: ann, do: run_task, with: {name: %s, input: %s, deadline: 20s, lease: 5s}, as: task%d}\n", c.kernel, c.input, i)
		claims = append(claims, claim{fmt.Sprintf("step: task%d, field: output, %s", i, c.output), results.Pass})
	}
	story += "  - {at: 6s, by: ann, do: submit_task, with: {kernel: prefixsum.u32, input: [5, 5], quorum: 2, workers: 2}, as: public}\n"
	r := checkClaims(t, story, append(claims,
		claim{"step: task0, field: output, equals: [1, 3, 7]", results.Fail},
		claim{"query: $task0.output, equals: [1, 3, 6]", results.Pass},
		claim{"query: $task0.output, equals: 010000000300000007000000", results.Fail},
		claim{"query: $public.output, equals: [5, 10]", results.Pass},
		claim{"step: public, field: numbers.1, eventually: 10ms, equals: 10", results.Pass},
		claim{"step: task0, field: output, never: true, above: 5", results.Fail},
		claim{"step: task0, field: output, at_most: 6", results.Pass},
		claim{`step: task0, field: output, lacks_match: ['\x06']`, results.Fail},
		claim{"step: task0, field: state, sometimes: true, equals: pending", results.Pass},
	))
	v, _ := r.Verdict("steps")
	if v.Outcome != results.Pass {
		t.Error(v.Why)
	}
}

func TestFaultsAsSteps(t *testing.T) {
	r := checkClaims(t, storyHosts+`steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: bob, do: cut}
  - {at: 3s, by: rest, do: crash, with: {power: true}}
  - {at: 4s, by: ann, do: send_message, with: {channel: $hall, text: one}}
  - {at: 5s, by: 3, do: restart}
  - {at: 9s, by: rest, do: restart}
  - {at: 10s, by: bob, do: heal}
  - {at: 14s, by: ann, do: cut, with: {from: [bob]}}
  - {at: 15s, by: ann, do: send_message, with: {channel: $hall, text: two}}
  - {at: 16s, by: ann, do: crash}
  - {at: 19s, do: heal}
`, []claim{
		{"groups: [bob], always: 0s..10s, query: Message, equals: 0", results.Pass},
		{"groups: [bob], at: 18s, query: Message, equals: 2", results.Pass}, // the other hosts bridge the second cut
		{"groups: [2], at: 8s, query: Message, at_least: 0", results.Vacuous},
		{"groups: [3], at: 8s, query: Channel, equals: 1", results.Pass},
		{"eventually: 10s, query: Message, equals: 2", results.Pass},
		{"metric: power losses, equals: 4", results.Pass},
		{"metric: 'partition/packets lost: cut', above: 0", results.Pass},
	})
	var windows []string
	for _, f := range r.Faults {
		windows = append(windows, fmt.Sprintf("%s %v-%v", f.Kind, results.Span(f.Begin), results.Span(f.End)))
	}
	got := strings.ReplaceAll(strings.Join(windows, ", "), " s", "")
	want := "partition 3-10, power-loss 3-9, power-loss 3-9, power-loss 3-5, power-loss 3-9, partial-partition 14-19, tab-crash 16-20"
	if got != want {
		t.Errorf("got the windows %s, want %s", got, want)
	}
}

func TestValuesAsPeopleWriteThem(t *testing.T) {
	story := writeStory(t, workerHosts+`  - {by: ann, do: create_document, with: {title: a, content: "One\n\nTwo <b>\n"}, as: plain}
  - {by: ann, do: create_document, with: {title: b, content: {type: doc, content: [{type: paragraph, content: [{type: text, text: 10}]}]}}, as: nodes}
  - {by: ann, do: create_document, with: {title: c, content: {path: notes.txt}}, as: file}
  - {by: ann, do: view_document, with: {document: $plain}, as: seen}
  - {by: ann, do: create_document, with: {title: d, content: $seen.content}, as: copy}
  - {by: ann, do: apply_block_op, with: {document: $plain, block: '$seen.blocks[text=One].block', op: insert, content: Between}}
  - {by: ann, do: create_document, with: {title: e, content: no JSON}, reply: invalid}
  - {by: ann, do: ingest_file, with: {file: {path: page.html}}, as: page}
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_room, with: {channel: $hall, kind: team, title: Team}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {by: ann, do: add_room_member, with: {room: $room, user: w1}}
assert:
  - {view: view_document, with: {document: $plain}, field: blocks.text, equals: [One, Between, Two <b>]}
  - {view: view_document, with: {document: $nodes}, field: blocks.text, equals: 10}
  - {view: view_document, with: {document: $file}, field: blocks.text, equals: [Café, Привет]}
  - {view: view_document, with: {document: $copy}, field: blocks.text, equals: [One, Two <b>]}
  - {view: view_document, with: {document: $page.document}, field: blocks.text, equals: Survey}
  - {groups: [ann], view: view_room, with: {room: $room}, field: members, contains: [bob, w1], lacks: w2}
`)
	folder := filepath.Dir(story)
	for name, content := range map[string]string{"notes.txt": "\uFEFFCafé\r\nПривет\r\n", "page.html": "<h1>Survey</h1>"} {
		err := os.WriteFile(filepath.Join(folder, name), []byte(content), 0o644)
		if err != nil {
			t.Fatal(err)
		}
	}
	s, err := scenarios.Load(story)
	if err != nil {
		t.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	err = os.RemoveAll(folder) // the plan holds the files
	if err != nil {
		t.Fatal(err)
	}
	plan, err := scenarios.ReadPlan("plan.yaml", o.Plan)
	if err != nil {
		t.Fatal(err)
	}
	replayed, err := plan.Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	ok, why := scenarios.Expected(replayed)
	if !ok || replayed.Record.Digest != o.Record.Digest {
		t.Errorf("%s; digest %s, want %s", why, replayed.Record.Digest, o.Record.Digest)
	}
}
