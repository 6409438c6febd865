package script

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A value, here, is nil, a bool, an int64, a float64, a string, a []byte, a []any or a map[string]any.

// normalize converts what a file, a plan, a reply or a Go caller gives into a value.
func normalize(v any, depth int) (out any, err error) {
	if depth > maxDepth {
		return nil, fmt.Errorf("it is nested deeper than %d levels", maxDepth)
	}
	switch x := v.(type) {
	case nil, bool, string, []byte:
		return x, nil
	case time.Duration:
		return x.String(), nil
	case json.Number:
		if i, err := x.Int64(); err == nil {
			return i, nil
		}
		return x.Float64()
	}
	switch r := reflect.ValueOf(v); {
	case r.CanInt():
		return r.Int(), nil
	case r.CanUint() && r.Uint() <= math.MaxInt64:
		return int64(r.Uint()), nil
	case r.CanUint():
		return float64(r.Uint()), nil
	case r.CanFloat():
		return r.Float(), nil
	case r.Kind() == reflect.Slice:
		list := make([]any, r.Len())
		for i := range list {
			if list[i], err = normalize(r.Index(i).Interface(), depth+1); err != nil {
				return nil, err
			}
		}
		return list, nil
	case r.Kind() == reflect.Map:
		m := map[string]any{}
		for key, item := range r.Seq2() {
			if m[fmt.Sprint(key.Interface())], err = normalize(item.Interface(), depth+1); err != nil {
				return nil, err
			}
		}
		return m, nil
	}
	return fmt.Sprint(v), nil
}

// mapLeaves returns a value with f applied to everything in it that is neither a list nor a mapping.
func mapLeaves(v any, f func(any) (any, error)) (_ any, err error) {
	switch x := v.(type) {
	case []any:
		list := make([]any, len(x))
		for i := range x {
			if list[i], err = mapLeaves(x[i], f); err != nil {
				return nil, err
			}
		}
		return list, nil
	case map[string]any:
		m := map[string]any{}
		for _, key := range slices.Sorted(maps.Keys(x)) {
			if m[key], err = mapLeaves(x[key], f); err != nil {
				return nil, err
			}
		}
		return m, nil
	}
	return f(v)
}

// leavesOf returns everything in a value that is neither a list nor a mapping.
func leavesOf(v any) (leaves []any) {
	_, _ = mapLeaves(v, func(leaf any) (any, error) {
		leaves = append(leaves, leaf)
		return nil, nil
	})
	return leaves
}

// asList returns the items of a list. Any other value is a list of one.
func asList(v any) []any {
	if list, ok := v.([]any); ok {
		return list
	}
	return []any{v}
}

// scalarText returns a single value as it was typed.
func scalarText(v any) (text string, ok bool) {
	switch x := v.(type) {
	case string, bool, int64:
		return fmt.Sprint(x), true
	case userName:
		return x.name, true
	case float64:
		return strconv.FormatFloat(x, 'f', -1, 64), true
	}
	return "", false
}

// decodeCBOR decodes a node's answer into out, without the library's default limits on its size.
func decodeCBOR(b []byte, out any) error {
	mode, err := cbor.DecOptions{MaxNestedLevels: 4 * maxDepth, MaxArrayElements: math.MaxInt32, MaxMapPairs: math.MaxInt32}.DecMode()
	if err != nil {
		return err
	}
	return mode.Unmarshal(b, out)
}

// decodeValue decodes a node's answer into a value.
func decodeValue(b []byte) (v any, err error) {
	if err := decodeCBOR(b, &v); err != nil {
		return nil, err
	}
	return normalize(v, maxDepth-step.MaxReplyDepth) // a reply may be deeper than a value in a file
}

func encodeCBOR(v any) ([]byte, error) {
	mode, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		return nil, err
	}
	return mode.Marshal(v)
}

// fieldsToJSON prints the fields of a request for a plan. Bytes become hexadecimal text.
func fieldsToJSON(with map[string]any) (string, error) {
	v, err := normalize(with, 0)
	if err != nil {
		return "", err
	}
	v, _ = mapLeaves(v, func(leaf any) (any, error) {
		if b, ok := leaf.([]byte); ok {
			return hex.EncodeToString(b), nil
		}
		return leaf, nil
	})
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if e.Encode(v) != nil {
		return "", errors.New("it has a number that is not finite")
	}
	return strings.TrimSpace(b.String()), nil
}

func fieldsFromJSON(text string) (with map[string]any, err error) {
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	if d.Decode(&with) != nil || d.More() {
		return nil, errors.New("it is not a JSON object")
	}
	v, err := normalize(with, 0)
	with, _ = v.(map[string]any)
	return with, err
}

// maxShown limits the characters of a value in a message.
const maxShown = 160

// format prints a value for a message. nameOf names ids.
func format(v any, nameOf func([]byte) string) string {
	text := formatWhole(v, nameOf)
	if r := []rune(text); len(r) > maxShown {
		return string(r[:maxShown-1]) + "…"
	}
	return text
}

func formatWhole(v any, nameOf func([]byte) string) string {
	var parts []string
	switch x := v.(type) {
	case nil:
		return "nothing"
	case string:
		if _, isName := parseReference(x); isName {
			return x
		}
		return strconv.Quote(x)
	case []byte:
		return nameOf(x)
	case []any:
		for _, item := range x {
			parts = append(parts, formatWhole(item, nameOf))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(x)) {
			parts = append(parts, key+": "+formatWhole(x[key], nameOf))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	text, _ := scalarText(v)
	return text
}

// shortHex abbreviates bytes as the checkers abbreviate ids.
func shortHex(b []byte) string { return hex.EncodeToString(b[:min(len(b), 6)]) }
