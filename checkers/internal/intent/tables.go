package intent

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// table is what users have seen of one table. A user changes a column with a request for each row, so columns are checked
// only at the end.
type table struct {
	irregular bool   // it was first shown with spanning cells or rows of different lengths
	columns   [][]id // cells that a user saw in one column
	cells     map[id]bool
}

// hasColumns reports whether the view comes from a node release in which columns have identities.
func (x *inspection) hasColumns() bool { return truth.SchemaIn(&x.truth.Hosts[x.host-1], x.life) >= 5 }

// checkRectangles checks the tables of such a release, which are rectangular at all times.
func (x *inspection) checkRectangles() {
	for _, b := range x.blocks {
		switch {
		case b.kind != "table" || !x.hasColumns():
		case x.spanning[b.id]: // none of its rows gets placeholders, so concurrent edits may leave any of them short
			x.props.rectangularTables.Skip("the table has spanning cells")
		default:
			x.checkRectangle(x.grid(b.id))
		}
	}
}

func (x *inspection) checkRectangle(grid [][]id) {
	var lengths []int
	for _, row := range grid {
		lengths = append(lengths, len(row))
	}
	x.props.rectangularTables.Check()
	if !isRectangular(grid) && !slices.Contains(lengths, 0) { // a row without cells is covered by those above
		x.fail(x.props.rectangularTables, nil, "shows a table whose rows have %v cells", lengths)
	}
}

// learnColumns notes which cells of a table have been shown one above the other.
func (d *document) learnColumns(grid [][]id) {
	for _, row := range grid {
		for k := range min(len(row), len(grid[0])) {
			d.columns.join(row[k], grid[0][k])
		}
	}
}

// learnTables notes the columns of each table of which the view is the first to show some cell.
func (x *inspection) learnTables() {
	d := x.document
	for _, b := range x.blocks {
		if b.kind != "table" {
			continue
		}
		grid := x.grid(b.id)
		t := d.tables[b.id]
		if t == nil {
			t = &table{irregular: !isRectangular(grid), cells: map[id]bool{}}
			d.tables[b.id] = t
		}
		t.irregular = t.irregular || len(x.spanning) > 0
		hasNewCell := false
		for _, cell := range slices.Concat(grid...) {
			hasNewCell = hasNewCell || !t.cells[cell]
			t.cells[cell] = true
		}
		if hasNewCell && isRectangular(grid) && !x.showsInsertedCell(grid) {
			t.addColumns(grid)
		}
	}
}

// showsInsertedCell reports whether a grid has a cell whose column the node may not know: one that was not created with its row,
// nor with its column.
func (x *inspection) showsInsertedCell(grid [][]id) bool {
	return slices.ContainsFunc(slices.Concat(grid...), func(cell id) bool {
		creator := x.document.creator(cell)
		isKnown := x.hasColumns() && (x.view.find(cell).placeholder || creator != nil && creator.op != "insert")
		return !isKnown && creator != x.document.creator(x.view.find(cell).parent)
	})
}

func (t *table) addColumns(grid [][]id) {
	for k := range grid[0] {
		var column []id
		for _, row := range grid {
			column = append(column, row[k])
		}
		t.columns = append(t.columns, column)
	}
}

// checkTables checks the tables of a final view.
func (x *inspection) checkTables() {
	for _, b := range x.blocks {
		t := x.document.tables[b.id]
		switch {
		case t == nil || x.rightsChanged[x.document.space]:
		case t.irregular || (!x.hasColumns() || x.document.hasInsertedCell()) && !x.document.changedOnlyWholeLines(b.id):
			x.props.cellsUnderColumns.Skip(skipRagged)
		default:
			x.checkTable(t, x.grid(b.id))
		}
	}
}

func (x *inspection) checkTable(t *table, grid [][]id) {
	position := map[id]int{}
	for _, row := range grid {
		for k, cell := range row {
			position[cell] = k + 1
		}
	}
	if !x.hasColumns() {
		x.checkRectangle(grid)
	}
	for _, column := range t.columns {
		var positions []int
		for _, cell := range column {
			if position[cell] > 0 {
				positions = append(positions, position[cell])
			}
		}
		x.props.cellsUnderColumns.Check()
		if len(slices.Compact(slices.Clone(positions))) > 1 {
			x.fail(x.props.cellsUnderColumns, x.document.changesOfStructure(), "shows the cells of one column at the positions %v of their rows", positions)
		}
	}
}

// hasInsertedCell reports whether a user has asked to insert a single cell.
func (d *document) hasInsertedCell() bool {
	return slices.ContainsFunc(d.edits, func(e *edit) bool {
		return e.op == "insert" && !e.denied && isCell(parseContent(e.fields.Text("content")).Type)
	})
}

// changedOnlyWholeLines reports whether each user's edits of a table inserted or deleted whole rows and whole columns, as
// that user last saw the table. It is false if one is in doubt, or deleted content that a cell or a row may need.
func (d *document) changedOnlyWholeLines(table id) bool {
	pending := map[sim.HostID]*columnChange{}
	for _, e := range d.edits {
		if e.denied || e.op != "insert" && e.op != "delete" || e.block == (id{}) || e.block == table {
			continue
		}
		if d.shown[e.block] && !d.mayContain(table, func(b id) bool { return b == e.block }) {
			continue
		}
		sawBlock := e.seen != nil && e.seen.find(e.block) != nil
		isAcceptedEdit := e.proposal == nil && e.acceptedAt != 0
		if !sawBlock || !isAcceptedEdit || e.deletesSeveral() {
			return false
		}
		b, grid := e.seen.find(e.block), e.seen.grid(table)
		isRow := b.parent == table
		isCell := !isRow && e.seen.find(b.parent) != nil && e.seen.find(b.parent).parent == table
		switch {
		case isRow && e.op == "insert":
			row := parseContent(e.fields.Text("content"))
			if pending[e.host] != nil || row.Type != "tableRow" || !isRectangular(grid) || len(row.Content) != len(grid[0]) {
				return false
			}
		case isCell:
			if pending[e.host] == nil {
				pending[e.host] = newColumnChange(e, grid)
			}
			if !pending[e.host].take(e) {
				return false
			}
			if len(pending[e.host].cells) == 0 {
				delete(pending, e.host)
			}
		case !isRow && e.op == "delete":
			return false
		}
	}
	return len(pending) == 0
}

// columnChange is the insertion or deletion of a column, of which a user has made some of the requests.
type columnChange struct {
	op     string
	before bool
	cells  []id // that the remaining requests must name
}

// newColumnChange returns the change that begins with an edit. If the grid is ragged, no edit continues it.
func newColumnChange(e *edit, grid [][]id) *columnChange {
	c := &columnChange{op: e.op, before: e.fields.Bool("before")}
	for _, row := range grid {
		k := slices.Index(row, e.block)
		for i := 0; k >= 0 && isRectangular(grid) && i < len(grid); i++ {
			c.cells = append(c.cells, grid[i][k])
		}
	}
	return c
}

// take reports whether an edit continues the change.
func (c *columnChange) take(e *edit) bool {
	i := slices.Index(c.cells, e.block)
	if i < 0 || e.op != c.op || e.fields.Bool("before") != c.before {
		return false
	}
	c.cells = slices.Delete(c.cells, i, i+1)
	return true
}
