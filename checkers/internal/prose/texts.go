package prose

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
)

// Format is how a field holds its prose.
type Format uint8

// The formats.
const (
	Plain    Format = iota // the field is the text
	Document               // it is ProseMirror JSON, whose nodes have texts
	Outline                // it is a list of maps, each with a title
)

// FormatOf returns the format of a field of prose.
func FormatOf(field string) Format {
	switch field {
	case "content":
		return Document
	case "lessons":
		return Outline
	}
	return Plain
}

// FieldsOf returns the fields of prose of each request that has some.
func FieldsOf() map[string][]string {
	all := map[string][]string{}
	for _, k := range Kinds() {
		for _, request := range slices.Concat(k.Creates, k.Replaces) {
			all[request] = append(all[request], k.Fields...)
		}
	}
	return all
}

// textsOf returns the texts in a field of a write. It omits those that a node ignores, and those without a visible character.
func textsOf(w *Write, field string) (texts []string) {
	value := w.fields[field]
	switch FormatOf(field) {
	case Plain:
		texts = []string{string(value.Text())}
	case Document:
		var root documentNode
		if json.Unmarshal(value.Text(), &root) == nil {
			texts = root.appendTexts(nil)
		}
	case Outline:
		for item := range value.Items() {
			texts = append(texts, string(entriesOf(item)["title"].Text()))
		}
	}
	return slices.DeleteFunc(texts, func(text string) bool { return strings.TrimSpace(text) == "" })
}

type documentNode struct {
	Text    string
	Content []documentNode
}

func (n *documentNode) appendTexts(texts []string) []string {
	texts = append(texts, n.Text)
	for i := range n.Content {
		texts = n.Content[i].appendTexts(texts)
	}
	return texts
}

// entriesOf returns the entries of a map by their keys in lower case, since some requests accept any.
func entriesOf(x replycbor.Item) map[string]replycbor.Item {
	entries := map[string]replycbor.Item{}
	for key, value := range x.Entries() {
		entries[strings.ToLower(string(key.Text()))] = value
	}
	return entries
}
