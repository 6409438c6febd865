package yamlfile

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
)

func TestAnchorsAndMergeKeys(t *testing.T) {
	for short, long := range map[string]string{
		"a: &n 5\nb: *n":                                                   "{a: 5, b: 5}",
		"a: &l [x, y]\nb: [*l, *l]":                                        "{a: [x, y], b: [[x, y], [x, y]]}",
		"a: &n 1\nb: &n 2\nc: *n":                                          "{a: 1, b: 2, c: 2}",
		"a: &m {x: 1, y: 2}\nb: {y: 0, <<: *m}\nc: *m":                     "{a: {x: 1, y: 2}, b: {x: 1, y: 0}, c: {x: 1, y: 2}}",
		"a: &m\n  x: 1\nb: &n\n  <<: *m\n  y: 2\nc:\n  - <<: *n\n    x: 3": "{a: {x: 1}, b: {x: 1, y: 2}, c: [{x: 3, y: 2}]}",
		"a: [&m {x: 1}, &n {x: 2, y: 2}, {<<: [*m, *n]}]":                  "a: [{x: 1}, {x: 2, y: 2}, {x: 1, y: 2}]",
		"a:\n- &m\n  x: 1\n- *m\nb: &l\n- 1\nc: *l":                        "{a: [{x: 1}, {x: 1}], b: [1], c: [1]}",
		"a: &t |\n  text\nb: *t":                                           `{a: "text\n", b: "text\n"}`,
	} {
		var got, want map[string]any
		doc, _ := Decode("f", []byte(short), &got, nil)
		Decode("f", []byte(long), &want, nil)
		if doc.Err() != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%q: want %v, got %v, %v", short, want, got, doc.Err())
		}
	}
}

func TestAnAliasHasItsOwnLine(t *testing.T) {
	var got struct{ Steps []struct{ Do string } }
	doc, _ := Decode("f", []byte("x-step: &s {do: it}\nsteps:\n  - *s\n  - *s"), &got, nil)
	if doc.Err() != nil || doc.Line("steps[1]") != 4 || doc.Line("steps[1].do") != 1 {
		t.Errorf("want lines 4 and 1, got %v, %v", doc.lines, doc.Err())
	}
}

func TestBadAliases(t *testing.T) {
	doubling := func(form string) string {
		text := "a0: &a0 {x: 1}\n"
		for i := range 70 {
			text += fmt.Sprintf("a%d: &a%[1]d "+form+"\n", i+1, i)
		}
		return text
	}
	for text, want := range map[string]string{
		"a: 1\nb: *c":                            "f:2: *c needs an anchor",
		"a: &a [*a]":                             "*a needs an anchor",
		"a: &a {<<: *a}":                         "*a needs an anchor",
		"a: &a 1\nb: {<<: *a}":                   "f:2: << takes a mapping",
		doubling("[*a%[2]d, *a%[2]d]"):           "more than 1 MiB",
		doubling("{<<: [*a%[2]d, *a%[2]d]}"):     "more than 1 MiB",
		strings.Repeat("- &a 1\n", maxAnchors+1): "at most 1000 anchors",

		"- &a " + strings.Repeat("x", 1<<15) + strings.Repeat("\n- *a", 40): "more than 1 MiB",
	} {
		var got any
		doc, _ := Decode("f", []byte(text), &got, nil)
		if !strings.Contains(fmt.Sprint(doc.Err()), want) {
			t.Errorf("%.50q: want %q, got %v", text, want, doc.Err())
		}
	}
}

func FuzzAliases(f *testing.F) {
	f.Add("a: &m {x: &n 1}\nb: {<<: [*m, *m], y: *n}\n&k c:\n  - <<: *m\n  - *k : 2")
	f.Fuzz(func(t *testing.T, text string) {
		var got any
		Decode("f", []byte(text), &got, nil)
		if size := len(fmt.Sprint(got)); size > 8*(len(text)+maxExpansion) {
			t.Errorf("%d bytes became %d", len(text), size)
		}
	})
}
