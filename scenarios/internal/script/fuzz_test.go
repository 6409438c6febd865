package script

import (
	"reflect"
	"slices"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func testEnv() *Env {
	return &Env{
		Duration: time.Minute, Groups: []string{"ann", "rest"}, Spaces: []Space{{Name: "project"}}, Roles: []string{"guest", "member"},
		Hosts: []Host{
			{ID: 1, Group: "ann", Spaces: []string{"project"}, Honest: true},
			{ID: 2, Group: "rest", Spaces: []string{"project"}, Honest: true},
			{ID: 3, Group: "rest"},
		},
	}
}

// answering is a view in which every host gives the same answer to everything.
type answering struct {
	sim.View
	answer []byte
}

func (answering) Up(sim.HostID) bool                  { return true }
func (answering) Life(sim.HostID) uint32              { return 1 }
func (v answering) Inspect(sim.HostID, string) []byte { return v.answer }

// FuzzScript checks that valid steps survive a plan's text, and that no file or answer of a node causes a panic.
func FuzzScript(f *testing.F) {
	f.Add(`steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: "a \"b\""}, as: hall, reply: [accepted, rights]}
  - {at: 2s, by: 2, do: grant, with: {who: [rest, $ann], role: member, until: 5s, policy: [{under: $hall.1}]}}
  - {at: 3s, by: ann, do: x, with: {a: [1, 2.5, $$b, {c: true}]}, unchecked: true}
assert:
  - {at: 4s, eventually: 1s, query: '$hall <-in_channel *[text="$x"]', field: text.0, contains: [$hall, x]}
  - {view: view_chat, with: {channel: $hall}, field: messages.count, at_least: 1}
  - {query: Message, equals: 2}
  - {metric: delivery p50, below: 2 KiB}`, []byte{1, 0x81, 0x41, 7})
	f.Add(`steps:
  - {at: 1s, by: ann, do: run_task, with: {name: bfs.u32, input: {nodes: 2, edges: [[0, 1]], source: 0, depth: 1}, lease: 1s}, as: t}
  - {at: 2s, by: rest, do: cut, with: {from: [ann]}}
  - {at: 3s, do: heal}
  - {at: 4s, by: ann, do: create_document, with: {title: t, content: [{type: paragraph, content: [{type: text, text: 1}]}]}, as: d}
assert:
  - {step: t, field: output, never: 1s..5s, one_of: [[0], 1]}
  - {view: view_document, with: {document: $d, subscribe: true}, field: 'blocks[text="a]"][by=$ann].x', sometimes: true, matches: ^a}
  - {eventually: 1s, query: Block, field: text, agree: true, lacks_text: [a, b]}
  - {metric: delivery p50, groups: [rest], below: 1s}`, []byte{1, 3, 0xa1, 0x61, 'x', 0x80})
	f.Fuzz(func(t *testing.T, text string, answer []byte) {
		var file struct {
			Steps  []Step
			Assert []Assertion
		}
		env := testEnv()
		if doc, _ := yamlfile.Decode("f", []byte(text), &file, nil); doc.Err() != nil || Validate(env, file.Steps, file.Assert) != nil {
			return
		}
		scripts, err := Scripts(env, file.Steps)
		if err != nil {
			return
		}
		_, err = Windows(env, file.Steps)
		if err != nil {
			return
		}
		requests := slices.DeleteFunc(slices.Clone(file.Steps), func(s Step) bool { return isFault(&s) })
		scripts = append(scripts, Readers(env, scripts, file.Assert)...)
		var plan sim.Plan
		printed, _ := sim.Plan{Scripts: scripts, Calm: env.Duration, End: endOfRun - 1}.MarshalText()
		if err := plan.UnmarshalText(printed); err != nil || len(StepsOf(&plan)) != len(requests) {
			t.Fatalf("%v: steps were lost in\n%s", err, printed)
		}
		r, err := NewRun(env, &plan, Pin(file.Assert, file.Steps))
		if err != nil {
			t.Fatalf("valid in the file, but not in the plan: %v", err)
		}
		r.NewMeter(nil)
		v := answering{answer: answer}
		for now := time.Duration(0); now < time.Minute; {
			now = r.Probe(now, v)
		}
		r.Verdicts(&results.Record{}, nil, v)
		r.Warnings(false, v)
	})
}

// FuzzPrint checks that any text in a step or an assertion reads back from the YAML of a plan.
func FuzzPrint(f *testing.F) {
	for _, text := range []string{"two\nlines: \"q\" # ", "", "0x1F", "1e3", "~", "- a", "null", "1m30s", "'", "\\", "é\u00a0👍\t", "\x00\u2028", "$a.0", "a, b}"} {
		f.Add(text)
	}
	type file struct {
		Steps  []Step      `yaml:"steps"`
		Assert []Assertion `yaml:"assert"`
	}
	f.Fuzz(func(t *testing.T, text string) {
		if !utf8.ValidString(text) {
			return // a file is decoded to UTF-8 before it is parsed
		}
		value := map[string]any{"k" + text: []any{text, int64(0), 2.5, false, []any{}}}
		want := file{[]Step{{By: "1", Do: text, With: value}}, []Assertion{{Query: text, Eventually: 1500 * time.Microsecond, Equals: value, Contains: text, Below: int64(0)}}}
		printed, err := yaml.MarshalWithOptions(want, yaml.IndentSequence(true), yaml.UseLiteralStyleIfMultiline(true))
		if err != nil {
			t.Fatal(err)
		}
		var got file
		if doc, _ := yamlfile.Decode("f", printed, &got, nil); doc.Err() != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("%v: got %#v from\n%s", doc.Err(), got, printed)
		}
	})
}

// FuzzParseStep checks that a plan's step either is refused or prints back as the same step.
func FuzzParseStep(f *testing.F) {
	f.Add(`script 1 step name=line-3 line=3 times=2s space=project do=graph_set with="{\"element\":\"$a\",\"value\":[1,2.5,null]}" as=b reply=denied,accepted`)
	f.Fuzz(func(t *testing.T, line string) {
		var plan sim.Plan
		if plan.UnmarshalText([]byte(line)) != nil {
			return
		}
		for _, p := range StepsOf(&plan) {
			p.Uses()
			first, err := scriptOf(testEnv(), p.Step, p.Label)
			if err != nil {
				continue
			}
			again, err := ParseStep(first)
			if err != nil {
				t.Fatal(err)
			}
			if again.At != p.At || again.As != p.As || len(again.With) != len(p.With) || !reflect.DeepEqual(again.Uses(), p.Uses()) {
				t.Fatalf("%+v became %+v", p, again)
			}
		}
	})
}

func TestThresholds(t *testing.T) {
	for _, c := range []struct {
		written any
		unit    string
		want    float64 // -1 if it must be refused
	}{
		{"200 ms", "s", 0.2}, {time.Second, "s", 1}, {200, "s", -1}, {0, "s", 0},
		{"99%", "%", 99}, {0.5, "%", 50}, {99, "%", -1}, {"50 %", "", 0.5},
		{"2MB", "B", 2e6}, {"2 KiB", "bytes", 2048}, {"5 bytes", "B", 5}, {100, "B", 100}, {"1s", "B", -1}, {"1kB", "", -1},
	} {
		threshold, err := parseThreshold(c.written)
		got := -1.0
		if err == nil {
			if value, err := threshold.in(c.unit); err == nil {
				got = value
			}
		}
		if got != c.want {
			t.Errorf("%v for a metric in %q: got %v, want %v", c.written, c.unit, got, c.want)
		}
	}
}
