package textfile

import "testing"

func TestDecode(t *testing.T) {
	for name, saved := range map[string]string{
		"UTF-8":              "aé\nb",
		"with a mark":        "\xef\xbb\xbfaé\r\nb",
		"Windows-1252":       "a\xe9\r\nb",
		"old Mac line ends":  "aé\rb",
		"UTF-16 LE":          "\xff\xfea\x00\xe9\x00\r\x00\n\x00b\x00",
		"UTF-16 BE":          "\xfe\xff\x00a\x00\xe9\x00\n\x00b",
		"UTF-16 LE, no mark": "a\x00\xe9\x00\n\x00b\x00",
	} {
		if got, err := Decode([]byte(saved)); err != nil || string(got) != "aé\nb" {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
	if _, err := Decode([]byte("PK\x03\x04\x00\x00")); err == nil {
		t.Error("a zip file was taken for text")
	}
}
