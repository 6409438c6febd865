package editor

import (
	"encoding/hex"
	"maps"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
)

func among(word, words string) bool {
	for candidate := range strings.SplitSeq(words, " ") {
		if candidate == word {
			return true
		}
	}
	return false
}

// markNames returns the marks in TipTap's order.
func markNames() []string { return []string{"link", "bold", "code", "italic", "strike", "underline"} }

func isTextBlock(kind string) bool { return among(kind, "paragraph heading codeBlock") }
func isLeaf(kind string) bool {
	return isTextBlock(kind) || among(kind, "image horizontalRule tableRow")
}

// allows reports whether TipTap's schema allows a block in a container.
func allows(container, kind string) bool {
	switch container {
	case "doc", "blockquote", "listItem", "tableCell", "tableHeader":
		return among(kind, "paragraph heading codeBlock image horizontalRule blockquote bulletList orderedList table")
	case "bulletList", "orderedList":
		return kind == "listItem"
	case "table":
		return kind == "tableRow"
	}
	return container == "tableRow" && among(kind, "tableCell tableHeader")
}

func isList(kind string) bool    { return among(kind, "bulletList orderedList") }
func isCell(kind string) bool    { return among(kind, "tableCell tableHeader") }
func isWrapper(kind string) bool { return isList(kind) || among(kind, "blockquote listItem") }

// mayBecome reports whether a block may change from one type to another.
func mayBecome(from, to string) bool {
	return from == to || isTextBlock(from) && isTextBlock(to) || isList(from) && isList(to) || isCell(from) && isCell(to)
}

// changesSchema is the schema in which operations record what they mean for a document's structure.
const changesSchema = 5

func hasChanges(s *apps.Scene) bool { return s.Schema() >= changesSchema }

// nestingIn returns the most containers around a leaf.
func nestingIn(s *apps.Scene) int {
	if hasChanges(s) {
		return 20
	}
	return 10
}

const null = "\xf6"

// attribute is the default of an attribute, and the test for its other values. Null is valid for all: it is a value of a
// text, and means the default otherwise.
type attribute struct {
	fallback any
	valid    apps.Validator
}

func attributesOf(kind string) map[string]attribute {
	text := func(most int) attribute { return attribute{nil, apps.TextOf(0, most)} }
	switch kind {
	case "heading":
		return map[string]attribute{"level": {1, apps.IntRange(1, 6)}}
	case "codeBlock":
		return map[string]attribute{"language": text(100)}
	case "orderedList":
		return map[string]attribute{"start": {1, apps.IntRange(-1e9, 1e9)}, "type": text(100)}
	case "tableCell", "tableHeader":
		span := attribute{1, apps.IntRange(1, 1000)}
		return map[string]attribute{"colspan": span, "rowspan": span, "colwidth": {nil, columnWidths}, "align": text(100)}
	case "image":
		size := attribute{nil, apps.IntRange(0, 1e6)}
		return map[string]attribute{"src": {nil, imageHash}, "alt": text(2000), "title": text(1000), "width": size, "height": size}
	case "link":
		return map[string]attribute{
			"href": text(2048), "class": text(200), "title": text(1000),
			"target": {"_blank", apps.TextOf(0, 200)}, "rel": {"noopener noreferrer nofollow", apps.TextOf(0, 200)},
		}
	}
	return nil
}

func columnWidths(raw cbor.RawMessage) string {
	if n := len(apps.As[[]cbor.RawMessage](raw)); n < 1 || n > 1000 {
		return "has no widths, or too many"
	}
	return apps.ListOf(apps.IntRange(0, 65535))(raw)
}

func imageHash(raw cbor.RawMessage) string {
	src := apps.As[string](raw)
	if sum, _ := hex.DecodeString(strings.TrimPrefix(src, "sha256:")); len(sum) != 32 || src != "sha256:"+hex.EncodeToString(sum) {
		return "is no hash"
	}
	return ""
}

// typed returns a node or a mark with all its attributes. ok is false if a given one is unknown or invalid.
func typed(kind string, given apps.Values) (node apps.Object, ok bool) {
	declared, attrs, used := attributesOf(kind), apps.Object{}, 0
	for _, name := range slices.Sorted(maps.Keys(declared)) {
		a, raw := declared[name], given[name]
		switch attrs[name] = a.fallback; {
		case string(raw) == null:
			if used++; a.fallback != 1 {
				attrs[name] = nil
			}
		case raw != nil && a.valid(raw) == "":
			attrs[name], used = raw, used+1
		}
	}
	if node = (apps.Object{"type": kind}); len(attrs) > 0 {
		node["attrs"] = attrs
	}
	return node, used == len(given)
}
