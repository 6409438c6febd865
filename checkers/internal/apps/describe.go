package apps

import (
	"cmp"
	"crypto/ed25519"
	"maps"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// RequestInfo describes a request to tools that make or list it.
type RequestInfo struct {
	Name     string
	App      string
	ReadOnly bool        // the host signs no operation for it
	Remote   bool        // other hosts take part in answering it
	Result   string      // the field of the reply that holds the value that it reads; may be empty
	Fields   []FieldInfo // the required ones first, each by name

	MinSchema uint8  // the schema from which nodes serve it; 0 means all
	About     string // what it does

	InRelease5  []FieldInfo // Fields, as node release 5 takes them
	IsUnsampled bool        // the workload collisions leaves it out; see Request
}

// FieldInfo describes one field of a request.
type FieldInfo struct {
	Name     string
	Type     FieldType
	Required bool
	Check    func(cbor.RawMessage) string // says what is wrong with a value, as in "is not a text", or returns ""
	About    string                       // its meaning
	Types    []string                     // of the vertices that an element may be, if the request says
	Choices  []string                     // the only words that a text, or the items of a list, may be; nil if any will do

	NamesSpace  bool // it is the id of the space of another field's element
	IsUnsampled bool // the workload collisions leaves it out; see Request
}

// FieldType is the type of a request's field, in words.
type FieldType string

// The types of fields.
const (
	FieldText     FieldType = "text"
	FieldInteger  FieldType = "integer"
	FieldNumber   FieldType = "number"
	FieldBoolean  FieldType = "true or false"
	FieldElement  FieldType = "element"
	FieldBytes    FieldType = "bytes"
	FieldIDs      FieldType = "list of ids" // of identities, operations or spaces
	FieldIntegers FieldType = "list of integers"
	FieldList     FieldType = "list"
	FieldAny      FieldType = "any value"
)

// Describe lists all requests, by application and then by name.
func (c *Catalog) Describe() (list []RequestInfo) {
	for _, app := range c.Apps {
		for _, name := range slices.Sorted(maps.Keys(app.Requests)) {
			r := app.Requests[name]
			fields := append(describeFields(r.Schema.Required, true), describeFields(r.Schema.Optional, false)...)
			for i, f := range fields {
				fields[i].About = cmp.Or(r.Meanings[f.Name], app.Meanings[f.Name])
				fields[i].IsUnsampled = slices.Contains(r.UnsampledFields, f.Name)
				if app.Projection != nil {
					w := app.Projection.Writes[name]
					fields[i].Types = w.Names[f.Name]
					fields[i].NamesSpace = slices.Contains(slices.Sorted(maps.Values(w.SpaceOf)), f.Name)
				}
			}
			earlier := fields
			if r.InRelease5 != nil {
				earlier = append(describeFields(r.InRelease5.Required, true), describeFields(r.InRelease5.Optional, false)...)
			}
			list = append(list, RequestInfo{
				Name: name, App: app.Name, About: r.About, Fields: fields, InRelease5: earlier, IsUnsampled: r.IsUnsampled,
				ReadOnly: r.ReadOnly, Remote: r.Remote, Result: r.Reads.Field, MinSchema: r.MinSchema,
			})
		}
	}
	return list
}

func describeFields(fields Fields, required bool) (list []FieldInfo) {
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		list = append(list, FieldInfo{Name: name, Type: typeOf(fields[name]), Required: required, Check: fields[name], Choices: choicesOf(fields[name])})
	}
	return list
}

// choicesOf finds the words of a validator that OneOf has made, or of a list of those, in its complaint.
func choicesOf(validate Validator) (words []string) {
	_, among, _ := strings.Cut(validate(decode.Encode(""))+validate(decode.Encode([]string{""})), notAmong)
	for i, part := range strings.Split(among, `"`) {
		if i%2 == 1 && !slices.Contains(words, part) {
			words = append(words, part)
		}
	}
	return words
}

// typeOf finds a field's type from the sample values that its validator accepts, so that a table states each field
// only once. A validator that accepts none of them gives FieldAny, for which values are passed on as they are.
func typeOf(validate Validator) FieldType {
	accepts := func(samples ...any) bool {
		return slices.ContainsFunc(samples, func(v any) bool {
			raw, err := cbor.Marshal(v)
			return err == nil && validate(raw) == ""
		})
	}
	key, element := make([]byte, len(decode.Key{})), make([]byte, len(decode.ElementID{}))
	const speechSample = 3200 // bytes, the shortest utterance
	image := "sha256:" + strings.Repeat("0", 64)
	text := accepts("a", "Message", "text/plain", image) || strings.HasPrefix(validate(decode.Encode("")), notAmong)
	switch {
	case text && accepts(true):
		return FieldAny
	case text:
		return FieldText
	case accepts(true):
		return FieldBoolean
	case accepts(0.5):
		return FieldNumber
	case accepts(0, 1, 2, 100, 1000):
		return FieldInteger
	case accepts([]any{[]any{0, 0, "a"}}, []any{map[string]any{}}, []string{"a"}):
		return FieldList
	case accepts([][]byte{key}):
		return FieldIDs
	case accepts(key, []byte{}, make([]byte, ed25519.SignatureSize), make([]byte, speechSample)):
		return FieldBytes
	case accepts(element):
		return FieldElement
	case accepts([]int{1}, []int{1, 2}):
		return FieldIntegers
	case accepts([]any{}, []map[string]string{{"module": "a", "title": "a"}}, []map[string][]string{{"kinds": {"a"}}}):
		return FieldList
	}
	return FieldAny
}
