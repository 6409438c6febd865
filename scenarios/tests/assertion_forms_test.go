package tests_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// threeChannels ends with no message in the channel zero, one in one, and three in many. All are sent at 5 s, and Bob
// gets none of them before 9 s.
const threeChannels = storyHosts + `faults: [{kind: partition, groups: [bob], begin: 4s, end: 9s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: zero}, as: zero}
  - {at: 2s, by: ann, do: create_channel, with: {name: one}, as: one}
  - {at: 2s, by: ann, do: create_channel, with: {name: many}, as: many}
  - {at: 5s, by: ann, do: send_message, with: {channel: $one, text: red fox}}
  - {at: 5s, by: ann, do: send_message, with: {channel: $many, text: red fox}}
  - {at: 5100ms, by: ann, do: send_message, with: {channel: $many, text: blue jay}}
  - {at: 5200ms, by: ann, do: send_message, with: {channel: $many, text: owl 42}}
  - {at: 6s, by: ann, do: view_chat, with: {channel: $zero}, as: saw-zero}
  - {at: 6s, by: ann, do: view_chat, with: {channel: $one}, as: saw-one}
  - {at: 6s, by: ann, do: view_chat, with: {channel: $many}, as: saw-many}
`

// claim is an assertion, without its braces, and the outcome that it must have.
type claim struct {
	text string
	want results.Outcome
}

// checkClaims runs a story with some claims, also from its plan, and returns the record.
func checkClaims(t *testing.T, story string, claims []claim) *results.Record {
	t.Helper()
	story += "assert:\n"
	for _, c := range claims {
		story += "  - {" + c.text + "}\n"
	}
	o := runStory(t, story, scenarios.Settings{})
	v, _ := o.Record.Verdict("assertions")
	for i, c := range claims {
		got := results.Pass
		if v.Properties[i].Violated > 0 {
			got = results.Fail
		} else if v.Properties[i].Checked == 0 {
			got = results.Vacuous
		}
		if got != c.want {
			focused, _ := v.Focus(v.Properties[i].ID)
			t.Errorf("%s: got %s, want %s: %.400s", c.text, got, c.want, focused.Why)
		}
	}
	plan, err := scenarios.ReadPlan("plan.yaml", o.Plan)
	if err != nil {
		t.Fatal(err)
	}
	replayed, err := plan.Run(scenarios.Settings{Workers: 2})
	if err != nil {
		t.Fatal(err)
	}
	again, _ := replayed.Record.Verdict("assertions")
	if fmt.Sprint(again) != fmt.Sprint(v) || !slices.Equal(replayed.Record.Warnings, o.Record.Warnings) {
		t.Errorf("the replay differs:\n%v\n%v", again, v)
	}
	return &o.Record
}

