package document

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
)

// The limits of incoming JSON.
const (
	MaxJSON = 16 << 20 // bytes
	// MaxNesting is the most containers around a leaf: a list takes two, and a table three. A view of the deepest document
	// stays within 64 levels of CBOR.
	MaxNesting = 20
)

// NestingIn returns the most containers that a node of a schema shows around a leaf.
func NestingIn(schema uint64) int {
	if schema < ChangesSchema {
		return 10
	}
	return MaxNesting
}

// ErrLimit is wrapped by the errors for a document that is too large or too deep.
var ErrLimit = errors.New("beyond the limit")

// Parse reads a document in ProseMirror JSON and returns its normal form, which is what TipTap's getJSON returns for it.
// It refuses unknown types, keys and attributes, and a node where the schema has no place for it. It repairs what loses no
// text:
//   - Missing attributes get their defaults, and empty texts, lists and tables are dropped.
//   - An empty container, and a list item that starts with another node, get an empty paragraph.
//   - Inline content is arranged as described at inline, and passed through Plain.
func Parse(data []byte) (Node, error) {
	n, err := decodeJSON(data)
	if err != nil {
		return Node{}, err
	}
	return Normalize(n)
}

// Normalize is Parse for a document that is decoded already, and of any size.
func Normalize(n Node) (Node, error) {
	if n.Type != Doc {
		return Node{}, fmt.Errorf("the root must be a doc, but is a %.40s", n.Type)
	}
	return normalize(n, 0)
}

// ParseBlock is like Parse, but the root may also be any block.
func ParseBlock(data []byte) (Node, error) {
	n, err := decodeJSON(data)
	if err != nil {
		return Node{}, err
	}
	if n.Type == Doc {
		return normalize(n, 0)
	}
	if !slices.ContainsFunc([]string{Doc, BulletList, Table, TableRow}, func(p string) bool { return MayContain(p, n.Type) }) {
		return Node{}, fmt.Errorf("the root must be a doc or a block, but is a %.40q", n.Type)
	}
	n, err = normalize(n, 1)
	if err == nil && isEmptyGroup(n) {
		return Node{}, fmt.Errorf("a %s must have content", n.Type)
	}
	return n, err
}

// ParseChain reads blocks of which each holds only the next, and the last nothing. It returns them without their content.
func ParseChain(data []byte) (chain []Node, err error) {
	n, err := decodeJSON(data)
	for err == nil {
		if n.Text != "" || len(n.Marks) > 0 || len(n.Content) > 1 || len(chain) == MaxNesting {
			return nil, fmt.Errorf("a %.40q must have only a type, attributes and at most one container in it", n.Type)
		}
		n.Attrs, err = CleanAttrs(n.Type, n.Attrs)
		chain = append(chain, Node{Type: n.Type, Attrs: n.Attrs})
		if len(n.Content) == 0 {
			break
		}
		n = n.Content[0]
	}
	return chain, err
}

func decodeJSON(data []byte) (Node, error) {
	if len(data) > MaxJSON {
		return Node{}, fmt.Errorf("JSON of %d bytes is %w of %d", len(data), ErrLimit, MaxJSON)
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.DisallowUnknownFields()
	decoder.UseNumber()
	var n Node
	if err := decoder.Decode(&n); err != nil {
		return Node{}, fmt.Errorf("not ProseMirror JSON: %.200s", err)
	}
	if len(bytes.TrimSpace(data[decoder.InputOffset():])) > 0 {
		return Node{}, errors.New("not ProseMirror JSON: more follows the root")
	}
	return n, nil
}

// normalize returns the normal form of a block of a known type. The document's depth is 0.
func normalize(n Node, depth int) (_ Node, err error) {
	if depth > MaxNesting && !mayBeLeaf(n.Type) {
		return Node{}, fmt.Errorf("a %s is nested %w of %d containers", n.Type, ErrLimit, MaxNesting)
	}
	if n.Text != "" || len(n.Marks) > 0 {
		return Node{}, fmt.Errorf("a %s can have neither text nor marks; put them in a text node", n.Type)
	}
	if n.Attrs, err = CleanAttrs(n.Type, n.Attrs); err != nil {
		return Node{}, err
	}
	if HoldsText(n.Type) {
		spans := make([]span, len(n.Content))
		for i, child := range n.Content {
			if spans[i], err = parseInline(child); err != nil {
				return Node{}, fmt.Errorf("%s[%d]: %w", n.Type, i, err)
			}
		}
		n.Content = inline(n.Type, spans)
		return n, nil
	}
	var content []Node
	for i, child := range n.Content {
		if !MayContain(n.Type, child.Type) {
			return Node{}, fmt.Errorf("a %s cannot contain a %.40q", n.Type, child.Type)
		}
		if child, err = normalize(child, depth+1); err != nil {
			return Node{}, fmt.Errorf("%s[%d]: %w", n.Type, i, err)
		}
		if !isEmptyGroup(child) {
			content = append(content, child)
		}
	}
	n.Content = filled(n.Type, content)
	return n, nil
}

// isEmptyGroup reports whether a node in normal form is a list without items or a table without rows.
func isEmptyGroup(n Node) bool { return len(n.Content) == 0 && !mayBeLeaf(n.Type) }

func parseInline(n Node) (span, error) {
	if n.Type != Text && (n.Type != HardBreak || n.Text != "") || len(n.Content) > 0 || len(n.Attrs) > 0 {
		return span{}, fmt.Errorf("a %.40q must be a text or a hardBreak, without content or attributes", n.Type)
	}
	s := span{text: Plain(n.characters())}
	for _, markType := range MarkTypes() {
		if i := slices.IndexFunc(n.Marks, func(m Mark) bool { return m.Type == markType }); i >= 0 {
			attrs, err := CleanAttrs(markType, n.Marks[i].Attrs)
			if err != nil {
				return span{}, err
			}
			s.marks = append(s.marks, Mark{markType, attrs})
		}
	}
	if len(s.marks) < len(n.Marks) {
		return span{}, fmt.Errorf("marks must be distinct, and among %v", MarkTypes())
	}
	return s, nil
}
