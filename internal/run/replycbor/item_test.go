package replycbor

import (
	"bytes"
	"slices"
	"testing"

	"github.com/fxamacker/cbor/v2"
)

// FuzzItem compares Item with the library.
func FuzzItem(f *testing.F) {
	for _, value := range []any{
		map[string]any{"a": []any{1, -300, 0.5, "text", []byte{1}, nil, true}, "bb": map[string]any{}},
		[]any{make([]int, 300), cbor.Tag{Number: 99, Content: 1 << 40}},
	} {
		encoded, err := cbor.Marshal(value)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(encoded)
		f.Add(encoded[:len(encoded)-1])
	}
	f.Add([]byte{0x9b, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0})
	definite, _ := cbor.DecOptions{IndefLength: cbor.IndefLengthForbidden}.DecMode()
	f.Fuzz(func(t *testing.T, b []byte) {
		x := Item(b)
		items := slices.Collect(x.Items())
		size := len(x.Bytes()) + len(x.Text())
		for key, value := range x.Entries() {
			size += len(key) + len(value)
		}
		if size > len(b) {
			t.Errorf("%x has parts of %d bytes", b, size)
		}
		if definite.Wellformed(b) != nil {
			return
		}
		first, rest := x.cut()
		if !bytes.Equal(first, b) || len(rest) > 0 {
			t.Errorf("%x is cut into %x and %x", b, first, rest)
		}
		var want []cbor.RawMessage
		if x.IsList() && definite.Unmarshal(b, &want) == nil && len(want) != len(items) {
			t.Errorf("%x has %d items, want %d", b, len(items), len(want))
		}
	})
}
