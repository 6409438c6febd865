package logtext

import (
	"strings"
	"testing"
	"unicode"
)

func TestInert(t *testing.T) {
	for text, want := range map[string]string{
		"::error::a\n \t::stop-commands::b": "\\::error::a\n \t\\::stop-commands::b",
		"a ##[error]b ##vso[task.complete]": `a #\#[error]b #\#vso[task.complete]`,
		"a\r::error::b\r\n":                 "a\\r::error::b\r\n",
		"::1 is a::b\n## Title [c]":         "::1 is a::b\n## Title [c]",
	} {
		if got := Inert(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

// FuzzInert reads the result as GitHub's runner does.
func FuzzInert(f *testing.F) {
	f.Add("a\r\r::error::b\n\u00a0::error::c ###[error]\r")
	f.Fuzz(func(t *testing.T, text string) {
		for line := range strings.FieldsFuncSeq(Inert(text), func(r rune) bool { return r == '\r' || r == '\n' }) {
			if strings.HasPrefix(strings.TrimLeftFunc(line, unicode.IsSpace), "::error") || strings.Contains(line, "##[") {
				t.Errorf("%q is a command", line)
			}
		}
		if strings.ContainsFunc(OneLine(text), IsControl) {
			t.Errorf("%q is not one line", OneLine(text))
		}
	})
}
