package document

import "slices"

// tableDepth is the number of containers that a table puts around its leaves.
const tableDepth = 3

// arranger turns a layout into a tree.
type arranger struct {
	reading
	*Tree
	opened  map[*element]bool // the wrappers that have been shown
	blockOf func(leaf *element) *Block
}

func arrange(r reading, blockOf func(leaf *element) *Block) *Tree {
	a := &arranger{r, newTree(r.Document, len(r.elements)), map[*element]bool{}, blockOf}
	entries := a.shownEntries(r.root)
	if len(entries) == 0 {
		entries = []*element{r.segments[0].own}
	}
	a.addFlow(a.Root, entries)
	return a.Tree
}

// shows reports whether an entry or a cell has a leaf that is shown.
func (a *arranger) shows(e *element) bool {
	switch {
	case e.deleted || IsCell(e.Type) && (e.column == nil || e.column.deletedBy != nil):
		return false
	case e.segment != nil:
		return a.showsLeaf(e)
	case e.Type == TableRow:
		return slices.ContainsFunc(e.cells, a.shows)
	}
	for entry := e.first; entry != nil; entry = entry.next {
		if a.shows(entry) {
			return true
		}
	}
	return false
}

func (a *arranger) shownEntries(owner *element) (entries []*element) {
	for e := owner.first; e != nil; e = e.next {
		if a.shows(e) {
			entries = append(entries, e)
		}
	}
	return entries
}

// openWrapper is a wrapper around the entry that was added last.
type openWrapper struct {
	*Block
	element *element
}

// addFlow adds entries to the root or a cell. Wrappers and tables that would be too deep are left out.
func (a *arranger) addFlow(flow *Block, entries []*element) {
	room := MaxNesting - flow.Depth - 1
	if room < tableDepth {
		entries = a.withoutTables(entries)
	}
	var open []openWrapper
	for _, e := range entries {
		path := e.wrappers()
		slices.Reverse(path)
		if e.Type == Table {
			path = path[:min(len(path), room-tableDepth)]
		}
		path = path[:min(len(path), room)]
		if len(path) > 0 && IsList(path[len(path)-1].Type) {
			path = path[:len(path)-1]
		}
		open = a.enter(flow, open, path, e)
		parent := openWrapper{Block: flow}
		if len(open) > 0 {
			parent = open[len(open)-1]
		}
		if e.Type == Table {
			a.addTable(a.adopt(parent.Block, &Block{ID: e.id, Stored: e.id, Type: Table}, e), e)
		} else {
			a.Leaves = append(a.Leaves, a.adopt(parent.Block, a.blockOf(e), e))
		}
	}
}

// withoutTables replaces tables with the leaves in their cells.
func (a *arranger) withoutTables(entries []*element) (leaves []*element) {
	for _, e := range entries {
		if e.Type != Table {
			leaves = append(leaves, e)
			continue
		}
		for _, row := range a.shownEntries(e) {
			for _, cell := range a.shownCells(row) {
				leaves = append(leaves, a.withoutTables(a.shownEntries(cell))...)
			}
		}
	}
	return leaves
}

// enter opens the wrappers of an entry. One that was closed before is shown again as a piece, and a piece of a list joins a
// neighbouring list of its type.
func (a *arranger) enter(flow *Block, open []openWrapper, path []*element, entry *element) []openWrapper {
	for depth, w := range path {
		if depth < len(open) && open[depth].element == w {
			continue
		}
		isPiece := a.opened[w]
		a.opened[w] = true
		if depth < len(open) && IsList(w.Type) && open[depth].Type == w.Type && (isPiece || open[depth].ID != open[depth].Stored) {
			open = append(open[:depth], openWrapper{open[depth].Block, w})
			continue
		}
		parent := flow
		if depth > 0 {
			parent = open[depth-1].Block
		}
		b := &Block{ID: w.id, Stored: w.id, Type: w.Type, Attrs: w.Attrs}
		if isPiece {
			b.ID = derivedID(w.id, entry.id)
		}
		open = append(open[:depth], openWrapper{a.adopt(parent, b, w), w})
	}
	return open[:len(path)]
}

// adopt appends the block of an element to a container in a flow.
func (a *arranger) adopt(parent, b *Block, e *element) *Block {
	stored := e.parent.resolved()
	b.StoredParent = stored.id
	b.Misplaced = (IsWrapper(stored.Type) || IsWrapper(parent.Type)) && stored.id != parent.ID
	return a.attach(parent, b)
}

// shownCells returns those of a row in the order of their columns.
func (a *arranger) shownCells(row *element) []*element {
	cells := slices.DeleteFunc(slices.Clone(row.cells), func(cell *element) bool { return !a.shows(cell) })
	columns := row.origin.columns
	slices.SortStableFunc(cells, func(x, y *element) int { return slices.Index(columns, x.column) - slices.Index(columns, y.column) })
	return cells
}

// addTable adds the rows of a table. Unless a cell spans several, each row gets a cell for each column that has one.
func (a *arranger) addTable(b *Block, table *element) {
	rows := a.shownEntries(table)
	cells, used := make([][]*element, len(rows)), map[*column]bool{}
	regular := true
	for i, row := range rows {
		cells[i] = a.shownCells(row)
		regular = regular && row.segment == nil
		for _, cell := range cells[i] {
			used[cell.column] = true
			regular = regular && cell.Attrs["colspan"] == int64(1) && cell.Attrs["rowspan"] == int64(1)
		}
	}
	columns := slices.DeleteFunc(slices.Clone(table.columns), func(c *column) bool { return !used[c] })
	for i := 0; regular && i < len(columns); i++ {
		b.Columns = append(b.Columns, columns[i].id)
	}
	for i, row := range rows {
		if row.segment != nil {
			a.Leaves = append(a.Leaves, a.attach(b, a.blockOf(row)))
			continue
		}
		a.addCells(a.attach(b, &Block{ID: row.id, Stored: row.id, Type: TableRow}), cells[i], columns, regular)
	}
}

// addCells adds the cells of a row. Those that users have put under one column concurrently are shown as one.
func (a *arranger) addCells(row *Block, cells []*element, columns []*column, padded bool) {
	placeholderType := TableHeader
	if slices.ContainsFunc(cells, func(cell *element) bool { return cell.Type == TableCell }) {
		placeholderType = TableCell
	}
	for _, c := range columns {
		var first *element
		var entries []*element
		for ; len(cells) > 0 && cells[0].column == c; cells = cells[1:] {
			if first == nil {
				first = cells[0]
			}
			entries = append(entries, a.shownEntries(cells[0])...)
		}
		if first != nil {
			a.addFlow(a.attach(row, &Block{ID: first.id, Stored: first.id, Type: first.Type, Attrs: first.Attrs, Column: c.id}), entries)
		} else if padded {
			cell := &Block{Type: placeholderType, Attrs: decodeAttrs(placeholderType, nil), Column: c.id, Placeholder: true}
			paragraph := &Block{Type: Paragraph, Placeholder: true}
			cell.ID, paragraph.ID = placeholderIDs(row.ID, c.id)
			a.Leaves = append(a.Leaves, a.attach(a.attach(row, cell), paragraph))
		}
	}
}
