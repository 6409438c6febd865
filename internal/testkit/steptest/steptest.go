// Package steptest makes the inputs and effects of node/step by reflection, for the tests of their codecs. A field that is
// added to node/step thus fails the test of every codec that drops it.
package steptest

import (
	"fmt"
	"iter"
	"reflect"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Inputs returns one input of each type, in which no field is zero.
func Inputs() []step.Input {
	return filled([]step.Input{
		new(step.Boot), new(step.ConnUp), new(step.ConnDown), new(step.Described), new(step.Packet), new(step.Drained),
		new(step.Timer), new(step.Request), new(step.Committed), new(step.Loaded), new(step.JobDone),
	})
}

// Effects returns one effect of each type, in which no field is zero.
func Effects() []step.Effect { return filled(ZeroEffects()) }

// ZeroEffects returns the zero value of each type of effect.
func ZeroEffects() []step.Effect {
	return []step.Effect{
		new(step.Dial), new(step.Describe), new(step.Close), new(step.Send), new(step.SetTimer), new(step.Commit),
		new(step.Read), new(step.Run), new(step.Reply), new(step.Note),
	}
}

func filled[T any](items []T) []T {
	var next uint8
	for _, item := range items {
		fill(reflect.ValueOf(item).Elem(), &next)
	}
	return items
}

// fill gives every field a value that is not zero, and that differs from its neighbours'. Signed numbers are negative,
// apart from the fields whose range a decoder checks.
func fill(v reflect.Value, next *uint8) {
	*next = *next%100 + 1
	switch x := v.Addr().Interface().(type) {
	case *step.CommitError:
		*x = step.QuotaExceeded
		return
	case *step.Estimate:
		for i := range v.NumField() {
			v.Field(i).SetInt(int64(*next) + int64(i))
		}
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i), next)
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		fallthrough
	case reflect.Array:
		for i := range v.Len() {
			fill(v.Index(i), next)
		}
	case reflect.String:
		v.SetString(string(rune(*next)))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(-int64(*next))
	default:
		v.SetUint(uint64(*next))
	}
}

// Vary changes one field of an input or effect at a time, in place, and yields the field's path, such as
// "Commit.Put[1].Key". It undoes each change before the next. A filled value alone would not show that a codec writes a
// constant, swaps two flags, or writes a field only when another is set.
func Vary(item any) iter.Seq[string] {
	return func(yield func(string) bool) {
		v := reflect.ValueOf(item).Elem()
		vary(v, v.Type().Name(), yield)
	}
}

// vary reports whether to go on.
func vary(v reflect.Value, path string, yield func(string) bool) bool {
	switch {
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			if !vary(v.Field(i), path+"."+v.Type().Field(i).Name, yield) {
				return false
			}
		}
		return true
	case (v.Kind() == reflect.Slice || v.Kind() == reflect.Array) && v.Len() > 0:
		for i := range v.Len() {
			if !vary(v.Index(i), fmt.Sprintf("%s[%d]", path, i), yield) {
				return false
			}
		}
		return true
	}
	defer v.Set(reflect.ValueOf(v.Interface()))
	switch v.Kind() {
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	case reflect.String:
		v.SetString(v.String() + "x")
	case reflect.Bool:
		v.SetBool(!v.Bool())
	case reflect.Int, reflect.Int64:
		v.SetInt(v.Int() + 1)
	default:
		v.SetUint(v.Uint() + 1)
	}
	return yield(path)
}
