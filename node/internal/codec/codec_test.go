package codec

import (
	"encoding/hex"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"
)

// ordered encodes a map of fewer than 24 keys and values, in their order.
func ordered(keysAndValues ...any) []byte {
	body := []byte{0xa0 + byte(len(keysAndValues)/2)}
	for _, x := range keysAndValues {
		body = append(body, Encode(x)...)
	}
	return body
}

func indefinite(body []byte) []byte { return slices.Concat([]byte{0xbf}, body[1:], []byte{0xff}) }

func tagged(body []byte) []byte { return append([]byte{0xd9, 1, 0}, body...) }

type grant struct {
	Header
	Role   uint8           `cbor:"role,omitempty"`
	Args   cbor.RawMessage `cbor:"args"`
	Policy []struct {
		Types []string `cbor:"types"`
	} `cbor:"policy"`
}

func TestModes(t *testing.T) {
	type object = map[string]any
	for _, c := range []struct {
		name        string
		body        []byte
		deniedUntil Mode // the last mode that denies it
		why         string
	}{
		{"tag", ordered("args", cbor.Tag{Number: 256, Content: 1}), Strict, "cbor: CBOR tag isn't allowed"},
		{"other case", ordered("Role", 1), Tagged, `unknown field "Role"`},
		{"unknown key", ordered("do", "grant", "role", 1, "args", object{"x": 1}, "polcy", 1), AnyCase, `unknown field "polcy"`},
		{"indefinite length", indefinite(ordered("role", 1, "polcy", 1)), AnyCase, `unknown field "polcy"`},
		{"integer key", ordered(7, 1), AnyCase, `unknown field "7"`},
		{"empty key", ordered("", 1), AnyCase, `unknown field ""`},
		{"long key", ordered(strings.Repeat("é", 99), 1), AnyCase, `unknown field "` + strings.Repeat("é", 40) + `"`},
		{"nested key", ordered("policy", []object{{"types": nil}, {"typs": nil}}), AnyCase, `unknown field "typs" in policy`},
		{"repeated key", ordered("role", 1, "role", 2), AnyCase, `repeated field "role"`},
		{"wrong type", ordered("role", "x"), Lenient, "field role cannot take this UTF-8 text string"},
		{"overflow", ordered("role", 256), Lenient, "field role cannot take this positive integer"},
		{"nested type", ordered("policy", []object{{"types": 1}}), Lenient, "field policy cannot take this positive integer"},
		{"no map", Encode("x"), Lenient, "the request cannot take this UTF-8 text string"},
	} {
		for m := Strict; m <= Lenient; m++ {
			var got, want string
			if err := m.Decode(c.body, &grant{}); err != nil {
				got = err.Error()
			}
			if m <= c.deniedUntil {
				want = c.why
			}
			if got != want {
				t.Errorf("%s in mode %d: want the error %q, got %q", c.name, m, want, got)
			}
		}
	}
}

func TestIgnored(t *testing.T) {
	body := ordered("do", "find", "z", []int{1}, "TYPE", "a", "space", nil, -1, 0, "type", "b")
	want := []string{"z", "-1", "type"}
	for _, form := range [][]byte{body, indefinite(body), tagged(body), append([]byte{0xb8, 6}, body[1:]...)} {
		if got := Ignored(form, []string{"type"}); !slices.Equal(got, want) {
			t.Errorf("%x: want %q, got %q", form, want, got)
		}
	}
}

func TestEncode(t *testing.T) {
	value := map[string]any{"bb": 1.5, "c": []int(nil)}
	if got := hex.EncodeToString(Encode(value)); got != "a26163f6626262f93e00" {
		t.Errorf("Encode gives %s", got)
	}
	if got := hex.EncodeToString(EncodeNilAsEmpty(value)); got != "a2616380626262f93e00" {
		t.Errorf("EncodeNilAsEmpty gives %s", got)
	}
}

// FuzzDecode checks that no body makes the decoder panic, name a Go type, or fail to name an unknown field.
func FuzzDecode(f *testing.F) {
	f.Add(tagged(ordered("Policy", []any{map[int]int{1: 2}})))
	f.Add(ordered([]int{1}, 1, []int{1}, 2))
	f.Add([]byte{0xbb, 0})
	f.Fuzz(func(t *testing.T, body []byte) {
		Ignored(body, []string{"role"})
		for m := Strict; m <= Lenient; m++ {
			err := m.Decode(body, &grant{})
			if err == nil {
				continue
			}
			why := err.Error()
			if why == "unknown field " || strings.HasPrefix(why, "cbor: ") && strings.Contains(why, " Go ") {
				t.Errorf("mode %d denies %x with %q", m, body, why)
			}
		}
	})
}
