package appview

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"
	"unicode/utf16"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/output/cbortext"
	"github.com/lifegraph-os/lgos-sim/internal/run/viewkeys"
)

// Value is a view, or a part of one. Byzantine authors can write a value of any type, so each getter returns its zero
// value for another type than its own.
type Value struct {
	v any // nil, bool, int64, json.Number, string, hexBytes, []any or map[string]any
}

// hexBytes is a byte string in hexadecimal.
type hexBytes string

// Lengths of ids in hexadecimal.
const (
	identityDigits = 64
	elementDigits  = 66
)

var decoder = func() cbor.DecMode {
	mode, err := cbor.DecOptions{MaxNestedLevels: 1024, MaxArrayElements: math.MaxInt32, MaxMapPairs: math.MaxInt32}.DecMode()
	if err != nil {
		panic(err)
	}
	return mode
}()

// decode converts CBOR. An item that JSON cannot express, such as a tag or a map with a number as key, becomes a text in
// diagnostic notation, so that one forged value does not hide the rest of a view.
func decode(raw []byte) any {
	var (
		items  []cbor.RawMessage
		fields map[string]cbor.RawMessage
		leaf   any
	)
	const array, object, tag = 4, 5, 6
	if len(raw) == 0 {
		return nil
	}
	switch major := raw[0] >> 5; {
	case major == array && decoder.Unmarshal(raw, &items) == nil:
		list := make([]any, len(items))
		for i, item := range items {
			list[i] = decode(item)
		}
		return list
	case major == object && decoder.Unmarshal(raw, &fields) == nil:
		m := make(map[string]any, len(fields))
		for key, field := range fields {
			m[key] = decode(field)
		}
		return m
	case major != tag && decoder.Unmarshal(raw, &leaf) == nil:
		switch x := leaf.(type) {
		case nil, bool, int64, string:
			return x
		case []byte:
			return hexBytes(hex.EncodeToString(x))
		case uint64:
			if x <= math.MaxInt64 {
				return int64(x)
			}
			return json.Number(fmt.Sprint(x))
		case float64:
			if !math.IsNaN(x) && !math.IsInf(x, 0) {
				return json.Number(fmt.Sprint(x))
			}
		}
	}
	if text, err := cbor.Diagnose(raw); err == nil {
		return text
	}
	return hexBytes(hex.EncodeToString(raw))
}

// MarshalJSON implements json.Marshaler.
func (v Value) MarshalJSON() ([]byte, error) { return marshal(v.v, "") }

func marshal(value any, indent string) ([]byte, error) {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.SetIndent("", indent)
	err := e.Encode(value)
	return []byte(strings.TrimSuffix(b.String(), "\n")), err
}

// WriteJSON writes a value as indented JSON, in which every character that could control a terminal is escaped.
func WriteJSON(w io.Writer, value any) error {
	text, err := marshal(value, "  ")
	if err != nil {
		return err
	}
	var b strings.Builder
	for _, r := range string(text) {
		if r == '\n' || !cbortext.ControlsTerminal(r) {
			b.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	_, err = fmt.Fprintln(w, b.String())
	return err
}

// keysRead is nil except in the test that looks for misspelt keys.
var keysRead *viewkeys.Log

func (v Value) get(key string) Value {
	m, isMap := v.v.(map[string]any)
	if !isMap {
		return Value{}
	}
	field, found := m[key]
	keysRead.Read(key, found)
	return Value{field}
}

func (v Value) isNull() bool { return v.v == nil }

// keys returns the keys of a map in order.
func (v Value) keys() []string {
	m, _ := v.v.(map[string]any)
	return slices.Sorted(maps.Keys(m))
}

func (v Value) items() []Value {
	list, _ := v.v.([]any)
	items := make([]Value, len(list))
	for i := range list {
		items[i] = Value{list[i]}
	}
	return items
}

// String returns a text as it is, nothing for null, and any other value as JSON.
func (v Value) String() string {
	switch x := v.v.(type) {
	case nil:
		return ""
	case string:
		return x
	case hexBytes:
		return string(x)
	}
	b, _ := v.MarshalJSON() // decode makes only what JSON can express
	return string(b)
}

func (v Value) asID() string {
	id, _ := v.v.(hexBytes)
	return string(id)
}

func (v Value) asInt() int64 {
	n, _ := v.v.(int64)
	return n
}

func (v Value) list(key string) []Value { return v.get(key).items() }
func (v Value) text(key string) string  { return v.get(key).String() }
func (v Value) id(key string) string    { return v.get(key).asID() }
func (v Value) int(key string) int64    { return v.get(key).asInt() }
func (v Value) is(key string) bool      { return v.get(key).v == true }

// count returns a field that is a number, or the length of one that is a list.
func (v Value) count(key string) int {
	return len(v.list(key)) + int(min(max(v.int(key), 0), math.MaxInt32))
}

// ids returns the byte strings in a list.
func (v Value) ids(key string) (ids []string) {
	for _, item := range v.list(key) {
		if id := item.asID(); id != "" {
			ids = append(ids, id)
		}
	}
	return ids
}
