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
	return rewriteProse(do, fields, func(text string) string { return text + newToken(r) })
}

// rewriteProse returns a copy of the fields of a request with each text of its prose rewritten, where the field accepts that.
func rewriteProse(do string, fields Fields, rewrite func(string) string) Fields {
	if !WritesProse(do) {
		return fields
	}
	marked := maps.Clone(fields)
	for _, f := range proseFields()[do] {
		value := rewriteField(f.Format, fields[f.Name], rewrite)
		if value != nil && accepts(f.FieldInfo, value) {
			marked[f.Name] = value
		}
	}
	return marked
}

// rewriteField returns the rewritten value of a field, or nil if it has no prose.
func rewriteField(format checkers.ProseFormat, value any, rewrite func(string) string) any {
	text, _ := value.(string)
	outline := outlineOf(value)
	switch {
	case format == checkers.PlainProse && text != "":
		return rewrite(text)
	case format == checkers.DocumentProse && text != "":
		return textOfNode.ReplaceAllStringFunc(text, func(entry string) string {
			const key = `"text":"`
			return key + rewrite(strings.TrimSuffix(entry[len(key):], `"`)) + `"`
		})
	case format == checkers.OutlineProse && outline != nil:
		var marked []Fields
		for _, item := range outline {
			title, _ := item["title"].(string)
			item = maps.Clone(item)
			item["title"] = rewrite(title)
			marked = append(marked, item)
		}
		return marked
	}
	return nil
}

// outlineOf returns the items of a list of maps, or nil for any other value.
func outlineOf(value any) []Fields {
	outline, _ := value.([]Fields)
	list, _ := value.([]any)
	for _, item := range list {
		fields, isMap := item.(Fields)
		if !isMap {
			return nil
		}
		outline = append(outline, fields)
	}
	return outline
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
