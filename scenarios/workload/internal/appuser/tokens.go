package appuser

import (
	"maps"
	"math/rand/v2"
	"regexp"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/checkers"
)

var proseFields = sync.OnceValue(checkers.ProseFields)

// WritesProse reports whether a request has a field of prose.
func WritesProse(do string) bool { return proseFields()[do] != nil }

// textOfNode matches the text of a node in ProseMirror JSON, as the routines write it.
var textOfNode = regexp.MustCompile(`"text":"(?:[^"\\]|\\.)+"`)

// WithTokens returns the fields of a request with a unique token after each text of its prose. It leaves a field as it is if
// that is empty, or has no room.
func WithTokens(r *rand.Rand, do string, fields Fields) Fields {
	if !WritesProse(do) {
		return fields
	}
	marked := maps.Clone(fields)
	for _, f := range proseFields()[do] {
		value := withTokens(r, f.Format, fields[f.Name])
		if value != nil && accepts(f.FieldInfo, value) {
			marked[f.Name] = value
		}
	}
	return marked
}

// withTokens returns the value of a field with its tokens, or nil if it has no prose.
func withTokens(r *rand.Rand, format checkers.ProseFormat, value any) any {
	text, _ := value.(string)
	outline, _ := value.([]Fields)
	switch {
	case format == checkers.PlainProse && text != "":
		return text + newToken(r)
	case format == checkers.DocumentProse && text != "":
		return textOfNode.ReplaceAllStringFunc(text, func(entry string) string { return strings.TrimSuffix(entry, `"`) + newToken(r) + `"` })
	case format == checkers.OutlineProse && outline != nil:
		var marked []Fields
		for _, item := range outline {
			title, _ := item["title"].(string)
			item = maps.Clone(item)
			item["title"] = title + newToken(r)
			marked = append(marked, item)
		}
		return marked
	}
	return nil
}

// newToken returns a word of 47 random bits. Its letters are capitals, of which the routines' texts have few, so it is
// recognized even after edits have split it.
func newToken(r *rand.Rand) string {
	word := []byte(" #0123456789")
	for i := len(" #"); i < len(word); i++ {
		word[i] = 'A' + byte(r.IntN(26))
	}
	return string(word)
}
