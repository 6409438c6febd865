package results

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/input/jsonerr"
)

// FileName is the file name of a record.
const FileName = "record.json"

// FieldError says what is wrong with a record, where, and how to fix it.
type FieldError struct {
	File  string
	Line  int    // from 1; 0 if no single line is at fault
	Field string // such as verdicts[2].outcome; empty for the whole file
	Why   string
	Mend  string
}

func (e *FieldError) Error() string {
	var b strings.Builder
	b.WriteString(e.File)
	if e.Line > 0 {
		fmt.Fprintf(&b, ":%d", e.Line)
	}
	if e.Field != "" {
		fmt.Fprintf(&b, ": %s", e.Field)
	}
	fmt.Fprintf(&b, ": %s", e.Why)
	if e.Mend != "" {
		fmt.Fprintf(&b, "; %s", e.Mend)
	}
	return b.String()
}

// Load reads a record from a file, or from the directory that contains it.
func Load(path string) (*Record, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		path = filepath.Join(path, FileName)
	}
	b, err := bounded.ReadFile(path, bounded.Limit{Bytes: 256 << 20, Of: "a record"})
	if err != nil {
		return nil, err
	}
	return Parse(path, b)
}

// Parse parses a record strictly. Unknown, duplicate or missing fields, values of the wrong type and trailing data are
// errors, which name file.
func Parse(file string, b []byte) (*Record, error) {
	layout := SchemaVersion
	if layoutOf(b) == "1" { // a subset of today's
		layout = 1
	}
	if err := checkLayout(file, b, layout, "read it with the build that wrote it (build.commit), or make the run again"); err != nil {
		return nil, err
	}
	p := &reader{file: file, text: b, kind: fmt.Sprintf("record of layout %d", layout), again: "make the run again"}
	r := new(Record)
	if err := p.decode(r); err != nil {
		return nil, err
	}
	if err := check(file, r); err != nil {
		return nil, err
	}
	return r, nil
}

// checkLayout checks the format version first, so that a file of another version does not produce field errors.
func checkLayout(file string, b []byte, layout int, fix string) error {
	stated := layoutOf(b)
	if stated == "" || stated == fmt.Sprint(layout) {
		return nil // if it is missing, the strict reader gives a better error
	}
	return &FieldError{File: file, Field: "schema", Why: fmt.Sprintf("layout %s, and this build reads layout %d", stated, layout), Mend: fix}
}

// layoutOf returns the layout that a file states, or "" if it states none or is malformed.
func layoutOf(b []byte) string {
	var head struct {
		Schema json.Number `json:"schema"`
	}
	if json.Unmarshal(b, &head) != nil {
		return ""
	}
	return head.Schema.String()
}

// check validates the constraints that the types do not express.
func check(file string, r *Record) error {
	bad := func(field, why, fix string) error {
		return &FieldError{File: file, Field: field, Why: why, Mend: fix}
	}
	for i, v := range r.Verdicts {
		if field, why, fix := checkProperties(v); field != "" {
			return bad(fmt.Sprintf("verdicts[%d].%s", i, field), why, fix)
		}
		for j, s := range v.Series {
			if len(s.At) != len(s.Y) {
				return bad(fmt.Sprintf("verdicts[%d].series[%d]", i, j), fmt.Sprintf("%d times and %d values", len(s.At), len(s.Y)), "each time has one value")
			}
		}
	}
	for i, d := range r.Distributions {
		if len(d.Q) != len(d.Values) || !slices.IsSorted(d.Q) || !slices.IsSorted(d.Values) {
			return bad(fmt.Sprintf("distributions[%d]", i), "q and values are not two ascending lists of one length", "each share has one value")
		}
	}
	if field, why := r.Requests.check(); field != "" {
		return bad(field, why, "each time has one value")
	}
	for i, e := range r.Expect {
		if !strings.HasPrefix(e, "fail ") {
			return bad(fmt.Sprintf("expect[%d]", i), fmt.Sprintf("%q is not an expectation", e), `write "fail CHECKER"`)
		}
	}
	if r.Scenario == "" {
		return bad("scenario", "is empty", "a record names its scenario")
	}
	return nil
}

