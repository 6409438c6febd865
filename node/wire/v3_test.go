package wire

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
)

// blanks returns an empty frame of each class added in version 3.
func blanks() (all []v3Frame) {
	for class := range uint8(Classes) {
		if _, blank := v3Table(class); blank != nil {
			all = append(all, blank())
		}
	}
	return all
}

// TestAdded checks that a decoded version 3 frame re-encodes to the same bytes, and decodes the same into a reused
// holder. Decoding fails for every shorter prefix, and for an older node release.
func TestAdded(t *testing.T) {
	var used Holder
	for _, blank := range blanks() {
		proptest.Check(t, 600, func(t *rapid.T) {
			b := append([]byte{V3, v3Offset + blank.class()}, rapid.SliceOfN(rapid.ByteMax(1), 400, 400).Draw(t, "fields")...)
			f, err := Decode(V3, b, new(Holder))
			if err != nil {
				t.Fatalf("%T: %v", blank, err)
			}
			whole := Append(nil, V3, f)
			if again, err := Decode(V3, whole, &used); err != nil || !cmp.Equal(again, f, cmpopts.EquateEmpty()) || !cmp.Equal(whole, b[:len(whole)]) {
				t.Fatalf("%+v, then %+v, %v", f, again, err)
			}
			for i := range whole {
				if _, err := Decode(V3, whole[:i:i], &used); err == nil {
					t.Fatalf("%T: accepted %d of %d bytes", f, i, len(whole))
				}
			}
			if _, err := Decode(V2, whole, &used); !errors.Is(err, ErrVersion) {
				t.Fatal("older kernel:", err)
			}
		})
	}
}

// TestListsLetGo checks that decoding successively shorter lists does not keep earlier packets alive.
func TestListsLetGo(t *testing.T) {
	var h Holder
	ops := []Payload{{Op: []byte("a")}, {Op: []byte("b")}}
	f, _ := Decode(V3, Append(nil, V3, &Gossip{Ops: ops}), &h)
	held := f.(*Gossip).Ops
	if _, err := Decode(V3, Append(nil, V3, &Gossip{Ops: ops[:1]}), &h); err != nil || held[1].Op != nil {
		t.Errorf("keeps %q, %v", held[1].Op, err)
	}
}
