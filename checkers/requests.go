package checkers

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/holdings"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
)

type (
	// RequestInfo describes a request that clients can make.
	RequestInfo = apps.RequestInfo
	// FieldInfo describes one field of a request.
	FieldInfo = apps.FieldInfo
	// FieldType is the type of a request's field, in words.
	FieldType = apps.FieldType
)

// The types of fields.
const (
	FieldText     = apps.FieldText
	FieldInteger  = apps.FieldInteger
	FieldNumber   = apps.FieldNumber
	FieldBoolean  = apps.FieldBoolean
	FieldElement  = apps.FieldElement
	FieldBytes    = apps.FieldBytes
	FieldIDs      = apps.FieldIDs
	FieldIntegers = apps.FieldIntegers
	FieldList     = apps.FieldList
	FieldAny      = apps.FieldAny
)

// Requests lists the requests of all applications with their fields, by application and then by name.
func Requests() []RequestInfo { return all.Catalog().Describe() }

// ProseFormat is how a field holds what a user wrote.
type ProseFormat = prose.Format

// The formats of prose.
const (
	PlainProse    = prose.Plain    // the field is the text
	DocumentProse = prose.Document // it is ProseMirror JSON
	OutlineProse  = prose.Outline  // it is a list of maps, each with a title
)

// ProseField is a field whose texts the checker kept follows.
type ProseField struct {
	FieldInfo
	Format ProseFormat
}

// ProseFields returns the fields of prose of each request that has some.
func ProseFields() map[string][]ProseField {
	declared, fields := prose.FieldsOf(), map[string][]ProseField{}
	for _, r := range Requests() {
		for _, f := range r.Fields {
			if slices.Contains(declared[r.Name], f.Name) {
				fields[r.Name] = append(fields[r.Name], ProseField{f, prose.FormatOf(f.Name)})
			}
		}
	}
	return fields
}

// IsSearchable reports whether a text is rare enough for the checkers to search for it in what hosts store and send.
func IsSearchable(text string) bool { return holdings.MarksOf(text) != nil }
