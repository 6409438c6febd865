package apps

import (
	"bytes"
	"reflect"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

func agreesWithLibrary[T any](t *testing.T, raw []byte) {
	t.Helper()
	if want, got := decodeAny[T](raw), As[T](raw); !reflect.DeepEqual(want, got) {
		t.Errorf("%x as %T: want %v, got %v", raw, want, want, got)
	}
}

// FuzzAs checks that the shortcuts of As decode as the CBOR library does.
func FuzzAs(f *testing.F) {
	for _, value := range []any{
		nil, true, 7, -7, uint64(1 << 63), 1.5, "", "text", []byte{1}, decode.Key{1}, decode.ElementID{2}, make([]byte, 40), []any{}, []any{nil, 1},
		Object{}, Object{"a": nil, "b": []any{Object{"c": 1}}}, []Object{{"a": 1}, {}}, map[int]int{1: 2}, []any{cbor.Tag{Number: 55799, Content: 1}},
	} {
		encoded := EncodeView(value)
		f.Add([]byte(encoded))
		f.Add([]byte(encoded[:len(encoded)-1]))
		f.Add(append(bytes.Clone(encoded), 0))
	}
	for _, unusual := range []string{"\xa2\x61a\x01\x61a\x02", "\x61\xff", "\xa1\x61\xff\x01", "\x9f\x01\xff", "\x81\xf8\x01", "\x18\x01"} {
		f.Add([]byte(unusual))
	}
	f.Add(append(bytes.Repeat([]byte{0x81}, 70), 0))
	f.Fuzz(func(t *testing.T, raw []byte) {
		agreesWithLibrary[string](t, raw)
		agreesWithLibrary[int64](t, raw)
		agreesWithLibrary[Values](t, raw)
		agreesWithLibrary[[]Values](t, raw)
		agreesWithLibrary[[]cbor.RawMessage](t, raw)
		agreesWithLibrary[decode.Key](t, raw)
		agreesWithLibrary[decode.ElementID](t, raw)
	})
}
