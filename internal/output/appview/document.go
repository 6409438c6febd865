package appview

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// Node is a node of a document. Its type and marks are ProseMirror's; the renderers show an unknown one as its content.
type Node struct {
	Type     string
	Text     string // of a text, or the description of an image
	Address  string // of a link or an image. It is shown, never followed
	Level    int    // of a heading, 1 to 6
	Start    int    // of an ordered list
	Counting string // of an ordered list: a, A, i or I, or empty for digits
	Marks    []string
	Columns  int // that a cell spans
	Rows     int
	Children []Node
}

// maxNodes limits the nodes of a document that a page shows.
const maxNodes = 20000

// maxStart is the editor's limit on the first number of a list.
const maxStart = 1_000_000_000

// documentOf converts ProseMirror JSON.
func documentOf(content Value) *Node {
	budget := maxNodes
	var convert func(v Value, depth int) Node
	convert = func(v Value, depth int) Node {
		attrs := v.get("attrs")
		within := func(key string, most int64) int { return int(min(max(attrs.int(key), 1), most)) }
		n := Node{
			Type: v.text("type"), Text: cmp.Or(v.text("text"), attrs.text("alt"), attrs.text("label"), attrs.text("title")),
			Address: attrs.text("src"), Level: within("level", 6), Columns: within("colspan", 64), Rows: within("rowspan", 64),
		}
		n.Start = 1
		if attrs.get("start").v != nil {
			n.Start = int(min(max(attrs.int("start"), -maxStart), maxStart))
		}
		if slices.Contains([]string{"a", "A", "i", "I"}, attrs.text("type")) {
			n.Counting = attrs.text("type")
		}
		for _, mark := range first(v.list("marks")) {
			n.Marks = append(n.Marks, markClass(mark.text("type")))
			n.Address = cmp.Or(n.Address, mark.get("attrs").text("href"))
		}
		n.Address = clip(n.Address, maxTitle)
		for _, child := range v.list("content") {
			if budget--; budget < 0 || depth >= maxDepth {
				n.Children = append(n.Children, Node{Type: "text", Text: "…"})
				break
			}
			n.Children = append(n.Children, convert(child, depth+1))
		}
		return n
	}
	root := convert(content, 0)
	return &root
}

// markClass returns the class of apps.css for a mark. A user's text never becomes the name of a class.
func markClass(mark string) string {
	switch mark {
	case "bold", "italic", "underline", "strike", "code", "link":
		return "mark-" + mark
	}
	return "mark-other"
}

// highlight marks a quotation in the first block that has a text. Views give comments no offsets, so it takes the first match.
func (n *Node) highlight(block, quote string) (found bool) {
	text := ""
	for i := range n.Children {
		child := &n.Children[i]
		if child.highlight(block, quote) {
			return true
		}
		if text += child.Text; child.Type == "hardBreak" {
			text += "\n"
		}
	}
	quote, _, _ = strings.Cut(quote, "\n")
	from := strings.Index(text, quote)
	if text != block || quote == "" || from < 0 {
		return false
	}
	var pieces []Node
	for _, child := range n.Children {
		start, end := min(max(from, 0), len(child.Text)), min(max(from+len(quote), 0), len(child.Text))
		if from -= len(child.Text); child.Type == "hardBreak" {
			from--
		}
		if child.Type != "text" || start == end {
			pieces = append(pieces, child)
			continue
		}
		before, marked, after := child, child, child
		before.Text, marked.Text, after.Text = child.Text[:start], child.Text[start:end], child.Text[end:]
		marked.Marks = append(slices.Clone(child.Marks), "mark-comment")
		pieces = append(pieces, slices.DeleteFunc([]Node{before, marked, after}, func(piece Node) bool { return piece.Text == "" })...)
	}
	n.Children = pieces
	return true
}

// plainText returns the text of a node and of all below it.
func (n Node) plainText() string {
	switch n.Type {
	case "hardBreak":
		return "\n"
	case "image":
		return "[" + joined("image", n.Text, n.Address) + "]"
	}
	var b strings.Builder
	b.WriteString(n.Text)
	for i, child := range n.Children {
		if i > 0 && child.Type == "paragraph" {
			b.WriteString(" ")
		}
		b.WriteString(child.plainText())
		if child.Type == "text" && child.Address != "" && (i+1 == len(n.Children) || n.Children[i+1].Address != child.Address) {
			b.WriteString(" <" + child.Address + ">") // at the end of a link
		}
	}
	return b.String()
}

// node writes a document in the manner of Markdown. The prefix begins its first line.
func (w textWriter) node(n Node, prefix string) {
	indent := strings.Repeat(" ", len(prefix))
	switch n.Type {
	case "heading":
		w.line("")
		w.wrap(prefix+strings.Repeat("#", n.Level)+" ", n.plainText())
	case "paragraph", "text", "image":
		w.wrap(prefix, n.plainText())
	case "codeBlock":
		w.wrap(prefix+"    ", n.plainText())
	case "horizontalRule":
		w.line(prefix + "---")
	case "table":
		var rows [][]Span
		for _, row := range n.Children {
			var cells []Span
			for _, cell := range row.Children {
				cells = append(cells, plain("| "+cell.plainText()))
			}
			rows = append(rows, cells)
		}
		w.table(rows, indent)
	default:
		if n.Text != "" {
			w.wrap(prefix, n.Text)
		}
		for i, child := range n.Children {
			label := ingest.Attrs{Type: n.Counting}.Label(n.Start + i)
			w.node(child, prefix+map[string]string{"bulletList": "- ", "orderedList": label + ". ", "blockquote": "> "}[n.Type])
			prefix = indent
		}
	}
}
