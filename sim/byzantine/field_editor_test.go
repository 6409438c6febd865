package byzantine

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestEditorAltersOneField checks that no alteration touches a second field, and that each field but the signature gets its turn.
func TestEditorAltersOneField(t *testing.T) {
	type inner struct {
		Name string `cbor:"name"`
		Sig  []byte `cbor:"sig"`
	}
	type message struct {
		Count uint64   `cbor:"count"`
		Time  int64    `cbor:"time"`
		Open  bool     `cbor:"open"`
		Data  []byte   `cbor:"data"`
		Proof [][]byte `cbor:"proof"`
		Claim *inner   `cbor:"claim"`
	}
	editor := newFieldEditor(sim.Seed(1).Stream("test"))
	altered := map[string]bool{}
	for n := range uint64(500) {
		original := message{n + 1, -5, true, []byte{1, 2, byte(n)}, [][]byte{{3}, {4}}, &inner{"job", []byte{9}}}
		m, ok := alterInto(editor, "message", &original)
		if !ok {
			t.Fatalf("message %d was not altered", n)
		}
		var differing []string
		for field, value := range reflect.ValueOf(*m).Fields() {
			if !reflect.DeepEqual(value.Interface(), reflect.ValueOf(original).FieldByName(field.Name).Interface()) {
				differing = append(differing, field.Name)
			}
		}
		if len(differing) != 1 || m.Claim != nil && !slices.Equal(m.Claim.Sig, original.Claim.Sig) {
			t.Fatalf("want one altered field and the same signature, got %v in %+v", differing, m)
		}
		altered[differing[0]] = true
	}
	if len(altered) != reflect.TypeFor[message]().NumField() {
		t.Errorf("only these fields were altered: %v", slices.Sorted(maps.Keys(altered)))
	}
}
