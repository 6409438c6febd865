package yamlfile

import (
	"cmp"
	"encoding"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/goccy/go-yaml/ast"
	"golang.org/x/text/width"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
)

// Union describes a struct whose first field is an interface. A file writes it as a mapping of "kind" and the fields of
// that kind, or as the kind's name alone.
type Union struct {
	Noun  string // what messages call it
	Kinds []string
	New   func(kind string) any // returns a pointer to a struct that implements the interface
}

// Unions holds the unions that a file may contain, by their struct's type.
type Unions map[reflect.Type]Union

// Decode reads a file into the struct or slice that v points to. Struct fields are named by their yaml tags. It decodes
// as much as it can, so that validation can add its mistakes to the document's. ok is false if it could read nothing.
func Decode(file string, b []byte, v any, unions Unions) (d *Document, ok bool) {
	into := reflect.ValueOf(v).Elem()
	before := reflect.New(into.Type()).Elem()
	before.Set(into)
	if d, ok = decodeFile(file, b, v, unions); d.Err() == nil || len(b) > maxPasted {
		return d, ok
	}
	if tidied, changed := tidy(b); changed {
		into.Set(before)
		return decodeFile(file, tidied, v, unions)
	}
	return d, ok
}

func decodeFile(file string, b []byte, v any, unions Unions) (d *Document, ok bool) {
	body, err := parseDocument(b)
	if err != nil {
		p := syntaxProblem(err)
		p.File = file
		return &Document{File: file, mistakes: Problems{p}}, false
	}
	d = DecodeNode(file, body, v, unions)
	return d, !d.unread[""]
}

// DecodeNode is Decode for a part of a parsed file.
func DecodeNode(file string, n ast.Node, v any, unions Unions) *Document {
	d := decoder{&Document{File: file, lines: map[string]int{}, unread: map[string]bool{}}, unions}
	d.value(n, reflect.ValueOf(v).Elem(), "")
	return d.Document
}

type decoder struct {
	*Document
	unions Unions
}

func line(n ast.Node) int {
	if t := n.GetToken(); t != nil && t.Position != nil {
		return max(1, t.Position.Line)
	}
	return 1
}

// fail records that the value at a path cannot be decoded.
func (d decoder) fail(n ast.Node, path, format string, args ...any) {
	d.unread[path] = true
	d.mistakes = append(d.mistakes, Problem{d.File, line(n), path, fmt.Sprintf(format, args...)})
}

func (d decoder) value(n ast.Node, v reflect.Value, path string) {
	if isNull(n) {
		return
	}
	if u, ok := d.unions[v.Type()]; ok {
		d.union(n, v.Field(0), u, path)
		return
	}
	if u, ok := v.Addr().Interface().(encoding.TextUnmarshaler); ok {
		d.text(n, u, path)
		return
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		d.value(n, v.Elem(), path)
	case reflect.Struct:
		_, isScalar := scalarText(n)
		if key := ShortKey(v); key != "" && isScalar {
			d.fields([]entry{{key, n, n}}, v, path)
		} else if entries, ok := d.mapping(n, path); ok {
			d.fields(entries, v, path)
		}
	case reflect.Slice:
		d.list(n, v, path)
	case reflect.Map:
		d.dictionary(n, v, path)
	case reflect.Interface:
		d.untyped(n, v, path)
	default:
		d.scalar(n, v, path)
	}
}

func isNull(n ast.Node) bool { return n == nil || n.Type() == ast.NullType }

// entry is one key of a mapping and its value.
type entry struct {
	name       string
	key, value ast.Node
}

func (d decoder) mapping(n ast.Node, path string) (entries []entry, ok bool) {
	m, ok := n.(ast.MapNode)
	if !ok {
		d.fail(n, path, "expected a mapping of keys and values, found %s", describe(n))
		return nil, false
	}
	for it := m.MapRange(); it.Next(); {
		name, _ := scalarText(it.Key())
		entries = append(entries, entry{name, it.Key(), it.Value()})
	}
	return entries, true
}

// fold returns the form in which keys and kinds are compared: without case, character width, spaces, hyphens and
// underscores.
func fold(name string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(" \u00a0-_", r) {
			return -1
		}
		return r
	}, strings.ToLower(width.Fold.String(name)))
}

// Match returns the choice that a name spells, apart from case and word separators, or "" if there is none.
func Match(name string, choices []string) string {
	if slices.Contains(choices, name) {
		return name
	}
	if i := slices.IndexFunc(choices, func(c string) bool { return fold(c) == fold(name) }); i >= 0 {
		return choices[i]
	}
	return ""
}

