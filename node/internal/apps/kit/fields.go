package kit

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Fields declares the fields of a request, by name. A request with any other field is denied.
type Fields map[string]Field

// Field declares one field.
type Field struct {
	parse    func(cbor.RawMessage) (any, error)
	optional bool
	types    []string // of an element; empty for any

	spaceField string // see InSpace
}

// Optional returns the field as one that a request may leave out.
func (f Field) Optional() Field {
	f.optional = true
	return f
}

// Custom returns a field whose value decodes into a T that is valid. The phrase completes "must be".
func Custom[T any](phrase string, valid func(T) bool) Field {
	return Field{parse: func(raw cbor.RawMessage) (any, error) {
		var v *T // stays nil for null
		if cbor.Unmarshal(raw, &v) != nil || v == nil || !valid(*v) {
			return nil, errors.New("must be " + phrase)
		}
		return *v, nil
	}}
}

// Text returns a field that is a text of lo to hi bytes.
func Text(lo, hi int) Field {
	return Custom(fmt.Sprintf("a text of %d to %d bytes", lo, hi), func(s string) bool { return lo <= len(s) && len(s) <= hi })
}

// OneOf returns a field that is one of some texts.
func OneOf(words ...string) Field {
	return Custom("one of "+strings.Join(words, ", "), func(s string) bool { return slices.Contains(words, s) })
}

// Int returns a field that is an integer from lo to hi.
func Int(lo, hi int64) Field {
	return Custom(fmt.Sprintf("an integer from %d to %d", lo, hi), func(n int64) bool { return lo <= n && n <= hi })
}

// Bool returns a field that is true or false.
func Bool() Field { return Custom("true or false", func(bool) bool { return true }) }

// Bytes returns a field that is a string of lo to hi bytes.
func Bytes(lo, hi int) Field {
	return Custom(fmt.Sprintf("a string of %d to %d bytes", lo, hi), func(b []byte) bool { return lo <= len(b) && len(b) <= hi })
}

// Identity returns a field that is a user's key.
func Identity() Field {
	return Custom("an identity key of 32 bytes", func(b []byte) bool { return len(b) == len(op.Key{}) })
}

// Element returns a field that is the id of a vertex of one of some types, or of any type if none is given.
func Element(types ...string) Field {
	f := Custom("an element id of 33 bytes", func(b []byte) bool { return len(b) == len(op.Element{}) })
	parse := f.parse
	f.types, f.parse = types, func(raw cbor.RawMessage) (any, error) {
		v, err := parse(raw)
		if err != nil {
			return nil, err
		}
		return op.Element(v.([]byte)), nil
	}
	return f
}

// Value returns a field that is any value that fits in a register. Args.Value returns it still encoded.
func Value() Field {
	return Field{parse: func(raw cbor.RawMessage) (any, error) {
		const enclosing = "\x81\x81\x81" // an operation's body, its list of mutations and the mutation
		if len(raw) > op.MaxValue || !op.Canonical(append([]byte(enclosing), raw...)) {
			return nil, fmt.Errorf("must be canonical CBOR of at most %d bytes and %d levels", op.MaxValue, op.MaxDepth-len(enclosing))
		}
		return slices.Clone(raw), nil
	}}
}

// Parse validates the fields of a request.
func (fields Fields) Parse(r module.Request) (Args, error) {
	var given map[string]cbor.RawMessage
	if err := r.Decode(&given); err != nil {
		return nil, err
	}
	delete(given, "do")
	delete(given, "space")
	names := slices.Sorted(maps.Keys(fields))
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if _, known := fields[name]; !known {
			return nil, r.Wrap(fmt.Errorf("there is no field %.40q; the fields are %s", name, strings.Join(names, ", ")))
		}
	}
	a := Args{}
	for _, name := range names {
		var err error
		if raw := given[name]; raw != nil {
			a[name], err = fields[name].parse(raw)
		} else if !fields[name].optional {
			err = errors.New("is missing")
		}
		if err != nil {
			return nil, r.Wrap(fmt.Errorf("%s %w", name, err))
		}
	}
	return a, nil
}

// CheckElements checks that the elements that a request names are live vertices of their types.
func (fields Fields) CheckElements(s *Space, a Args) error {
	for _, name := range slices.Sorted(maps.Keys(a)) {
		e, isElement := a[name].(op.Element)
		_, isElsewhere := s.OtherSpace(a, fields[name].spaceField)
		if !isElement || isElsewhere {
			continue
		}
		got, want := s.TypeOf(e), fields[name].types
		if got == "" && len(want) == 0 {
			got = s.typeOfRestoredBlock(e)
		}
		if got == "" {
			return step.DenyNotFound.Errorf("%s does not exist, or was deleted", name)
		} else if len(want) > 0 && !slices.Contains(want, got) {
			return step.DenyNotFound.Errorf("%s must be a %s, but is a %s", name, strings.Join(want, " or "), got)
		}
	}
	return nil
}

// Args holds the valid fields of a request. Each getter returns the zero value for a field that was left out.
type Args map[string]any

// Get returns a field that Custom declares.
func Get[T any](a Args, name string) T {
	v, _ := a[name].(T)
	return v
}

// Has reports whether the request has a field.
func (a Args) Has(name string) bool { return a[name] != nil }

func (a Args) Text(name string) string           { return Get[string](a, name) }
func (a Args) Int(name string) int64             { return Get[int64](a, name) }
func (a Args) Bool(name string) bool             { return Get[bool](a, name) }
func (a Args) Bytes(name string) []byte          { return Get[[]byte](a, name) }
func (a Args) Element(name string) op.Element    { return Get[op.Element](a, name) }
func (a Args) Value(name string) cbor.RawMessage { return Get[cbor.RawMessage](a, name) }

func (a Args) Identity(name string) (k op.Key) {
	copy(k[:], a.Bytes(name))
	return k
}
