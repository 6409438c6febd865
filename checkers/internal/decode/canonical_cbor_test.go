package decode

import (
	"bytes"
	"encoding/hex"
	"slices"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"pgregory.net/rapid"
)

func TestCanonical(t *testing.T) {
	for _, c := range []struct {
		hex string
		ok  bool
	}{
		{"00", true}, {"17", true}, {"1818", true}, {"1817", false}, {"190100", true}, {"1900ff", false}, {"1a00010000", true},
		{"1a0000ffff", false}, {"1b0000000100000000", true}, {"1b00000000ffffffff", false}, {"20", true}, {"3817", false},
		{"40", true}, {"4100", true}, {"41", false}, {"5800", false}, {"6161", true}, {"61ff", false}, {"5f4100ff", false},
		{"80", true}, {"8100", true}, {"81", false}, {"820001", true}, {"9fff", false}, {"8000", false}, {"", false},
		{"a10000", true}, {"a200000100", true}, {"a201000000", false}, {"a200000000", false}, {"a1ff00", false},
		{"c100", false}, {"f4", true}, {"f5", true}, {"f6", true}, {"f814", false}, {"f820", false},
		{"f7", false}, {"e0", false}, {"a1f400", false}, {"a1400100", false}, {"a1410000", false}, {"3b7fffffffffffffff", true}, {"3b8000000000000000", false},
		{"1bffffffffffffffff", true},
		{"f93c00", true}, {"f97e00", true}, {"f97e01", false}, {"fa3f800000", false}, {"fa47c35000", true},
		{"fb3ff0000000000000", false}, {"fb3fb999999999999a", true}, {"fb7ff8000000000000", false}, {"f90001", true},
		{"8181818181818181818181818181818100", true}, {"818181818181818181818181818181818100", false},
	} {
		b, err := hex.DecodeString(c.hex)
		if err != nil {
			t.Fatal(err)
		}
		if got := IsCanonical(b) == nil; got != c.ok {
			t.Errorf("%s: canonical %v, want %v", c.hex, got, c.ok)
		}
	}
}

// TestCanonicalAgreesWithTheEncoder: what the library writes in core deterministic encoding is canonical.
func TestCanonicalAgreesWithTheEncoder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		leaf := rapid.OneOf(
			rapid.Int64().AsAny(), rapid.String().AsAny(), rapid.SliceOf(rapid.Byte()).AsAny(), rapid.Float64().AsAny(),
			rapid.Float32().AsAny(), rapid.Bool().AsAny(), rapid.Just[any](nil),
		)
		v := rapid.MapOf(rapid.Int32().AsAny(), rapid.SliceOf(leaf).AsAny()).Draw(t, "value")
		if b := Encode(v); IsCanonical(b) != nil {
			t.Fatalf("%x is not canonical", b)
		}
	})
}

// FuzzCanonical checks that input is canonical exactly if the library decodes it to plain data and encodes that to the
// same bytes. It checks the node's reader too: if the two differed, the checkers would call its refusals wrong.
func FuzzCanonical(f *testing.F) {
	for _, h := range []string{"a2006161018200f6", "c100", "3b8000000000000000", "fb3fb999999999999a", "a1206161", "f7", "8181818181818181818181818181818100"} {
		b, err := hex.DecodeString(h)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(b)
	}
	mode, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var v any
		want := NewDecMode(MaxDepth+4, 1<<17).Unmarshal(b, &v) == nil && plain(v, MaxDepth)
		if want {
			again, err := mode.Marshal(v)
			want = err == nil && bytes.Equal(again, b)
		}
		if got := IsCanonical(b) == nil; got != want {
			t.Errorf("%x: canonical %t, to the library %t", b, got, want)
		}
	})
}

// plain reports whether a value fits the data model of operations.
func plain(v any, depth int) bool {
	switch x := v.(type) {
	case []any:
		return depth > 0 && !slices.ContainsFunc(x, func(e any) bool { return !plain(e, depth-1) })
	case map[any]any:
		for k, e := range x {
			switch k.(type) {
			case uint64, int64, string:
			default:
				return false
			}
			if depth == 0 || !plain(e, depth-1) {
				return false
			}
		}
		return depth > 0
	case nil, bool, uint64, int64, float64, string, []byte:
		return true
	}
	return false
}
