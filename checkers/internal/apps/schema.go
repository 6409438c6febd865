package apps

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Schema says which fields a kind of request has, regardless of any state. Other fields are ignored, or are an error if
// the schema is strict.
type Schema struct {
	Required, Optional Fields
	Strict             bool
	ExactCase          bool // a field's name in another letter case is another field
}

// InOtherCase reports whether a request has a field that the node accepts in a letter case that the checkers do not read.
func (s *Schema) InOtherCase(fields map[string]cbor.RawMessage) bool {
	return !s.ExactCase && slices.ContainsFunc(slices.Sorted(maps.Keys(fields)), func(name string) bool {
		lower := strings.ToLower(name)
		return lower != name && (s.Required[lower] != nil || s.Optional[lower] != nil)
	})
}

// Fields maps the names of fields to their validators.
type Fields = map[string]Validator

// Validator says what is wrong with the value of a field, or returns "".
type Validator func(cbor.RawMessage) string

// Check says which field is missing, invalid or unexpected, or returns "".
func (s *Schema) Check(fields map[string]cbor.RawMessage) string {
	for _, name := range slices.Sorted(maps.Keys(s.Required)) {
		if fields[name] == nil {
			return name + " is missing"
		}
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		validate := s.Required[name]
		if validate == nil {
			validate = s.Optional[name]
		}
		switch {
		case validate == nil && s.Strict:
			return "it has the unexpected field " + name
		case validate == nil:
		case validate(fields[name]) != "":
			return name + " " + validate(fields[name])
		}
	}
	return ""
}

// BytesOf accepts exactly n bytes.
func BytesOf(n int) Validator {
	return func(raw cbor.RawMessage) string {
		var b []byte
		if cbor.Unmarshal(raw, &b) != nil || len(b) != n {
			return fmt.Sprintf("is not %d bytes", n)
		}
		return ""
	}
}

// ListOf accepts a list whose items are all valid.
func ListOf(validate Validator) Validator {
	return func(raw cbor.RawMessage) string {
		var items []cbor.RawMessage
		if cbor.Unmarshal(raw, &items) != nil {
			return "is not a list"
		}
		for _, item := range items {
			if why := validate(item); why != "" {
				return "has an item that " + why
			}
		}
		return ""
	}
}

// BytesUpTo accepts at most hi bytes.
func BytesUpTo(hi int) Validator {
	return func(raw cbor.RawMessage) string {
		var b []byte
		if cbor.Unmarshal(raw, &b) != nil || len(b) > hi {
			return fmt.Sprintf("is not a string of at most %d bytes", hi)
		}
		return ""
	}
}

// ElementID accepts the id of an element.
func ElementID(raw cbor.RawMessage) string { return BytesOf(len(decode.ElementID{}))(raw) }

// TextOf accepts a text of lo to hi bytes.
func TextOf(lo, hi int) Validator {
	return func(raw cbor.RawMessage) string {
		var s string
		if cbor.Unmarshal(raw, &s) != nil {
			return "is not a text"
		}
		if len(s) < lo || len(s) > hi {
			return fmt.Sprintf("has %d bytes, outside %d to %d", len(s), lo, hi)
		}
		return ""
	}
}

// KeyList accepts lo to hi ids of identities or operations.
func KeyList(lo, hi int) Validator {
	return func(raw cbor.RawMessage) string {
		var all [][]byte
		switch {
		case cbor.Unmarshal(raw, &all) != nil ||
			slices.ContainsFunc(all, func(k []byte) bool { return len(k) != len(decode.Key{}) }):
			return "is not a list of 32-byte keys"
		case len(all) < lo || len(all) > hi:
			return fmt.Sprintf("has %d keys", len(all))
		}
		return ""
	}
}

// IntRange accepts an integer from lo to hi.
func IntRange(lo, hi int64) Validator {
	return func(raw cbor.RawMessage) string {
		var n int64
		if cbor.Unmarshal(raw, &n) != nil || n < lo || n > hi {
			return fmt.Sprintf("is not an integer from %d to %d", lo, hi)
		}
		return ""
	}
}

// NonNegativeNumber accepts a finite number, whole or not, that is at least 0.
func NonNegativeNumber(raw cbor.RawMessage) string {
	var x float64
	if cbor.Unmarshal(raw, &x) != nil || !(x >= 0 && x <= math.MaxFloat64) {
		return "is not a finite number of at least 0"
	}
	return ""
}

// Boolean accepts true and false.
func Boolean(raw cbor.RawMessage) string {
	var b bool
	if cbor.Unmarshal(raw, &b) != nil {
		return "is neither true nor false"
	}
	return ""
}

// AnyValue accepts whatever fits in an operation, inside the body's map, its list and the mutation.
func AnyValue(raw cbor.RawMessage) string {
	if n, err := decode.CanonicalItemLen(raw, decode.MaxDepth-3); err != nil || n != len(raw) || n > model.MaxValueBytes {
		return fmt.Sprintf("is too long (%d bytes, limit %d), too deep or not canonical", len(raw), model.MaxValueBytes)
	}
	return ""
}
