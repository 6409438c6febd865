package textfile

import (
	"strings"
	"testing"
)

func TestDecode(t *testing.T) {
	for name, saved := range map[string]string{
		"UTF-8":             "aé\nb",
		"with a mark":       "\xef\xbb\xbfaé\r\nb",
		"old Mac line ends": "aé\rb",
		"UTF-16 LE":         "\xff\xfea\x00\xe9\x00\r\x00\n\x00b\x00",
		"UTF-16 BE":         "\xfe\xff\x00a\x00\xe9\x00\n\x00b",
	} {
		if got, err := Decode([]byte(saved)); err != nil || string(got) != "aé\nb" {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}

func TestUncertainEncodingsAreRefused(t *testing.T) {
	for _, c := range []struct{ name, saved, want string }{
		{"Windows-1252", "a\r\nb\xe9\r\nc", "line 2 is not UTF-8"},
		{"Windows-1251", "name: \xcf\xf0\xe8\xe2\xe5\xf2", "line 1 is not UTF-8"},
		{"a late byte", strings.Repeat("é\n", 50_000) + "\xe9\n", "line 50001 is not UTF-8"},
		{"a mark, and then Windows-1252", "\xef\xbb\xbfa\n\xe9b", "line 2 is not UTF-8"},
		{"cut within a letter", "a\n\xc3", "line 2 is not UTF-8"},
		{"UTF-16 without a mark", "a\x00\xe9\x00\n\x00b\x00", "UTF-16 without a byte-order mark"},
		{"a zip file", "PK\x03\x04\x00\x00", "not a text file"},
	} {
		if got, err := Decode([]byte(c.saved)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %q, %v; want %q", c.name, got, err, c.want)
		}
	}
}
