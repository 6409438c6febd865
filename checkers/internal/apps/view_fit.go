package apps

import (
	"bytes"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// A reply that differs from the expected view may still be right: it may have a field that the checker does not know, or
// another answer where the manual leaves a choice. This file fits the expected view to such a reply. The two are then compared
// byte by byte, like any others. Nothing here runs for a reply that equals the expected view.

// Exact is a part of an expected view whose keys are data, so that a reply may add none, at any depth. Only an Object may gain
// keys.
type Exact map[string]any

// Choice is a part of an expected view for which several answers are valid.
type Choice struct {
	Usual any
	// Closest returns the valid answer that is closest to a reply's.
	Closest func(got cbor.RawMessage) any
}

// MarshalCBOR encodes the usual answer.
func (c Choice) MarshalCBOR() ([]byte, error) { return viewEncoder.Marshal(c.Usual) }

// Ranked expects the first n of some items in an order. Equal items may come in any order, and any of them may take the last
// places.
func Ranked[T any](items []T, n int, compare func(a, b T) int, render func(T) Object) Choice {
	sorted := slices.Clone(items)
	slices.SortStableFunc(sorted, compare)
	usual := make([]Object, min(n, len(sorted)))
	for i := range usual {
		usual[i] = render(sorted[i])
	}
	closest := func(got cbor.RawMessage) any {
		shown, rest := As[[]cbor.RawMessage](got), slices.Clone(sorted)
		list := make([]Object, len(usual))
		for i := range list {
			at := 0
			for k := 0; i < len(shown) && k < len(rest) && compare(rest[0], rest[k]) == 0; k++ {
				if Matches(render(rest[k]), shown[i]) {
					at = k
					break
				}
			}
			list[i] = render(rest[at])
			rest = slices.Delete(rest, at, at+1)
		}
		return list
	}
	return Choice{usual, closest}
}

// Unordered expects some items in any order.
func Unordered(items []Object) Choice {
	return Ranked(items, len(items), func(_, _ Object) int { return 0 }, func(item Object) Object { return item })
}

// AddedField is a key of a reply that the checker does not know.
type AddedField struct {
	Path  string // such as columns[].more
	Value cbor.RawMessage
}

// Fit encodes an expected view as a reply must be, given the choices that the reply makes and the fields that it adds.
//
// A key is no addition if the view has it at the same path in another item of a list, or if its path is among conditional, the
// keys that the view has only in some states. A view that withholds its subject may gain only empty fields.
func Fit(want any, got []byte, conditional ...string) (fitted []byte, added []AddedField) {
	fitted = EncodeView(want)
	if bytes.Equal(fitted, got) {
		return fitted, nil
	}
	f := fitter{known: map[string]bool{}}
	for _, path := range conditional {
		f.known[path] = true
	}
	f.learn("", want)
	return EncodeView(f.fit("", want, got)), f.added
}

// Matches reports whether a reply, or a part of one, is a valid form of the expected value.
func Matches(want any, got []byte) bool {
	fitted, _ := Fit(want, got)
	return bytes.Equal(fitted, got)
}

type fitter struct {
	known map[string]bool // the paths of the keys that the expected view has or may have
	added []AddedField
}

func pathTo(path, key string) string {
	if path == "" {
		return key
	}
	return path + "." + key
}

func (f *fitter) learn(path string, want any) {
	switch want := want.(type) {
	case Choice:
		f.learn(path, want.Usual)
	case []Object:
		for _, item := range want {
			f.learn(path+"[]", item)
		}
	case Object:
		for _, key := range slices.Sorted(maps.Keys(want)) {
			f.known[pathTo(path, key)] = true
			f.learn(pathTo(path, key), want[key])
		}
	}
}

// fit returns a fitted copy of an expected value. got is nil if the reply lacks it.
func (f *fitter) fit(path string, want any, got cbor.RawMessage) any {
	switch want := want.(type) {
	case Choice:
		return f.fit(path, want.Closest(got), got)
	case []Object:
		shown, list := As[[]cbor.RawMessage](got), slices.Clone(want)
		for i := range min(len(list), len(shown)) {
			list[i] = f.fitObject(path+"[]", list[i], shown[i])
		}
		return list
	case Object:
		return f.fitObject(path, want, got)
	}
	return want
}

func (f *fitter) fitObject(path string, want Object, got cbor.RawMessage) Object {
	shown, fitted := As[Values](got), Object{}
	maps.Copy(fitted, want)
	for _, key := range slices.Sorted(maps.Keys(shown)) {
		at := pathTo(path, key)
		value, expected := want[key]
		switch {
		case expected:
			fitted[key] = f.fit(at, value, shown[key])
		case !f.known[at] && (!withholds(want) || isEmpty(shown[key])):
			fitted[key] = shown[key]
			f.added = append(f.added, AddedField{at, shown[key]})
		}
	}
	return fitted
}

// withholds reports whether a view says that its subject is absent or hidden.
func withholds(view Object) bool {
	return view["found"] == false || view["exists"] == false || view["visible"] == false
}

// isEmpty reports whether a value is 0, an empty string, list or map, false or null.
func isEmpty(value cbor.RawMessage) bool {
	return len(value) == 1 && bytes.IndexByte([]byte{0x00, 0x40, 0x60, 0x80, 0xa0, 0xf4, 0xf6}, value[0]) >= 0
}