// checkProperties finds the first field of a verdict's properties and violations that tools could not rely on.
func checkProperties(v Verdict) (field, why, fix string) {
	for i, p := range v.Properties {
		if !slices.Contains(propertyClasses(), p.Class) {
			return fmt.Sprintf("properties[%d].class", i), fmt.Sprintf("%q is not a class", p.Class), fmt.Sprintf("one of %v", propertyClasses())
		}
	}
	for i, x := range slices.Concat(v.Violations, v.Excused, v.Warnings) {
		at := fmt.Sprintf("violations[%d]", i)
		if n := i - len(v.Violations); n >= len(v.Excused) {
			at = fmt.Sprintf("warnings[%d]", n-len(v.Excused))
		} else if n >= 0 {
			at = fmt.Sprintf("excused[%d]", n)
		}
		if _, ok := v.Property(x.Property); !ok {
			return at + ".property", fmt.Sprintf("%q is not among the verdict's properties", x.Property), "a checker declares each property that it reports"
		}
		if x.Symptom != Incorrect && !slices.Contains(symptoms(), x.Symptom) {
			return at + ".symptom", fmt.Sprintf("%q is not a symptom", x.Symptom), fmt.Sprintf("one of %v", symptoms())
		}
		for j, id := range x.Ops {
			if raw, err := hex.DecodeString(id); err != nil || len(raw) != 32 {
				return fmt.Sprintf("%s.ops[%d]", at, j), fmt.Sprintf("%q is not an operation's id", id), "an id has 64 hex digits"
			}
		}
	}
	return "", "", ""
}

// reader decodes JSON strictly, walking the tokens and the Go type together.
type reader struct {
	file  string
	text  []byte
	kind  string // kind of file and its format version, for errors
	again string // advice on regenerating the file
	dec   *json.Decoder
}

// decode decodes the whole text into the value that to points to.
func (p *reader) decode(to any) error {
	p.dec = json.NewDecoder(bytes.NewReader(p.text))
	p.dec.UseNumber()
	if err := p.value("", reflect.ValueOf(to).Elem()); err != nil {
		return err
	}
	if _, err := p.dec.Token(); !errors.Is(err, io.EOF) {
		kind, _, _ := strings.Cut(p.kind, " ")
		return p.fail("", "there is something after the "+kind, "a file holds one "+kind)
	}
	return nil
}

// undoHint returns the advice for content that no build writes.
func (p *reader) undoHint() string {
	kind, _, _ := strings.Cut(p.kind, " ")
	return "a " + kind + " is written by lgos-sim; undo the edit"
}

func (p *reader) fail(field, why, fix string) error {
	at := min(int(p.dec.InputOffset()), len(p.text))
	return &FieldError{File: p.file, Line: 1 + bytes.Count(p.text[:at], []byte("\n")), Field: field, Why: why, Mend: fix}
}

func (p *reader) token(field string) (json.Token, error) {
	t, err := p.dec.Token()
	if jsonerr.IsCutShort(err) {
		return nil, p.fail(field, "the file ends in the middle", "it was cut short; "+p.again)
	}
	if err != nil {
		return nil, p.fail(field, "not JSON: "+err.Error(), p.undoHint())
	}
	return t, nil
}

