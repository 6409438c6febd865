package editor

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
)

// given is a node or a mark in the JSON of a request.
type given struct {
	Type, Text     string
	Attrs          map[string]any
	Content, Marks []given
}

// content is what the JSON of a request must become.
type content struct {
	leaves     []leaf
	blocks     int
	maxNesting int
	invalid    bool
}

// parseContent reads a doc, or one block, that goes at the end of a path. why says why it must be refused.
func parseContent(s *apps.Scene, text string, path []block, needsDoc bool) (leaves []leaf, why string) {
	root, ok := decodeGiven(text)
	if !ok || needsDoc && root.Type != "doc" {
		return nil, "its content is no ProseMirror JSON"
	}
	c := content{maxNesting: nestingIn(s)}
	if hasChanges(s) && among(root.Type, "bulletList orderedList") && among(containerOf(path), "bulletList orderedList") {
		_, valid := typed(root.Type, root.attrs())
		c.invalid = !valid || root.Text != "" || len(root.Marks) > 0
		c.addAll(root.Type, root.Content, path)
	} else if root.Type != "doc" {
		c.add(root, path)
	} else {
		c.invalid = root.Text != "" || len(root.Marks)+len(root.Attrs) > 0 ||
			slices.ContainsFunc(root.Content, func(n given) bool { return !allows("doc", n.Type) })
		c.addAll("doc", root.Content, path)
	}
	if c.invalid || len(c.leaves) == 0 || c.weight() > maxWeight {
		return nil, "its content breaks the schema or a limit"
	}
	return c.leaves, ""
}

func decodeGiven(text string) (root given, ok bool) {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.DisallowUnknownFields()
	ok = json.Valid([]byte(text)) && decoder.Decode(&root) == nil
	return root, ok
}

// parseChain reads blocks of which each holds only the next.
func parseChain(text string) (chain []block, ok bool) {
	for n, ok := decodeGiven(text); ok && len(chain) < 20; n = n.Content[0] {
		node, valid := typed(n.Type, n.attrs())
		chain = append(chain, block{kind: n.Type, node: node, token: new(bool)})
		if !valid || n.Text != "" || len(n.Marks) > 0 || len(n.Content) > 1 {
			break
		}
		if len(n.Content) == 0 {
			return chain, true
		}
	}
	return nil, false
}

const maxWeight = 220

func (c *content) weight() int {
	ranges := 0
	for _, l := range c.leaves {
		previous := map[string]bool{}
		for _, x := range l.chars {
			current := map[string]bool{}
			for _, m := range l.shownMarks(x) {
				key := string(apps.EncodeView(m))
				if current[key] = true; !previous[key] {
					ranges++
				}
			}
			previous = current
		}
	}
	return 4*c.blocks + 2*ranges
}

// attrs converts a node's attributes to CBOR. JSON has one type for integers and other numbers.
func (n given) attrs() apps.Values {
	var convert func(v any) any
	convert = func(v any) any {
		switch v := v.(type) {
		case float64:
			if v > -1e15 && v < 1e15 && v == float64(int64(v)) {
				return int64(v)
			}
		case []any:
			for i := range v {
				v[i] = convert(v[i])
			}
		}
		return v
	}
	attrs := apps.Values{}
	for _, name := range slices.Sorted(maps.Keys(n.Attrs)) {
		attrs[name] = apps.EncodeView(convert(n.Attrs[name]))
	}
	return attrs
}

// addAll adds the children of a container, after the empty paragraph that it may need.
func (c *content) addAll(container string, children []given, path []block) {
	start := len(c.leaves)
	for _, child := range children {
		c.add(child, path)
	}
	paragraph := leaf{block: newBlock(apps.ID{}, "paragraph", nil), path: path}
	empty := len(c.leaves) == start
	if empty && allows(container, "paragraph") ||
		!empty && container == "listItem" && (c.leaves[start].kind != "paragraph" || len(c.leaves[start].path) > len(path)) {
		c.leaves = slices.Insert(c.leaves, start, paragraph)
		c.invalid = c.invalid || !allows(containerOf(path), "paragraph") || len(path) > c.maxNesting
		c.blocks++
	}
}

func containerOf(path []block) string {
	if len(path) == 0 {
		return "doc"
	}
	return path[len(path)-1].kind
}

func (c *content) add(n given, path []block) {
	node, valid := typed(n.Type, n.attrs())
	fits := allows(containerOf(path), n.Type) && len(path) <= c.maxNesting
	c.invalid = c.invalid || !valid || !fits || n.Text != "" || len(n.Marks) > 0
	if c.invalid {
		return
	}
	l, start := leaf{block: block{kind: n.Type, node: node, token: new(bool)}, path: path}, len(c.leaves)
	if isTextBlock(n.Type) {
		for _, child := range n.Content {
			l.chars = append(l.chars, c.inline(child)...)
		}
	} else {
		c.addAll(n.Type, n.Content, append(slices.Clone(path), l.block))
	}
	if len(c.leaves) == start && isLeaf(n.Type) {
		c.leaves = append(c.leaves, l)
	}
	if len(c.leaves) > start {
		c.blocks++
	}
}

func (c *content) inline(n given) []char {
	marks := map[string]apps.Object{}
	for _, m := range n.Marks {
		mark, valid := typed(m.Type, m.attrs())
		c.invalid = c.invalid || !valid || marks[m.Type] != nil || !slices.Contains(markNames(), m.Type)
		marks[m.Type] = mark
	}
	if c.invalid = c.invalid || len(n.Content)+len(n.Attrs) > 0; n.Type == "hardBreak" && n.Text == "" {
		return charsOf("\n", marks)
	}
	c.invalid = c.invalid || n.Type != "text"
	return charsOf(n.Text, marks)
}

// charsOf returns the characters that a text must become.
func charsOf(text string, marks map[string]apps.Object) (chars []char) {
	for _, value := range text {
		if value>>8 == 0xF00 {
			value = '\uFFFD'
		}
		chars = append(chars, char{value: value, marks: marks})
	}
	return chars
}