// TestEveryFormOfAssertion gives each form a true and a false claim about zero, one and several results.
func TestEveryFormOfAssertion(t *testing.T) {
	type pair struct{ holds, fails string } // empty where no claim of the form can have that outcome
	const early = "groups: [ann, bob], at: 8s, "
	forms := []struct {
		name            string
		counts          bool // it compares the number of messages, and otherwise their texts
		timed           bool // it makes no sense of a reply
		zero, one, many pair
	}{
		{name: "equals", zero: pair{"equals: []", "equals: red fox"}, one: pair{"equals: red fox", "equals: []"},
			many: pair{"equals: [red fox, blue jay, owl 42]", "equals: red fox"}},
		{name: "one_of", zero: pair{"one_of: [[], x]", "one_of: [x, red fox]"}, one: pair{"one_of: [x, red fox]", "one_of: [x, red]"},
			many: pair{"one_of: [x, [red fox, blue jay, owl 42]]", "one_of: [red fox, blue jay]"}},
		{name: "contains", zero: pair{"", "contains: red fox"}, one: pair{"contains: red fox", "contains: cat"},
			many: pair{"contains: [owl 42, red fox]", "contains: [red fox, cat]"}},
		{name: "lacks", zero: pair{"lacks: red fox", ""}, one: pair{"lacks: cat", "lacks: red fox"},
			many: pair{"lacks: cat", "lacks: [cat, blue jay]"}},
		{name: "contains_text", zero: pair{"", "contains_text: fox"}, one: pair{"contains_text: fox", "contains_text: jay"},
			many: pair{"contains_text: [jay, 42]", "contains_text: fox blue"}},
		{name: "lacks_text", zero: pair{"lacks_text: fox", ""}, one: pair{"lacks_text: jay", "lacks_text: fox"},
			many: pair{"lacks_text: cat", "lacks_text: jay"}},
		{name: "matches", zero: pair{"", "matches: '.*'"}, one: pair{"matches: '^red f.x$'", "matches: ^fox"},
			many: pair{`matches: '\d+$'`, `matches: '^\d'`}},
		{name: "lacks_match", zero: pair{"lacks_match: '.*'", ""}, one: pair{"lacks_match: ^fox", "lacks_match: fox$"},
			many: pair{`lacks_match: '\d{3}'`, `lacks_match: '\d{2}'`}},
		{name: "below", counts: true, zero: pair{"below: 1", "below: 0"}, one: pair{"below: 2", "below: 1"}, many: pair{"below: 4", "below: 3"}},
		{name: "above", counts: true, zero: pair{"above: -1", "above: 0"}, one: pair{"above: 0", "above: 1"}, many: pair{"above: 2", "above: 3"}},
		{name: "at_least", counts: true, zero: pair{"at_least: 0", "at_least: 1"}, one: pair{"at_least: 1", "at_least: 2"},
			many: pair{"at_least: 3", "at_least: 4"}},
		{name: "at_most", counts: true, zero: pair{"at_most: 0", "at_most: -1"}, one: pair{"at_most: 1", "at_most: 0"},
			many: pair{"at_most: 3", "at_most: 2"}},
		{name: "agree", timed: true, zero: pair{early + "agree: true", early + "agree: false"}, one: pair{"agree: true", early + "agree: true"},
			many: pair{"agree: true", early + "agree: true"}},
		{name: "at", counts: true, timed: true, zero: pair{early + "equals: 0", early + "equals: 1"}, one: pair{"at: 4s, equals: 0", early + "equals: 1"},
			many: pair{"at: 19s, equals: 3", early + "equals: 3"}},
		{name: "eventually", counts: true, timed: true, zero: pair{"eventually: 1s, equals: 0", "eventually: 1s, equals: 1"},
			one:  pair{"eventually: 15s, equals: 1", "eventually: 2s, equals: 1"},
			many: pair{"eventually: 15s, equals: 3", "groups: [bob], eventually: 15s, equals: 0"}},
		{name: "always", counts: true, timed: true, zero: pair{"always: 3s..end, equals: 0", "always: 3s..end, above: 0"},
			one:  pair{"always: 3s..end, at_most: 1", "always: 6s..end, equals: 1"},
			many: pair{"groups: [bob], always: 3s..8s, equals: 0", "always: 3s..end, one_of: [0, 1, 3]"}},
		{name: "never", counts: true, timed: true, zero: pair{"never: true, above: 0", "never: true, equals: 0"},
			one:  pair{"groups: [bob], never: 0s..8s, equals: 1", "never: 0s..8s, equals: 1"},
			many: pair{"never: true, above: 3", "never: true, equals: 2"}},
		{name: "sometimes", counts: true, timed: true, zero: pair{"sometimes: true, equals: 0", "sometimes: true, equals: 1"},
			one:  pair{"sometimes: 6s..7s, equals: 0", "groups: [bob], sometimes: 3s..8s, equals: 1"},
			many: pair{"sometimes: true, equals: 2", "sometimes: 6s..8s, equals: 2"}},
		{name: "agree over a period", timed: true, zero: pair{"always: 3s..end, agree: true", "sometimes: 3s..end, agree: false"},
			one:  pair{"never: 6s..8s, agree: true", "always: 3s..end, agree: true"},
			many: pair{"sometimes: 3s..end, agree: false", "never: 6s..end, agree: true"}},
	}
	for _, subject := range []struct{ name, texts, count string }{
		{"query", "query: '$%s <-in_channel Message', field: text", "query: '$%s <-in_channel Message'"},
		{"view", "view: view_chat, with: {channel: $%s}, field: messages.text", "view: view_chat, with: {channel: $%s}, field: messages.count"},
		{"subscription", "view: view_chat, with: {channel: $%s, subscribe: true}, field: messages.text",
			"view: view_chat, with: {channel: $%s, subscribe: true}, field: messages.count"},
		{"step", "step: saw-%s, field: messages.text", "step: saw-%s, field: messages.count"},
	} {
		t.Run(subject.name, func(t *testing.T) {
			var claims []claim
			for _, form := range forms {
				read := subject.texts
				if form.counts {
					read = subject.count
				}
				add := func(channel, comparison string, want results.Outcome) {
					if comparison != "" && (!form.timed || subject.name != "step") {
						claims = append(claims, claim{fmt.Sprintf(read, channel) + ", " + comparison, want})
					}
				}
				for i, p := range []pair{form.zero, form.one, form.many} {
					channel := []string{"zero", "one", "many"}[i]
					add(channel, p.holds, results.Pass)
					add(channel, p.fails, results.Fail)
				}
			}
			checkClaims(t, threeChannels, claims)
		})
	}
}

