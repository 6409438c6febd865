package cbortext

import (
	"strings"
	"testing"
)

func TestLines(t *testing.T) {
	for text, want := range map[string]string{
		`[1, 2]`:                            `[1, 2]`,
		`"a text, which is too wide"`:       `"a text, which is too wide"`,
		`[[1, "], \", ["], {"a": 1, 2: 3}]`: `[|  [1, "], \", ["],|  {"a": 1, 2: 3}|]`,
		`{h'01': 2, h'02': [3, 4]}`:         `{|  h'01': 2,|  h'02': [3, 4]|}`,
		`[[[1, 2, 3], [4, 5, 6]], 7]`:       `[|  [|    [1, 2, 3],|    [4, 5, 6]|  ],|  7|]`,
	} {
		if got := strings.Join(Lines(text, 12), "|"); got != want {
			t.Errorf("want %s, got %s", want, got)
		}
	}
}

func FuzzLines(f *testing.F) {
	f.Add(`[[1, "], \", ["], {"a": 1, 2: 3}]`)
	f.Add(`[[{,"\`)
	f.Fuzz(func(t *testing.T, text string) {
		bare := func(s string) string { return strings.Join(strings.Fields(s), "") }
		got := strings.Join(Lines(text, 4), " ")
		if strings.ToValidUTF8(text, "") == text && strings.Count(bare(got), ",") != strings.Count(text, ",") {
			t.Errorf("%q became %q", text, got)
		}
	})
}