// Field is one key of a struct.
type Field struct {
	Key     string
	Value   reflect.Value
	Unit    string // tag unit: what a number counts, which is Bytes, BitsPerSecond, Percent, NodeRelease or nothing
	TimeKey string // tag time: the key that receives this one's value if that is a time

	short bool   // tag short: a single value in place of the struct stands for this key
	names string // tag names: the key of a list that receives the items of this one that are names and not numbers
}

// ShortKey returns the key of a struct that a single value stands for, or "" if the struct must be a mapping.
func ShortKey(v reflect.Value) string {
	for _, f := range Fields(v) {
		if f.short {
			return f.Key
		}
	}
	return ""
}

// Fields returns the keys of a struct in order, including those of inline structs.
func Fields(v reflect.Value) []Field {
	layout, isKnown := layouts.Load(v.Type())
	if !isKnown {
		layout, _ = layouts.LoadOrStore(v.Type(), layoutOf(v.Type(), nil))
	}
	declared := layout.([]declaredField)
	fields := make([]Field, len(declared))
	for i, f := range declared {
		fields[i] = f.Field
		fields[i].Value = v.FieldByIndex(f.index)
	}
	return fields
}

// layouts holds the result of layoutOf for each type. Reading the tags again for each value took half the time of decoding.
var layouts sync.Map

// declaredField is a Field without its value, and the place of that value in the struct.
type declaredField struct {
	Field
	index []int
}

func layoutOf(t reflect.Type, outer []int) (fields []declaredField) {
	for i := range t.NumField() {
		f, index := t.Field(i), slices.Concat(outer, []int{i})
		key, options, _ := strings.Cut(f.Tag.Get("yaml"), ",")
		switch {
		case key == "-" || !f.IsExported():
		case strings.Contains(options, "inline") && f.Type.Kind() == reflect.Struct:
			fields = append(fields, layoutOf(f.Type, index)...)
		case key == "":
			fields = append(fields, declaredField{Field{Key: strings.ToLower(f.Name)}, index})
		default:
			tagged := Field{Key: key, Unit: f.Tag.Get("unit"), TimeKey: f.Tag.Get("time"), short: f.Tag.Get("short") != "", names: f.Tag.Get("names")}
			fields = append(fields, declaredField{tagged, index})
		}
	}
	return fields
}

func (d decoder) fields(entries []entry, v reflect.Value, path string) {
	fields := Fields(v)
	var keys []string
	for _, f := range fields {
		keys = append(keys, f.Key)
	}
	given := map[string]bool{}
	for _, e := range entries {
		given[Match(e.name, keys)] = true
	}
	named := map[string][]string{} // by the key that receives them
	for _, e := range entries {
		if e.name == "$schema" && path == "" { // how a JSON file names its schema to editors
			continue
		}
		if strings.HasPrefix(e.name, AnchorsPrefix) && path == "" {
			continue
		}
		key := Match(e.name, keys)
		if key == "" {
			d.mistakes = append(d.mistakes, Problem{d.File, line(e.key), path, suggest.Unknown("field", e.name, keys) + commaHint(e)})
			// Read it as the field that was probably meant, so that the absence of that field is no further mistake.
			if key = suggest.Nearest(e.name, keys); key == "" || given[key] {
				continue
			}
			given[key] = true
		}
		if other := fields[slices.Index(keys, key)].TimeKey; other != "" && isTime(e.value) {
			key = other
		}
		at := join(path, key)
		switch {
		case isNull(e.value):
		case d.Has(at):
			d.fail(e.key, at, "it is given twice, first on line %d; remove one", d.lines[at])
		default:
			d.lines[at] = line(e.key)
			f := fields[slices.Index(keys, key)]
			value := e.value
			if f.names != "" {
				value, named[f.names] = splitNames(value)
			}
			d.field(value, f, at)
		}
	}
	for _, f := range fields {
		if names := named[f.names]; len(names) > 0 {
			list := fields[slices.Index(keys, f.names)].Value
			list.Set(reflect.AppendSlice(list, reflect.ValueOf(names)))
			at := join(path, f.names)
			d.lines[at] = cmp.Or(d.lines[at], d.lines[join(path, f.Key)])
		}
	}
}