func TestSeveralItemsAndBytes(t *testing.T) {
	story := storyHosts + `steps:
  - {by: ann, do: graph_create, with: {type: Item}, as: a}
  - {by: ann, do: graph_create, with: {type: Item}, as: b}
  - {by: ann, do: graph_count, with: {element: $a, prop: stock, delta: 9}}
  - {by: ann, do: graph_count, with: {element: $b, prop: stock, delta: -5}}
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: hello}, as: hello}
  - {by: ann, do: send_message, with: {channel: $hall, text: the password}}
  - {by: ann, do: add_attachment, with: {message: $hello, name: f, media_type: text/plain, data: ff68756e74657232}, as: file}
  - {by: ann, do: fetch_attachment, with: {attachment: $file}, as: got}
  - {by: ann, do: view_chat, with: {channel: $hall}, as: saw}
`
	const stock, texts = "query: Item, field: stock, ", "query: Message, field: text, "
	checkClaims(t, story, []claim{
		{stock + "never: true, below: 0", results.Fail},
		{stock + "never: true, equals: -5", results.Fail},
		{stock + "never: true, above: 0, below: 5", results.Pass},
		{stock + "sometimes: true, below: 0", results.Pass},
		{stock + "at_least: -5", results.Pass},
		{stock + "at_least: 0", results.Fail},
		{texts + "never: true, contains_text: [password, salary]", results.Fail},
		{texts + "never: true, contains: password", results.Fail},
		{texts + "never: true, contains: the password, lacks: hello", results.Pass},
		{texts + "never: true, above: 0", results.Fail},
		{texts + "never: true, equals: $saw.messages.7.text", results.Vacuous},
		{"query: Message, lacks: hello", results.Fail},
		{"step: got, field: data, lacks_text: hunter2", results.Fail},
		{"step: got, field: data, lacks: hunter2", results.Fail},
		{"step: got, lacks_match: 'hunter.'", results.Fail},
		{"step: saw, lacks_match: '[^ -~]'", results.Pass}, // its ids are not text
	})
}

func TestFiltersAndUsers(t *testing.T) {
	const many = "view: view_chat, with: {channel: $many}, "
	story := threeChannels + "  - {by: ann, do: edit_message, with: {message: '$saw-many.messages[text=blue jay].message', text: blue tit}, as: edit}\n" +
		"  - {at: 18s, by: bob, do: edit_message, with: {message: $saw-one.messages.0.message, text: mine}, as: theft, reply: denied}\n"
	checkClaims(t, story, []claim{
		{many + "field: 'messages[text=blue tit].edited', equals: true", results.Pass},
		{many + `field: 'messages[text="owl 42"].edited', equals: true`, results.Fail},
		{many + "field: 'messages[author=ann][edited=false].text', equals: [red fox, owl 42]", results.Pass},
		{many + "field: 'messages[author=$bob].count', equals: 0", results.Pass},
		{many + "field: 'messages[edited=true].count', equals: 1", results.Pass},
		{many + "field: 'messages[text=cat].author', lacks: bob", results.Fail},
		{many + "field: 'messages[txt=cat].count', equals: 0", results.Fail},
		{many + "field: 'messages[text=cat].author', never: true, equals: ann", results.Pass},
		{many + "field: messages.txt, never: true, contains: cat", results.Fail},
		{many + "field: messages.author, lacks: bob", results.Pass},
		{many + "field: messages.author, lacks: ann", results.Fail},
		{many + "contains: {author: ann, text: red fox}", results.Pass},
		{"query: '$saw-many.messages[text=blue jay].message', field: text, equals: blue tit", results.Pass},
		{"query: $saw-many.name, equals: many", results.Pass},
		{"step: theft, field: code, equals: app-rule", results.Pass},
		{"step: theft, field: why, contains_text: nonsense", results.Fail},
	})
}

