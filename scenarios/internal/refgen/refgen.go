// Package refgen extracts the entries of package reference from the declarations: the structs of a scenario with their
// comments, spec.FileDefaults, the checkers' tables of requests, and results/report.terms.txt. Its test
// compares the generated files with them, and `go generate ./scenarios` rewrites those.
//
// The comment of a field is a phrase that says its meaning. It may end in
//   - ": a, b or c", which lists all values of a text field, and then in
//   - "; required", or a default: "; by default X", "; 0 means X", "; empty means X" or "; nil means X".
package refgen

import (
	"cmp"
	"encoding"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// Extract returns all entries, from the checkout in the folder root. The error names everything that lacks a description.
func Extract(root string) (reference.Entries, error) {
	x := extractor{source: source{root: root}, unions: spec.Unions(), mappings: map[reflect.Type]string{}}
	x.mapping(reflect.TypeFor[spec.Scenario](), reference.TopLevel)
	x.kinds(reflect.TypeFor[spec.Work](), "work")
	x.kinds(reflect.TypeFor[spec.Fault](), "faults")
	x.kinds(reflect.TypeFor[spec.Liar](), "liar")
	requests, requestsErr := requests()
	metrics, metricsErr := metrics(root)
	return slices.Concat(x.keys, x.entries, requests, metrics), errors.Join(append(x.errs, requestsErr, metricsErr)...)
}

type extractor struct {
	source
	unions        yamlfile.Unions
	mappings      map[reflect.Type]string // the names of those in keys
	keys, entries reference.Entries
	errs          []error
}

// mapping adds the entry of a struct, under the path at which it first occurs, and returns the entry's name.
func (x *extractor) mapping(t reflect.Type, path string) string {
	if name, ok := x.mappings[t]; ok {
		return name
	}
	x.mappings[t] = path
	in, prefix := path, path+"."
	if path == reference.TopLevel {
		in, prefix = "", ""
	}
	i := len(x.keys)
	x.keys = append(x.keys, reference.Entry{}) // it precedes the mappings inside it
	e := x.entry(t, reference.Key, path, prefix)
	setFileDefaults(&e, in)
	x.keys[i] = e
	return path
}

// kinds adds an entry for each kind of a union, which files have under the key in.
func (x *extractor) kinds(union reflect.Type, in string) {
	u := x.unions[union]
	for _, kind := range u.Kinds {
		e := x.entry(reflect.TypeOf(u.New(kind)).Elem(), u.Noun, kind, "")
		setFileDefaults(&e, in)
		x.entries = append(x.entries, e)
	}
}

func setFileDefaults(e *reference.Entry, in string) {
	for _, d := range slices.Backward(spec.FileDefaults()) {
		for i, f := range e.Fields {
			// A default applies only to fields of its type, and none is a switch.
			if d.In == in && (d.Kind == "" || d.Kind == e.Name) && slices.Contains(d.Keys, f.Key) && f.Type != reference.Boolean {
				e.Fields[i].Default = d.Doc
			}
		}
	}
}

// entry describes a struct. The names of the mappings inside it start with prefix.
func (x *extractor) entry(t reflect.Type, topic, name, prefix string) reference.Entry {
	fields, keys := structFields(t), map[string]string{}
	for _, f := range fields {
		keys[f.Name] = f.key
	}
	e := reference.Entry{Topic: topic, Name: name, About: describeType(t.Name(), x.comment(t, ""), keys)}
	e.Short = yamlfile.ShortKey(reflect.New(t).Elem())
	for _, f := range fields {
		field := x.fieldType(f.Type, prefix+f.key)
		field.Key, field.Type = f.key, cmp.Or(f.quantity, field.Type)
		describeField(&field, f.Name, x.comment(f.owner, f.Name), keys)
		e.Fields = append(e.Fields, field)
	}
	return e
}

// comment returns the comment of a struct's field, or of the struct itself if field is empty.
func (x *extractor) comment(t reflect.Type, field string) string {
	name := strings.TrimSuffix(t.Name()+"."+field, ".")
	comments, err := x.comments(t.PkgPath())
	if err == nil && comments[name] == "" {
		err = fmt.Errorf("%s.%s needs a comment that says its meaning", t.PkgPath(), name)
	}
	x.errs = append(x.errs, err)
	return comments[name]
}

// fieldType returns a field with only its type filled in.
func (x *extractor) fieldType(t reflect.Type, path string) reference.Field {
	is := func(name string) reference.Field { return reference.Field{Type: name} }
	if u, ok := x.unions[t]; ok {
		return is(u.Noun)
	}
	switch zero := reflect.Zero(t); {
	case t == reflect.TypeFor[time.Duration]():
		return is(reference.Time)
	case t == reflect.TypeFor[spec.BitRate]():
		return is(reference.Rate)
	case t == reflect.TypeFor[netsim.HostSet]():
		return is(reference.Hosts)
	case t.Kind() == reflect.String, reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]()):
		return is(reference.Text)
	case t.Kind() == reflect.Pointer:
		return x.fieldType(t.Elem(), path)
	case t.Kind() == reflect.Slice:
		f := x.fieldType(t.Elem(), path)
		if f.List {
			f = is(reference.Any)
		}
		f.List = true
		return f
	case t.Kind() == reflect.Struct:
		return reference.Field{Type: reference.Mapping, Keys: x.mapping(t, path)}
	case t.Kind() == reflect.Map:
		return is(reference.Mapping)
	case t.Kind() == reflect.Bool:
		return is(reference.Boolean)
	case zero.CanFloat():
		return is(reference.Number)
	case zero.CanInt(), zero.CanUint():
		return is(reference.Integer)
	}
	return is(reference.Any)
}

// structField is a field that a file can set.
type structField struct {
	reflect.StructField
	owner    reflect.Type // the struct that declares it
	key      string
	quantity string // its type in the reference, if its tags say more than its Go type
}

func quantityOf(f yamlfile.Field) string {
	if f.TimeKey != "" {
		return reference.NumberOrTime
	}
	return map[string]string{
		yamlfile.Bytes: reference.Size, yamlfile.BitsPerSecond: reference.Rate,
		yamlfile.Percent: reference.Percent, yamlfile.NodeRelease: reference.NodeRelease,
	}[f.Unit]
}

// structFields returns the declarations of the fields that the decoder reads, in the decoder's order.
func structFields(t reflect.Type) (fields []structField) {
	v := reflect.New(t).Elem()
	for _, decoded := range yamlfile.Fields(v) {
		for _, f := range reflect.VisibleFields(t) {
			if at, err := v.FieldByIndexErr(f.Index); err == nil && at.Type() == decoded.Value.Type() && at.UnsafeAddr() == decoded.Value.UnsafeAddr() {
				owner := t
				if len(f.Index) > 1 {
					owner = t.FieldByIndex(f.Index[:len(f.Index)-1]).Type
				}
				fields = append(fields, structField{f, owner, decoded.Key, quantityOf(decoded)})
			}
		}
	}
	return fields
}
