// Package guest is the library for agents that are written in Go. It has the host calls, which exist only under
// GOOS=wasip1, and a small CBOR codec. It uses neither fmt nor reflect, which would double the size of a module and
// the time to compile it.
//
// An agent is a main package that exports its entry under the name of its format:
//
//	//go:wasmexport lgos_agent_1
//	func run() { guest.Run(myAgent) }
//
// Build it with GOOS=wasip1 GOARCH=wasm go build -buildmode=c-shared.
package guest

import (
	"errors"
	"maps"
	"math"
	"slices"
)

// Map is a CBOR map with text keys. Its methods return zero for a key that is absent or has another type.
type Map map[string]any

// Text returns the text at a key.
func (m Map) Text(key string) string { v, _ := m[key].(string); return v }

// Bytes returns the byte string at a key, such as the id of an element.
func (m Map) Bytes(key string) []byte { v, _ := m[key].([]byte); return v }

// Int returns the integer at a key.
func (m Map) Int(key string) int { v, _ := m[key].(int); return v }

// Bool returns the boolean at a key.
func (m Map) Bool(key string) bool { v, _ := m[key].(bool); return v }

// Maps returns the maps in the list at a key.
func (m Map) Maps(key string) (maps []Map) {
	list, _ := m[key].([]any)
	for _, item := range list {
		if v, ok := item.(Map); ok {
			maps = append(maps, v)
		}
	}
	return maps
}

// CBOR's major types.
const (
	majorUint = iota
	majorNegative
	majorBytes
	majorText
	majorList
	majorMap
	majorTag
	majorSimple
)

// Encode returns the CBOR of nil, a bool, an int, a float64, a string, a []byte, or a []any or Map of these. It panics
// on any other type.
func Encode(v any) []byte { return appendValue(nil, v) }

func appendValue(b []byte, v any) []byte {
	switch v := v.(type) {
	case nil:
		return append(b, 0xf6)
	case bool:
		if v {
			return append(b, 0xf5)
		}
		return append(b, 0xf4)
	case int:
		if v < 0 {
			return appendHead(b, majorNegative, uint64(^v))
		}
		return appendHead(b, majorUint, uint64(v))
	case float64:
		return appendBigEndian(append(b, 0xfb), math.Float64bits(v), 8)
	case string:
		return append(appendHead(b, majorText, uint64(len(v))), v...)
	case []byte:
		return append(appendHead(b, majorBytes, uint64(len(v))), v...)
	case []any:
		b = appendHead(b, majorList, uint64(len(v)))
		for _, item := range v {
			b = appendValue(b, item)
		}
		return b
	case Map:
		keys := slices.Sorted(maps.Keys(v))
		slices.SortStableFunc(keys, func(x, y string) int { return len(x) - len(y) }) // the deterministic order
		b = appendHead(b, majorMap, uint64(len(v)))
		for _, key := range keys {
			b = appendValue(appendValue(b, key), v[key])
		}
		return b
	}
	panic("guest.Encode: unsupported type")
}

func appendHead(b []byte, major byte, n uint64) []byte {
	if n < 24 {
		return append(b, major<<5|byte(n))
	}
	log := byte(0)
	for log < 3 && n>>(8<<log) > 0 {
		log++
	}
	return appendBigEndian(append(b, major<<5|(24+log)), n, 1<<log)
}

func appendBigEndian(b []byte, n uint64, size int) []byte {
	for size--; size >= 0; size-- {
		b = append(b, byte(n>>(8*size)))
	}
	return b
}

// maxNesting limits the depth of decoded values.
const maxNesting = 64

// Decode decodes one CBOR value of definite length into the types that Encode takes. It drops tags, and the entries of
// a map whose keys are not texts. An integer that does not fit an int becomes a float64.
func Decode(b []byte) (any, error) {
	d := decoder{rest: b}
	if v := d.value(0); !d.failed && len(d.rest) == 0 {
		return v, nil
	}
	return nil, errors.New("malformed CBOR")
}

type decoder struct {
	rest   []byte
	failed bool
}

func (d *decoder) take(n uint64) (b []byte) {
	if d.failed = d.failed || n > uint64(len(d.rest)); !d.failed {
		b, d.rest = d.rest[:n:n], d.rest[n:]
	}
	return b
}

func (d *decoder) value(depth int) any {
	head := d.take(1)
	if d.failed = d.failed || depth > maxNesting || head[0]&31 > 27; d.failed {
		return nil
	}
	info := head[0] & 31
	n := uint64(info)
	if info >= 24 {
		n = 0
		for _, c := range d.take(1 << (info - 24)) {
			n = n<<8 | uint64(c)
		}
	}
	switch head[0] >> 5 {
	case majorUint:
		if n > math.MaxInt {
			return float64(n)
		}
		return int(n)
	case majorNegative:
		if n > math.MaxInt {
			return -1 - float64(n)
		}
		return ^int(n)
	case majorBytes:
		return d.take(n)
	case majorText:
		return string(d.take(n))
	case majorList:
		list := []any{}
		for ; n > 0 && !d.failed; n-- {
			list = append(list, d.value(depth+1))
		}
		return list
	case majorMap:
		m := Map{}
		for ; n > 0 && !d.failed; n-- {
			key, isText := d.value(depth + 1).(string)
			if v := d.value(depth + 1); isText {
				m[key] = v
			}
		}
		return m
	case majorTag:
		return d.value(depth + 1)
	}
	return simpleValue(info, n)
}

// simpleValue returns a value of the last major type.
func simpleValue(info byte, n uint64) any {
	switch info {
	case 20, 21:
		return info == 21
	case 25:
		x, exponent := float64(n&1023), int(n>>10&31)
		switch {
		case exponent == 0:
			x = math.Ldexp(x, -24)
		case exponent < 31:
			x = math.Ldexp(x+1024, exponent-25)
		case x == 0:
			x = math.Inf(1)
		default:
			x = math.NaN()
		}
		if n>>15 == 1 {
			return -x
		}
		return x
	case 26:
		return float64(math.Float32frombits(uint32(n)))
	case 27:
		return math.Float64frombits(n)
	}
	return nil
}