func TestViewOfIdleHostIsItsUsers(t *testing.T) {
	for _, build := range []string{"", ", build: v0.2"} {
		story := strings.Replace(storySteps, "count: 4, role: member", "count: 4, role: member"+build, 1)
		checkClaims(t, story, []claim{
			{"groups: [rest], view: view_inbox, contains: anybody there", results.Pass},
			{"groups: [rest], view: view_inbox, lacks: anybody there", results.Fail},
		})
	}
}

func TestNamedHostIsNeverSkippedSilently(t *testing.T) {
	const view = "view: view_chat, with: {channel: $hall}, field: messages.count, equals: 1}"
	const hello = "steps:\n  - {by: ann, do: create_channel, with: {name: hall}, as: hall}\n  - {by: ann, do: send_message, with: {channel: $hall, text: hi}}\n"
	oldBob := strings.Replace(storyHosts, "bob, count: 1,", "bob, count: 1, build: v0.1,", 1)
	for _, c := range []struct{ story, unchecked, warning string }{
		{story: oldBob + hello + "assert: [{groups: [ann, bob], " + view + "]", unchecked: "could not read host 5 (bob) at the end: its build does not show the view"},
		{story: storyHosts + hello + "  - {by: bob, do: crash}\nassert: [{at: 6s, groups: [ann, bob], " + view + "]", unchecked: "host 5 (bob) at 6s: host down"},
		{story: storyHosts + hello + "  - {by: 3, do: crash}\nassert: [{at: 6s, groups: [rest], " + view + "]", warning: "could not read host 3 (rest) at 6s"},
		{story: storyHosts + "charters: [{space: project, sealed: shared}]\nwork: [{kind: chat, groups: [ann], operations: 9}]\n" +
			"assert: [{groups: [ann, bob], query: Channel, above: 0}]"},
	} {
		r := runStory(t, c.story, scenarios.Settings{}).Record
		v, _ := r.Verdict("assertions")
		warnings := strings.Join(r.Warnings, "\n")
		if (v.Outcome == results.Pass) != (c.unchecked == "") || !strings.Contains(v.Why, c.unchecked) ||
			(warnings == "") != (c.warning == "") || !strings.Contains(warnings, c.warning) {
			t.Errorf("%s\ngot %s: %s; warnings: %s", c.story, v.Outcome, v.Why, warnings)
		}
	}
}

func TestEventuallyFollowsTheLastStep(t *testing.T) {
	story := storyHosts + `steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 8s, by: bob, do: send_message, with: {channel: $hall, text: hi}}
`
	checkClaims(t, story, []claim{
		{"eventually: 5s, query: Message, equals: 0", results.Fail},
		{"eventually: 5s, groups: [ann], query: Message, equals: 0", results.Fail},
		{"eventually: 5s, groups: [ann], view: view_chat, with: {channel: $hall, subscribe: true}, lacks: hi", results.Fail},
		{"eventually: 5s, query: Message, equals: 1", results.Pass},
		{"at: 7s, eventually: 5s, query: Message, equals: 0", results.Pass},
		{"after: 2s, eventually: 10s, query: Message, equals: 0", results.Pass},
	})
}