func (p *reader) value(field string, v reflect.Value) error {
	t, err := p.token(field)
	if err != nil {
		return err
	}
	switch v.Kind() {
	case reflect.Struct:
		if t != json.Delim('{') {
			return p.wrongType(field, t, "an object")
		}
		return p.object(field, v)
	case reflect.Slice:
		if t == nil {
			return nil // an empty list, as Go writes it
		}
		if t != json.Delim('[') {
			return p.wrongType(field, t, "a list")
		}
		for i := 0; p.dec.More(); i++ {
			v.Set(reflect.Append(v, reflect.Zero(v.Type().Elem())))
			if err := p.value(fmt.Sprintf("%s[%d]", field, i), v.Index(i)); err != nil {
				return err
			}
		}
		_, err := p.token(field)
		return err
	case reflect.String:
		s, ok := t.(string)
		if !ok {
			return p.wrongType(field, t, "a string")
		}
		v.SetString(s)
		if o, ok := v.Interface().(Outcome); ok && !slices.Contains(Outcomes(), o) {
			return p.fail(field, fmt.Sprintf("%q is not an outcome", s), fmt.Sprintf("one of %v", Outcomes()))
		}
		return nil
	case reflect.Bool:
		b, ok := t.(bool)
		if !ok {
			return p.wrongType(field, t, "true or false")
		}
		v.SetBool(b)
		return nil
	}
	n, ok := t.(json.Number)
	if !ok {
		return p.wrongType(field, t, "a number")
	}
	if v.Type() == reflect.TypeFor[Seconds]() {
		s, err := parseSeconds(n.String())
		if err != nil {
			return p.fail(field, err.Error(), "write 1.5 for one and a half seconds")
		}
		v.SetInt(int64(s))
		return nil
	}
	if json.Unmarshal([]byte(n), v.Addr().Interface()) != nil {
		return p.fail(field, fmt.Sprintf("%s does not fit in %s", n, v.Kind()), p.undoHint())
	}
	return nil
}

func (p *reader) object(field string, v reflect.Value) error {
	seen := make([]bool, v.NumField())
	for p.dec.More() {
		t, err := p.token(field)
		if err != nil {
			return err
		}
		name, _ := t.(string)
		i := fieldIndex(v.Type(), name)
		switch {
		case i < 0:
			return p.fail(join(field, name), "unknown field", suggest(name, fieldNames(v.Type())))
		case seen[i]:
			return p.fail(join(field, name), "given twice", "keep one of them")
		}
		seen[i] = true
		if err := p.value(join(field, name), v.Field(i)); err != nil {
			return err
		}
	}
	for i, ok := range seen {
		if name, optional := jsonName(v.Type().Field(i)); !ok && !optional {
			return p.fail(join(field, name), "missing", "every "+p.kind+" has it; "+p.again)
		}
	}
	_, err := p.token(field)
	return err
}

func (p *reader) wrongType(field string, t json.Token, want string) error {
	got := "something else"
	switch t := t.(type) {
	case nil:
		got = "null"
	case json.Delim:
		got = map[json.Delim]string{'{': "an object", '[': "a list"}[t]
	case string:
		got = fmt.Sprintf("the string %q", t)
	case json.Number:
		got = "the number " + t.String()
	case bool:
		got = fmt.Sprint(t)
	}
	return p.fail(field, fmt.Sprintf("want %s, got %s", want, got), p.undoHint())
}

func join(field, name string) string { return strings.TrimPrefix(field+"."+name, ".") }

// jsonName returns a field's JSON name and whether it is optional.
func jsonName(f reflect.StructField) (name string, optional bool) {
	name, rest, _ := strings.Cut(f.Tag.Get("json"), ",")
	return name, rest == "omitempty" || rest == "omitzero"
}

func fieldNames(t reflect.Type) []string {
	var out []string
	for i := range t.NumField() {
		name, _ := jsonName(t.Field(i))
		out = append(out, name)
	}
	return out
}

func fieldIndex(t reflect.Type, name string) int { return slices.Index(fieldNames(t), name) }

// suggest proposes the closest known word, or lists them all if none is close.
func suggest(word string, known []string) string {
	best, least := "", 3
	for _, k := range known {
		if d := editDistance(word, k); d < least {
			best, least = k, d
		}
	}
	if best == "" {
		return "known are " + strings.Join(known, ", ")
	}
	return fmt.Sprintf("did you mean %q?", best)
}

// editDistance returns the Levenshtein distance.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			change := diagonal
			if a[i] != b[j] {
				change++
			}
			diagonal = row[j+1]
			row[j+1] = min(change, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(b)]
}
