package cbortext

import (
	"testing"

	"github.com/fxamacker/cbor/v2"
)

func TestDiagnose(t *testing.T) {
	for _, c := range []struct {
		value any
		want  string
	}{
		{"Привет café 日本 👍", `"Привет café 日本 👍"`},
		{map[string]any{"é": []any{"ü", 1, []byte{1}}}, `{"é": ["ü", 1, h'01']}`},
		{"\x1b[2J\n\x7f\u009b\u202e\u2028", `"\u001b[2J\n\u007f\u009b\u202e\u2028"`},
		{`\u00e9 \é "`, `"\\u00e9 \\é \""`},
	} {
		b, err := cbor.Marshal(c.value)
		if err != nil {
			t.Fatal(err)
		}
		got, err := Diagnose(b)
		if err != nil || got != c.want {
			t.Errorf("want %s, got %q, %v", c.want, got, err)
		}
	}
}
