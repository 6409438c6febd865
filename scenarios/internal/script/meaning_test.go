package script

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// storyView answers as the hosts of a story do at one moment.
type storyView struct {
	sim.View
	story  story
	moment int
}

func (v storyView) Up(h sim.HostID) bool { return !v.story.Moments[v.moment][h-1].Down }
func (storyView) Life(sim.HostID) uint32 { return 1 }

func (v storyView) Inspect(h sim.HostID, question string) []byte {
	x := v.story.Moments[v.moment][h-1]
	ids, state := []any{}, []any{}
	rows := []any{map[string]any{"keep": false, "v": "red"}}
	for i, item := range listed(x.Value) {
		id := bytes.Repeat([]byte{byte(i)}, elementBytes)
		props := map[string]any{}
		if item != nil {
			props["v"] = map[string]any{"register": item}
		}
		ids = append(ids, id)
		state = append(state, []any{id, "Item", nil, nil, false, props, nil})
		rows = append(rows, map[string]any{"keep": true, "v": item})
	}
	name, _, _ := strings.Cut(question, " ")
	switch name {
	case step.InspectHeads:
		return encoded(v.moment, 1)
	case step.InspectQuery:
		return encoded(ids, 1)
	case step.InspectState:
		return encoded(state, 1)
	case step.InspectViewAs:
		if x.Denied {
			return encoded(step.Denial{Code: step.DenyRights}, 1, byte(step.Denied))
		}
		return encoded(map[string]any{"v": x.Value, "rows": rows}, 1, byte(step.Shown))
	}
	return nil
}

func encoded(v any, prefix ...byte) []byte {
	b, err := encodeCBOR(v)
	if err != nil {
		panic(err)
	}
	return append(prefix, b...)
}

// withClaims returns an assertion with some comparisons.
func withClaims(a Assertion, claims []claim) Assertion {
	fields := map[string]*any{
		"equals": &a.Equals, "one_of": &a.OneOf, "below": &a.Below, "above": &a.Above, "at_least": &a.AtLeast, "at_most": &a.AtMost,
		"contains": &a.Contains, "lacks": &a.Lacks, "contains_text": &a.ContainsText, "lacks_text": &a.LacksText,
		"matches": &a.Matches, "lacks_match": &a.LacksMatch,
	}
	for _, c := range claims {
		*fields[c.Key] = c.Want
	}
	return a
}

