package codec

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"
)

// Ignored returns the keys of a body that a Lenient request with some fields ignores, in their order: those that
// are neither a field nor in the Header, and those that repeat one.
func Ignored(body []byte, fields []string) (keys []string) {
	unseen := append([]string{"do", "space"}, fields...)
	for _, e := range entries(body) {
		i := slices.IndexFunc(unseen, func(field string) bool { return Lenient.matches(e.key, field) })
		if i < 0 {
			keys = append(keys, keyName(e.key))
		} else {
			unseen = slices.Delete(unseen, i, i+1)
		}
	}
	return keys
}

// unknownKey describes the first key of a body for which the decoder found no field. The library reports only its
// position, and not in which of the nested maps.
func (m Mode) unknownKey(body []byte, fields any) string {
	return m.unknownKeyIn(body, reflect.TypeOf(fields))
}

// unknownKeyIn returns "" if a value has no key that its type lacks.
func (m Mode) unknownKeyIn(value []byte, t reflect.Type) string {
	switch t.Kind() {
	case reflect.Pointer:
		return m.unknownKeyIn(value, t.Elem())
	case reflect.Slice:
		var items []cbor.RawMessage
		if t.Elem().Kind() == reflect.Uint8 || decoders[Lenient].Unmarshal(value, &items) != nil {
			return ""
		}
		for _, item := range items {
			if key := m.unknownKeyIn(item, t.Elem()); key != "" {
				return key
			}
		}
	case reflect.Struct:
		fields := reflect.VisibleFields(t)
		for _, e := range entries(value) {
			i := slices.IndexFunc(fields, func(f reflect.StructField) bool { return m.matches(e.key, fieldName(f)) })
			if i < 0 {
				return fmt.Sprintf("%q", keyName(e.key))
			}
			if key := m.unknownKeyIn(e.value, fields[i].Type); key != "" {
				return key + " in " + fieldName(fields[i])
			}
		}
	}
	return ""
}

// fieldName returns the key of a struct's field, or "" if its tag gives none.
func fieldName(f reflect.StructField) string {
	name, _, _ := strings.Cut(f.Tag.Get("cbor"), ",")
	return name
}

// matches reports whether the decoder takes a key for a field.
func (m Mode) matches(key any, field string) bool {
	text, _ := key.(string)
	if text == "" || len(text) != len(field) {
		return false
	}
	return text == field || (m == AnyCase || m == Lenient) && strings.EqualFold(text, field)
}

// keyName returns the first 40 characters of a key, which need not be a text.
func keyName(key any) string { return fmt.Sprintf("%.40s", fmt.Sprint(key)) }

// entry is a key of a map and its encoded value.
type entry struct {
	key   any
	value []byte

	encoded []byte // both
}

// entries returns the entries of an encoded map in their order and with repetitions, which a Go map would lose. It
// returns those that precede an error, and none if the value is no map.
func entries(value []byte) (all []entry) {
	const majorMap, majorTag = 5, 6
	for len(value) > 0 && value[0]>>5 == majorTag {
		value = afterHead(value)
	}
	if len(value) == 0 || value[0]>>5 != majorMap {
		return nil
	}
	for rest := afterHead(value); len(rest) > 0; {
		var e entry
		afterKey, err := decoders[Lenient].UnmarshalFirst(rest, &e.key)
		if err != nil { // or the break that ends a map of indefinite length
			break
		}
		whole := rest
		rest, err = decoders[Lenient].UnmarshalFirst(afterKey, &skipped{})
		if err != nil {
			break
		}
		e.value = afterKey[:len(afterKey)-len(rest)]
		e.encoded = whole[:len(whole)-len(rest)]
		all = append(all, e)
	}
	return all
}

// afterHead returns what follows the first byte of an item and its argument (RFC 8949, section 3).
func afterHead(item []byte) []byte {
	size := 1
	if info := item[0] & 31; 24 <= info && info <= 27 {
		size += 1 << (info - 24)
	}
	return item[min(size, len(item)):]
}

// skipped decodes any item, without copying it.
type skipped struct{}

func (*skipped) UnmarshalCBOR([]byte) error { return nil }
