package codec

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
)

func checkPatch(t *testing.T, before, after []byte) []byte {
	t.Helper()
	patch := Patch(before, after)
	got, err := replycbor.NextView(before, patch)
	if err != nil || !bytes.Equal(got, after) {
		t.Fatalf("the patch %x turns %x into %x, want %x; error: %v", patch, before, got, after, err)
	}
	return patch
}

// changed returns a random variant of a value.
func changed(r *rand.Rand, value any, depth int) any {
	switch v := value.(type) {
	case []any:
		v = slices.Clone(v)
		for range r.IntN(4) {
			switch at, choice := r.IntN(len(v)+1), r.IntN(4); {
			case choice < 2 || at == len(v):
				v = slices.Insert(v, at, changed(r, nil, depth+1))
			case choice == 2:
				v = slices.Delete(v, at, at+1)
			default:
				v[at] = changed(r, v[at], depth+1)
			}
		}
		return v
	case map[string]any:
		key := []string{"a", "b", "cc", "d"}[r.IntN(4)]
		v = maps.Clone(v)
		v[key] = changed(r, v[key], depth+1)
		if r.IntN(8) == 0 {
			delete(v, key)
		}
		return v
	}
	choices := []any{nil, strings.Repeat("x", 30*r.IntN(4)), r.IntN(3), map[int]string{r.IntN(2): strings.Repeat("y", 60)}}
	if depth < 4 {
		choices = append(choices, []any{}, []any{}, map[string]any{})
	}
	return choices[r.IntN(len(choices))]
}

func TestPatchesAddUp(t *testing.T) {
	for seed := range uint64(10) {
		r := rand.New(rand.NewPCG(seed, 0))
		var view any = map[string]any{"a": []any{}}
		for range 300 {
			before := Encode(view)
			view = changed(r, view, 0)
			after := Encode(view)
			if !bytes.Equal(before, after) {
				checkPatch(t, before, after)
			}
		}
	}
}

func TestPatchHasOnlyTheChange(t *testing.T) {
	var items []any
	for i := range 1000 {
		items = append(items, map[string]any{"id": i, "text": fmt.Sprintf("%0100d", i)})
	}
	edited := slices.Clone(items)
	edited[500] = map[string]any{"id": -1, "text": fmt.Sprintf("%0100d", 500)}
	for name, after := range map[string][]any{
		"edit": edited, "shift": slices.Concat([]any{"new"}, items[:999]), "deletion": slices.Delete(slices.Clone(items), 3, 900),
	} {
		patch := checkPatch(t, Encode(map[string]any{"items": items}), Encode(map[string]any{"items": after}))
		if len(patch) > 120 {
			t.Errorf("the patch of one %s has %d bytes", name, len(patch))
		}
	}
}

// FuzzPatch checks that no input makes Patch panic, and that a patch between deterministic encodings adds up.
func FuzzPatch(f *testing.F) {
	long := strings.Repeat("x", 100)
	f.Add(Encode([]any{long, 1}), Encode([]any{2, long}))
	f.Add(Encode(map[string]any{"a": long, "b": 1}), Encode(map[string]any{"a": long, "c": nil}))
	f.Add([]byte{0x9b, 255, 255, 255, 255, 255, 255, 255, 255}, Encode([]any{long}))
	f.Fuzz(func(t *testing.T, before, after []byte) {
		Patch(before, after)
		if isDeterministic(before) && isDeterministic(after) && !bytes.Equal(before, after) {
			checkPatch(t, before, after)
		}
	})
}

func isDeterministic(encoded []byte) bool {
	var value any
	if cbor.Unmarshal(encoded, &value) != nil {
		return false
	}
	again, err := encoder.Marshal(value)
	return err == nil && bytes.Equal(again, encoded)
}
