package yamlfile

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/goccy/go-yaml/lexer"
)

// numbered joins n copies of a format, each with its number.
func numbered(format string, n int) string {
	var b strings.Builder
	for i := range n {
		b.WriteString(strings.ReplaceAll(format, "#", fmt.Sprint(i)))
	}
	return b.String()
}

// Each text is accepted at its limit, and refused just past it.
func TestLimits(t *testing.T) {
	const keys, values = "at most 4096 keys", "without a value"
	for _, c := range []struct {
		before, each, after string
		most                int
		says                string
	}{
		{"", "k#: 1\n", "", maxKeys, keys},
		{"list:\n- a: 1\n- ", "k#: 1\n  ", "", maxKeys, keys},
		{"", "k#:\n- a: 1\n  b: {c: 1}\n", "", maxKeys, keys},
		{"a: {", "k#: 1, ", "}", maxKeys, keys},
		{"", "-\n", "- 1\n", maxEmptyValues, values},
		{"", "- a:\n", "- 1\n", maxEmptyValues, values},
		{"", "- {a}\n", "", maxEmptyValues, values},
		{"", "- {a: , b: 1}\n", "", maxEmptyValues, values},
		{"a: ", "[", "", maxBrackets, "at most 32 brackets"},
	} {
		_, atLimit := tokenize(c.before + numbered(c.each, c.most) + c.after)
		_, past := tokenize(c.before + numbered(c.each, c.most+1) + c.after)
		if atLimit != nil || past == nil || !strings.Contains(past.Error(), c.says) {
			t.Errorf("%q: at the limit %v, and past it %v", c.each, atLimit, past)
		}
	}
	if _, err := tokenize(numbered("- a:\n    b: {}\n  c:\n  - [1, ]\n  -\n    d: {e: 1, }\n", maxKeys+1)); err != nil {
		t.Errorf("a long list of small mappings: %v", err)
	}
}

// Tokenizing one of these whole allocates 1 GB or more.
func TestLargeFileIsRefusedEarly(t *testing.T) {
	const size = 8 << 20
	for _, each := range []string{"[", "{", "- ", "-\n", "k: 1\n"} {
		text := []byte("a:\n" + strings.Repeat(each, size/len(each)))
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		doc, _ := Decode("f.yaml", text, new(struct{ A any }), nil)
		runtime.ReadMemStats(&after)
		if allocated := after.TotalAlloc - before.TotalAlloc; doc.Err() == nil || allocated > 16*size {
			t.Errorf("%q: %v after %d MiB", each, doc.Err(), allocated>>20)
		}
	}
}

// FuzzBeginningIsNoWorse checks what tokenize relies on: no beginning of an acceptable file is refused.
func FuzzBeginningIsNoWorse(f *testing.F) {
	marks := strings.Repeat("[", 2*maxBrackets) + " ! "
	for _, seed := range []string{
		`a: "x ` + marks + `"`, "a: 'x\n  " + marks + "'\n", "a: |\n  " + marks + "\nb: 1\n", "a: x" + marks + "\n# " + marks,
		"a: " + strings.Repeat("x", maxColumn) + ":y\n",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if _, err := Parse([]byte(text)); err != nil || len(text) > 1000 || checkTokens(lexer.Tokenize(text)) != nil {
			return
		}
		for i := range text {
			if err := checkTokens(certainTokens(text[:i])); err != nil {
				t.Fatalf("%q: %v", text[:i], err)
			}
		}
	})
}