// verdict runs the story's assertion, with a moment for each poll. path follows its field.
func (s story) verdict(t rapid.TB, m mode, path string) results.Verdict {
	a := withClaims(map[origin]Assertion{
		fromView:     {View: "view_inbox", Field: "v" + path},
		fromFilter:   {View: "view_inbox", Field: "rows[keep=true].v" + path},
		fromStep:     {Step: "read", Field: "v" + path},
		fromProperty: {Query: "Item", Field: "v" + path},
		fromCount:    {Query: "Item"},
	}[s.Source], s.Claims)
	a.Agree = s.Agree
	switch m {
	case once:
		a.At = "0s"
	case eventually:
		a.At = "0s"
		a.Eventually = time.Duration(len(s.Moments)) * minPoll
	case always:
		a.Always = "true"
	case never:
		a.Never = "true"
	case sometimes:
		a.Sometimes = "true"
	}
	env := testEnv()
	env.Hosts[2] = Host{ID: 3, Group: "rest", Spaces: []string{"project"}, Honest: true}
	env.Hosts = env.Hosts[:len(s.Moments[0])]
	r, err := NewRun(env, &sim.Plan{Calm: time.Minute, End: time.Minute}, nil)
	if err != nil {
		t.Fatal(err)
	}
	read := &client{Planned: Planned{Host: 1, Step: Step{Do: "view_inbox", As: "read", Space: "project"}}}
	r.clients = []*client{read}
	x, err := r.newAssertion(a, nil, time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	r.assertions = []*assertion{x}
	v := storyView{story: s}
	for i, hosts := range s.Moments {
		v.moment = i
		read.latest.body = encoded(map[string]any{"v": hosts[0].Value})
		r.Probe(time.Duration(i)*minPoll, v)
	}
	return r.Verdicts(&results.Record{Virtual: results.Seconds(time.Minute)}, nil, v)[1]
}

// The generators have few values, so that comparisons often hold.
var (
	someNumber  = rapid.SampledFrom([]any{int64(-1), int64(0), int64(1), int64(2), 0.5})
	someWord    = rapid.SampledFrom([]any{"red", "fox", "red fox", "owl 2"})
	somePattern = rapid.SampledFrom([]any{"^red", "f.x$", `\d`, "owl|fox"})
	someBytes   = rapid.SampledFrom([]any{[]byte("red"), []byte("\xffred fox"), []byte("owl 2\x00\xc3")})
	someBoolean = rapid.Bool().AsAny()
	someMapping = rapid.MapOfN(rapid.SampledFrom([]string{"a", "b"}), rapid.OneOf(someWord, someNumber), 1, 2).AsAny()
	someItem    = rapid.OneOf(someNumber, someWord, someBoolean, someMapping)
)

func listOf(item *rapid.Generator[any], least int) *rapid.Generator[any] {
	return rapid.SliceOfN(item, least, 3).AsAny()
}

func drawClaim(t *rapid.T, key string, item *rapid.Generator[any], from origin) claim {
	value := rapid.OneOf(item, item, listOf(item, 0), someItem)
	if from == fromCount {
		value = someNumber
	}
	want := someNumber
	switch key {
	case "equals":
		want = value
	case "one_of":
		want = listOf(value, 1)
	case "contains", "lacks":
		want = rapid.OneOf(item, listOf(item, 1), someItem)
	case "contains_text", "lacks_text":
		want = rapid.OneOf(someWord, listOf(someWord, 1), someNumber)
	case "matches", "lacks_match":
		want = rapid.OneOf(somePattern, listOf(somePattern, 1))
	}
	return claim{key, want.Draw(t, key)}
}

// canCompare reports whether stories of a source have a comparison.
func (from origin) canCompare(key string) bool {
	if key == agree {
		return from != fromStep
	}
	return from != fromCount || !claim{Key: key}.searches()
}

// drawStory generates a story with one comparison, and at times a second.
func drawStory(t *rapid.T, from origin, key string) story {
	s := story{Source: from}
	item := rapid.SampledFrom([]*rapid.Generator[any]{someNumber, someWord, someItem, someMapping, someBoolean}).Draw(t, "kind")
	keys := []string{key}
	second := rapid.SampledFrom(operators()).Draw(t, "second")
	if second != key && from.canCompare(second) && rapid.Bool().Draw(t, "both") {
		keys = append(keys, second)
	}
	for _, key := range keys {
		if key == agree {
			s.Agree = someBoolean.Draw(t, key)
		} else {
			s.Claims = append(s.Claims, drawClaim(t, key, item, from))
		}
	}
	none := []any{nil}
	if s.Agree == nil {
		none = append(none, math.NaN())
	}
	if item == someWord || item == someItem {
		item = rapid.OneOf(item, someBytes)
	}
	one := rapid.OneOf(item, item, item, listOf(item, 0), rapid.SampledFrom(none))
	value := listOf(one, 0)
	if from == fromView || from == fromStep {
		value = rapid.OneOf(value, one)
	}
	values := rapid.SampledFrom(rapid.SliceOfN(value, 1, 3).Draw(t, "values"))
	rarely := rapid.SampledFrom([]bool{false, false, false, false, false, true, false, false})
	host := rapid.Custom(func(t *rapid.T) sample {
		return sample{
			Value:  values.Draw(t, "value"),
			Down:   from != fromStep && rarely.Draw(t, "down"),
			Denied: from == fromView && rarely.Draw(t, "denied"),
		}
	})
	hosts := 1
	if from != fromStep {
		hosts = rapid.IntRange(1, 3).Draw(t, "hosts")
	}
	s.Moments = rapid.SliceOfN(rapid.SliceOfN(host, hosts, hosts), 1, 3).Draw(t, "moments")
	return s
}

// checkStories checks a property for every source and comparison.
func checkStories(t *testing.T, property func(*rapid.T, story)) {
	for _, from := range []origin{fromView, fromFilter, fromStep, fromProperty, fromCount} {
		for _, key := range operators() {
			if from.canCompare(key) {
				t.Run(fmt.Sprint(from, "/", key), rapid.MakeCheck(func(t *rapid.T) { property(t, drawStory(t, from, key)) }))
			}
		}
	}
}

// TestAssertionsFollowTheTable also checks that never and sometimes exclude each other, whatever the table says.
func TestAssertionsFollowTheTable(t *testing.T) {
	modes := []mode{once, eventually, always, sometimes, never}
	checkStories(t, func(t *rapid.T, s story) {
		got := map[mode]results.Verdict{}
		for _, m := range modes {
			got[m] = s.verdict(t, m, "")
		}
		if got[never].Outcome == results.Pass && got[sometimes].Outcome == results.Pass {
			t.Fatalf("never and sometimes both pass: %+v", s)
		}
		for _, m := range modes {
			if want := s.passes(m); want != (got[m].Outcome == results.Pass) {
				t.Fatalf("%s %+v: the table says passes=%v, got %s: %s", m, s, want, got[m].Outcome, got[m].Why)
			}
		}
	})
}

// TestNoElementHidesAnother checks that a never which one element violates still fails among others.
func TestNoElementHidesAnother(t *testing.T) {
	for _, key := range []string{"equals", "one_of", "below", "above", "at_least", "at_most", "contains", "contains_text", "matches"} {
		t.Run(key, rapid.MakeCheck(func(t *rapid.T) {
			item := rapid.OneOf(someNumber, someWord)
			c := claim{key, item.Draw(t, "want")}
			items := rapid.SliceOfN(item, 2, 4).Draw(t, "items")
			passes := func(m mode, items ...any) bool {
				s := story{Source: fromProperty, Claims: []claim{c}, Moments: [][]sample{{{Value: items}}}}
				return s.verdict(t, m, "").Outcome == results.Pass
			}
			if passes(never, items...) && some(items, func(v any) bool { return passes(sometimes, v) }) {
				t.Fatalf("never %v passes on %v, although one of them matches", c, items)
			}
		}))
	}
}

func TestMetricsFollowTheTable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := claim{rapid.SampledFrom([]string{"equals", "below", "above", "at_least", "at_most"}).Draw(t, "key"), someNumber.Draw(t, "want")}
		value := rapid.SampledFrom([]float64{-1, 0, 0.5, 2, math.Inf(1), math.NaN()}).Draw(t, "value")
		a := assertion{Assertion: withClaims(Assertion{Metric: "boots"}, []claim{c})}
		a.decideMetric(&measured{metrics: []results.Metric{{Name: "run/boots", Value: value}}})
		if c.compares(value) != (a.violation == nil) || a.unchecked != "" {
			t.Fatalf("%v of %v: got %+v", c, value, a.outcome)
		}
	})
}

