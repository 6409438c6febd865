package wasmnode

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/wasmnode/abi"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func vocabulary() []any {
	return []any{
		new(step.Boot), new(step.ConnUp), new(step.ConnDown), new(step.Packet), new(step.Drained), new(step.Timer), new(step.Request),
		new(step.Committed), new(step.Loaded), new(step.JobDone), new(step.Dial), new(step.Describe), new(step.Close), new(step.Send),
		new(step.SetTimer), new(step.Commit), new(step.Read), new(step.Run), new(step.Reply), new(step.Note), new(step.Described),
	}
}

// fill gives every field a value that is not zero. Signed numbers are negative.
func fill(v reflect.Value, next *uint8) {
	*next = *next%100 + 1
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

// A field or a type that is added to node/step must be added to the ABI too.
func TestEveryFieldCrosses(t *testing.T) {
	if got, want := len(vocabulary()), countVocabulary(t); got != want {
		t.Fatalf("this test lists %d inputs and effects, but node/step has %d", got, want)
	}
	var next uint8
	for _, item := range vocabulary() {
		fill(reflect.ValueOf(item).Elem(), &next)
		if in, ok := item.(step.Input); ok {
			now := step.Now{Mono: 5, Wall: -7}
			gotNow, conn, got, err := new(abi.InputReader).Read(abi.AppendInput(nil, now, 9, in))
			if err != nil || gotNow != now || conn != 9 || !reflect.DeepEqual(got, in) {
				t.Errorf("sent %#v, got %#v at %v with connection %d: %v", in, got, gotNow, conn, err)
			}
			continue
		}
		sent, got := step.Effects{List: []step.Effect{item.(step.Effect), &step.Close{Conn: 1}}, Cost: 3, NextConn: 4}, step.Effects{}
		if err := abi.ReadEffects(abi.AppendEffects(nil, &sent), &got); err != nil || !reflect.DeepEqual(got, sent) {
			t.Errorf("sent %#v, got %#v: %v", item, got.List, err)
		}
	}
}

// countVocabulary counts the marker methods of inputs and effects.
func countVocabulary(t *testing.T) (n int) {
	files, _ := filepath.Glob("../../node/step/*.go")
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && (f.Name.Name == "input" || f.Name.Name == "effect") {
				n++
			}
		}
	}
	return n
}

func TestOlderAndNewerLayoutsAreRead(t *testing.T) {
	const header, closeCode, timerCode = "\x00\x01", "\x0d", "\x06"
	var out step.Effects
	if err := abi.ReadEffects([]byte(header+"\x03\x00\x00\x00"+closeCode+"\x05\x09"+"\x01\x00\x00\x00"+closeCode), &out); err != nil ||
		!reflect.DeepEqual(out.List, []step.Effect{&step.Close{Conn: 5}, &step.Close{}}) {
		t.Errorf("an effect with one field more and one with one less read as %v: %v", out.List, err)
	}
	if err := abi.ReadEffects([]byte(header+"\x01\x00\x00\x00\xf0"), &out); err == nil {
		t.Error("an unknown effect is dropped without an error")
	}
	var r abi.InputReader
	r.Read([]byte("\x00" + header + "\x02\x00\x00\x00" + timerCode + "\x05"))
	if _, _, in, err := r.Read([]byte("\x00" + header + "\x01\x00\x00\x00" + timerCode)); err != nil || *in.(*step.Timer) != (step.Timer{}) {
		t.Errorf("a missing field reads as %v: %v", in, err)
	}
}

func FuzzABI(f *testing.F) {
	var next uint8
	for _, item := range vocabulary() {
		fill(reflect.ValueOf(item).Elem(), &next)
		if in, ok := item.(step.Input); ok {
			f.Add(abi.AppendInput(nil, step.Now{}, 1, in))
		} else {
			f.Add(abi.AppendEffects(nil, &step.Effects{List: []step.Effect{item.(step.Effect)}}))
		}
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		new(abi.InputReader).Read(b)
		var first, second step.Effects
		if abi.ReadEffects(b, &first) != nil {
			return
		}
		if err := abi.ReadEffects(abi.AppendEffects(nil, &first), &second); err != nil || !reflect.DeepEqual(first, second) {
			t.Errorf("read %v, and after writing it %v: %v", first.List, second.List, err)
		}
	})
}
