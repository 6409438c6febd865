package codec

import (
	"bytes"
	"cmp"
	"encoding"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The major types of CBOR, and its simple values.
const (
	majorUint, majorNegative, majorBytes, majorText, majorArray, majorMap, majorTag = 0, 1, 2, 3, 4, 5, 6

	cborFalse, cborTrue, cborNull = 0xf4, 0xf5, 0xf6
)

// ViewEncoder gives the same bytes as EncodeNilAsEmpty. A view mostly consists of parts that are encoded already. The library
// parses each of those again, at every level; this encoder copies them, so they must be well-formed. It leaves rare types
// to the library. The zero value is ready for use.
type ViewEncoder struct {
	buffer []byte
	keys   []string // of the maps that are being appended, outermost first
	plans  map[reflect.Type]plan
}

// plan appends a value of one type.
type plan func(b []byte, v reflect.Value) []byte

// Encode returns the encoding of a value.
func (e *ViewEncoder) Encode(value any) []byte { return e.EncodeAgain(value, nil) }

// EncodeAgain is Encode, but returns an earlier encoding instead of a copy of it.
func (e *ViewEncoder) EncodeAgain(value any, earlier []byte) []byte {
	e.buffer = e.Append(e.buffer[:0], value)
	if bytes.Equal(e.buffer, earlier) {
		return earlier
	}
	return bytes.Clone(e.buffer)
}

// Append appends the encoding of a value.
func (e *ViewEncoder) Append(b []byte, value any) []byte {
	switch v := value.(type) {
	case nil:
		return append(b, cborNull)
	case string:
		return appendText(b, v)
	case int:
		return appendInt(b, int64(v))
	case cbor.RawMessage:
		return appendEncoded(b, v)
	case op.Element:
		return appendBytes(b, v[:])
	case op.Key:
		return appendBytes(b, v[:])
	case []cbor.RawMessage:
		b = crdt.AppendHead(b, majorArray, uint64(len(v)))
		for _, item := range v {
			b = appendEncoded(b, item)
		}
		return b
	case map[string]any:
		return appendMap(e, b, v, e.Append)
	case map[string]int:
		return appendMap(e, b, v, func(b []byte, n int) []byte { return appendInt(b, int64(n)) })
	}
	v := reflect.ValueOf(value)
	return e.planOf(v.Type())(b, v)
}

func appendMap[V any](e *ViewEncoder, b []byte, object map[string]V, appendValue func([]byte, V) []byte) []byte {
	b = crdt.AppendHead(b, majorMap, uint64(len(object)))
	outer := len(e.keys)
	e.keys = slices.AppendSeq(e.keys, maps.Keys(object))
	keys := e.keys[outer:]
	slices.SortFunc(keys, compareKeys)
	for _, key := range keys {
		b = appendValue(appendText(b, key), object[key])
	}
	e.keys = e.keys[:outer]
	return b
}

// compareKeys is the order of text keys in deterministic CBOR.
func compareKeys(a, b string) int {
	if len(a) != len(b) {
		return cmp.Compare(len(a), len(b))
	}
	return strings.Compare(a, b)
}

func (e *ViewEncoder) planOf(t reflect.Type) plan {
	p := e.plans[t]
	if p != nil {
		return p
	}
	if e.plans == nil {
		e.plans = map[reflect.Type]plan{}
	}
	e.plans[t] = func(b []byte, v reflect.Value) []byte { return p(b, v) } // for a type that contains itself
	p = e.newPlan(t)
	e.plans[t] = p
	return p
}

func (e *ViewEncoder) newPlan(t reflect.Type) plan {
	switch {
	case t == reflect.TypeFor[cbor.RawMessage]():
		return func(b []byte, v reflect.Value) []byte { return appendEncoded(b, v.Bytes()) }
	case t == reflect.TypeFor[map[string]any](), t.Kind() == reflect.Interface:
		return func(b []byte, v reflect.Value) []byte { return e.Append(b, v.Interface()) }
	case encodesItself(t):
		return appendByLibrary
	}
	switch t.Kind() {
	case reflect.Bool:
		return func(b []byte, v reflect.Value) []byte { return appendBool(b, v.Bool()) }
	case reflect.String:
		return func(b []byte, v reflect.Value) []byte { return appendText(b, v.String()) }
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return func(b []byte, v reflect.Value) []byte { return appendInt(b, v.Int()) }
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return func(b []byte, v reflect.Value) []byte { return crdt.AppendHead(b, majorUint, v.Uint()) }
	case reflect.Pointer:
		return pointerPlan(e.planOf(t.Elem()))
	case reflect.Slice, reflect.Array:
		if t.Elem().Kind() == reflect.Uint8 {
			return appendByteList
		}
		return listPlan(e.planOf(t.Elem()))
	case reflect.Struct:
		return e.structPlan(t)
	}
	return appendByLibrary
}

// encodesItself reports whether the library has a rule of its own for a type.
func encodesItself(t reflect.Type) bool {
	pointer := reflect.PointerTo(t)
	return pointer.Implements(reflect.TypeFor[cbor.Marshaler]()) || pointer.Implements(reflect.TypeFor[encoding.BinaryMarshaler]())
}

func pointerPlan(target plan) plan {
	return func(b []byte, v reflect.Value) []byte {
		if v.IsNil() {
			return append(b, cborNull)
		}
		return target(b, v.Elem())
	}
}

func listPlan(item plan) plan {
	return func(b []byte, v reflect.Value) []byte {
		b = crdt.AppendHead(b, majorArray, uint64(v.Len()))
		for i := range v.Len() {
			b = item(b, v.Index(i))
		}
		return b
	}
}

func (e *ViewEncoder) structPlan(t reflect.Type) plan {
	fields, plain := e.fieldsOf(t, nil)
	slices.SortFunc(fields, func(a, b field) int { return compareKeys(a.name, b.name) })
	distinct := slices.CompactFunc(slices.Clone(fields), func(a, b field) bool { return a.name == b.name })
	if !plain || len(distinct) != len(fields) {
		return appendByLibrary
	}
	return func(b []byte, v reflect.Value) []byte {
		count := len(fields)
		for i := range fields {
			if fields[i].omitted(v) {
				count--
			}
		}
		b = crdt.AppendHead(b, majorMap, uint64(count))
		for i := range fields {
			if f := &fields[i]; !f.omitted(v) {
				b = f.plan(appendText(b, f.name), v.FieldByIndex(f.index))
			}
		}
		return b
	}
}

// field is a field of a struct, or of one that it embeds.
type field struct {
	name      string
	index     []int
	omitEmpty bool
	plan      plan
}

func (f *field) omitted(parent reflect.Value) bool {
	if !f.omitEmpty {
		return false
	}
	v := parent.FieldByIndex(f.index)
	return v.IsZero() || v.Kind() == reflect.Slice && v.Len() == 0
}

// fieldsOf lists the fields of a struct. It fails unless each is named by a tag, with no other option than omitempty.
func (e *ViewEncoder) fieldsOf(t reflect.Type, path []int) (fields []field, plain bool) {
	for i := range t.NumField() {
		f, index := t.Field(i), slices.Concat(path, []int{i})
		name, option, _ := strings.Cut(f.Tag.Get("cbor"), ",")
		switch kind := f.Type.Kind(); {
		case f.Anonymous && kind == reflect.Struct && f.Tag == "":
			embedded, ok := e.fieldsOf(f.Type, index)
			if !ok {
				return nil, false
			}
			fields = append(fields, embedded...)
		case !f.IsExported() || name == "" || name == "-":
			return nil, false
		case option == "", option == "omitempty" && emptyIfZero(f.Type):
			fields = append(fields, field{name, index, option != "", e.planOf(f.Type)})
		default:
			return nil, false
		}
	}
	return fields, true
}

// emptyIfZero reports whether the library omits just the zero value of a type, and an empty slice.
func emptyIfZero(t reflect.Type) bool {
	kinds := []reflect.Kind{reflect.Bool, reflect.String, reflect.Int, reflect.Int64, reflect.Uint64, reflect.Pointer, reflect.Slice}
	return slices.Contains(kinds, t.Kind()) && !encodesItself(t)
}

func appendByLibrary(b []byte, v reflect.Value) []byte {
	return append(b, EncodeNilAsEmpty(v.Interface())...)
}

// appendByteList appends a slice or an array of bytes.
func appendByteList(b []byte, v reflect.Value) []byte {
	if v.Kind() == reflect.Slice || v.CanAddr() {
		return appendBytes(b, v.Bytes())
	}
	b = crdt.AppendHead(b, majorBytes, uint64(v.Len()))
	for i := range v.Len() {
		b = append(b, byte(v.Index(i).Uint()))
	}
	return b
}

func appendEncoded(b, encoded []byte) []byte {
	if len(encoded) == 0 {
		return append(b, cborNull)
	}
	return append(b, encoded...)
}

func appendBool(b []byte, v bool) []byte {
	if v {
		return append(b, cborTrue)
	}
	return append(b, cborFalse)
}

func appendInt(b []byte, n int64) []byte {
	if n < 0 {
		return crdt.AppendHead(b, majorNegative, uint64(^n))
	}
	return crdt.AppendHead(b, majorUint, uint64(n))
}

func appendText(b []byte, s string) []byte {
	return append(crdt.AppendHead(b, majorText, uint64(len(s))), s...)
}

func appendBytes(b, value []byte) []byte {
	return append(crdt.AppendHead(b, majorBytes, uint64(len(value))), value...)
}
