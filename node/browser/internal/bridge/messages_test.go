package bridge

import (
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/steptest"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// messageOf returns an input or an effect in the shape that src/step.ts prescribes.
func messageOf(item any) fields {
	v := reflect.ValueOf(item).Elem()
	message := spell("", v).(fields)
	message["kind"] = v.Type().Name()
	return message
}

// spell converts the value of a field: names are in lower case, keys of the disk are bytes, and durations are in
// milliseconds.
func spell(name string, v reflect.Value) any {
	switch {
	case v.Type() == reflect.TypeFor[time.Duration]():
		return float64(v.Int()) / float64(time.Millisecond)
	case v.Kind() == reflect.String && slices.Contains([]string{"Key", "Delete", "Prefix", "Start"}, name):
		return []byte(v.String())
	case v.Kind() == reflect.Struct:
		f := fields{}
		for field, value := range v.Fields() {
			f[strings.ToLower(field.Name)] = spell(field.Name, value)
		}
		return f
	case v.Kind() == reflect.Slice && v.Type() != reflect.TypeFor[[]byte]():
		list := make([]any, v.Len())
		for i := range list {
			list[i] = spell(name, v.Index(i))
		}
		return list
	}
	return v.Interface()
}

// driverEffects returns the filled effects without the note, which the driver does not get.
func driverEffects() []step.Effect {
	return slices.DeleteFunc(steptest.Effects(), func(e step.Effect) bool {
		_, isNote := e.(*step.Note)
		return isNote
	})
}

// TestInputsKeepEveryField fails when node/step gives an input a field that the node would not get.
func TestInputsKeepEveryField(t *testing.T) {
	b := open(t, false)
	for _, want := range steptest.Inputs() {
		for field := range steptest.Vary(want) {
			got, err := b.decode(encode(t, messageOf(want)))
			if err != nil || !reflect.DeepEqual(got, want) {
				t.Fatalf("%s: sent %+v, got %+v: %v", field, want, got, err)
			}
		}
	}
}

// TestEffectsKeepEveryField fails when node/step gives an effect a field that the driver would not get.
func TestEffectsKeepEveryField(t *testing.T) {
	received := func(message fields) (v any) {
		err := cbor.Unmarshal(encode(t, message), &v)
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	for _, e := range driverEffects() {
		for field := range steptest.Vary(e) {
			want := received(messageOf(e))
			got := received(effectFields(e))
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("%s: the driver gets another effect (want %v, got %v)", field, want, got)
			}
		}
	}
}

// TestDriverDeclaresEveryField compares the two unions in src/step.ts with node/step.
func TestDriverDeclaresEveryField(t *testing.T) {
	source, err := os.ReadFile("../../src/step.ts")
	if err != nil {
		t.Fatal(err)
	}
	declared := map[string][]string{}
	for _, member := range regexp.MustCompile(`\| \{\s*kind: "(\w+)"[^}]*\}`).FindAllStringSubmatch(string(source), -1) {
		for _, name := range regexp.MustCompile(`(\w+)\??:`).FindAllStringSubmatch(member[0], -1) {
			declared[member[1]] = append(declared[member[1]], name[1])
		}
	}
	compare := func(message fields) {
		kind := message["kind"].(string)
		want := slices.Sorted(maps.Keys(message))
		got := slices.Sorted(slices.Values(declared[kind]))
		if !slices.Equal(got, want) {
			t.Errorf("src/step.ts declares other fields for %s (want %v, got %v)", kind, want, got)
		}
	}
	for _, in := range steptest.Inputs() {
		compare(messageOf(in))
	}
	for _, e := range driverEffects() {
		compare(messageOf(e))
	}
}
