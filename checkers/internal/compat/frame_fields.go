package compat

import (
	"bytes"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"
)

// fieldDiff is a field of a frame that two releases read differently.
type fieldDiff struct{ path, want, got string }

// diffFields returns the first field in which two readings of a frame differ, or nil. It leaves out the fields that only
// one release has and those whose types differ: both come from changes to the Go types, which do not show on the wire.
func diffFields(mode cbor.DecMode, want, got []byte) *fieldDiff {
	var a, b any
	if bytes.Equal(want, got) || mode.Unmarshal(want, &a) != nil || mode.Unmarshal(got, &b) != nil {
		return nil
	}
	d := diffValues(a, b)
	if d != nil {
		d.path = strings.TrimPrefix(d.path, ".")
	}
	return d
}

func diffValues(want, got any) *fieldDiff {
	want, got = emptyIfNil(want, got), emptyIfNil(got, want)
	if reflect.TypeOf(want) != reflect.TypeOf(got) {
		return nil
	}
	switch a := want.(type) {
	case map[any]any:
		return diffStructs(a, got.(map[any]any))
	case []any:
		b := got.([]any)
		if len(a) != len(b) {
			return &fieldDiff{"", fmt.Sprintf("a list of %d", len(a)), fmt.Sprintf("a list of %d", len(b))}
		}
		for i := range a {
			if d := diffValues(a[i], b[i]); d != nil {
				d.path = fmt.Sprintf("[%d]%s", i, d.path)
				return d
			}
		}
	default:
		if !reflect.DeepEqual(want, got) {
			return &fieldDiff{"", formatValue(want), formatValue(got)}
		}
	}
	return nil
}

func diffStructs(want, got map[any]any) *fieldDiff {
	byName := func(a, b any) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) }
	for _, name := range slices.SortedFunc(maps.Keys(want), byName) {
		if value, both := got[name]; both {
			if d := diffValues(want[name], value); d != nil {
				d.path = fmt.Sprintf(".%v%s", name, d.path)
				return d
			}
		}
	}
	return nil
}

// emptyIfNil replaces nil, which is how an empty list may be encoded, with an empty list of the other value's type.
func emptyIfNil(v, other any) any {
	if v == nil {
		switch other.(type) {
		case []any:
			return []any{}
		case []byte:
			return []byte{}
		}
	}
	return v
}

func formatValue(v any) string {
	b, isBytes := v.([]byte)
	switch {
	case !isBytes:
		return fmt.Sprint(v)
	case len(b) == 0:
		return "nothing"
	case len(b) > 8:
		return fmt.Sprintf("%x… (%d bytes)", b[:8], len(b))
	}
	return fmt.Sprintf("%x", b)
}
