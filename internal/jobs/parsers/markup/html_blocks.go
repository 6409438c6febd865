package markup

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

func (p *page) addCode(f *flow.Flow, n *html.Node, _ flow.Style) {
	var language string
	if n.FirstChild != nil {
		_, language, _ = strings.Cut(textOf(n.FirstChild, "class"), "language-")
		language, _, _ = strings.Cut(language, " ")
	}
	f.Code(string(p.appendCode(nil, n)), language)
}

// appendCode appends the text in an element with all its white space. A block of code can hold nothing else.
func (p *page) appendCode(text []byte, parent *html.Node) []byte {
	for n := parent.FirstChild; n != nil; n = n.NextSibling {
		switch {
		case n.Type == html.TextNode && p.admits(parent, n.Data):
			text = append(text, n.Data...)
		case p.shows(n):
			text = p.appendCodeElement(text, n)
		case n.Type == html.TextNode, p.current.takesRoom():
			text = append(text, ' ')
		}
	}
	return text
}

func (p *page) appendCodeElement(text []byte, n *html.Node) []byte {
	switch script := p.scriptOf(n); {
	case n.DataAtom == atom.Br:
		return append(text, '\n')
	case n.DataAtom == atom.Math:
		return append(text, " "+p.equationOf(n)+" "...)
	case script != flow.Baseline:
		return append(text, p.Scripted(0, string(p.appendCode(nil, n)), script)...)
	case isInline(n.DataAtom):
		return p.appendCode(text, n)
	case n.DataAtom != atom.Div && n.DataAtom != atom.P:
		p.Note("in preformatted text, elements such as images and tables were reduced to their text")
	}
	return onNewLine(p.appendCode(onNewLine(text), n))
}

func onNewLine(text []byte) []byte {
	if len(text) > 0 && text[len(text)-1] != '\n' {
		return append(text, '\n')
	}
	return text
}

// leadingNumber parses an attribute as browsers do, which ignore what follows the digits.
func leadingNumber(n *html.Node, key string) (value int, valid bool) {
	text := textOf(n, key)
	digits := strings.TrimLeft(text, "+-")
	rest := strings.TrimLeft(digits, "0123456789")
	return number(text[:len(text)-len(rest)]), len(rest) < len(digits)
}

// markerOf changes a marker to the kind that an element's attribute type or its style gives it. p.current must be its
// appearance.
func (p *page) markerOf(n *html.Node, m flow.Marker) flow.Marker {
	switch kind := textOf(n, "type"); kind {
	case "a", "A", "i", "I", "1":
		m.Ordered = true
		m.Type = strings.TrimPrefix(kind, "1")
	}
	for word := range strings.FieldsSeq(p.current.values[listStyle]) {
		switch word {
		case "decimal", "decimal-leading-zero":
			m.Ordered, m.Type = true, ""
		case "lower-alpha", "lower-latin":
			m.Ordered, m.Type = true, "a"
		case "upper-alpha", "upper-latin":
			m.Ordered, m.Type = true, "A"
		case "lower-roman":
			m.Ordered, m.Type = true, "i"
		case "upper-roman":
			m.Ordered, m.Type = true, "I"
		case "none": // word processors export lists so, and generate the numbers
			m.Ordered = m.Ordered && p.sheet.hasCounters
		case "disc", "circle", "square":
			m.Ordered = false
		case "inside", "outside", "inherit":
		default:
			if strings.ContainsAny(word[:1], `"'`) {
				p.Note(noteRules)
			} else if m.Ordered {
				p.Note(noteDigits)
			}
		}
	}
	return m
}

// itemsOf appends the nodes in a list. It enters the wrappers that some pages put around items.
func (p *page) itemsOf(nodes []*html.Node, list *html.Node) []*html.Node {
	for n := list.FirstChild; n != nil; n = n.NextSibling {
		first := n.FirstChild
		for first != nil && (first.Type != html.ElementNode || isGenerated(first)) {
			first = first.NextSibling
		}
		isWrapper := first != nil && first.DataAtom == atom.Li && (isInline(n.DataAtom) || n.DataAtom == atom.Div || n.DataAtom == 0)
		if !isWrapper {
			nodes = append(nodes, n)
		} else if p.shows(n) {
			nodes = p.itemsOf(nodes, n)
		}
	}
	return nodes
}

