package document

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// The types of nodes, as TipTap's StarterKit and its table and image extensions name them.
const (
	Doc       = "doc"
	Text      = "text"
	HardBreak = "hardBreak"

	Paragraph      = "paragraph"
	Heading        = "heading"
	CodeBlock      = "codeBlock"
	Image          = "image"
	HorizontalRule = "horizontalRule"

	Blockquote  = "blockquote"
	BulletList  = "bulletList"
	OrderedList = "orderedList"
	ListItem    = "listItem"
	Table       = "table"
	TableRow    = "tableRow" // a leaf if cells of earlier rows cover all of it
	TableCell   = "tableCell"
	TableHeader = "tableHeader"
)

// The marks that need special treatment.
const (
	Link = "link" // the only one that does not grow
	Code = "code" // it hides all others
)

// MarkTypes returns the types of marks, in the order in which TipTap lists them.
func MarkTypes() []string { return []string{Link, "bold", Code, "italic", "strike", "underline"} }

// HoldsText reports whether a type of node has inline content.
func HoldsText(nodeType string) bool {
	return nodeType == Paragraph || nodeType == Heading || nodeType == CodeBlock
}

// MayContain reports whether a type of node may have a child of another type that is a block.
func MayContain(parent, child string) bool {
	switch child {
	case ListItem:
		return parent == BulletList || parent == OrderedList
	case TableRow:
		return parent == Table
	case TableCell, TableHeader:
		return parent == TableRow
	case Paragraph, Heading, CodeBlock, Image, HorizontalRule, Blockquote, BulletList, OrderedList, Table:
		return slices.Contains([]string{Doc, Blockquote, ListItem, TableCell, TableHeader}, parent)
	}
	return false
}

// IsList reports whether a type of node has items.
func IsList(nodeType string) bool { return nodeType == BulletList || nodeType == OrderedList }

// IsCell reports whether a type of node is a cell of a table.
func IsCell(nodeType string) bool { return nodeType == TableCell || nodeType == TableHeader }

// IsWrapper reports whether a type of node is a container outside the grid of a table. Blocks enter and leave those.
func IsWrapper(nodeType string) bool {
	return nodeType == Blockquote || nodeType == ListItem || IsList(nodeType)
}

// MayBecome reports whether a block of one type may get another, which has the same kind of content.
func MayBecome(from, to string) bool {
	return from == to || HoldsText(from) && HoldsText(to) || IsList(from) && IsList(to) || IsCell(from) && IsCell(to)
}

// mayBeLeaf reports whether a type of node may have a marker.
func mayBeLeaf(nodeType string) bool {
	return HoldsText(nodeType) || nodeType == Image || nodeType == HorizontalRule || nodeType == TableRow
}

// Attrs are the attributes of a node or a mark. In normal form each is present, as nil, a string, an int64 or an []int64.
type Attrs map[string]any

// attribute declares one attribute.
type attribute struct {
	name     string
	fallback any
	phrase   string                // completes "must be"
	clean    func(any) (any, bool) // converts a value that was decoded from JSON or CBOR, or is in normal form
}

// attributes returns those of a type of node or mark.
func attributes(of string) []attribute {
	switch of {
	case Heading:
		return []attribute{integer("level", int64(1), 1, 6)}
	case CodeBlock:
		return []attribute{text("language", nil, 100)}
	case OrderedList:
		return []attribute{integer("start", int64(1), -1e9, 1e9), text("type", nil, 100)}
	case TableCell, TableHeader:
		return []attribute{
			integer("colspan", int64(1), 1, 1000), integer("rowspan", int64(1), 1, 1000),
			{"colwidth", nil, "a list of 1 to 1000 integers from 0 to 65535", widths}, text("align", nil, 100),
		}
	case Image:
		return []attribute{
			{"src", nil, `"sha256:" and 64 lowercase hexadecimal digits`, imageHash}, text("alt", nil, 2000), text("title", nil, 1000),
			integer("width", nil, 0, 1e6), integer("height", nil, 0, 1e6),
		}
	case Link:
		return []attribute{
			text("href", nil, 2048), text("target", "_blank", 200), text("rel", "noopener noreferrer nofollow", 200),
			text("class", nil, 200), text("title", nil, 1000),
		}
	}
	return nil
}

// text declares an attribute that is a text or null.
func text(name string, fallback any, most int) attribute {
	return attribute{name, fallback, fmt.Sprintf("a text of at most %d bytes", most), func(v any) (any, bool) {
		s, ok := v.(string)
		return v, v == nil || ok && len(s) <= most
	}}
}

func integer(name string, fallback any, lo, hi int64) attribute {
	return attribute{name, fallback, fmt.Sprintf("an integer from %d to %d", lo, hi), func(v any) (any, bool) {
		if v == nil {
			return fallback, true
		}
		return asInteger(v, lo, hi)
	}}
}

func asInteger(v any, lo, hi int64) (int64, bool) {
	var n int64
	switch v := v.(type) {
	case int64:
		n = v
	case uint64:
		n = int64(min(v, uint64(hi)+1))
	case json.Number:
		var err error
		if n, err = v.Int64(); err != nil {
			return 0, false
		}
	default:
		return 0, false
	}
	return n, lo <= n && n <= hi
}

func widths(v any) (any, bool) {
	items, ok := v.([]any)
	if !ok || len(items) == 0 || len(items) > 1000 {
		return nil, v == nil
	}
	all := make([]int64, len(items))
	for i, item := range items {
		if all[i], ok = asInteger(item, 0, 65535); !ok {
			return nil, false
		}
	}
	return all, true
}

func imageHash(v any) (any, bool) {
	s, _ := v.(string)
	digits, ok := strings.CutPrefix(s, "sha256:")
	return v, v == nil || ok && len(digits) == 64 && strings.Trim(digits, "0123456789abcdef") == ""
}

// CleanAttrs returns attributes in normal form. An invalid one gets its default, and an unknown one is dropped; the error
// names one of those.
func CleanAttrs(of string, given Attrs) (attrs Attrs, err error) {
	declared := attributes(of)
	if len(declared) > 0 {
		attrs = make(Attrs, len(declared))
	}
	for _, a := range declared {
		attrs[a.name] = a.fallback
		if v, has := given[a.name]; !has {
			continue
		} else if v, ok := a.clean(v); ok {
			attrs[a.name] = v
		} else {
			err = fmt.Errorf("the attribute %s of %s must be %s", a.name, of, a.phrase)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if _, known := attrs[name]; !known {
			return attrs, fmt.Errorf("%s has no attribute %.40q", of, name)
		}
	}
	return attrs, err
}

// withoutDefaults returns the attributes in normal form that must be stored.
func withoutDefaults(of string, attrs Attrs) Attrs {
	stored := Attrs{}
	for _, a := range attributes(of) {
		if v, has := attrs[a.name]; has && v != a.fallback { // no fallback is a list, so the comparison cannot panic
			stored[a.name] = v
		}
	}
	return stored
}
