package wasmnode

import (
	"reflect"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/steptest"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode/abi"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A field or a type that is added to node/step must be added to the ABI too.
func TestEveryFieldCrosses(t *testing.T) {
	now := step.Now{Mono: 5, Wall: -7}
	for _, in := range steptest.Inputs() {
		for field := range steptest.Vary(in) {
			gotNow, conn, got, err := new(abi.InputReader).Read(abi.AppendInput(nil, now, 9, in))
			if err != nil || gotNow != now || conn != 9 || !reflect.DeepEqual(got, in) {
				t.Fatalf("%s: sent %#v, got %#v at %v with connection %d: %v", field, in, got, gotNow, conn, err)
			}
		}
	}
	for _, e := range steptest.Effects() {
		for field := range steptest.Vary(e) {
			sent := step.Effects{List: []step.Effect{e, &step.Close{Conn: 1}}, Cost: 3, NextConn: 4}
			var got step.Effects
			err := abi.ReadEffects(abi.AppendEffects(nil, &sent), &got)
			if err != nil || !reflect.DeepEqual(got, sent) {
				t.Fatalf("%s: sent %#v, got %#v: %v", field, e, got.List, err)
			}
		}
	}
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
	for _, in := range steptest.Inputs() {
		f.Add(abi.AppendInput(nil, step.Now{}, 1, in))
	}
	for _, e := range steptest.Effects() {
		f.Add(abi.AppendEffects(nil, &step.Effects{List: []step.Effect{e}}))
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
