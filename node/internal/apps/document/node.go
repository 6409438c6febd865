package document

import (
	"maps"
	"slices"
	"strings"
)

// Node is a node of ProseMirror JSON. It encodes to CBOR under the same names.
type Node struct {
	Type    string `json:"type"`
	Attrs   Attrs  `json:"attrs,omitempty"`
	Content []Node `json:"content,omitempty"`
	Marks   []Mark `json:"marks,omitempty"`
	Text    string `json:"text,omitempty"`
}

// Mark is a mark of an inline node.
type Mark struct {
	Type  string `json:"type"`
	Attrs Attrs  `json:"attrs,omitempty"`
}

func (m Mark) equal(other Mark) bool { return m.Type == other.Type && maps.Equal(m.Attrs, other.Attrs) }

// PlainText returns the text of a node's inline content, with a newline for each hard break.
func (n Node) PlainText() string {
	var b strings.Builder
	for _, child := range n.Content {
		b.WriteString(child.characters())
	}
	return b.String()
}

// characters returns what an inline node stores in the body.
func (n Node) characters() string {
	if n.Type == HardBreak {
		return "\n"
	}
	return n.Text
}

// HasText reports whether a node or one in it has characters.
func (n Node) HasText() bool {
	return n.characters() != "" || slices.ContainsFunc(n.Content, Node.HasText)
}

// NewBlock returns a block with default attributes.
func NewBlock(nodeType string, content ...Node) Node {
	return Node{Type: nodeType, Attrs: decodeAttrs(nodeType, nil), Content: content}
}

// NewParagraph returns a paragraph with a plain text.
func NewParagraph(text string) Node {
	return Node{Type: Paragraph, Content: inline(Paragraph, []span{{text: Plain(text)}})}
}

// Nesting returns the number of containers on the longest path from a node to a leaf, including the node.
func (n Node) Nesting() (most int) {
	if mayBeLeaf(n.Type) && (n.Type != TableRow || len(n.Content) == 0) {
		return 0
	}
	for _, child := range n.Content {
		most = max(most, child.Nesting())
	}
	return most + 1
}

// span is a piece of text with marks, which are in the order of MarkTypes.
type span struct {
	text  string
	marks []Mark
}

func (s span) equal(other span) bool {
	return s.text == other.text && slices.EqualFunc(s.marks, other.marks, Mark.equal)
}

// inline returns the content of a text block as TipTap has it: a code block has no marks, the mark code hides the others,
// neighbours with equal marks are one node, and outside a code block a newline is a hard break.
func inline(blockType string, spans []span) (content []Node) {
	var pending strings.Builder
	var marks []Mark
	flush := func() {
		if pending.Len() > 0 {
			content = append(content, Node{Type: Text, Marks: marks, Text: pending.String()})
			pending.Reset()
		}
	}
	for _, s := range spans {
		if blockType == CodeBlock {
			pending.WriteString(s.text)
			continue
		}
		if i := slices.IndexFunc(s.marks, func(m Mark) bool { return m.Type == Code }); i >= 0 {
			s.marks = s.marks[i : i+1]
		}
		if s.text != "" && !slices.EqualFunc(marks, s.marks, Mark.equal) {
			flush()
			marks = s.marks
		}
		for line := range strings.Lines(s.text) {
			line, broken := strings.CutSuffix(line, "\n")
			if pending.WriteString(line); broken {
				flush()
				content = append(content, Node{Type: HardBreak, Marks: marks})
			}
		}
	}
	flush()
	return content
}

// filled returns a container's content with the empty paragraph that the schema may require at its start.
func filled(container string, content []Node) []Node {
	if len(content) == 0 && MayContain(container, Paragraph) || len(content) > 0 && needsFiller(container, content[0].Type) {
		return slices.Insert(content, 0, Node{Type: Paragraph})
	}
	return content
}

// needsFiller reports whether the schema requires a paragraph before the first block of a container.
func needsFiller(container, first string) bool { return container == ListItem && first != Paragraph }
