package ham

import (
	"bytes"
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]string{
		`{"put":{"a":{"_":{"#":"a",">":{"k":5}},"k":"<"}}}`:       "",
		`{"put":{"a":{"_":{"#":"a",">":{"k":5}},"k":{"#":"b"}}}}`: "",
		`{"put":{"a":{"_":{"#":"a",">":{"k":5}},"k":null}}}`:      "",
		`[]`:                 "not a GUN message",
		`{"get":{"#":"a"}}`:  "0 nodes",
		`{"put":{"a":null}}`: "_: ",
		`{"put":{"a":{"_":{"#":"b",">":{"k":5}},"k":1}}}`:             `calls itself "b"`,
		`{"put":{"a":{"_":{"#":"a",">":{"k":5}}}}}`:                   "0 keys",
		`{"put":{"a":{"_":{"#":"a",">":{"x":5}},"k":1}}}`:             "no state",
		`{"put":{"a":{"_":{"#":"a",">":{"k":5}},"k":[1]}}}`:           "a list",
		`{"put":{"a":{"_":{"#":"a",">":{"k":5}},"k":{"#":""}}}}`:      "an object",
		`{"put":{"a":{"_":{"#":"a",">":{"k":5}},"k":1e999}}}`:         "out of range",
		`{"put":{"a":{"_":{"#":"a",">":{"k":5}},"k":{"#":1,"b":1}}}}`: "an object",
	} {
		m, err := Parse([]byte(text))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
		if err == nil && (m.Soul != "a" || m.Key != "k" || m.State != 5 || !bytes.Contains([]byte(text), m.Value)) {
			t.Errorf("%s: %+v", text, m)
		}
	}
}

// FuzzParse checks that an accepted message round-trips.
func FuzzParse(f *testing.F) {
	f.Add([]byte(`{"put":{"note":{"_":{"#":"note",">":{"text":1800000020000.001}},"text":"write 1."}},"by":"person 1"}`))
	f.Add([]byte(`{"put":{"a":{"_":{"#":"a",">":{"k":5}},"k":{ "#" : "\u003c" }}}}`))
	f.Add([]byte(`{"put":{"a":{"_":{"#":"a",">":{"k":-1e-9}},"k":1.50}}}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		m, err := Parse(b)
		if err != nil {
			return
		}
		once := m.Bytes()
		again, err := Parse(once)
		if err != nil {
			t.Fatalf("%s is refused: %v", once, err)
		}
		if twice := again.Bytes(); !bytes.Equal(once, twice) {
			t.Fatalf("%s is written as %s", once, twice)
		}
	})
}
