package yamlfile

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"
)

type shape struct{ Spec any }

type circle struct {
	Radius float64 `yaml:"radius"`
}

type window struct {
	Begin time.Duration `yaml:"begin"`
}

type sample struct {
	Name   string         `yaml:"name"`
	AtOnce int            `yaml:"at_once"`
	Small  uint8          `yaml:"small"`
	Open   bool           `yaml:"open"`
	Window window         `yaml:",inline"`
	Tags   []string       `yaml:"tags"`
	Shapes []shape        `yaml:"shapes"`
	With   map[string]any `yaml:"with"`
}

func decodeSample(text string) (sample, *Document) {
	var s sample
	doc, _ := Decode("f.yaml", []byte(text), &s, Unions{
		reflect.TypeFor[shape](): {Noun: "shape", Kinds: []string{"circle"}, New: func(string) any { return &circle{} }},
	})
	return s, doc
}

func TestSpellings(t *testing.T) {
	want := sample{Name: "007", AtOnce: 20, Open: true, Window: window{30 * time.Second}, Tags: []string{"a"}, Shapes: []shape{{&circle{0.05}}}}
	for name, text := range map[string]string{
		"plain":          "name: '007'\nat_once: 20\nopen: true\nbegin: 30s\ntags: [a]\nshapes: [{kind: circle, radius: 0.05}]",
		"as typed":       "\ufeff---\r\nName: 007\r\nAt Once: 020\r\nOPEN: Yes\r\nbegin: 30 s\r\ntags: a\r\nsmall:\r\nshapes: {Kind: Circle, radius: 5%}\r\n---\r\n",
		"JSON":           `{"name":"007","atOnce":"20","open":true,"begin":"30s","tags":["a"],"shapes":[{"kind":"circle","radius":5e-2}]}`,
		"pasted":         "\n```yaml\nname:\u00a0007\nat_once: 20\u00a0\nopen: true\nbegin: 30s\ntags:\n\u00a0\u00a0-\u00a0a\nshapes: [{kind: ｃｉｒｃｌｅ,\u00a0radius: 0.05}]\n```\n",
		"JSON, comments": "// exported\n{\"$schema\": \"https://x/y\", \"name\": \"007\", // a \"name\"\n/* two\nlines */ \"at_once\": 20, \"open\": true, \"begin\": \"30s\", \"tags\": [\"a\"], \"shapes\": [{\"kind\": \"circle\", \"radius\": 0.05}],}",
		"JSON, tab":      "{\n\t\"name\": \"007\",\n\t\"at_once\": 20,\n\t\"open\": true,\n\t\"begin\": \"30s\",\n\t\"tags\": [\n\t\t\"a\"\n\t],\n\t\"shapes\": [\n\t\t{\n\t\t\t\"kind\": \"circle\",\n\t\t\t\"radius\": 0.05\n\t\t}\n\t]\n}\n",
	} {
		if got, doc := decodeSample(text); doc.Err() != nil || len(doc.Warnings) > 0 || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, %v, %v", name, got, doc.Err(), doc.Warnings)
		}
	}
}

func TestTidyingKeepsTextAndLines(t *testing.T) {
	for text, want := range map[string]string{
		"name: 'a:\u00a0b'":                    "a:\u00a0b", // a readable file is left alone
		"```\nname:\u00a0a\u00a0b\n```":        "a\u00a0b",
		"// c\n{\"name\": \"a // b /* c */\"}": "a // b /* c */",
		"```\nname: a//b\n```":                 "a//b",
	} {
		if got, doc := decodeSample(text); doc.Err() != nil || got.Name != want {
			t.Errorf("%q: got %q, %v", text, got.Name, doc.Err())
		}
	}
	if _, doc := decodeSample("```json\n/* a\nb */\n{\"small\": 300}\n```"); doc.Err() == nil || doc.Err().Error() != "f.yaml:4: small: 300 is not in 0..255" {
		t.Errorf("got %v", doc.Err())
	}
}

func TestUntypedValuesLoseNothing(t *testing.T) {
	got, doc := decodeSample("with: {a: 7, b: 007, c: 1.50, d: 1.5, e: true, f: '7', G: [x, {y: ~}]}")
	want := map[string]any{"a": int64(7), "b": "007", "c": "1.50", "d": 1.5, "e": true, "f": "7", "G": []any{"x", map[string]any{"y": nil}}}
	if doc.Err() != nil || !reflect.DeepEqual(got.With, want) {
		t.Errorf("got %#v, %v", got.With, doc.Err())
	}
}

func TestEveryMistakeIsReported(t *testing.T) {
	_, doc := decodeSample("nmae: x\nsmall: 300\nbegin: 30\nshapes:\n  - {kind: cirlce, radius: big}\n  - {radius: 1}\nopen: [1]\nat_once: 2.5\nAt-Once: 1\ntags: [a, b]")
	doc.Add(errors.Join(fmt.Errorf("tags[1]: not allowed"), fmt.Errorf("shapes[0] (circle): radius: 0 is too small")))
	want := `f.yaml:1: unknown field "nmae" (did you mean name?); the choices are name, at_once, small, open, begin, tags, shapes, with
f.yaml:2: small: 300 is not in 0..255
f.yaml:3: begin: 30 needs a unit: write 30s or 30ms
f.yaml:5: shapes[0].kind: unknown shape "cirlce" (did you mean circle?); the choices are circle
f.yaml:5: shapes[0].radius: "big" is not a number such as 0.05 or 5%
f.yaml:6: shapes[1]: the shape needs a kind; the choices are circle
f.yaml:7: open: expected a single value, found a list
f.yaml:9: at_once: it is given twice, first on line 8; remove one
f.yaml:10: tags[1]: not allowed`
	if err := doc.Err(); err == nil || err.Error() != want {
		t.Errorf("got\n%v\nwant\n%s", err, want)
	}
	if len(doc.Warnings) != 1 || doc.Warnings[0].Error() != "f.yaml:8: at_once: 2.5 is not a whole number, and is read as 2" {
		t.Errorf("warnings: %v", doc.Warnings)
	}
}

func TestUnreadableFiles(t *testing.T) {
	for text, want := range map[string]string{
		"":                                  "f.yaml: the file is empty",
		"name: a\n---\nname: b":             "one document",
		"name: a\ntags: [a":                 "f.yaml:2: not valid YAML",
		"with:\n\ta: b":                     "f.yaml:2: not valid YAML: the line is indented with a tab",
		"name: !a b":                        "f.yaml:1: tags",
		"tags: " + strings.Repeat("[", 100): "f.yaml:1: nested too deep",
		"- a":                               "f.yaml:1: expected a mapping",
		"PK\x03\x04\x00":                    "not a text file",
	} {
		if _, doc := decodeSample(text); doc.Err() == nil || !strings.Contains(doc.Err().Error(), want) {
			t.Errorf("%q: got %v, want %q", text, doc.Err(), want)
		}
	}
}

// FuzzDecode checks that no input panics, and that every mistake names the file.
func FuzzDecode(f *testing.F) {
	for _, seed := range []string{"name: a\nshapes: [circle, {kind: circle, radius: 5%}]", `{"with": {"a": [1, {"b": null}]}}`, "? [a]\n: b", "```\n// a\n{name:\u00a0b}\n```", "tags:\n-\n- |\n a"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if _, doc := decodeSample(text); doc.Err() != nil && !strings.HasPrefix(doc.Err().Error(), "f.yaml") {
			t.Errorf("%q: %v", text, doc.Err())
		}
	})
}
