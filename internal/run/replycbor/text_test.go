package replycbor

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestRuneCount(t *testing.T) {
	text := strings.Repeat("a ж\u2029\U0001F600\x7f\u00ff", 9)
	for from := range text {
		if got, want := RuneCount(text[from:]), utf8.RuneCountInString(text[from:]); got != want {
			t.Errorf("%q has %d characters, want %d", text[from:], got, want)
		}
	}
}
