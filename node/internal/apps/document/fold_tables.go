package document

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// column is a column of a table.
type column struct {
	id        op.Element // of the cell that began it
	table     *element
	cells     []*element
	deletedBy []op.ID
}

func (f *folder) addToColumn(c *column, cell *element) {
	set(f, &cell.column, c)
	set(f, &c.cells, append(c.cells, cell))
}

// tableOf returns the table of a cell.
func tableOf(cell *element) *element { return cell.origin.origin }

// sharesSlot reports whether two owners are the same, or cells that are shown as one.
func sharesSlot(a, b *element) bool {
	return a == b || a.column != nil && a.column == b.column && a.origin == b.origin
}

// isFilled reports whether a cell, or a table, has an entry that nobody removed.
func (e *element) isFilled() bool {
	for entry := e.first; entry != nil && !e.deleted; entry = entry.next {
		if !entry.isEmptied() {
			return true
		}
	}
	return false
}

// columnNamed returns a column of a table, or nil.
func (f *folder) columnNamed(id op.Element, table *element) *column {
	e := f.element(id)
	if e == nil || e.column == nil || e.column.table != table {
		return nil
	}
	return e.column
}

// assignColumns puts the current operation's new cells under the columns that a change names. A cell whose column is not
// known gets one when it is placed.
func (f *folder) assignColumns(c Change) {
	var added *column
	for i, id := range c.Blocks {
		cell := f.element(id)
		if cell == nil || !IsCell(cell.Type) || cell.column != nil || id.Op() != f.op {
			continue
		}
		named := c.To
		if c.Action == Align && i < len(c.Seen) {
			named = c.Seen[i]
		}
		anchor := f.columnNamed(named, tableOf(cell))
		switch {
		case anchor == nil:
		case c.Action == Align:
			f.addToColumn(anchor, cell)
		case c.Action == AddCell:
			f.addBeside(cell, anchor, c.Before)
		case added == nil:
			added = f.newColumn(cell, anchor, c.Before)
		default:
			f.addToColumn(added, cell)
		}
	}
}

// newColumn begins a column with a cell, beside another column or, if that is nil, as the first.
func (f *folder) newColumn(cell *element, anchor *column, before bool) *column {
	table := tableOf(cell)
	c := &column{id: cell.id, table: table}
	f.addToColumn(c, cell)
	at := slices.Index(table.columns, anchor)
	if !before {
		at++
	}
	set(f, &table.columns, slices.Insert(slices.Clip(table.columns), at, c))
	return c
}

// addBeside puts a cell under the column that its author saw beside another, if the row has no cell there, and otherwise
// under a new one.
func (f *folder) addBeside(cell *element, anchor *column, before bool) {
	columns := tableOf(cell).columns
	step := 1
	if before {
		step = -1
	}
	for i := slices.Index(columns, anchor) + step; 0 <= i && i < len(columns); i += step {
		c := columns[i]
		if slices.ContainsFunc(c.deletedBy, f.hasSeen) || !slices.ContainsFunc(c.cells, (*element).isFilled) || !f.hasSeen(c.id.Op()) {
			continue
		}
		if slices.ContainsFunc(cell.origin.cells, func(other *element) bool { return other.column == c && other.isFilled() }) {
			break
		}
		f.addToColumn(c, cell)
		return
	}
	f.newColumn(cell, anchor, before)
}

// attachCell adds a cell to its row, if it is not there yet. It gets no column for a leaf that a node of schema 4 has
// removed, since that node counts only the cells that it shows.
func (f *folder) attachCell(cell *element, at place, isGone bool) {
	row := cell.origin
	if row.owner == nil {
		f.attach(row, at)
	}
	if !slices.Contains(row.cells, cell) {
		set(f, &row.cells, append(row.cells, cell))
	}
	if cell.column != nil || isGone {
		return
	}
	var anchor *column
	for i := slices.Index(row.cells, at.after.in(row)); i >= 0 && anchor == nil; i-- {
		anchor = row.cells[i].column
	}
	f.addBeside(cell, anchor, false)
}

func (f *folder) deleteColumn(c Change) {
	e := f.element(c.To)
	if e != nil && e.column != nil {
		set(f, &e.column.deletedBy, append(e.column.deletedBy, f.op))
	}
}