// splitNames takes the items that contain a letter out of a list, or of a text with commas. rest is nil if none is left.
func splitNames(n ast.Node) (rest ast.Node, names []string) {
	var numbers []string
	for _, item := range items(n) {
		text, ok := scalarText(item)
		if !ok {
			return n, nil
		}
		for part := range strings.SplitSeq(text, ",") {
			if strings.ContainsFunc(part, unicode.IsLetter) {
				names = append(names, strings.TrimSpace(part))
			} else {
				numbers = append(numbers, strings.TrimSpace(part))
			}
		}
	}
	switch {
	case len(names) == 0:
		return n, nil
	case len(numbers) == 0:
		return nil, names
	}
	return &ast.StringNode{BaseNode: &ast.BaseNode{}, Token: n.GetToken(), Value: strings.Join(numbers, ",")}, names
}

// commaHint explains a key without a value, which is what the rest of an unquoted value with a comma becomes inside braces.
func commaHint(e entry) string {
	if !isNull(e.value) {
		return ""
	}
	return ". If this is the rest of a value with a comma, put that value in quotes"
}

func (d decoder) union(n ast.Node, v reflect.Value, u Union, path string) {
	entries := []entry{{"kind", n, n}}
	if _, isName := scalarText(n); !isName {
		var ok bool
		if entries, ok = d.mapping(n, path); !ok {
			return
		}
	}
	i := slices.IndexFunc(entries, func(e entry) bool { return fold(e.name) == "kind" })
	if i < 0 {
		d.fail(n, path, "the %s needs a kind; the choices are %s", u.Noun, strings.Join(u.Kinds, ", "))
		return
	}
	name, _ := scalarText(entries[i].value)
	kind := Match(name, u.Kinds)
	if kind == "" {
		d.fail(entries[i].key, join(path, "kind"), "%s", suggest.Unknown(u.Noun, name, u.Kinds))
		if kind = suggest.Nearest(name, u.Kinds); kind == "" {
			return
		}
	}
	spec := reflect.ValueOf(u.New(kind))
	v.Set(spec)
	d.fields(slices.Delete(entries, i, i+1), spec.Elem(), path)
}

// items returns the items of a list. Any other value is a list of one.
func items(n ast.Node) []ast.Node {
	if s, ok := n.(*ast.SequenceNode); ok {
		return s.Values
	}
	return []ast.Node{n}
}

func (d decoder) list(n ast.Node, v reflect.Value, path string) {
	all := items(n)
	v.Set(reflect.MakeSlice(v.Type(), len(all), len(all)))
	for i, item := range all {
		at := fmt.Sprintf("%s[%d]", path, i)
		if item != nil {
			d.lines[at] = line(item)
		}
		d.value(item, v.Index(i), at)
	}
}

// dictionary decodes a map with string keys, which keep their spelling.
func (d decoder) dictionary(n ast.Node, v reflect.Value, path string) {
	entries, ok := d.mapping(n, path)
	if !ok {
		return
	}
	if v.Type().Key().Kind() != reflect.String {
		d.fail(n, path, "this field cannot be set in a file")
		return
	}
	v.Set(reflect.MakeMap(v.Type()))
	for _, e := range entries {
		at, value := join(path, e.name), reflect.New(v.Type().Elem()).Elem()
		d.lines[at] = line(e.key)
		d.value(e.value, value, at)
		v.SetMapIndex(reflect.ValueOf(e.name).Convert(v.Type().Key()), value)
	}
}

// untyped decodes a value of any shape into map[string]any, []any, or what untypedScalar returns.
func (d decoder) untyped(n ast.Node, v reflect.Value, path string) {
	var into reflect.Value
	switch n.(type) {
	case ast.MapNode:
		into = reflect.ValueOf(new(map[string]any)).Elem()
		d.dictionary(n, into, path)
	case *ast.SequenceNode:
		into = reflect.ValueOf(new([]any)).Elem()
		d.list(n, into, path)
	default:
		into = reflect.ValueOf(untypedScalar(n))
	}
	if !into.Type().AssignableTo(v.Type()) {
		d.fail(n, path, "this field cannot be set in a file")
		return
	}
	v.Set(into)
}

// text decodes a type that has a text form. A list stands for its items, separated by commas.
func (d decoder) text(n ast.Node, into encoding.TextUnmarshaler, path string) {
	var parts []string
	for _, item := range items(n) {
		text, ok := scalarText(item)
		if !ok {
			d.fail(n, path, "expected a single value, found %s", describe(item))
			return
		}
		parts = append(parts, text)
	}
	if err := into.UnmarshalText([]byte(strings.Join(parts, ","))); err != nil {
		d.fail(n, path, "%v", err)
	}
}
