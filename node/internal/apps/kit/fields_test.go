package kit

import (
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func TestFieldErrors(t *testing.T) {
	fields := Fields{
		"title": Text(1, 3), "size": Int(-1, 5).Optional(), "done": Bool().Optional(), "color": OneOf("red", "blue").Optional(),
		"blob": Bytes(1, 2).Optional(), "user": Identity().Optional(), "task": Element().Optional(), "value": Value().Optional(),
	}
	parse := func(given Object) (Args, error) {
		body, err := cbor.Marshal(given)
		if err != nil {
			t.Fatal(err)
		}
		return fields.Parse(module.Request{Name: "edit", Body: body})
	}
	for _, c := range []struct {
		field string
		value any
		want  string
	}{
		{"title", "", "edit: title must be a text of 1 to 3 bytes"},
		{"title", "éé", "title must be a text of 1 to 3 bytes"},
		{"title", []byte("a"), "title must be a text"},
		{"size", 6, "size must be an integer from -1 to 5"},
		{"size", uint64(1 << 63), "size must be an integer"},
		{"size", 1.5, "size must be an integer"},
		{"size", nil, "size must be an integer"},
		{"done", 1, "done must be true or false"},
		{"color", "green", "color must be one of red, blue"},
		{"blob", []byte{1, 2, 3}, "blob must be a string of 1 to 2 bytes"},
		{"user", op.Element{}, "user must be an identity key of 32 bytes"},
		{"task", op.Key{}, "task must be an element id of 33 bytes"},
		{"value", strings.Repeat("x", op.MaxValue), "value must be canonical CBOR of at most 4096 bytes"},
		{"value", cbor.RawMessage{0x18, 1}, "value must be canonical"},
		{"Title", "a", `there is no field "Title"; the fields are blob, color, done,`},
	} {
		given := Object{"title": "a"}
		given[c.field] = c.value
		if _, err := parse(given); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s = %.20v: got %v, want an error with %q", c.field, c.value, err, c.want)
		}
	}
	if _, err := parse(Object{}); err == nil || err.Error() != "edit: title is missing" {
		t.Errorf("without a required field: got %v", err)
	}
	a, err := parse(Object{"do": "edit", "space": op.Key{}, "title": "abc", "size": -1, "done": false, "user": op.Key{7}, "task": op.Element{9}})
	if err != nil || a.Text("title") != "abc" || a.Int("size") != -1 || !a.Has("done") || a.Has("color") ||
		a.Identity("user") != (op.Key{7}) || a.Element("task") != (op.Element{9}) {
		t.Errorf("valid fields: got %v, %v", a, err)
	}
}