// TestEdgesAndMessages covers what the generators leave out: ids, longer paths, large numbers and the wording.
func TestEdgesAndMessages(t *testing.T) {
	type fields = map[string]any
	id := slices.Concat([]byte("hunter2"), bytes.Repeat([]byte{0xff}, keyBytes-7))
	for _, c := range []struct {
		mode  mode
		from  origin
		path  string
		value any
		claim claim
		says  string // empty if it passes
	}{
		{once, fromView, "", fields{"author": id}, claim{"lacks_match", `\d`}, ""},
		{once, fromView, "", fields{"author": id}, claim{"lacks_text", "hunt"}, ""},
		{once, fromView, "", fields{"author": id}, claim{"lacks_text", "hunte"}, "does not hold"},
		{once, fromView, "", fields{"author": id[1:]}, claim{"lacks_match", `\d`}, "does not hold"},
		{once, fromView, "", fields{"data": id}, claim{"lacks_match", `\d`}, "does not hold"},
		{once, fromView, "", id, claim{"lacks_text", "h"}, "does not hold"},
		{once, fromView, "", id, claim{"lacks", "h"}, ""},
		{once, fromView, "", id, claim{"lacks", "hunter2"}, "does not hold"},
		{once, fromView, "", id, claim{"contains", "$0x32ff"}, ""},
		{once, fromView, "", int64(1<<60 + 1), claim{"equals", int64(1 << 60)}, "does not hold"},
		{never, fromView, "", int64(1<<60 + 1), claim{"above", int64(1 << 60)}, "does not hold"},
		{never, fromProperty, ".x", []any{nil}, claim{"below", 0}, ""},
		{never, fromProperty, ".x", []any{nil, fields{"x": 1}}, claim{"below", 0}, ""},
		{never, fromProperty, ".x", []any{nil, fields{"x": -1}}, claim{"below", 0}, "with the item -1"},
		{never, fromView, "[l.0=a].x", []any{fields{"l": []any{}}, fields{"l": []any{"a"}, "x": 1}}, claim{"equals", 1}, "got 1"},
		{never, fromView, "", "red fox", claim{"contains_text", []any{"owl", "fox"}}, `with "fox"`},
		{always, fromProperty, "", []any{1, -2}, claim{"at_least", 0}, "with the item -2"},
		{always, fromProperty, "", []any{}, claim{"at_least", 0}, "write never"},
		{never, fromView, "", []any{"a"}, claim{"above", 0}, "add .count"},
		{never, fromView, "", fields{"a": 1}, claim{"equals", 1}, "one of [a]"},
		{never, fromView, "", "a", claim{"equals", []any{"a", "b"}}, "write one_of"},
		{never, fromView, "", true, claim{"equals", "yes"}, "true or false"},
		{once, fromView, "", 42, claim{"lacks_text", 42}, "write equals"},
		{once, fromView, "", "a", claim{"lacks", "$ann"}, "expect a text"},
		{once, fromCount, "", []any{1}, claim{"lacks_text", "a"}, "add field"},
		{never, fromCount, "", []any{1}, claim{"equals", "red"}, "add field"},
		{never, fromCount, "", []any{1, 2}, claim{"equals", "$0x" + strings.Repeat("01", elementBytes)}, "with the item 0101"},
	} {
		s := story{Source: c.from, Claims: []claim{c.claim}, Moments: [][]sample{{{Value: c.value}}}}
		v := s.verdict(t, c.mode, c.path)
		if (v.Outcome == results.Pass) != (c.says == "") || !strings.Contains(v.Why, c.says) {
			t.Errorf("%+v: got %s: %s", c, v.Outcome, v.Why)
		}
	}
}
