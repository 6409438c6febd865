package document

import "unicode/utf8"

// Entry is one vertex in the listing of a document.
type Entry struct {
	Vertex string       `json:"vertex"` // Document, Section or Block
	Parent int          `json:"parent"` // the index of the entry to which its block_of leads; -1 for the document
	Type   string       `json:"type"`
	Attrs  Attrs        `json:"attrs,omitempty"` // without defaults, as they are stored
	Text   string       `json:"text,omitempty"`
	Marks  []ListedMark `json:"marks,omitempty"`
}

// ListedMark is a mark on the characters From up to To of an entry's text.
type ListedMark struct {
	From  int    `json:"from"`
	To    int    `json:"to"`
	Type  string `json:"type"`
	Attrs Attrs  `json:"attrs,omitempty"`
}

// List returns the vertices that a Writer creates for a document in normal form, in the order of their creation. It needs
// no node, and has no ids, so it is the same for every import of the content. For a document in a graph, pass the Node of
// its Root.
func List(content Node) []Entry { return list(nil, content, -1) }

func list(entries []Entry, n Node, parent int) []Entry {
	e := Entry{Vertex: BlockType, Parent: parent, Type: n.Type, Attrs: withoutDefaults(n.Type, n.Attrs)}
	switch n.Type {
	case Doc:
		e.Vertex = DocumentType
	case Heading:
		e.Vertex = SectionType
	}
	if HoldsText(n.Type) {
		e.Text, e.Marks = n.PlainText(), listMarks(n.Content)
		return append(entries, e)
	}
	parent, entries = len(entries), append(entries, e)
	for _, child := range n.Content {
		entries = list(entries, child, parent)
	}
	return entries
}

func listMarks(content []Node) (marks []ListedMark) {
	type open struct {
		Mark
		index int
	}
	latest, from := map[string]open{}, 0
	for _, n := range content {
		to := from + utf8.RuneCountInString(n.characters())
		for _, m := range n.Marks {
			if o := latest[m.Type]; o.equal(m) && marks[o.index].To == from {
				marks[o.index].To = to
				continue
			}
			latest[m.Type] = open{m, len(marks)}
			marks = append(marks, ListedMark{from, to, m.Type, withoutDefaults(m.Type, m.Attrs)})
		}
		from = to
	}
	return marks
}
