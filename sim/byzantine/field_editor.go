package byzantine

import (
	"bytes"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// fieldEditor alters one field of a CBOR value. It knows no message's layout, so it also reaches the fields that one gains later.
type fieldEditor struct {
	random  *rand.Rand
	earlier map[string]any // by path, the value that a field had in the last message
}

func newFieldEditor(random *rand.Rand) *fieldEditor {
	return &fieldEditor{random: random, earlier: map[string]any{}}
}

// alter returns an encoded value with one field altered, or nil if it cannot be decoded. Messages of one kind lend each other values:
// a receiver refuses most random bytes at its first check, but must look closely to notice what was right for another message.
func (f *fieldEditor) alter(kind string, encoded []byte) []byte {
	var original, altered any
	if cbor.Unmarshal(encoded, &original) != nil || cbor.Unmarshal(encoded, &altered) != nil {
		return nil
	}
	altered = f.alterValue(kind, altered)
	f.remember(kind, original)
	return canonical(altered)
}

// alterInto is alter for a struct. It reports false if the result no longer fits the type, or equals the original.
func alterInto[T any](f *fieldEditor, kind string, original *T) (altered *T, ok bool) {
	encoded := canonical(original)
	altered = new(T)
	if cbor.Unmarshal(f.alter(kind, encoded), altered) != nil {
		return nil, false
	}
	return altered, !bytes.Equal(canonical(altered), encoded)
}

func (f *fieldEditor) remember(path string, value any) {
	f.earlier[path] = value
	switch v := value.(type) {
	case map[any]any:
		for _, key := range sortedKeys(v) {
			f.remember(fieldPath(path, key), v[key])
		}
	case []any:
		for i, item := range v {
			f.remember(fieldPath(path, i), item)
		}
	}
}

func fieldPath(parent string, key any) string { return fmt.Sprintf("%s/%v", parent, key) }

func sortedKeys(m map[any]any) []any {
	return slices.SortedFunc(maps.Keys(m), func(a, b any) int { return bytes.Compare(canonical(a), canonical(b)) })
}

// alterValue descends to a random field. It chooses anew at each level, so that a long list does not hide the fields beside it.
func (f *fieldEditor) alterValue(path string, value any) any {
	switch v := value.(type) {
	case map[any]any:
		return f.alterMap(path, v)
	case []any:
		return f.alterList(path, v)
	}
	earlier, seen := f.earlier[path]
	if seen && !bytes.Equal(canonical(earlier), canonical(value)) && f.random.IntN(3) == 0 {
		return earlier
	}
	switch v := value.(type) {
	case uint64:
		return f.alterNumber(v)
	case int64:
		return v + 1
	case bool:
		return !v
	case string:
		return v + "x"
	case []byte:
		return f.alterBytes(v)
	}
	return uint64(0)
}

func (f *fieldEditor) alterMap(path string, m map[any]any) any {
	// The signatures of tasks are made again afterwards.
	keys := slices.DeleteFunc(sortedKeys(m), func(key any) bool { return key == "sig" || key == "pass" })
	if len(keys) == 0 {
		return []any{}
	}
	key := keys[f.random.IntN(len(keys))]
	if f.random.IntN(8) == 0 {
		delete(m, key)
	} else {
		m[key] = f.alterValue(fieldPath(path, key), m[key])
	}
	return m
}

func (f *fieldEditor) alterList(path string, list []any) any {
	if len(list) == 0 {
		return []any{uint64(0)}
	}
	i := f.random.IntN(len(list))
	switch f.random.IntN(6) {
	case 0:
		return slices.Delete(list, i, i+1)
	case 1:
		return slices.Insert(list, i, list[i])
	}
	list[i] = f.alterValue(fieldPath(path, i), list[i])
	return list
}

// alterNumber returns a neighbour of a number, or an extreme.
func (f *fieldEditor) alterNumber(n uint64) uint64 {
	others := slices.DeleteFunc([]uint64{n + 1, n + 1, n - 1, 2 * n, 0, math.MaxUint32}, func(other uint64) bool { return other == n })
	return others[f.random.IntN(len(others))]
}

// alterBytes flips a bit, or sometimes drops the last byte.
func (f *fieldEditor) alterBytes(b []byte) []byte {
	switch {
	case len(b) == 0:
		return []byte{1}
	case f.random.IntN(8) == 0:
		return b[:len(b)-1]
	}
	b[f.random.IntN(len(b))] ^= 1 << f.random.IntN(8)
	return b
}
