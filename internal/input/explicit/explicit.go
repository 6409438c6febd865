// Package explicit lets a struct tell a 0 that the user wrote from a field that was left out, without changing the field's type.
package explicit

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
)

// Zeros holds the YAML keys of a struct that the user set to 0 or to an empty list, and whose default therefore does not apply.
// A key counts only while its field is zero. It is text so that the struct stays comparable, and its copies independent.
type Zeros string

// Has reports whether z holds a key.
func Has(z Zeros, key string) bool { return slices.Contains(strings.Fields(string(z)), key) }

// Add adds a key to z.
func Add(z *Zeros, key string) {
	keys := append(strings.Fields(string(*z)), key)
	slices.Sort(keys)
	*z = Zeros(strings.Join(slices.Compact(keys), " "))
}

// Or returns the value of a key, or its default if the value is 0 and the user did not write that.
func Or[T comparable](z Zeros, key string, value, byDefault T) T {
	if Has(z, key) {
		return value
	}
	return cmp.Or(value, byDefault)
}

// Of returns the field Zeros of an addressable struct, or nil if it has none.
func Of(v reflect.Value) *Zeros {
	f, ok := v.Type().FieldByName("Zeros")
	if !ok || f.Type != reflect.TypeFor[Zeros]() {
		return nil
	}
	field, err := v.FieldByIndexErr(f.Index)
	if err != nil {
		return nil
	}
	return field.Addr().Interface().(*Zeros)
}
