package view

import (
	"encoding/hex"
	"regexp"
)

// linkedText is a text in parts, of which some name an operation.
type linkedText []textPart

type textPart struct {
	Text string `json:"text"`
	Op   string `json:"op,omitempty"` // the whole id
}

// shortID is the beginning of an id, by which texts name an operation, an element or a key.
type shortID [6]byte

var (
	shortIDPattern = regexp.MustCompile(`\b[0-9a-f]{12}\b`)
	cborIDPattern  = regexp.MustCompile(`h'[0-9a-f]{64}'`)
)

// abbreviate formats an id as the checkers do.
func abbreviate(id []byte) string { return hex.EncodeToString(id[:min(len(id), len(shortID{}))]) }

// link finds the run's operations in a text.
func (v *Viewer) link(text string) linkedText {
	parts, done := linkedText{}, 0
	for _, match := range shortIDPattern.FindAllStringIndex(text, -1) {
		word := text[match[0]:match[1]]
		raw, _ := hex.DecodeString(word) // the pattern admits nothing else
		ref, known := v.index.operations[shortID(raw)]
		if !known {
			continue
		}
		parts = append(parts, textPart{Text: text[done:match[0]]}, textPart{word, v.index.ops[ref-1].String()})
		done = match[1]
	}
	return append(parts, textPart{Text: text[done:]})
}

func (v *Viewer) linkEach(texts []string) []linkedText {
	list := []linkedText{}
	for _, text := range texts {
		list = append(list, v.link(text))
	}
	return list
}

// field is a named value, or a list of them, of a packet or an operation.
type field struct {
	Name   string       `json:"name"`
	Values []linkedText `json:"values"`
	More   int          `json:"more,omitempty"` // values that were left out
}

// maxValues limits the values of one field.
const maxValues = 40

// newField formats the first values of a list with n items.
func (v *Viewer) newField(name string, n int, format func(i int) string) field {
	f := field{Name: name, Values: []linkedText{}, More: max(0, n-maxValues)}
	for i := range min(n, maxValues) {
		f.Values = append(f.Values, v.link(format(i)))
	}
	return f
}

func (v *Viewer) textField(name, text string) field {
	return field{Name: name, Values: []linkedText{v.link(text)}}
}
