package apps

import (
	"bytes"
	"cmp"
	"slices"
	"testing"

	"github.com/fxamacker/cbor/v2"
)

func TestFit(t *testing.T) {
	type row struct {
		name  string
		count int
	}
	render := func(r row) Object { return Object{"name": r.name, "count": r.count} }
	top := func(rows ...row) Object {
		var list []Object
		for _, r := range rows {
			list = append(list, render(r))
		}
		return Object{"top": list}
	}
	a, b, c, d := row{"a", 2}, row{"b", 1}, row{"c", 1}, row{"d", 1}
	ranking := Object{"top": Ranked([]row{b, c, a, d}, 3, func(x, y row) int { return cmp.Compare(y.count, x.count) }, render)}
	cards := Object{"cards": []Object{{"id": 1, "text": "kept"}, {"id": 2}}}

	for _, x := range []struct {
		name      string
		want, got Object
		passes    bool
		added     []string
	}{
		{"equal", cards, cards, true, nil},
		{"added field", Object{"n": 1}, Object{"n": 1, "more": true}, true, []string{"more"}},
		{"added field in a list", cards, Object{"cards": []Object{{"id": 1, "text": "kept", "x": 1}, {"id": 2}}}, true, []string{"cards[].x"}},
		{"added and wrong", Object{"n": 1}, Object{"n": 2, "more": true}, false, nil},
		{"added and missing", Object{"n": 1}, Object{"count": 1}, false, nil},
		{"added item", Object{"cards": []Object{}}, cards, false, nil},
		{"field of another item", cards, Object{"cards": []Object{{"id": 1, "text": "kept"}, {"id": 2, "text": "gone"}}}, false, nil},
		{"conditional field", Object{"n": 1}, Object{"n": 1, "sometimes": true}, false, nil},
		{"withheld view with content", Object{"found": false}, Object{"found": false, "title": "secret"}, false, nil},
		{"withheld view with an empty field", Object{"found": false}, Object{"found": false, "more": false}, true, []string{"more"}},
		{"key of exact data", Object{"grant": Exact{"role": 1}}, Object{"grant": Object{"role": 1, "until": 5}}, false, nil},
		{"key deep in exact data", Object{"doc": Exact{"attrs": Object{}}}, Object{"doc": Object{"attrs": Object{"level": 1}}}, false, nil},
		{"key of a typed map", Object{"totals": map[string]int{}}, Object{"totals": Object{"chat": 1}}, false, nil},
		{"usual ranking", ranking, top(a, b, c), true, nil},
		{"ties in another order", ranking, top(a, c, b), true, nil},
		{"another tie in the last place", ranking, top(a, d, b), true, nil},
		{"tie with an added field", ranking, Object{"top": []Object{render(a), {"name": "d", "count": 1, "x": 1}, render(c)}}, true, []string{"top[].x"}},
		{"wrong order", ranking, top(b, a, c), false, nil},
		{"tie twice", ranking, top(a, b, b), false, nil},
		{"short ranking", ranking, top(a, b), false, nil},
		{"long ranking", ranking, top(a, b, c, d), false, nil},
	} {
		got := EncodeView(x.got)
		fitted, added := Fit(x.want, got, "sometimes")
		var paths []string
		for _, field := range added {
			paths = append(paths, field.Path)
		}
		passes := bytes.Equal(fitted, got)
		if passes != x.passes || passes && !slices.Equal(paths, x.added) {
			t.Errorf("%s: passes=%t with the added fields %q, want %t with %q", x.name, passes, paths, x.passes, x.added)
		}
	}
}

func TestFitRefusesMalformedReplies(t *testing.T) {
	want := Object{"b": Unordered([]Object{{"n": 1}})}
	list := EncodeView(want["b"])
	for name, got := range map[string][]byte{
		"empty":         nil,
		"truncated":     EncodeView(want)[:3],
		"no map":        list,
		"unsorted keys": slices.Concat([]byte{0xa2, 0x61, 'b'}, list, []byte{0x61, 'a', 0x01}),
		"repeated key":  slices.Concat([]byte{0xa2, 0x61, 'b'}, list, []byte{0x61, 'b'}, list),
	} {
		if Matches(want, got) {
			t.Errorf("%s: the reply %x passes", name, got)
		}
	}
}

func TestLeaksInAddedFields(t *testing.T) {
	room := ID{1}
	x := secrets{
		conceals: func(e ID) bool { return e == room },
		hidden:   []string{"the deleted message", "said twice", "team room"},
		open:     []string{"said twice"},
		view:     EncodeView(Object{"title": "team room"}),
	}
	for _, c := range []struct {
		value any
		leaks bool
	}{
		{"the deleted message", true},
		{"the deleted", true},
		{"Ann wrote: the deleted message", true},
		{[]Object{{"preview": "the deleted message"}}, true},
		{[]ID{{2}, room}, true},
		{"the", false},
		{"said twice", false},
		{"team room", false},
		{ID{2}, false},
		{cbor.RawMessage{0xf5}, false},
	} {
		leak := x.leakIn(EncodeView(c.value))
		if (leak != "") != c.leaks {
			t.Errorf("%v: the leak is %q, want one: %t", c.value, leak, c.leaks)
		}
	}
}