// listItems returns the nodes in a list, and the item that each of them begins, or nil.
func (p *page) listItems(list *html.Node) (nodes []*html.Node, items []*flow.Item) {
	kind := p.markerOf(list, flow.Marker{Ordered: list.DataAtom == atom.Ol})
	nodes = p.itemsOf(nil, list)
	items = make([]*flow.Item, len(nodes))
	count := 0
	for i, n := range nodes {
		if n.DataAtom == atom.Li && p.shows(n) {
			items[i] = p.NewItem(p.markerOf(n, kind))
			count++
		}
	}
	next, step := 1, 1
	if has(list, "reversed") {
		next, step = count, -1
	}
	start, valid := leadingNumber(list, "start")
	if valid {
		next = start
	}
	for i, item := range items {
		if item == nil {
			continue
		}
		value, valid := leadingNumber(nodes[i], "value")
		if valid {
			next = value
		}
		item.Number = next
		next += step
	}
	return nodes, items
}

// addList gives whatever is not an item, such as a list directly in a list, to the item before it.
func (p *page) addList(f *flow.Flow, list *html.Node, style flow.Style) {
	nodes, items := p.listItems(list)
	current := f
	f.End()
	for i, n := range nodes {
		if items[i] != nil {
			current = items[i].Flow
		}
		p.addNode(current, n, style)
	}
	f.End()
	f.List(slices.DeleteFunc(items, func(item *flow.Item) bool { return item == nil }))
}

// groupsOf returns the parts of a table in the order in which they are shown, with the captions first. The parser has
// moved everything else into groups of rows, or out.
func groupsOf(table *html.Node) []*html.Node {
	rank := func(n *html.Node) int {
		switch n.DataAtom {
		case atom.Caption:
			return -2
		case atom.Thead:
			return -1
		case atom.Tfoot:
			return 1
		}
		return 0
	}
	return slices.SortedStableFunc(table.ChildNodes(), func(a, b *html.Node) int { return cmp.Compare(rank(a), rank(b)) })
}

func (p *page) addTable(f *flow.Flow, table *html.Node, style flow.Style) {
	var rows [][]*flow.Cell
	for _, group := range groupsOf(table) {
		if group.DataAtom == atom.Caption {
			p.addNode(f, group, style)
		} else if p.shows(group) {
			rows = append(rows, p.rowsOf(group, p.current.style(style))...)
		}
	}
	f.Table(rows)
}

// rowsOf converts a group of rows. No cell reaches beyond its group, and one with a rowspan of 0 reaches its end.
func (p *page) rowsOf(group *html.Node, style flow.Style) (rows [][]*flow.Cell) {
	for row := group.FirstChild; row != nil; row = row.NextSibling {
		if row.DataAtom == atom.Tr && p.shows(row) {
			rows = append(rows, p.cellsOf(row, p.current.style(style)))
		}
	}
	for i, row := range rows {
		for _, c := range row {
			c.Rows = min(cmp.Or(c.Rows, len(rows)), len(rows)-i)
		}
	}
	return rows
}

func (p *page) cellsOf(row *html.Node, style flow.Style) (cells []*flow.Cell) {
	for n := row.FirstChild; n != nil; n = n.NextSibling {
		c := p.newCell(n)
		if c != nil {
			p.addNode(c.Flow, n, style)
			cells = append(cells, c)
		}
	}
	return cells
}

// newCell returns the cell for a node, or nil if that takes no place in its row. An invisible one does.
func (p *page) newCell(n *html.Node) *flow.Cell {
	if n.DataAtom != atom.Td && n.DataAtom != atom.Th || !p.shows(n) && p.current.hidden && p.current.values[visibility] != "hidden" {
		return nil
	}
	c := p.NewCell()
	c.Header = n.DataAtom == atom.Th
	c.Columns, _ = leadingNumber(n, "colspan")
	rows, valid := leadingNumber(n, "rowspan")
	c.Rows = rows
	if !valid {
		c.Rows = 1
	}
	return c
}
