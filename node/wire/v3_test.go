package wire

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"
)

// blanks is an empty frame of each class that version 3 added.
func blanks() (all []v3Frame) {
	for class := range uint8(Classes) {
		if _, blank := v3Table(class); blank != nil {
			all = append(all, blank())
		}
	}
	return all
}

// TestAdded: what reads as an added frame is written as it was read, and reads the same into a holder that was used before;
// no shorter prefix reads, and nothing does for an older kernel.
func TestAdded(t *testing.T) {
	var used Holder
	for _, blank := range blanks() {
		rapid.Check(t, func(t *rapid.T) {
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

// TestListsLetGo: ever shorter lists would each keep a whole packet alive behind the end of the next.
func TestListsLetGo(t *testing.T) {
	var h Holder
	ops := []Payload{{Op: []byte("a")}, {Op: []byte("b")}}
	f, _ := Decode(V3, Append(nil, V3, &Gossip{Ops: ops}), &h)
	held := f.(*Gossip).Ops
	if _, err := Decode(V3, Append(nil, V3, &Gossip{Ops: ops[:1]}), &h); err != nil || held[1].Op != nil {
		t.Errorf("keeps %q, %v", held[1].Op, err)
	}
}