// TestSubscribedViewIsAssertedAsShown looks between a write and the update of its view. The graph has the message,
// but the user has not seen it.
func TestSubscribedViewIsAssertedAsShown(t *testing.T) {
	story := storyHosts + `steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: view_chat, with: {channel: $hall, subscribe: true}, as: open}
  - {at: 5s, by: ann, do: send_message, with: {channel: $hall, text: hi}}
  - {at: 5001ms, by: ann, do: send_message, with: {channel: $hall, text: again}}
`
	const at = "groups: [ann], at: 5020ms, "
	checkClaims(t, story, []claim{
		{at + "view: view_chat, with: {channel: $hall, last: 9}, contains: again", results.Pass},
		{at + "view: view_chat, with: {channel: $hall}, contains: again", results.Fail},
		{at + "view: view_chat, with: {channel: $hall, last: 8, subscribe: true}, contains: again", results.Fail},
		{"groups: [ann], at: 6s, view: view_chat, with: {channel: $hall}, contains: again", results.Pass},
		{"step: open, field: messages.count, equals: 2", results.Pass},
	})
}

func TestWarningsAboutAssertions(t *testing.T) {
	const zero = "view: view_chat, with: {channel: $zero}, "
	cases := []struct{ text, warning string }{
		{"query: 'message | count', equals: 0", `the type "message" (did you mean Message?)`},
		{`query: 'Message[txt~"fox"]', equals: 0`, `the property "txt" (did you mean text?)`},
		{"query: '$one <-in_chanel Message', equals: 0", `the relation "in_chanel" (did you mean in_channel?)`},
		{"query: 'Message | sum votes', equals: 0", `the property "votes"`},
		{"query: Message, field: txt, lacks: red fox", `the property "txt"`},
		{zero + "field: messages.autor, lacks: bob", `the field "autor" (did you mean author?)`},
		{zero + "lacks: {txt: red fox}", `the field "txt" (did you mean text?)`},
		{"query: Message, field: text, lacks: fox", `an item contains "fox", but lacks compares whole items; to search inside items, write lacks_text`},
		{"view: view_chat, with: {channel: $many}, field: messages.text, never: true, contains: fox", "write contains_text"},
		{"query: Message, field: text, lacks: cat", ""},
		{zero + "field: messages.text, lacks: red fox", ""},
		{`query: '$many <-in_channel Message[text~"cat"]', equals: 0`, ""},
	}
	var claims []claim
	for i, c := range cases {
		claims = append(claims, claim{fmt.Sprintf("name: case-%d, %s", i, c.text), results.Pass})
	}
	r := checkClaims(t, threeChannels, claims)
	for i, c := range cases {
		got := slices.DeleteFunc(slices.Clone(r.Warnings), func(w string) bool { return !strings.HasPrefix(w, fmt.Sprintf("assertions/case-%d: ", i)) })
		if len(got) != min(len(c.warning), 1) || !strings.Contains(strings.Join(got, ""), c.warning) {
			t.Errorf("%s: got %q, want %q", c.text, got, c.warning)
		}
	}
}

func TestMetricsOfGroups(t *testing.T) {
	r := checkClaims(t, threeChannels, []claim{
		{"metric: delivery p100, groups: [rest], below: 1s", results.Pass},
		{"metric: delivery p100, groups: [bob], below: 1s", results.Fail},
		{"metric: delivery count, groups: [bob], equals: 7", results.Pass},
		{"metric: time to durable p50, groups: [ann], above: 80ms", results.Pass},
		{"metric: time to durable p50, groups: [bob], above: 0", results.Vacuous},
		{"metric: time to first reply count, groups: [ann], equals: 11", results.Pass},
		{"metric: requests, groups: [ann, bob], equals: 11", results.Pass},
		{"metric: boots, groups: [rest], equals: 4", results.Pass},
		{"metric: traffic/bytes sent, groups: [bob], above: 1kB, below: 1MB", results.Pass},
		{"metric: messages sent, groups: [bob], equals: 0", results.Fail},
	})
	without := passStory(t, threeChannels, scenarios.Settings{}).Record
	if r.Digest != without.Digest || len(r.Verdicts) != len(without.Verdicts)+1 {
		t.Errorf("measuring groups changed the run: %d verdicts, want %d", len(r.Verdicts), len(without.Verdicts)+1)
	}
}
